// Tests the Helm chart with the real Helm, API server, exporter, promtool and amtool. Run tests/packaging/helm.sh.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { json } from "node:stream/consumers";
import { after, before, describe, test } from "node:test";
import { eventually, findFreePorts, startApiServer, startProcess } from "./api-server.mjs";
import { findSchemaFaults, parse } from "./schemas.mjs";

process.chdir(resolve(import.meta.dirname, "../.."));
const exporter = process.env.EXPORTER;
const chart = "deploy/helm/clustermgr-exporter";
const work = mkdtempSync(join(tmpdir(), "chart-"));
process.on("exit", () => rmSync(work, { recursive: true, force: true }));
process.on("SIGINT", () => process.exit(130)).on("SIGTERM", () => process.exit(143));

// Helm and kubectl see only the test's API server, and none of the user's settings.
const env = {
  PATH: process.env.PATH,
  HOME: work,
  KUBECONFIG: join(work, "kubeconfig"),
  DOTNET_ROOT: process.env.DOTNET_ROOT,
};

const attempt = (program, args, input) => spawnSync(program, args, { env, input, encoding: "utf8", maxBuffer: 64 << 20 });

function run(program, args, input) {
  const result = attempt(program, args, input);
  assert.equal(result.status, 0, `${program} ${args.join(" ")}\n${result.error ?? result.stderr + result.stdout.slice(-2000)}`);
  return result;
}

let fileCount = 0;
function writeJson(content) {
  const file = join(work, `${fileCount++}.json`);
  writeFileSync(file, JSON.stringify(content));
  return file;
}

const ofKind = (objects, ...kinds) => objects.filter((object) => kinds.includes(object.kind));
const workloads = (objects) => ofKind(objects, "Deployment", "StatefulSet");
const alertsOf = (rules) => rules.groups.flatMap((group) => group.rules).filter((rule) => rule.alert);
const exporterFiles = (objects) => ofKind(objects, "ConfigMap").find((map) => map.data["exporter.yaml"]).data;
const exporterConfig = (objects) => parse(exporterFiles(objects)["exporter.yaml"])[0];
const selects = (selector, labels) => Object.entries(selector).every(([key, value]) => labels[key] === value);

// Each element of `values` is the name of a values file, or an object with values.
const valueFlags = (values) => values.map((value) => `--values=${typeof value === "string" ? value : writeJson(value)}`);
const templateArgs = (values) => ["template", "test", chart, "--namespace=monitoring", ...valueFlags(values)];
const render = (...values) => parse(run("helm", templateArgs(values)).stdout);

function assertRejected(values, message) {
  const result = attempt("helm", templateArgs([values]));
  assert.notEqual(result.status, 0, `Helm accepted ${JSON.stringify(values)}`);
  assert.match(result.stderr, message);
}

const documentedValues = [...readFileSync("docs/deploy.md", "utf8").matchAll(/```yaml\n(.*?)```/gs)].map((block) => block[1]);
const example = (name) => `${chart}/examples/${name}.yaml`;
const valueSets = [
  ["defaults", []],
  ...readdirSync(`${chart}/examples`).map((file) => [file.replace(".yaml", ""), [`${chart}/examples/${file}`]]),
  ["documented", parse(documentedValues.join(""))],
  ["optional-values", ["tests/manifests/optional-values.yaml"]],
];

// Replaces all files of a directory at once, as the kubelet does for a Secret: the files are links through ..data.
function projectFiles(directory, files) {
  const version = mkdtempSync(join(directory, "..version"));
  for (const [name, text] of Object.entries(files)) {
    writeFileSync(join(version, name), text, { mode: 0o440 });
    if (!readdirSync(directory).includes(name)) symlinkSync(`..data/${name}`, join(directory, name));
  }
  symlinkSync(version, join(directory, "..next"));
  renameSync(join(directory, "..next"), join(directory, "..data"));
}

