// Polls one page with conditional requests, and less often while the tab is hidden.

import { pick } from './times.js';

const RETRY_SECONDS = 5;
/** A hidden tab is still refreshed, because its title and icon show the status. */
const HIDDEN_SECONDS = 60;
const DEADLINE_SECONDS = 15;
/** The exporter evaluates alert rules this often, regardless of the poll interval. */
const LONGEST_WAIT_SECONDS = 10;

/** The exporter's clock, used because the browser's clock may be hours off. Null before the first response. */
let clock = null;

/** Passes each result to a callback: { page } if changed, { same: true } if unchanged, or { failure } with a reason. */
export class Feed {
  #address;
  #heard;
  #tag = null;
  #timer = null;
  #reading = null;
  #looksAt = () => this.#look();

  /** The exporter's poll interval in seconds, taken from the fetched page. */
  seconds = RETRY_SECONDS;

  constructor(address, heard) {
    this.#address = address;
    this.#heard = heard;
  }

  /** The current time on the exporter's clock; null before the first response. */
  get now() {
    // Use both clocks: performance.now() may pause while the machine sleeps, and Date.now() may be set back.
    return clock === null ? null : clock.at + Math.max(performance.now() - clock.heard, Date.now() - clock.wall);
  }

  start() {
    document.addEventListener('visibilitychange', this.#looksAt);
    this.#look();
  }

  stop() {
    document.removeEventListener('visibilitychange', this.#looksAt);
    this.#pause();
  }

  #pause() {
    clearTimeout(this.#timer);
    this.#reading?.abort();
    this.#timer = this.#reading = null;
  }

  #look() {
    this.#pause();
    if (document.hidden) this.#timer = setTimeout(() => this.#read(), HIDDEN_SECONDS * 1000);
    else this.#read();
  }

  async #read() {
    const reading = (this.#reading = new AbortController());
    const deadline = setTimeout(() => reading.abort(), DEADLINE_SECONDS * 1000);
    let result;
    try {
      result = await this.#ask(reading.signal);
    } catch {
      result = { failure: pick('Cannot reach the exporter.', '无法连接 exporter。') };
    }
    clearTimeout(deadline);
    if (this.#reading !== reading) return; // The feed was stopped or restarted during the request.
    this.#reading = null;
    const wait = result.failure ? Math.min(this.seconds, RETRY_SECONDS) : Math.min(this.seconds, LONGEST_WAIT_SECONDS);
    this.#timer = setTimeout(() => this.#look(), wait * 1000);
    this.#heard(result);
  }

  async #ask(signal) {
    const answer = await fetch(this.#address, {
      signal,
      cache: 'no-store', // This script sends the ETag itself, bypassing the browser cache.
      headers: this.#tag === null ? {} : { 'If-None-Match': this.#tag },
    });
    if (answer.status === 304) return this.#told(answer, { same: true });
    const page = readPage(await answer.text());
    // Accept the exporter's own error pages, such as "no such cluster", but not a proxy's error page.
    if (page === null) return { failure: answer.ok ? pick('Something else answers than the exporter.', '应答的不是 exporter。') : pick(`The exporter answers with ${answer.status}.`, `exporter 返回 ${answer.status}。`) };
    this.#tag = answer.ok ? answer.headers.get('ETag') : null;
    this.seconds = page.every;
    return this.#told(answer, { page });
  }

  #told(answer, result) {
    const at = Date.parse(answer.headers.get('Date') ?? '');
    // The Date header is truncated to seconds, so adding 500 ms limits the error to half a second.
    if (!Number.isNaN(at)) clock = { at: at + 500, heard: performance.now(), wall: Date.now() };
    return result;
  }
}

/** Parses a fetched page. Returns null if the HTML is not from the exporter. */
function readPage(html) {
  const fetched = new DOMParser().parseFromString(html, 'text/html');
  const main = fetched.querySelector('main#status[data-every]');
  const icon = fetched.querySelector('link[rel=icon]')?.getAttribute('href') ?? 'assets/icon.svg';
  const nav = fetched.querySelector('header nav');
  return main && { main: document.adoptNode(main), nav: nav && document.adoptNode(nav), title: fetched.title, icon, at: Date.parse(main.dataset.at), every: Number(main.dataset.every) };
}
