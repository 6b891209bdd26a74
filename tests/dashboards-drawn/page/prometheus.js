// Queries Prometheus as Grafana's data source does, and creates the same frames from the answers.
import { FieldType, toDataFrame } from '@grafana/data';

const Points = 1000; // Grafana's maxDataPoints for a panel of normal width

/** Substitutes dashboard variables in a query. The view has from and to in milliseconds, the scrape interval in
 *  seconds, and the values of the variables. */
export function interpolate(text, view) {
  const range = Math.round((view.to - view.from) / 1000);
  const interval = Math.max(view.scrape, Math.round(range / Points));
  const known = {
    __interval: `${interval}s`,
    __interval_ms: `${interval * 1000}`,
    __rate_interval: `${Math.max(interval + view.scrape, 4 * view.scrape)}s`,
    __range: `${range}s`,
    __range_s: `${range}`,
    ...view.variables,
  };
  // Leave unknown names unchanged, such as the $1 of label_replace.
  return text.replace(/\$\{(\w+)(?::\w+)?\}|\$(\w+)/g, (whole, braced, plain) => known[braced ?? plain] ?? whole);
}

async function ask(view, path, parameters) {
  const answer = await (await fetch(`${view.prometheus}/api/v1/${path}?${new URLSearchParams(parameters)}`)).json();
  if (answer.status !== 'success') throw new Error(`${answer.error}: ${parameters.query}`);
  return answer.data.result;
}

export async function framesOf(target, targets, view) {
  const query = interpolate(target.expr, view);
  const [from, to] = [Math.round(view.from / 1000), Math.round(view.to / 1000)];
  const step = Math.max(view.scrape, Math.round((to - from) / Points));
  const result = target.instant
    ? await ask(view, 'query', { query, time: to })
    : await ask(view, 'query_range', { query, start: from, end: to, step });
  const series = result.map(({ metric, value, values }) => ({ labels: metric, samples: values ?? [value] }));
  return target.format === 'table'
    ? [tableOf(target, targets.length, series)]
    : series.map((one) => seriesOf(target, one, step));
}

/** Converts one series to a Grafana data frame, named by the query's legend format. */
function seriesOf(target, { labels, samples }, step) {
  const name = legend(target.legendFormat, labels);
  const { __name__: metric, ...own } = labels;
  return toDataFrame({
    refId: target.refId,
    name,
    meta: { type: target.instant ? 'numeric-multi' : 'timeseries-multi' },
    fields: [
      // Setting the interval makes Grafana draw a gap where a sample is missing.
      {
        name: 'Time',
        type: FieldType.time,
        config: { interval: step * 1000 },
        values: samples.map(([at]) => at * 1000),
      },
      {
        name: 'Value',
        type: FieldType.number,
        labels: own,
        config: { displayNameFromDS: name },
        values: samples.map(([, value]) => Number(value.replace('Inf', 'Infinity'))),
      },
    ],
  });
}

/** Formats the legend of a series. Without a format, Grafana shows the metric name and the labels. */
function legend(format, labels) {
  if (format && format !== '__auto') return format.replace(/\{\{\s*(\w+)\s*\}\}/g, (_, label) => labels[label] || label);
  const { __name__: metric = '', ...own } = labels;
  return `${metric}{${Object.entries(own)
    .map(([label, value]) => `${label}="${value}"`)
    .join(', ')}}`;
}

/** Converts all series to one table frame. With several queries, the value column is named after the query's refId. */
function tableOf(target, queries, series) {
  if (queries === 1 && series.length === 0) return toDataFrame({ refId: target.refId, fields: [] });
  const labels = [...new Set(series.flatMap((one) => Object.keys(one.labels)))].sort();
  const last = ({ samples }) => samples[samples.length - 1];
  return toDataFrame({
    refId: target.refId,
    fields: [
      { name: 'Time', type: FieldType.time, values: series.map((one) => last(one)[0] * 1000) },
      ...labels.map((label) => ({
        name: label,
        type: FieldType.string,
        values: series.map((one) => one.labels[label] ?? ''),
      })),
      {
        name: queries > 1 ? `Value #${target.refId}` : 'Value',
        type: FieldType.number,
        values: series.map((one) => Number(last(one)[1].replace('Inf', 'Infinity'))),
      },
    ],
  });
}

/** Returns the regions of an annotation. As in Grafana, times that are at most one step apart become one region. */
export async function annotationsOf(annotation, view) {
  const [from, to] = [Math.round(view.from / 1000), Math.round(view.to / 1000)];
  const step = Math.max(view.scrape, Math.round((to - from) / Points));
  const result = await ask(view, 'query_range', {
    query: interpolate(annotation.expr, view),
    start: from,
    end: to,
    step,
  });
  return result.flatMap(({ values }) => {
    const regions = [];
    for (const [time, value] of values.filter(([, value]) => Number(value) > 0)) {
      const at = annotation.useValueForTime ? Number(value) : time * 1000;
      if (regions.at(-1)?.end + step * 1000 >= at) regions.at(-1).end = at;
      else regions.push({ at, end: at, color: annotation.iconColor });
    }
    return regions;
  });
}