// Creates the volumes of a pod in a temporary directory, and returns the container's arguments for that directory.
function mountVolumes(objects, workload) {
  const root = mkdtempSync(join(work, "pod-"));
  const pod = workload.spec.template.spec;
  const directories = {};
  for (const { name, mountPath } of pod.containers[0].volumeMounts) {
    const volume = pod.volumes.find((volume) => volume.name === name);
    mkdirSync((directories[name] = root + mountPath), { recursive: true });
    if (volume?.secret) projectFiles(directories[name], { clustermgr: "first-secret" });
    if (volume?.configMap) {
      const map = ofKind(objects, "ConfigMap").find((map) => map.metadata.name === volume.configMap.name);
      projectFiles(directories[name], map.data);
    }
  }
  return { root, directories, args: pod.containers[0].args.map((arg) => arg.replace("=/", `=${root}/`)) };
}

describe("rendered manifests", () => {
  const customResources = [];
  for (const [name, values] of valueSets) {
    test(`${name}: helm lint, --config.check and promtool accept them`, () => {
      run("helm", ["lint", "--strict", chart, ...valueFlags(values)]);
      const objects = render(...values);
      assert.notEqual(workloads(objects).length, 0);
      for (const workload of workloads(objects)) {
        const check = run(exporter, [...mountVolumes(objects, workload).args, "--config.check"]);
        assert.doesNotMatch(check.stdout + check.stderr, /warn/i);
      }
      for (const rule of ofKind(objects, "PrometheusRule")) run("promtool", ["check", "rules", writeJson(rule.spec)]);
      const custom = objects.filter((object) => object.apiVersion.startsWith("monitoring.coreos.com/"));
      customResources.push(...custom.map((object) => ({ where: `${name}: ${object.kind}`, object })));
    });
  }

  test("custom resources fit the operator's schemas", async () => {
    assert.equal(new Set(customResources.map(({ object }) => object.kind)).size, 3);
    assert.deepEqual(await findSchemaFaults(customResources), []);
  });

  test("dashboards equal their source files", () => {
    const maps = ofKind(render({ dashboards: { enabled: true } }), "ConfigMap");
    const rendered = Object.assign({}, ...maps.filter((map) => map.metadata.labels.grafana_dashboard).map((map) => map.data));
    for (const file of readdirSync("dashboards").filter((file) => file.endsWith(".json"))) {
      assert.deepEqual(JSON.parse(rendered[`clustermgr-${file}`]), JSON.parse(readFileSync(`dashboards/${file}`, "utf8")));
    }
  });

  test("each pod of each shard has one owner and is scraped once", () => {
    const objects = render(example("sharded"), { persistence: { enabled: true } });
    const monitor = ofKind(objects, "ServiceMonitor")[0].spec;
    const scraped = ofKind(objects, "Service").filter((service) => selects(monitor.selector.matchLabels, service.metadata.labels));
    const shards = workloads(objects).map(({ spec: { template } }) => {
      const labels = template.metadata.labels;
      assert.equal(workloads(objects).filter((owner) => selects(owner.spec.selector.matchLabels, labels)).length, 1);
      assert.equal(scraped.filter((service) => selects(service.spec.selector, labels)).length, 1);
      const url = template.spec.containers[0].args.find((arg) => arg.startsWith("--web.shard-url=")).split("=")[1];
      const host = new URL(url.replace("{shard}", labels["clustermgr-exporter/shard"])).hostname;
      assert.ok(selects(ofKind(objects, "Service").find((service) => service.metadata.name === host).spec.selector, labels));
      return template.spec.containers[0].args.filter((arg) => /^--(total-)?shard/.test(arg)).join(" ");
    });
    assert.deepEqual(shards.sort(), [0, 1, 2].map((shard) => `--shard=${shard} --total-shards=3`));
  });

  test("the NetworkPolicies of the chart and of the kustomizations open both ports of blobnodes", () => {
    const objects = [...render({ networkPolicy: { enabled: true } }), ...parse(run("kubectl", ["kustomize", "deploy/kubernetes/central"]).stdout)];
    const [fromChart, fromKustomization] = ofKind(objects, "NetworkPolicy").map((policy) =>
      policy.spec.egress.flatMap((rule) => rule.ports).map(({ protocol, port }) => `${protocol} ${port}`).sort());
    assert.deepEqual(fromChart, fromKustomization);
    assert.ok(fromChart.includes("TCP 8899") && fromChart.includes("TCP 8889"));
  });

  for (const [given, probe, scrape] of [
    [{ extraArgs: ["--web.route-prefix=/"] }, "/-/ready", "/metrics"],
    [{ extraArgs: ["--web.route-prefix", "/in/", "--web.telemetry-path=/m"] }, "/in/-/ready", "/in/m"],
    [{ extraEnv: [{ name: "CLUSTERMGR_EXPORTER_WEB_ROUTE_PREFIX", value: "/env" }] }, "/env/-/ready", "/env/metrics"],
    [{ extraArgs: ["--web.external-url=https://example.com/other"] }, "/other/-/ready", "/other/metrics"],
  ]) {
    test(`probes and scrapes follow ${JSON.stringify(given)}`, () => {
      const objects = render({ externalUrl: "https://example.com/clustermgr/", serviceMonitor: { enabled: true } }, given);
      assert.equal(workloads(objects)[0].spec.template.spec.containers[0].readinessProbe.httpGet.path, probe);
      assert.equal(ofKind(objects, "ServiceMonitor")[0].spec.endpoints[0].path, scrape);
    });
  }

  test("the usual values of a chart have their effect", () => {
    const objects = render(example("production"), {
      image: { registry: "mirror.example.com", repository: "exporter", tag: 20261229 },
      serviceMonitor: { interval: "5s" },
      livenessProbe: { tcpSocket: { port: "http" } },
      namespaceOverride: "storage",
      extraManifests: [{ apiVersion: "v1", kind: "Secret", metadata: { name: "{{ .Release.Name }}", namespace: "storage" } }],
      rules: { severity: { page: "p1", ticket: "p3" } },
    });
    const [container] = workloads(objects)[0].spec.template.spec.containers;
    assert.equal(container.image, "mirror.example.com/exporter:20261229");
    assert.equal(container.livenessProbe.httpGet, undefined);
    assert.ok(container.args.includes("--web.external-url=https://monitoring.example.com/clustermgr/"));
    assert.equal(ofKind(objects, "Ingress")[0].spec.rules[0].http.paths[0].path, "/clustermgr");
    assert.equal(ofKind(objects, "ServiceMonitor")[0].spec.endpoints[0].scrapeTimeout, "5s");
    assert.equal(ofKind(objects, "Secret")[0].metadata.name, "test");
    assert.deepEqual([...new Set(objects.map((object) => object.metadata.namespace))], ["storage"]);
    const files = Object.assign({}, ...ofKind(objects, "ConfigMap").map((map) => map.data));
    assert.deepEqual(JSON.parse(files["clustermgr-fleet.json"]), JSON.parse(run(exporter, ["dashboards", "fleet", "--severity=page=p1,ticket=p3"]).stdout));
    assert.match(files["clustermgr-cluster.json"], /"text":"p1"/);
    assert.doesNotMatch(exporterFiles(render({ config: { cluster_files: ["more/*.yaml"] } }))["exporter.yaml"], /members/);
  });

  test("a receiver can use the notification template without a file", () => {
    const text = 'A {{ template "clustermgr.title" . }} {{ template "clustermgr.body" . }}';
    const objects = render(example("alertmanager"), { alertmanagerConfig: { receivers: { pages: { slackConfigs: [{ text }] } } } });
    const inlined = ofKind(objects, "AlertmanagerConfig")[0].spec.receivers[0].slackConfigs[0].text;
    const expand = (glob, source) => run("amtool", ["template", "render", `--template.glob=${glob}`, `--template.text=${source}`]).stdout;
    assert.equal(expand("none", inlined), expand("alerts/clustermgr.tmpl", text));
  });

  test("misspelled and invalid values are rejected by name", () => {
    assertRejected({ replica: 3 }, /replica/);
    assertRejected({ serviceMonitor: { enable: true } }, /enable/);
    assertRejected({ config: { clusters: [] } }, /config has no clusters/);
    assertRejected({ rules: { drop: ["DiskBroke"] } }, /no alert "DiskBroke"/);
    assertRejected({ rules: { set: { DiskBroken: { fr: "1m" } } } }, /DiskBroken\.fr is unknown/);
    assertRejected({ rules: { set: { BlobsLost: { for: "15" } } } }, /BlobsLost.for/);
    assertRejected({ rules: { set: { BlobsLost: { for: "31d" } } } }, /from 0s to 30d/);
    assertRejected({ rules: { set: { StaleData: { seconds: "many" } } } }, /must be a number/);
    assertRejected({ rules: { drop: ["DiskBroken"] }, config: { rules_file: "own.yaml" } }, /rules_file would hide/);
    assertRejected({ alertmanagerConfig: { enabled: true } }, /receivers\.pages/);
  });

  test("the package is reproducible and renders like the directory", () => {
    const version = parse(readFileSync(`${chart}/Chart.yaml`, "utf8"))[0].version;
    const [first, second] = ["first", "second"].map((name) => run("deploy/helm/package.sh", [version, join(work, name)]).stdout.trim());
    run("cmp", [first, second]);
    run("helm", ["lint", "--strict", first]);
    const args = templateArgs([example("production"), example("alertmanager")]);
    assert.equal(run("helm", args.map((arg) => (arg === chart ? first : arg))).stdout, run("helm", args).stdout);
  });
});

