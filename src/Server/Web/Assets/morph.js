// Updates the DOM to match a fetched page. Unchanged elements are left alone, which preserves focus, selection and a
// screen reader's position. Siblings are matched by their data-key attribute.

/** Runs a DOM update and restores the focus, which is lost when the focused row is moved. */
export function keepingFocus(act) {
  const focused = document.activeElement;
  act();
  if (focused !== document.activeElement && focused?.isConnected) focused.focus({ preventScroll: true });
}

export function morph(old, fresh) {
  if (old.nodeName !== fresh.nodeName || old.nodeType !== fresh.nodeType) {
    old.replaceWith(fresh);
    return fresh;
  }
  if (old.nodeType !== Node.ELEMENT_NODE) {
    if (old.data !== fresh.data) old.data = fresh.data;
    return old;
  }
  if (old.dataset?.key !== undefined && old.isEqualNode(fresh)) return old; // Most list rows are unchanged.
  // The reader decides what is open. A field keeps what is being typed, and otherwise follows the URL.
  if (old.nodeName === 'DETAILS') fresh.open = old.open;
  if (old.type === 'search' && old !== document.activeElement && old.defaultValue !== fresh.defaultValue) old.value = fresh.defaultValue;
  for (const { name } of [...old.attributes]) if (!fresh.hasAttribute(name)) old.removeAttribute(name);
  for (const { name, value } of fresh.attributes) if (old.getAttribute(name) !== value) old.setAttribute(name, value);
  morphChildren(old, [...fresh.childNodes]);
  return old;
}

function morphChildren(parent, fresh) {
  const byKey = new Map([...parent.children].filter(child => child.dataset.key !== undefined).map(child => [child.dataset.key, child]));
  const kept = new Set(fresh.map(next => next.dataset?.key));
  for (const [key, gone] of byKey) {
    // Remove obsolete elements first, so that the others need not move and keep their focus and scroll position.
    if (!kept.has(key)) gone.remove();
  }
  let at = parent.firstChild;
  for (const next of fresh) {
    const key = next.dataset?.key;
    if (key === undefined) {
      if (at !== null && at.dataset?.key === undefined) at = morph(at, next).nextSibling;
      else parent.insertBefore(next, at);
      continue;
    }
    const same = byKey.get(key);
    byKey.delete(key);
    while (same !== undefined && at !== null && at !== same && at.dataset?.key === undefined) {
      const text = at;
      at = at.nextSibling;
      text.remove();
    }
    if (same === undefined) parent.insertBefore(next, at);
    else if (same === at) at = morph(same, next).nextSibling;
    else parent.insertBefore(morph(same, next), at);
  }
  while (at !== null) {
    const gone = at;
    at = at.nextSibling;
    gone.remove();
  }
}
