// The search box of the cluster list. The server does the search; this script requests it as the user types.

const PAUSE_MS = 200;
/** Refreshes do not reorder the rows for this long after the pointer has moved over them. */
const HOLD_MS = 5000;
const ROWS = '.clusters tbody tr, .alerts > section, .alerts .findings > li, .summarized > li';

export class List {
  #main;
  #search;
  #later = null;
  #pointed = -Infinity;

  /** The search callback is invoked after the new search terms have been written to the URL. */
  constructor(main, search) {
    [this.#main, this.#search] = [main, search];
    // Until the script has fetched the page once, leave the form to the browser.
    const live = () => document.documentElement.classList.contains('live');
    main.addEventListener('input', ({ target }) => live() && target.closest('.search') && this.#typed());
    main.addEventListener('submit', event => live() && event.preventDefault());
    main.addEventListener('keydown', event => {
      if (event.key !== 'Escape' || event.target.id !== 'q' || !live()) return;
      event.target.value = '';
      this.#typed();
    });
    main.addEventListener('pointermove', ({ target }) => {
      if (target.closest('.clusters tbody, .alerts section')) this.#pointed = performance.now();
    });
  }

  get isShown() {
    return this.#main.querySelector('.clusters') !== null;
  }

  /** Focuses the search field. */
  find() {
    const text = this.#main.querySelector('#q');
    text.focus();
    text.select();
  }

  /** Writes a pending (debounced) search to the URL. Returns whether the URL was updated. */
  remember() {
    if (this.#later === null) return false;
    this.forget();
    const asked = new URLSearchParams(location.search);
    // The URL may already point to a cluster whose page is still loading.
    if (!this.isShown || asked.get('cluster')) return false;
    const [text, only] = [this.#main.querySelector('#q').value.trim(), this.#main.querySelector('#findings').checked];
    for (const [name, value] of [['page', ''], ['q', text], ['findings', only ? '1' : '']]) {
      if (value) asked.set(name, value);
      else asked.delete(name);
    }
    history.replaceState(history.state, '', asked.size > 0 ? `?${asked}` : './');
    return true;
  }

  forget() {
    clearTimeout(this.#later);
    this.#later = null;
  }

  /** Sorts a fetched list into the displayed order while it is being read, so that its rows do not jump. */
  hold(fresh) {
    // A phone has no pointer, and would scroll after a cluster that moves down.
    const isScrolled = scrollY > 0 && fresh.querySelector('.alerts') !== null;
    const isReport = fresh.querySelector('.report') !== null;
    if (!isScrolled && !isReport && performance.now() - this.#pointed > HOLD_MS) return;
    const nameOf = row => `${row.parentElement.closest('section')?.dataset.key} ${row.dataset.key}`;
    const places = new Map([...this.#main.querySelectorAll(ROWS)].map((row, i) => [nameOf(row), i]));
    const place = row => places.get(nameOf(row)) ?? places.size;
    for (const row of [...fresh.querySelectorAll(ROWS)].sort((one, other) => place(one) - place(other))) row.parentElement.append(row);
  }

  /** Describes the list's row count and sort order for a screen reader. */
  describe() {
    const [shown, sorted] = ['#shown', 'th[aria-sort]'].map(name => this.#main.querySelector(name));
    return [`${shown.textContent}.`, `Sorted by ${sorted.textContent}, ${sorted.getAttribute('aria-sort')}.`];
  }

  #typed() {
    clearTimeout(this.#later);
    this.#later = setTimeout(() => this.remember() && this.#search(), PAUSE_MS);
  }
}
