// Helpers for panels. A field with `::` is a setting that a panel can override; it does not appear in the JSON.
local unindent(text) =
  local shifted = std.strReplace(text, '\n  ', '\n');
  if shifted == text then text else unindent(shifted);
local lines(text) = [line for line in std.split(unindent(text), '\n') if line != ''];
local contains(text, part) = std.strReplace(text, part, '') != text;
local withoutNulls(object) = { [key]: object[key] for key in std.objectFields(object) if object[key] != null };
local indexes(array) = std.range(0, std.length(array) - 1);
local refId(index) = std.char(std.codepoint('A') + index);

{
  local p = self,

  datasource: { type: 'prometheus', uid: '${datasource}' },

  // Colors of states.
  normal: 'transparent',
  ticket: 'yellow',
  page: 'dark-red',
  unknown: '#6e6e6e',

  // Colors of lines, which color-blind readers can tell apart.
  blue: '#0072b2',
  sky: '#56b4e9',
  green: '#009e73',
  orange: '#e69f00',
  pink: '#cc79a7',
  gray: '#999999',

  // Grafana shows the text for an empty result also when the query fails, so it must not read as good news.
  noneOrUnknown: 'no data: there is none, or it is not known',
  noRules: 'not known: Prometheus lacks the alert rules, or the exporter',

  // Removes comments and indentation from a query: the JSON must fit into a ConfigMap.
  compact(query):
    local joined = std.join('\n', [line for line in lines(std.strReplace(query, '# ', '\n# ')) if line[0] != '#']);
    std.strReplace(std.strReplace(joined, '(\n', '('), '\n)', ')'),

  // The name is the legend in a graph or tile, and the column of the value in a table.
  // Grafana's rate interval is at least four minimum steps, so a rate has samples even if scraped every minute.
  query(expr, name=null): { expr: expr, name: name, minStep: if contains(expr, '$__rate_interval') then '1m' },

  // Thresholds: the first color, then [from, color] for each further step.
  steps(first, further=[]): {
    mode: 'absolute',
    steps: [{ color: first, value: null }] + [{ value: step[0], color: step[1] } for step in further],
  },
  redBelow(value): p.steps(p.page, [[value, p.normal]]),
  redFrom(value): p.steps(p.normal, [[value, p.page]]),
  yellowFrom(value): p.steps(p.normal, [[value, p.ticket]]),

  // Value mappings. Each entry is [value, text] or [value, text, color].
  values(entries): {
    type: 'value',
    options: {
      [std.toString(entries[i][0])]:
        { text: entries[i][1], index: i } + if std.length(entries[i]) > 2 then { color: entries[i][2] } else {}
      for i in indexes(entries)
    },
  },
  range(from, to, color, text=null, index=9): {
    type: 'range',
    options: { from: from, to: to, result: withoutNulls({ text: text, color: color, index: index }) },
  },
  missing(text, color): {
    type: 'special',
    options: { match: 'null+nan', result: { text: text, color: color, index: 8 } },
  },

  // Overrides give a list of properties to one series or column.
  named(name, properties): { matcher: { id: 'byName', options: name }, properties: properties },
  matching(regex, properties): { matcher: { id: 'byRegexp', options: regex }, properties: properties },
  typed(type, properties): { matcher: { id: 'byType', options: type }, properties: properties },
  set(id, value): { id: id, value: value },
  color(color): p.set('color', { mode: 'fixed', fixedColor: color }),
  line(name, color): p.named(name, [p.color(color)]),
  bandDownTo(name): [p.set('custom.fillBelowTo', name), p.set('custom.fillOpacity', 15)],
  dashed: p.set('custom.lineStyle', { fill: 'dash', dash: [8, 6] }),
  width(pixels): p.set('custom.width', pixels),
  unit(unit): p.set('unit', unit),
  decimals(count): p.set('decimals', count),
  mappings(mappings): p.set('mappings', mappings),
  thresholds(steps): p.set('thresholds', steps),
  link(title, url, newTab=true): p.set('links', [{ title: title, url: url, targetBlank: newTab }]),
  filled: p.set('custom.cellOptions', { type: 'color-background', mode: 'basic' }),
  noThresholds: p.thresholds(p.steps(p.normal)),
  // A cell with the text and color of its value.
  states(entries): [p.filled, p.mappings([p.values(entries)]), p.noThresholds],

  local target(panel, index, query) = withoutNulls({
    refId: refId(index),
    editorMode: 'code',
    expr: p.compact(query.expr),
    format: if panel.type == 'table' then 'table' else 'time_series',
    instant: panel.type == 'table' || panel.type == 'stat',
    range: !self.instant,
    legendFormat: if panel.type != 'table' then query.name,
    interval: query.minStep,
  }),

  // Links to a panel contain its id, so never change or reuse one. The grid is 24 wide.
  local base(type, title, id, w, h) = {
    local panel = self,
    help:: error title + ' needs a help text',
    queries:: error title + ' needs queries',
    unit:: 'none',
    decimals:: null,
    noValue:: 'not known',
    mappings:: [],
    overrides:: [],
    defaults:: { unit: panel.unit, decimals: panel.decimals, noValue: panel.noValue, mappings: panel.mappings },

    id: id,
    type: type,
    title: title,
    description: std.join(' ', lines(panel.help)),
    gridPos: { w: w, h: h },
    datasource: p.datasource,
    targets: std.mapWithIndex(function(index, query) target(panel, index, query), panel.queries),
    fieldConfig: { defaults: withoutNulls(panel.defaults), overrides: panel.overrides },
  },

  // A tile with several named numbers.
  numbers(title, id, w, h): base('stat', title, id, w, h) {
    local panel = self,
    states:: [],  // value mappings
    thresholds:: p.steps(p.normal),
    noValueColor:: p.unknown,
    orientation:: 'auto',

    mappings: panel.states + [p.missing(panel.noValue, panel.noValueColor)],
    defaults+: { color: { mode: 'thresholds' }, thresholds: panel.thresholds },
    options: {
      colorMode: 'background_solid',
      graphMode: 'none',
      justifyMode: 'center',
      orientation: panel.orientation,
      showPercentChange: false,
      textMode: if std.length(panel.queries) > 1 then 'value_and_name' else 'value',
      wideLayout: true,
      reduceOptions: { calcs: ['lastNotNull'], fields: '', values: false },
      text: { titleSize: 13, valueSize: 20 },
    },
  },

  tile(title, query, id, w, h): p.numbers(title, id, w, h) { queries: [p.query(query)] },

  // A tile that counts faults.
  count(title, query, id, w, h): p.tile(title, query, id, w, h) {
    states: [p.values([[0, 'none', p.normal]])],
    thresholds: p.redFrom(1),
  },

  local listLegend = { calcs: [], displayMode: 'list', placement: 'bottom', showLegend: true },
  tableLegend: listLegend { calcs: ['lastNotNull', 'max'], displayMode: 'table' },
  sideLegend: p.tableLegend { placement: 'right' },

  graph(title, id, w, h): base('timeseries', title, id, w, h) {
    local panel = self,
    min:: 0,
    max:: null,
    softMin:: null,
    softMax:: null,  // the axis reaches at least this value, so that noise looks small
    stairs:: false,
    color:: null,  // of all lines
    shaded:: null,  // thresholds
    legend:: listLegend,

    defaults+: {
      min: panel.min,
      max: panel.max,
      color: if panel.color == null then { mode: 'palette-classic' } else p.color(panel.color).value,
      thresholds: if panel.shaded == null then p.steps(p.normal) else panel.shaded,
      custom: withoutNulls({
        drawStyle: 'line',
        lineWidth: 2,
        lineInterpolation: if panel.stairs then 'stepAfter' else 'linear',
        showPoints: 'never',
        spanNulls: false,
        axisSoftMin: panel.softMin,
        axisSoftMax: panel.softMax,
        thresholdsStyle: { mode: if panel.shaded == null then 'off' else 'area' },
      }),
    },
    options: { legend: panel.legend, tooltip: { mode: 'multi', sort: 'desc' } },
  },

  // A graph that counts faults.
  countGraph(title, id, w, h): p.graph(title, id, w, h) { stairs: true, softMax: 5 },

  timeline(title, id, w, h): base('state-timeline', title, id, w, h) {
    local panel = self,
    color:: p.unknown,  // of values without a mapping

    defaults+: { color: p.color(panel.color).value, custom: { fillOpacity: 80, lineWidth: 0 } },
    options: {
      alignValue: 'left',
      mergeValues: true,
      rowHeight: 0.9,
      showValue: 'auto',
      legend: listLegend { showLegend: false },
      tooltip: { mode: 'multi', sort: 'none' },
    },
  },

  ascending(column): { displayName: column, desc: false },
  descending(column): { displayName: column, desc: true },

  // Joins the results of a table's queries, and then selects, orders and renames the columns.
  local arrange(queries, columns, labels) =
    local isJoined = std.length(queries) > 1;
    local valueField(index) = if isJoined then 'Value #' + refId(index) else 'Value';
    local fieldOf = labels + { [queries[i].name]: valueField(i) for i in indexes(queries) };
    local fields = [if column in fieldOf then fieldOf[column] else column for column in columns];
    local order = { [fields[i]]: i for i in indexes(fields) };
    local names = { [fieldOf[column]]: column for column in std.objectFields(fieldOf) };
    (if isJoined then [{ id: 'merge', options: {} }] else []) + [
      { id: 'filterFieldsByName', options: { include: { names: fields } } },
      { id: 'organize', options: { excludeByName: {}, indexByName: order, renameByName: names } },
    ],

  table(title, id, w, h): base('table', title, id, w, h) {
    local panel = self,
    columns:: error title + ' needs columns',  // labels and names of queries, from left to right
    labels:: {},  // { column: label }, for a column that is not named after its label
    styles:: [],  // overrides
    sortBy:: [p.ascending(panel.columns[0])],
    showHeader:: true,

    transformations: arrange(panel.queries, panel.columns, panel.labels),
    // An empty cell stays blank, instead of repeating the text for an empty table.
    overrides: panel.styles + [
      p.typed('string', [p.set('noValue', ''), p.unit('string')]),
      p.typed('number', [p.set('noValue', '')]),
    ],
    defaults+: {
      color: { mode: 'thresholds' },
      thresholds: p.steps('text'),
      custom: { align: 'auto', cellOptions: { type: 'auto' }, inspect: false, minWidth: 50 },
    },
    options: withoutNulls({ cellHeight: 'sm', frameIndex: 0, showHeader: panel.showHeader, sortBy: panel.sortBy }),
  },
}
