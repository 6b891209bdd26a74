// Postpones page updates while a pointer is pressed, because a browser drops a click whose target moves between press
// and release.

/** The longest delay of an update. Browsers may not report a release, for example after a context menu. */
const MOST_MS = 1000;

export class Press {
  #pressed = false;
  #timer = null;
  #postponed = null;

  constructor() {
    addEventListener('pointerdown', () => {
      this.#pressed = true;
      this.#releaseIn(MOST_MS);
    }, true);
    // Release with a zero timeout, so that the click event that follows is dispatched first.
    for (const end of ['pointerup', 'pointercancel']) addEventListener(end, () => this.#releaseIn(0), true);
  }

  /** Runs a page update now, or when the pointer is released. A newer update replaces a postponed one. */
  after(change) {
    if (this.#pressed) this.#postponed = change;
    else change();
  }

  /** Discards the postponed update, after navigation to another page. */
  drop() {
    this.#postponed = null;
  }

  #releaseIn(milliseconds) {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => {
      this.#pressed = false;
      const change = this.#postponed;
      this.#postponed = null;
      change?.();
    }, milliseconds);
  }
}
