// Shows the time of the page's data. When updates stop, greys out the page and marks the browser tab as stale.

import { clock, pick, span } from './times.js';

/** The data counts as stale once it is older than both this many poll intervals and this many milliseconds. */
const [LATE_INTERVALS, LATE_MS] = [4, 60_000];

export class Connection {
  #freshness = document.querySelector('.freshness');
  #lost = document.querySelector('.lost');
  #icon = document.querySelector('link[rel=icon]');
  #shown = { title: document.title, icon: this.#icon.getAttribute('href') };
  #announce;
  #feed = null;
  #at = NaN;
  #failure = null;
  /** Whether the data in the last response was already stale. */
  #late = false;

  constructor(announce) {
    this.#announce = announce;
    setInterval(() => document.hidden || this.#show(), 1000);
  }

  /** Sets the tab's title and icon, which are shown while the data is fresh, and the time of the data. */
  entitle(title, icon, at) {
    this.#shown = { title, icon };
    this.#at = at;
    this.#tab();
  }

  /** Updates the freshness display with the result of a fetch. */
  heard(result, feed) {
    this.#feed = feed;
    if (result.page) this.#at = result.page.at;
    this.#late = feed.now - this.#at > Math.max(LATE_MS, LATE_INTERVALS * feed.seconds * 1000);
    const before = this.#failure !== null;
    this.#failure = result.failure ?? null;
    this.#show();
    if (before !== (this.#failure !== null)) this.#announce([before ? pick('The exporter answers again.', 'exporter 已恢复应答。') : this.#failure]);
  }

  #show() {
    const now = this.#feed?.now ?? null;
    const [known, age] = [now !== null && !Number.isNaN(this.#at), now - this.#at];
    this.#freshness.textContent = known ? pick(`As of ${clock(this.#at, now)} UTC`, `数据截至 ${clock(this.#at, now)} UTC`) : '';
    const reason = this.#failure ?? (known && this.#late ? pick('The exporter answers, but has not polled lately.', 'exporter 有应答，但近期未轮询。') : null);
    this.#lost.hidden = reason === null;
    document.documentElement.classList.toggle('stale', reason !== null);
    this.#tab();
    if (reason === null) return;
    const since = known ? pick(` What is shown is stale since ${clock(this.#at, now)} UTC, for ${span(age)}.`, `所示数据自 ${clock(this.#at, now)} UTC 起未更新，已有 ${span(age)}。`) : '';
    this.#lost.textContent = `${reason}${since}${this.#failure === null ? '' : pick(' Trying again.', '正在重试。')}`;
  }

  #tab() {
    const stale = !this.#lost.hidden;
    const { title: last, icon: known } = this.#shown;
    const [title, icon] = stale ? [pick(`Stale! was ${last}`, `已过时！原为 ${last}`), 'assets/icon-unknown.svg'] : [last, known];
    if (document.title !== title) document.title = title;
    if (this.#icon.getAttribute('href') !== icon) this.#icon.setAttribute('href', icon);
  }
}