describe("rules", () => {
  function assertSameAsCommand(rules, flags) {
    const objects = render({ rules, prometheusRule: { enabled: true } });
    const expected = parse(run(exporter, ["rules", ...flags]).stdout)[0];
    assert.deepEqual(ofKind(objects, "PrometheusRule")[0].spec, expected, `differs from rules ${flags.join(" ")}`);
    const mounted = exporterFiles(objects)["clustermgr.rules.yaml"];
    assert.deepEqual(mounted && parse(mounted)[0], flags.length > 0 ? expected : undefined);
  }

  const setFlags = (set) =>
    Object.entries(set).flatMap(([alert, keys]) => Object.entries(keys).map(([key, value]) => `--set=${alert}.${key}=${value}`));

  // The help lists them as "StaleData.seconds (60 to 86400 seconds)".
  const thresholds = [...run(exporter, ["rules", "--help"]).stdout.matchAll(/(\w+)\.(\w+)\s\(([\d.]+)\sto\s([\d.]+)\s/g)].map(
    ([, alert, key, min, max]) => ({ alert, key, min: Number(min), max: Number(max) }),
  );

  test("without changes, they equal the exporter's", () => assertSameAsCommand({}, []));

  test("by default, the chart and the kustomizations page with severity critical", () => {
    const kustomized = ["central", "central-alerting", "sharded"].map((name) => parse(run("kubectl", ["kustomize", `deploy/kubernetes/${name}`]).stdout));
    for (const objects of [render({ prometheusRule: { enabled: true } }), ...kustomized]) {
      const pages = alertsOf(ofKind(objects, "PrometheusRule")[0].spec).filter((rule) => rule.labels.severity === "critical");
      for (const name of ["ClustermgrQuorumDown", "ClustermgrDiskBroken"]) assert.ok(pages.some((rule) => rule.alert === name), name);
    }
  });

  test("a page's delay is refused", () => assertRejected({ rules: { set: { DiskBroken: { for: "15m" } } } }, /config.paging.delays/));

  test("rules.watchdog gives the result of --watchdog", () =>
    assertSameAsCommand({ watchdog: true, severity: { page: "p1" } }, ["--watchdog", "--severity=page=p1"]));

  test("the receiver watchdog adds the Watchdog once, if the AlertmanagerConfig is enabled", () => {
    const count = (values) =>
      alertsOf(ofKind(render(example("alertmanager"), values), "PrometheusRule")[0].spec).filter((rule) => rule.alert === "ClustermgrWatchdog").length;
    assert.equal(count({}), 1);
    assert.equal(count({ rules: { watchdog: true } }), 1);
    assert.equal(count({ alertmanagerConfig: { enabled: false } }), 0);
    assert.equal(count({ alertmanagerConfig: { receivers: { watchdog: null } } }), 0);
  });

  test("every threshold gives the result of rules --set, at both of its limits", () => {
    const delivered = alertsOf(parse(readFileSync("alerts/clustermgr.rules.yaml", "utf8"))[0]).map((rule) => rule.alert);
    for (const limit of ["min", "max"]) {
      const [set, tickets] = [{}, {}];
      for (const { alert, key, [limit]: value } of thresholds) {
        ((delivered.includes(`Clustermgr${alert}`) ? set : tickets)[alert] ??= {})[key] = value;
      }
      const objects = render({ rules: { set: { ...set, ...tickets } } });
      run(exporter, [...mountVolumes(objects, workloads(objects)[0]).args, "--config.check"]);
      assert.deepEqual(exporterConfig(objects).rules.set, tickets);
      assert.ok(set.WritableSpaceCritical.share);
      assertSameAsCommand({ set }, setFlags(set));
    }
  });

  test("the chart rejects the thresholds that the exporter rejects", () => {
    const clusters = [{ name: "test", members: ["http://127.0.0.1:1"] }];
    for (const { alert, key, min, max } of thresholds) {
      for (const value of [min * 0.99, max + 1, (min + max) / 2 + 0.001]) {
        const set = { [alert]: { [key]: value } };
        const accepted = attempt(exporter, [`--config.file=${writeJson({ clusters, rules: { set } })}`, "--config.check"]).status === 0;
        assert.equal(attempt("helm", templateArgs([{ rules: { set } }])).status === 0, accepted, setFlags(set)[0]);
      }
    }
  });

  test("durations, severities, drops and links give the result of the flags", () => {
    const set = {
      BlobsLost: { for: "90s", keep_firing_for: "36h", severity: "ticket" },
      ClustermgrNameClash: { for: "0s", severity: "urgent" },
      WritableSpaceCritical: { share: "0.50" }, // helm --set passes a fraction as a string
    };
    for (const runbookUrl of ["https://wiki.example.com/cm", "https://wiki.example.com/{alert}.html"]) {
      const dashboardUrl = "https://grafana.example.com/";
      assertSameAsCommand(
        // QuorumDown defines the YAML anchors that other alerts use.
        { set, severity: { page: "p1", ticket: "p3" }, drop: ["QuorumDown", "ClustermgrLabelClash"], runbookUrl, dashboardUrl },
        [...setFlags(set), "--severity=page=p1,ticket=p3", "--drop=QuorumDown,LabelClash", `--runbook-url=${runbookUrl}`, `--dashboard-url=${dashboardUrl}`],
      );
    }
  });

  test("a changed ticket needs no rules file", () => {
    const config = exporterConfig(render({ rules: { drop: ["TaskSwitchOff", "ClustermgrDiskSlow"] } }));
    assert.deepEqual([config.rules, config.rules_file], [{ drop: ["TaskSwitchOff", "DiskSlow"] }, undefined]);
  });

  test("the exporter, and not Prometheus, applies the delay of all tickets", () => {
    const rules = { set: { Ticket: { for: "1w" }, MemberDown: { for: 0 } } };
    const config = exporterConfig(render({ rules }));
    assert.deepEqual([config.rules, config.rules_file], [rules, undefined]);
  });

  test("a change that would keep the exporter from starting, or that Prometheus would miss, is rejected", () => {
    assertRejected({ rules: { set: { MemberDown: { severity: "critical" } } } }, /all tickets have the severity/);
    assertRejected({ rules: { set: { WritableSpaceRunway: { days: 9999 } } } }, /must be a number/);
    assertRejected({ config: { rules: { drop: ["DiskBroken"] } } }, /move config.rules to rules/);
  });

  test("the exporter knows a renamed page severity", () => {
    assert.ok(exporterConfig(render({ rules: { severity: { page: "p1" } } })).page_severities.includes("p1"));
  });
});

test("values that the chart does not have are refused by name", () =>
  assertRejected({ rules: { profile: "compact" } }, /profile/));

describe("AlertmanagerConfig", () => {
  // Converts a route back to Alertmanager's format, as the operator does.
  function toAlertmanagerFormat(route) {
    const convert = ([key, value]) =>
      key === "matchers"
        ? [key, value.map((matcher) => `${matcher.name} ${matcher.matchType} "${matcher.value}"`)]
        : [key.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`), key === "routes" ? value.map(toAlertmanagerFormat) : value];
    return Object.fromEntries(Object.entries(route).map(convert));
  }

  test("every alert reaches its receiver with the operator's namespace matcher and renamed severities", () => {
    const objects = render(example("alertmanager"), { rules: { severity: { page: "p1", ticket: "p3" } } });
    const { metadata, spec } = ofKind(objects, "AlertmanagerConfig")[0];
    const route = toAlertmanagerFormat(spec.route);
    route.matchers.push(`namespace = "${metadata.namespace}"`);
    const receivers = [{ name: "others" }, ...spec.receivers.map(({ name }) => ({ name }))];
    const config = writeJson({ route: { receiver: "others", routes: [route] }, receivers });
    const expected = { p1: "clustermgr-pages", p3: "clustermgr-tickets", none: "clustermgr-watchdog" };
    for (const { alert, labels } of alertsOf(ofKind(objects, "PrometheusRule")[0].spec)) {
      const pairs = Object.entries({ alertname: alert, ...labels }).map(([name, value]) => `${name}="${value}"`);
      const routed = run("amtool", ["config", "routes", "test", `--config.file=${config}`, ...pairs]);
      assert.equal(routed.stdout.trim(), expected[labels.severity], alert);
    }
  });

  test("with the steps of docs/deploy.md, a lost quorum behind a disk page opens its own incident", async (context) => {
    const events = [];
    const pager = createServer(async (request, response) => {
      events.push(await json(request));
      response.end();
    }).listen(0, "127.0.0.1");
    context.after(() => pager.close());
    await once(pager, "listening");

    const objects = render(...parse(documentedValues.join("")));
    const { metadata, spec } = ofKind(objects, "AlertmanagerConfig")[0];
    const ours = { ...toAlertmanagerFormat(spec.route), continue: true };
    ours.matchers.push(`namespace = "${metadata.namespace}"`);
    const url = `http://127.0.0.1:${pager.address().port}/`;
    const receivers = spec.receivers.map(({ name, pagerdutyConfigs }) => ({ name, pagerduty_configs: pagerdutyConfigs?.map(() => ({ url, routing_key: "key" })) }));
    // The defaults of kube-prometheus-stack. The operator puts the route of an AlertmanagerConfig first.
    const config = writeJson({
      route: { receiver: "null", group_by: ["namespace"], group_wait: "30s", group_interval: "5m", repeat_interval: "12h", routes: [ours, { receiver: "null", matchers: ["alertname = Watchdog"] }] },
      inhibit_rules: [{ source_matchers: ["severity = critical"], target_matchers: ["severity =~ warning|info"], equal: ["namespace", "alertname"] }],
      receivers: [{ name: "null" }, ...receivers],
    });
    const address = `127.0.0.1:${(await findFreePorts(1))[0]}`;
    const flags = [`--config.file=${config}`, `--storage.path=${work}/alerts`, `--web.listen-address=${address}`, "--cluster.listen-address="];
    context.after(startProcess("prometheus-alertmanager", flags, join(work, "alertmanager.log")));

    for (const [index, alertname] of ["ClustermgrDiskBroken", "ClustermgrQuorumDown"].entries()) {
      const { labels } = alertsOf(ofKind(objects, "PrometheusRule")[0].spec).find((rule) => rule.alert === alertname);
      const pairs = Object.entries({ ...labels, alertname, cluster: "cubefs", cubefs_cluster: "cubefs" }).map((pair) => pair.join("="));
      await eventually(() => run("amtool", ["alert", "add", `--alertmanager.url=http://${address}`, ...pairs]));
      await eventually(() => assert.match(events[index].payload.summary, new RegExp(`FIRING:1.*${alertname}`)));
    }
    assert.notEqual(events[0].dedup_key, events[1].dedup_key);
  });

  test("alerts/alertmanager-config.yaml is up to date", () => {
    const [generated, shipped] = [run("deploy/helm/alertmanager-config.sh", []).stdout, readFileSync("alerts/alertmanager-config.yaml", "utf8")];
    assert.deepEqual(parse(shipped), parse(generated), "run: deploy/helm/alertmanager-config.sh >alerts/alertmanager-config.yaml");
  });
});

test("an exporter with the pod's arguments answers its probes and scrapes, and uses a changed Secret", async (context) => {
  // A mock member that records which secret signed the last request. A token is time + md5(path + query + time + secret).
  let usedSecret;
  const member = createServer((request, response) => {
    const token = Buffer.from(request.headers["blob-store-auth-token"] ?? "", "base64url");
    const sign = (secret) => createHash("md5").update(request.url.replace("?", "")).update(token.subarray(0, 8)).update(secret).digest();
    usedSecret = ["first-secret", "second-secret"].find((secret) => sign(secret).equals(token.subarray(8)));
    response.writeHead(503).end();
  }).listen(0, "127.0.0.1");
  context.after(() => member.close());
  await once(member, "listening");

  const cluster = { name: "mock", members: [`http://127.0.0.1:${member.address().port}`], auth: { secret_file: "secrets/clustermgr" } };
  const objects = render(example("production"), { config: { clusters: [cluster] } });
  const [workload] = workloads(objects);
  const { root, directories, args } = mountVolumes(objects, workload);
  const [port] = await findFreePorts(1);
  context.after(startProcess(exporter, [...args, `--web.listen-address=127.0.0.1:${port}`], join(root, "log")));

  const get = async (path) => {
    const response = await fetch(`http://127.0.0.1:${port}${path}`, { redirect: "manual" });
    assert.equal(response.status, 200, path);
    return response.text();
  };
  const { startupProbe, readinessProbe, livenessProbe } = workload.spec.template.spec.containers[0];
  for (const probe of [startupProbe, readinessProbe, livenessProbe]) await eventually(() => get(probe.httpGet.path));
  assert.match(await get(ofKind(objects, "ServiceMonitor")[0].spec.endpoints[0].path), /^clustermgr_up\{cluster="mock"/m);
  await eventually(() => assert.equal(usedSecret, "first-secret"));
  projectFiles(directories.secrets, { clustermgr: "second-secret" });
  await eventually(() => assert.equal(usedSecret, "second-secret"));
});

describe("API server", () => {
  const kubectl = (args, input) => run("kubectl", ["--warnings-as-errors", ...args], input && JSON.stringify(input)).stdout;
  const operatorKinds = { ServiceMonitor: "v1", PrometheusRule: "v1", AlertmanagerConfig: "v1alpha1" };
  const kinds = ["Deployment", "StatefulSet", "Service", "ConfigMap", "ServiceAccount", "Ingress", "NetworkPolicy", "PodDisruptionBudget", ...Object.keys(operatorKinds)];
  const listObjects = (namespace) =>
    JSON.parse(kubectl(["get", kinds.join(), "-n", namespace, "-l", "app.kubernetes.io/name=clustermgr-exporter", "-o", "json"])).items;
  const names = (objects) => objects.map((object) => `${object.kind}/${object.metadata.name}`).sort();
  const podOf = ({ spec: { template, volumeClaimTemplates = [] } }) => {
    const claims = volumeClaimTemplates.map(({ metadata: { name } }) => ({ name, persistentVolumeClaim: { claimName: name } }));
    return { apiVersion: "v1", kind: "Pod", metadata: { ...template.metadata, name: "pod" }, spec: { ...template.spec, volumes: [...template.spec.volumes, ...claims] } };
  };

  function createNamespace(name) {
    const labels = { "pod-security.kubernetes.io/enforce": "restricted", "pod-security.kubernetes.io/warn": "restricted" };
    kubectl(["create", "-f", "-"], { apiVersion: "v1", kind: "Namespace", metadata: { name, labels } });
  }

  let stopApiServer;
  after(() => stopApiServer?.());
  before(async () => {
    stopApiServer = await startApiServer(work, env.KUBECONFIG);
    if (process.env.OPERATOR_CRDS) {
      kubectl(["create", "-f", process.env.OPERATOR_CRDS]);
    } else {
      // These definitions accept any content. The test of the operator's schemas checks the fields.
      for (const [kind, version] of Object.entries(operatorKinds)) {
        const plural = `${kind.toLowerCase()}s`;
        const schema = { openAPIV3Schema: { type: "object", "x-kubernetes-preserve-unknown-fields": true } };
        kubectl(["create", "-f", "-"], {
          apiVersion: "apiextensions.k8s.io/v1",
          kind: "CustomResourceDefinition",
          metadata: { name: `${plural}.monitoring.coreos.com` },
          spec: { group: "monitoring.coreos.com", scope: "Namespaced", names: { kind, plural }, versions: [{ name: version, served: true, storage: true, schema }] },
        });
      }
    }
    await eventually(() => listObjects("default"));
  });

  for (const [namespace, values] of valueSets) {
    test(`${namespace}: installs in a restricted namespace, upgrades, rolls back and uninstalls`, () => {
      createNamespace(namespace);
      const helm = (...args) => assert.doesNotMatch(run("helm", [...args, "-n", namespace]).stderr, /warning/i);
      const checksum = () => workloads(listObjects(namespace))[0].spec.template.metadata.annotations["checksum/config"];

      helm("install", "test", chart, ...valueFlags(values));
      const installed = listObjects(namespace);
      assert.deepEqual(names(installed), names(render(...values)));
      for (const workload of workloads(installed)) kubectl(["create", "--dry-run=server", "-n", namespace, "-f", "-"], podOf(workload));

      const original = checksum();
      helm("upgrade", "test", chart, ...valueFlags([...values, { config: { poll_interval: "7s" } }]));
      assert.notEqual(checksum(), original, "a changed configuration must replace the pods");
      helm("rollback", "test");
      assert.equal(checksum(), original);

      helm("uninstall", "test");
      assert.deepEqual(names(listObjects(namespace)), []);
    });
  }

  test("a release upgrades to volumes, shards and a new chart version, and back", () => {
    createNamespace("changes");
    const newVersion = run("deploy/helm/package.sh", ["99.0.0", work]).stdout.trim();
    const sharded = { persistence: { enabled: true }, shards: 2 };
    const steps = [
      [chart, {}, ["Deployment/clustermgr-exporter"]],
      [chart, { persistence: { enabled: true } }, ["StatefulSet/clustermgr-exporter"]],
      [newVersion, sharded, ["StatefulSet/clustermgr-exporter", "StatefulSet/clustermgr-exporter-shard-1"]],
      [chart, { shards: 1 }, ["Deployment/clustermgr-exporter"]],
    ];
    for (const [source, values, expected] of steps) {
      run("helm", ["upgrade", "--install", "clustermgr-exporter", source, "-n", "changes", ...valueFlags([values])]);
      const installed = workloads(listObjects("changes"));
      assert.deepEqual(names(installed), expected);
      assert.equal(installed[0].spec.template.spec.containers[0].image.endsWith(":99.0.0"), source === newVersion);
    }
  });

  test("the values and the command of docs/deploy.md install the exporter with its rules", () => {
    const document = readFileSync("docs/deploy.md", "utf8");
    assert.ok(documentedValues[0].trimEnd().split("\n").length <= 10, "the values have more than ten lines");
    writeFileSync(join(work, "values.yaml"), documentedValues.join(""));
    for (const file of ["PAGERDUTY_KEY_FILE", "URL_FILE"]) writeFileSync(join(work, file), "http://receiver/\n");
    run("bash", ["-ec", `cd ${work}; ${/^kubectl get namespace.*\n.*create secret.*/m.exec(document)[0]}`]);
    const secret = run("kubectl", ["-n", "monitoring", "get", "secret", "clustermgr-receivers", "-o", "jsonpath={.data.tickets}"]);
    assert.equal(atob(secret.stdout), "http://receiver/");
    const args = /^helm (install .*)$/m.exec(document)[1].split(" ");
    run("helm", args.map((arg) => (arg === "values.yaml" ? join(work, arg) : arg)));
    const installed = names(listObjects("monitoring"));
    for (const kind of ["Deployment", "ServiceMonitor", "PrometheusRule", "AlertmanagerConfig"]) assert.ok(installed.includes(`${kind}/clustermgr-exporter`), kind);
  });

  test("the kustomizations and the AlertmanagerConfig are accepted in a restricted namespace", () => {
    createNamespace("kustomize");
    const apply = (...args) => kubectl(["apply", "--dry-run=server", "-n", "kustomize", ...args]);
    for (const name of ["central", "central-alerting", "sharded"]) apply("-k", `deploy/kubernetes/${name}`);
    apply("-f", "alerts/alertmanager-config.yaml");
  });
});
