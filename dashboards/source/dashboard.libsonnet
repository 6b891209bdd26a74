// The parts of a dashboard around its panels: layout, links, variables and annotations.
local p = import 'panels.libsonnet';
local q = import 'queries/common.libsonnet';

// Puts each panel into the highest free place that is wide enough, from left to right.
local place(panels, top) =
  local add(grid, panel) =
    local size = panel.gridPos;
    local tops = [std.foldl(std.max, grid.bottoms[x:x + size.w], 0) for x in std.range(0, 24 - size.w)];
    local y = std.foldl(std.min, tops, tops[0]);
    local x = std.find(y, tops)[0];
    local bottoms = grid.bottoms[:x] + std.repeat([y + size.h], size.w) + grid.bottoms[x + size.w:];
    { panels: grid.panels + [panel { gridPos+: { x: x, y: y } }], bottoms: bottoms };
  std.foldl(add, panels, { panels: [], bottoms: std.repeat([top], 24) });

// The panels of a collapsed row are inside it. Those of an open row follow it.
local addRow(above, row) =
  local top = std.foldl(std.max, [panel.gridPos.y + panel.gridPos.h for panel in above], 0);
  local panels = place(row.panels, top + 1).panels;
  local heading = row { gridPos: { x: 0, y: top, w: 24, h: 1 } };
  above + if row.collapsed then [heading { panels: panels }] else [heading { panels: [] }] + panels;

{
  local d = self,

  dashboard(name, purpose): {
    local dashboard = self,
    top:: [],  // the panels above the first row
    rows:: [],
    variables:: [],
    marks:: [],  // annotations

    uid: 'clustermgr-' + std.asciiLower(name),
    title: 'clustermgr / ' + name,
    description: purpose + ' No colour: normal. Yellow: a ticket. Red: a page. Grey: not known.'
                 + ' The colours of lines have no meaning.',
    tags: ['clustermgr'],
    schemaVersion: 39,
    version: 1,
    editable: false,
    graphTooltip: 1,
    timezone: 'browser',
    refresh: '30s',
    time: { from: 'now-6h', to: 'now' },
    panels: std.foldl(addRow, self.rows, place(self.top, 0).panels),
    templating: { list: [d.datasource] + dashboard.variables },
    annotations: { list: dashboard.marks },
  },

  row(title, id, panels, collapsed=true): { type: 'row', title: title, id: id, collapsed: collapsed, panels: panels },

  // Links.
  local link(title, url, tooltip) = {
    title: title,
    type: 'link',
    url: url,
    tooltip: tooltip,
    icon: 'dashboard',
    asDropdown: false,
    includeVars: true,
    keepTime: true,
    targetBlank: false,
    tags: [],
  },
  local external = { icon: 'external link', includeVars: false, keepTime: false, targetBlank: true },
  toFleet: link('Fleet', '/d/clustermgr-fleet', 'All clusters, one a row'),
  toExporter: link('Exporter', '/d/clustermgr-exporter', 'Whether what is shown can be believed'),
  // Passes only the given variables, because that dashboard cannot show several clusters.
  toCluster(variables):
    link('Cluster', '/d/clustermgr-cluster?' + variables, 'One cluster, from its verdict down to its disks')
    { includeVars: false },
  toStatusPage(path, tooltip): link('Status page', '${url:raw}' + path, tooltip) + external,
  toRunbooks: link('Runbooks', '${url:raw}/runbooks', 'What to do, an entry for each alert') + external,

  // Variables.
  local variable(name, label, type) =
    { name: name, label: label, type: type, hide: 0, skipUrlSync: false, options: [] },
  local choice = { regex: '', refresh: 1, multi: false, includeAll: false },
  local onTimeRangeChange = 2,
  datasource: variable('datasource', 'Data source', 'datasource') + choice {
    query: 'prometheus',
    // Without it, Grafana takes the first data source by name.
    current: { text: 'default', value: 'default' },
  },
  oneOf(name, label, query): variable(name, label, 'query') + choice {
    datasource: p.datasource,
    query: { qryType: 1, query: query, refId: 'PrometheusVariableQueryEditor-VariableQuery' },
    sort: 1,
  },
  anyOf(name, label, query):
    d.oneOf(name, label, query) { refresh: onTimeRangeChange, multi: true, includeAll: true, allValue: '.+' },
  exporter: variable('exporter', 'Exporter', 'textbox') {
    description: 'Where links to the status page and the runbooks lead: a URL, or HOST:PORT.'
                 + " If it is empty, they lead to the exporter's --web.external-url.",
    query: '',
    current: { text: '', value: '' },
  },
  url(query): d.oneOf('url', 'URL of links', 'query_result(' + std.strReplace(p.compact(query), '\n', ' ') + ')') {
    query+: { qryType: 3 },
    refresh: onTimeRangeChange,
    regex: '/url="([^"]+)"/',
    hide: 2,
    skipUrlSync: true,
  },

  // Annotations. Grafana 11 reads the query at the top level, and Grafana 12 in the target.
  local annotation(name, color, query) = {
    name: name,
    datasource: p.datasource,
    enable: true,
    hide: false,
    iconColor: color,
    expr: p.compact(query),
    step: '1m',
    target: { expr: p.compact(query), refId: 'Anno', interval: '1m' },
    useValueForTime: true,
  },
  alerts(name, color, query):
    annotation(name, color, query) { titleFormat: '{{text}}', textFormat: 'began', tagKeys: 'severity' },
  leaderChanges(query=q.leaderChanges): annotation('Leader changes', 'blue', query) {
    titleFormat: 'change of leader',
    textFormat: '{{cluster}}',
    tagKeys: 'cluster',
    useValueForTime: false,
  },
  restarts(query=q.exporterStarts): annotation('Exporter restarts', p.gray, query) {
    titleFormat: 'exporter started',
    textFormat: '{{instance}}',
    tagKeys: 'instance',
  },
}
