// Formats the exporter's timestamps as an age ("4 s ago"), a duration ("for 4 s") or a time of day.

/** Returns the text for the language of the page. */
export const pick = (english, chinese) => (document.documentElement.lang === 'zh' ? chinese : english);

/** Reformats all time elements under root. now is the exporter's time; if it is null, nothing is changed. */
export function tellTimes(root, now) {
  if (now === null) return;
  for (const time of root.querySelectorAll('time[data-told]')) {
    const at = Date.parse(time.dateTime);
    const [age, exact] = [span(now - at), clock(at, now)];
    const [ago, lasting] = pick([`${age} ago`, `for ${age}`], [`${age}前`, `已持续 ${age}`]);
    const [text, title] = time.dataset.told === 'at' ? [exact, ago] : [time.dataset.told === 'for' ? lasting : ago, `${exact} UTC`];
    if (time.textContent !== text) time.textContent = text;
    if (time.title !== title) time.title = title;
  }
}

/** Formats a duration with its two largest units. */
export function span(milliseconds) {
  const seconds = Math.max(0, Math.round(milliseconds / 1000));
  const [s, min, h, days] = pick(['s', 'min', 'h', 'days'], ['秒', '分钟', '小时', '天']);
  if (seconds < 60) return `${seconds} ${s}`;
  const minutes = Math.floor(seconds / 60);
  if (minutes < 60) return minutes < 5 && seconds % 60 ? `${minutes} ${min} ${seconds % 60} ${s}` : `${minutes} ${min}`;
  const hours = Math.floor(minutes / 60);
  if (hours < 48) return minutes % 60 ? `${hours} ${h} ${minutes % 60} ${min}` : `${hours} ${h}`;
  return `${Math.floor(hours / 24)} ${days}`;
}

/** Formats a time in UTC, as in the logs: "21:30:05" for today, otherwise "Nov 23 21:30". */
export function clock(at, now) {
  const [time, other] = [new Date(at), new Date(now)];
  const day = time.toISOString().slice(0, 10);
  if (day === other.toISOString().slice(0, 10)) return time.toISOString().slice(11, 19);
  return `${time.toLocaleDateString(pick('en', 'zh'), { month: 'short', day: 'numeric', timeZone: 'UTC' })} ${time.toISOString().slice(11, 16)}`;
}
