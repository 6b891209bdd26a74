// Adds a copy button to each code block of the runbooks.

import { say, writeToClipboard } from './copy.js';
import { pick } from './times.js';

// Anchors are lower case, but Grafana links contain the alert name in its original case.
const anchor = location.hash.toLowerCase();
if (anchor !== location.hash && document.getElementById(anchor.slice(1))) location.replace(anchor);

// Keep the place when the user switches the language. A Chinese heading contains the anchor of its English original.
for (const link of document.querySelectorAll('.up a[lang]')) {
  link.addEventListener('click', () => { link.hash = document.querySelector(':is(h2, h3):target > span[id]')?.id ?? location.hash; });
}

const voice = document.querySelector('[role=status]');

for (const block of document.querySelectorAll('.runbooks pre')) {
  const button = document.createElement('button');
  button.type = 'button';
  button.className = 'copy';
  button.textContent = pick('Copy', '复制');
  const around = document.createElement('div');
  around.className = 'block';
  block.replaceWith(around);
  around.append(block, button);
  button.addEventListener('click', async () => {
    const done = await writeToClipboard(block.textContent);
    say(button, done ? pick('Copied', '已复制') : pick('Not copied', '未复制'));
    voice.textContent = done ? pick('Copied.', '已复制。') : pick('Not copied: this browser does not let a page copy.', '未复制：浏览器不允许页面复制。');
  });
}
