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
      for (const key of keysOf(fold)) this.#open[fold.open ? 'delete' : 'add'](key);
      try {
        sessionStorage.setItem(STORED, JSON.stringify([...this.#open]));
      } catch {
        // As above.
      }
    });
  }

  apply(page) {
    if (this.#open.size === 0) return;
    for (const fold of page.querySelectorAll('details')) fold.open = keysOf(fold).some(key => this.#open.has(key));
  }
}

/** An incident's own key changes with its diagnosis, so its fold is also known by each of its alerts. */
function keysOf(fold) {
  const cluster = fold.closest('.detail, .alerts > section')?.dataset.key;
  const own = fold.closest('[data-key]');
  const names = fold.matches('.incident > details') ? [fold.parentElement, ...fold.querySelectorAll('li')] : [own];
  return names.map(name => `${cluster} ${own.dataset.key} ${name.dataset.key}`);
}
