// A real kube-apiserver with its etcd, on loopback. There are no controllers and no nodes: objects are validated and
// stored, but no pod runs.
import { execFileSync, spawn } from "node:child_process";
import { generateKeyPairSync, randomUUID } from "node:crypto";
import { once } from "node:events";
import { openSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

export async function findFreePorts(count) {
  const servers = Array.from({ length: count }, () => createServer().listen(0, "127.0.0.1"));
  await Promise.all(servers.map((server) => once(server, "listening")));
  const ports = servers.map((server) => server.address().port);
  await Promise.all(servers.map((server) => once(server.close(), "close")));
  return ports;
}

// Retries an action until it no longer throws, for up to 90 s.
export async function eventually(action) {
  for (const deadline = Date.now() + 90_000; ; await sleep(300)) {
    try {
      return await action();
    } catch (error) {
      if (Date.now() > deadline) throw error;
    }
  }
}

// Starts a server with its output in `log`, and returns the function that stops it.
export function startProcess(program, args, log) {
  const output = openSync(log, "w");
  const child = spawn(program, args, { stdio: ["ignore", output, output] });
  const stop = () => child.kill("SIGKILL");
  process.on("exit", stop);
  child.unref();
  return stop;
}

// Writes the kubeconfig of the server to the file `kubeconfig`, and returns the function that stops the server.
export async function startApiServer(directory, kubeconfig) {
  const path = (name) => join(directory, name);
  const [clientPort, peerPort, apiPort] = await findFreePorts(3);
  const [clientUrl, peerUrl] = [clientPort, peerPort].map((port) => `http://127.0.0.1:${port}`);
  const token = randomUUID();
  writeFileSync(path("tokens.csv"), `${token},admin,admin,system:masters\n`);
  const { privateKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
  writeFileSync(path("accounts.key"), privateKey.export({ type: "pkcs1", format: "pem" }));
  const cluster = { server: `https://127.0.0.1:${apiPort}`, "certificate-authority": path("certs/apiserver.crt") };
  const config = {
    apiVersion: "v1",
    kind: "Config",
    clusters: [{ name: "test", cluster }],
    users: [{ name: "test", user: { token } }],
    contexts: [{ name: "test", context: { cluster: "test", user: "test" } }],
    "current-context": "test",
  };
  writeFileSync(kubeconfig, JSON.stringify(config), { mode: 0o600 });

  const etcdArgs = [
    `--data-dir=${path("etcd")}`,
    `--listen-client-urls=${clientUrl}`,
    `--advertise-client-urls=${clientUrl}`,
    `--listen-peer-urls=${peerUrl}`,
    `--initial-advertise-peer-urls=${peerUrl}`,
    `--initial-cluster=default=${peerUrl}`,
  ];
  const apiArgs = [
    `--etcd-servers=${clientUrl}`,
    "--bind-address=127.0.0.1",
    "--advertise-address=127.0.0.1",
    "--endpoint-reconciler-type=none", // the default reconciler refuses a loopback address
    `--secure-port=${apiPort}`,
    `--cert-dir=${path("certs")}`,
    `--token-auth-file=${path("tokens.csv")}`,
    "--authorization-mode=RBAC",
    `--service-account-key-file=${path("accounts.key")}`,
    `--service-account-signing-key-file=${path("accounts.key")}`,
    "--service-account-issuer=test",
    "--service-cluster-ip-range=10.96.0.0/16",
  ];
  const stops = [
    startProcess("etcd", etcdArgs, path("etcd.log")),
    startProcess("kube-apiserver", apiArgs, path("kube-apiserver.log")),
  ];
  try {
    await eventually(() => execFileSync("kubectl", [`--kubeconfig=${kubeconfig}`, "get", "--raw=/readyz"], { stdio: "pipe" }));
  } catch (error) {
    const logs = ["etcd.log", "kube-apiserver.log"].map((log) => readFileSync(path(log), "utf8").slice(-2000));
    throw new Error(`the API server did not start:\n${logs.join("\n")}`, { cause: error });
  }
  return () => stops.forEach((stop) => stop());
}
