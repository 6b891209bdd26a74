// Checks objects against the published schemas of Kubernetes and of the Prometheus operator. The npm packages have
// validators, which check values, and TypeScript types, which reject unknown fields.
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { CORE_SCHEMA, loadAll, mergeTag } from "js-yaml";

const here = import.meta.dirname;

// Returns the documents of a YAML text. Merge keys (<<) are expanded, as kubectl and Prometheus do.
export const parse = (yaml) => loadAll(yaml, { schema: CORE_SCHEMA.withTags(mergeTag) }).filter(Boolean);

const packageOf = (apiVersion) =>
  apiVersion.startsWith("monitoring.coreos.com/")
    ? `@kubernetes-models/prometheus-operator/${apiVersion}`
    : `kubernetes-models/${apiVersion}`;

// Takes a list of { where, object }, and returns a message for each fault.
export async function findSchemaFaults(documents) {
  const faults = [];
  const lines = [];
  const origins = [];
  for (const { where, object } of documents) {
    const module = `${packageOf(object.apiVersion)}/${object.kind}`;
    let model;
    try {
      model = (await import(module))[object.kind];
    } catch {
      faults.push(`${where}: no published schema of ${object.apiVersion} ${object.kind}`);
      continue;
    }
    try {
      new model(object).validate();
    } catch (error) {
      faults.push(`${where}: ${error.message}`);
    }
    lines.push(`export const _${origins.length}: import("${module}").I${object.kind} = ${JSON.stringify(object)};`);
    origins.push(where);
  }

  // The file must be below this directory, so that the compiler finds node_modules.
  const folder = mkdtempSync(join(here, ".types-"));
  try {
    const file = join(folder, "manifests.ts");
    writeFileSync(file, lines.join("\n"));
    execFileSync(
      join(here, "node_modules/.bin/tsc"),
      ["--noEmit", "--strict", "--skipLibCheck", "--module", "nodenext", "--moduleResolution", "nodenext", file],
      { encoding: "utf8", stdio: "pipe" },
    );
  } catch (error) {
    for (const line of `${error.stdout ?? error}`.trim().split("\n")) {
      const at = /manifests\.ts\((\d+),\d+\): (.*)/.exec(line);
      faults.push(at ? `${origins[at[1] - 1]}: ${at[2]}` : line);
    }
  } finally {
    rmSync(folder, { recursive: true });
  }
  return faults;
}
