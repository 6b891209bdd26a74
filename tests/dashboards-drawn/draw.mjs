// Draws the dashboards with Grafana's components: see README.md.
//   node draw.mjs                    fails if a panel cannot be drawn
//   node draw.mjs --update-pictures  also writes docs/pictures/dashboards
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { Drawing } from './node/drawing.mjs';
import { eventually, Repository, World } from './node/world.mjs';
import { Clusters, Pictures, Story } from './situations.mjs';

const Folder = `${Repository}docs/pictures/dashboards/`;
const MostBytes = 350_000;
const MostTries = 20;
const updates = process.argv.includes('--update-pictures');
const dashboards = Object.fromEntries(
  ['fleet', 'cluster', 'exporter'].map((name) => [
    name,
    JSON.parse(readFileSync(`${Repository}dashboards/${name}.json`, 'utf8')),
  ]),
);

/** Injects the faults of Story and waits for their effects. Returns the time range to draw. */
async function play(world) {
  const from = Math.ceil(Date.now() / 1000) * 1000;
  for (const { lines, until } of Story) {
    const began = Date.now();
    for (const [at, cluster, line] of lines) {
      await new Promise((resolve) => setTimeout(resolve, began + at * 1000 - Date.now()));
      if (line === 'stop the exporter') world.stopOwnExporter();
      else world.type(`demo-${Clusters.findIndex(({ name }) => name === cluster) + 1} ${line}`);
      console.log(`  ${cluster}: ${line}`);
    }
    for (const [what, query] of until) {
      await eventually(what, async () => {
        if (world.failed) throw world.failed;
        return (await world.value(query)) > 0;
      });
      console.log(`  ${what} (after ${Math.round((Date.now() - from) / 1000)} s)`);
    }
  }
  for (let tries = 0; ; tries++) {
    // Round up to whole seconds, as Prometheus queries do; otherwise the last sample could lie outside the plot.
    const to = Math.ceil(Date.now() / 1000) * 1000 + 2000;
    await new Promise((resolve) => setTimeout(resolve, to + 1000 - Date.now()));
    const missing = await notSo(world, to / 1000);
    if (missing.length === 0) return { from, to };
    if (tries === MostTries) throw new Error(`at the time of the drawing this does not hold: ${missing.join(', ')}`);
    console.log(`  not drawn yet: ${missing.join(', ')}`);
  }
}

/** Returns the conditions of Story that do not hold at the given time. A busy machine may miss a scrape, and with it an
 *  alert. */
async function notSo(world, at) {
  const all = Story.flatMap(({ until }) => until);
  const values = await Promise.all(all.map(([, query]) => world.value(query, at)));
  return all.filter((_, i) => !(values[i] > 0)).map(([what]) => what);
}

/** Returns how many panels could not be drawn. */
async function draw(drawing, world, span) {
  let faults = 0;
  mkdirSync(Folder, { recursive: true });
  for (const { name, mode, expand, scale, ...situation } of Pictures) {
    const { width, height, errors, empty, text } = await drawing.draw(dashboards[situation.dashboard], {
      world,
      ...span,
      cluster: situation.cluster,
      mode,
      expand,
    });
    if (situation.isComplete) errors.push(...empty.map((title) => `${title} is empty`));
    if (situation.shows?.test(text) === false) errors.push(`it does not show ${situation.shows}`);
    errors.forEach((error) => console.log(`FAILED ${name}: ${error}`));
    faults += errors.length;
    if (!updates) continue;
    const png = await drawing.chromium.picture(width, Math.ceil(height), scale);
    if (png.length > MostBytes) throw new Error(`${name}.png would have ${png.length} bytes`);
    writeFileSync(`${Folder}${name}.png`, png);
    console.log(`drawn  ${name}.png`);
  }
  return faults;
}

let world, drawing;
const started = Date.now();

async function close() {
  await Promise.allSettled([drawing?.close(), world?.close()]);
}
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'])
  process.once(signal, () => close().finally(() => process.exit(1)));

try {
  console.log(`${Clusters.length} clusters are simulated; what happens to them takes some two minutes`);
  world = await World.start(Clusters);
  const [span] = await Promise.all([play(world), Drawing.open().then((opened) => (drawing = opened))]);
  const faults = await draw(drawing, world, span);
  console.log(`${Pictures.length} drawings: ${faults} faults, ${Math.round((Date.now() - started) / 1000)} seconds`);
  process.exitCode = faults > 0 ? 1 : 0;
} catch (error) {
  console.error(error);
  process.exitCode = 1;
} finally {
  await close();
  process.exit(); // after an error, the timers of play() would keep the process alive
}
