// Remembers which folds the reader has opened, across refreshes and visits to other pages of this tab.

const STORED = 'clustermgr-folds';

export class Folds {
  #open = new Set();

  constructor(main) {
    try {
      this.#open = new Set(JSON.parse(sessionStorage.getItem(STORED)));
    } catch {
      // The browser denies storage, so folds last only while the page is loaded.
    }
    main.addEventListener('click', ({ target }) => {
      const fold = target.closest('summary')?.parentElement;
      if (!fold) return;
      this.#open[fold.open ? 'delete' : 'add'](keyOf(fold, main));
      try {
        sessionStorage.setItem(STORED, JSON.stringify([...this.#open]));
      } catch {
        // As above.
      }
    });
  }

  apply(page) {
    if (this.#open.size === 0) return;
    for (const fold of page.querySelectorAll('details')) fold.open = this.#open.has(keyOf(fold, page));
  }
}

/** An incident's own key changes with its diagnosis, so its fold is known by the incident's place. */
function keyOf(fold, page) {
  const cluster = fold.closest('.detail, .alerts > section')?.dataset.key;
  const place = [...page.querySelectorAll('.incident')].indexOf(fold.closest('.incident'));
  return `${cluster} ${place} ${fold.closest('[data-key]').dataset.key}`;
}
