// Draws dashboards in a Chromium page, and returns their size and any rendering errors.
import { once } from 'node:events';
import { createServer } from 'node:http';
import { bundle } from './bundle.mjs';
import { Chromium } from './chromium.mjs';
import { Scrape } from './world.mjs';

const Page =
  '<!doctype html><meta charset="utf-8"><title>dashboards</title><link rel="stylesheet" href="/page.css">' +
  '<div id="root"></div><script src="/page.js"></script>';

const Highest = 5600; // page height in pixels: enough for all panels with every row expanded

export class Drawing {
  static async open() {
    const drawing = new Drawing();
    const { script, sheet } = await bundle();
    const files = {
      '/': ['text/html', Page],
      '/page.js': ['text/javascript', script],
      '/page.css': ['text/css', sheet],
    };
    drawing.server = createServer(({ url }, response) => {
      const [type, text] = files[url] ?? ['text/plain', ''];
      response.writeHead(files[url] ? 200 : 404, { 'content-type': `${type}; charset=utf-8` }).end(text);
    }).listen(0, '127.0.0.1');
    await once(drawing.server, 'listening');
    try {
      drawing.chromium = await Chromium.open(`http://127.0.0.1:${drawing.server.address().port}/`);
      await drawing.chromium.resize(1896, Highest);
      return drawing;
    } catch (error) {
      await drawing.close(); // an open server keeps the process alive
      throw error;
    }
  }

  /** Draws a dashboard. If expand is set, the panels of collapsed rows are drawn too. */
  async draw(dashboard, { world, from, to, cluster, mode, expand }) {
    const variables = Object.fromEntries(
      dashboard.templating.list
        .filter(({ type }) => type !== 'datasource')
        .map((variable) => [variable.name, valueOf(variable, cluster, world)]),
    );
    const view = { prometheus: world.prometheus, from, to, scrape: Scrape, variables, mode, expand };
    return this.chromium.evaluate(`window.draw(${JSON.stringify(dashboard)}, ${JSON.stringify(view)})`);
  }

  async close() {
    this.server.close(); // close the server first: if it stayed open, it would keep this process alive
    this.server.closeAllConnections();
    await this.chromium?.close();
  }
}

/** Returns the value that Grafana substitutes for a dashboard variable; for All, the variable's allValue. */
function valueOf(variable, cluster, world) {
  if (variable.name === 'cluster' && cluster) return cluster;
  if (variable.name === 'url') return `http://${world.exporter}`;
  return variable.allValue || variable.query;
}
