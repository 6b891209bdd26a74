// Keeps the status page current without a reload: fetches the HTML and applies the differences.

import { Connection } from './connection.js';
import { say, textOf, writeToClipboard } from './copy.js';
import { Feed } from './feed.js';
import { watchFindField } from './find.js';
import { Folds } from './folds.js';
import { List } from './list.js';
import { keepingFocus, morph } from './morph.js';
import { Press } from './press.js';
import { pick, tellTimes } from './times.js';

const main = document.getElementById('status');
const voice = document.querySelector('[role=status]');
const announce = sentences => {
  if (sentences.length > 0) voice.textContent = sentences.join(' ');
};
const connection = new Connection(announce);
const list = new List(main, () => go({ refines: true }));
const press = new Press();
const folds = new Folds(main);
watchFindField(main, () => go({ refines: true }));

let source = null; // The query string of the requested page.
let shown = null; // The query string of the displayed page; null until the first fetch has been applied.
let feed = null;
let refines = false; // Whether the requested page is the same list with another search, order or page number.
let left = { address: './' }; // The saved state of the cluster list, restored when the user returns.
let named = null; // The title, icon and navigation of the displayed page.
const first = sourceOf(location); // The query string of the page that the browser loaded.

function sourceOf(address) {
  return new URL(address).search || './';
}

/** Returns the name of the cluster that a page shows; null for the cluster list. */
const clusterOf = page => page.querySelector('.detail')?.dataset.key ?? null;

/** Navigates to the current URL. The old page stays visible until the new one has loaded. */
function go({ back = false, refines: same = false } = {}) {
  feed?.stop();
  source = sourceOf(location);
  refines = same;
  if (source === left.source) enter(shown === source ? [...main.childNodes] : left.nodes, left, back);
  press.drop();
  feed = new Feed(source, result => press.after(() => {
    connection.heard(result, feed);
    if (result.page) show(result.page, back);
    else tellTimes(main, feed.now); // The page is unchanged, so update only the displayed ages.
  }));
  feed.start();
}

function show({ main: fresh, nav, title, icon }, back) {
  tellTimes(fresh, feed.now);
  const up = fresh.querySelector('.detail .up a');
  if (up !== null) up.setAttribute('href', left.address);
  // Update in place if the same cluster or list is shown, even with a different plot range.
  const [one, other] = [clusterOf(main), clusterOf(fresh)];
  const refreshes = shown === source || (shown === null && source === first);
  if (one === other && (one !== null || refreshes || refines)) {
    const told = shown === null || !refreshes ? [] : changes(fresh);
    if (refreshes) list.hold(fresh);
    folds.apply(fresh);
    keepingFocus(() => morph(main, fresh));
    if (!refreshes && one === null) announce(list.describe());
    else announce(told.length > 3 ? [`The verdict of ${told.length} clusters has changed.`] : told);
    shown = source;
    entitle({ title, icon, nav, at: fresh.dataset.at });
  } else {
    enter([...fresh.childNodes], { title, icon, nav, at: fresh.dataset.at }, back);
  }
  document.documentElement.classList.add('live');
}

function entitle(page) {
  named = page;
  connection.entitle(page.title, page.icon, Date.parse(page.at));
  main.dataset.at = page.at;
  if (page.nav !== null) morph(document.querySelector('header nav'), page.nav.cloneNode(true));
}

function enter(nodes, page, back) {
  main.replaceChildren(...nodes);
  folds.apply(main);
  entitle(page);
  shown = source;
  const again = back && source === left.source;
  scrollTo(0, back ? history.state?.scroll ?? 0 : 0);
  (again && left.link?.isConnected ? left.link : main.querySelector('h1')).focus({ preventScroll: true });
  if (!back) showSearch();
}

/** Brings the result into view if the URL has a search. */
function showSearch() {
  if (new URLSearchParams(location.search).get('find')) document.getElementById('find')?.scrollIntoView();
}

/** Returns a screen reader announcement for each cluster whose status has changed. */
function changes(fresh) {
  const before = new Map([...main.querySelectorAll('[data-verdict]')].map(element => [element.dataset.key, element.dataset.verdict]));
  return [...fresh.querySelectorAll('[data-verdict]')]
    .filter(({ dataset: { key, verdict } }) => before.get(key) && verdict && before.get(key) !== verdict)
    .map(element => `${element.dataset.key}: ${element.querySelector('.verdict, .incident h2').textContent}`);
}

function leaveTo(address, refines) {
  list.remember();
  if (list.isShown && !refines) {
    const [nodes, link] = [[...main.childNodes], document.activeElement];
    left = { source: shown, ...named, nodes, link, address: location.search || './' };
  }
  history.replaceState({ scroll: scrollY }, '');
  history.pushState(null, '', address);
  go({ refines });
}

document.addEventListener('click', async ({ target }) => {
  const button = target.closest?.('.ticket-text, .copy-command');
  if (!button) return;
  const lost = document.querySelector('.lost');
  const text = button.matches('.copy-command')
    ? button.previousElementSibling.textContent
    : textOf(main, location.href, lost.hidden ? '' : lost.textContent);
  const done = await writeToClipboard(text);
  announce([done ? pick('Copied.', '已复制。') : pick('Not copied: this browser does not let a page copy.', '未复制：浏览器不允许页面复制。')]);
  say(button, done ? pick('Copied', '已复制') : pick('Not copied', '未复制'));
});

document.addEventListener('click', event => {
  const link = event.target.closest?.('a[href]');
  const elsewhere = event.button !== 0 || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey;
  if (!link || link.hreflang || elsewhere || event.defaultPrevented || shown === null) return;
  const to = new URL(link.href);
  if (to.origin !== location.origin || to.pathname !== location.pathname || to.hash !== '') return;
  event.preventDefault();
  // Sorting and paging links only refine the list; a link to a cluster leaves it.
  leaveTo(to, list.isShown && main.contains(link) && !to.searchParams.has('cluster'));
});

addEventListener('popstate', () => {
  list.forget();
  if (sourceOf(location) !== source) go({ back: true });
});

document.addEventListener('keydown', event => {
  if (event.key !== '/' || !list.isShown || event.ctrlKey || event.metaKey || event.altKey || event.target.matches('input, textarea')) return;
  event.preventDefault();
  list.find();
});

// The browser restores the scroll position before the folds are open again.
addEventListener('pagehide', () => history.replaceState({ scroll: scrollY }, ''));
folds.apply(main);
if (history.state?.scroll === undefined) showSearch();
else scrollTo(0, history.state.scroll);

go();
