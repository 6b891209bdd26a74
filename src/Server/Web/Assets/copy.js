// Copies text to the clipboard: shell commands, or a cluster's status for a ticket.

const SAID_MS = 2000;

/** Returns whether the text was copied. Over plain HTTP there is no Clipboard API, so a text selection is used. */
export async function writeToClipboard(text) {
  if (navigator.clipboard) {
    try {
      await navigator.clipboard.writeText(text);
      return true;
    } catch {
      // The browser denied the Clipboard API, so fall back to execCommand.
    }
  }
  const field = document.createElement('textarea');
  field.value = text;
  field.readOnly = true;
  field.className = 'spoken';
  const focused = document.activeElement;
  document.body.append(field);
  field.select();
  const done = document.execCommand('copy');
  field.remove();
  focused?.focus({ preventScroll: true });
  return done;
}

const ownWords = new WeakMap();

/** Briefly replaces the button's text. */
export function say(button, word) {
  if (!ownWords.has(button)) ownWords.set(button, button.textContent);
  button.textContent = word;
  setTimeout(() => {
    if (button.textContent === word) button.textContent = ownWords.get(button);
  }, SAID_MS);
}

/** Formats a cluster's page as plain text: status, incidents, alerts and key statistics.
 *  @param stale the reason why the page is out of date, or '' if it is current */
export function textOf(main, address, stale) {
  const text = element => element.textContent.replace(/\s+/g, ' ').trim();
  const lines = [`${text(main.querySelector('h1'))}: ${text(main.querySelector('.words, .incident h2'))}`];
  if (stale) lines.unshift(stale);
  lines.push(`as of ${main.dataset.at}, ${address}`, '');
  for (const incident of main.querySelectorAll('.incident')) {
    lines.push(...[...incident.querySelectorAll(':scope > :is(h2, h3, .since, .risk)')].map(text));
    for (const step of incident.querySelectorAll('.now li')) {
      const command = step.querySelector('code');
      lines.push(`- ${text(step.firstChild)}${command ? ` ${text(command)}` : ''}`);
    }
    for (const term of incident.querySelectorAll('.now dt')) lines.push(`${text(term)}: ${text(term.nextElementSibling)}`);
    for (const link of incident.querySelectorAll('.steps a')) lines.push(`${text(link)}: ${link.href}`);
    lines.push('');
  }
  for (const finding of main.querySelectorAll('.findings > li')) {
    const since = finding.querySelector('time')?.dateTime;
    const pending = [...finding.querySelectorAll('.quiet')].map(text).find(told => told.startsWith('·')) ?? '';
    const [severity, name, sentence] = ['.severity', 'b', '.sentence'].map(part => text(finding.querySelector(part)));
    lines.push(`${severity.padEnd(8)}  ${name}: ${sentence}${since ? ` Since ${since}${pending && `, ${pending.slice(2)}`}.` : ''}`);
  }
  if (lines.at(-1) !== '') lines.push('');
  const tiles = [...main.querySelectorAll('.tile')].map(tile => [...tile.querySelectorAll('dt, b, small')].map(text));
  const width = Math.max(...tiles.map(([label]) => label.length));
  for (const [label, value, more] of tiles) lines.push(`${label.padEnd(width)}  ${value}${more ? ` (${more})` : ''}`);
  return `${lines.join('\n')}\n`;
}
