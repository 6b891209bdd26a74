// The search for a host or a disk on a cluster's page. The server searches; this script asks it as the user types.

const PAUSE_MS = 200;

/** Writes what is typed to the URL, and then calls search. */
export function watchFindField(main, search) {
  let later = null;
  main.addEventListener('input', ({ target }) => {
    if (target.name !== 'find') return;
    clearTimeout(later);
    later = setTimeout(() => {
      if (!target.isConnected) return;
      const asked = new URLSearchParams(location.search);
      for (const [name, value] of new FormData(target.form)) asked.set(name, value);
      history.replaceState(history.state, '', `?${asked}`);
      search();
    }, PAUSE_MS);
  });
}
