#!/usr/bin/env bash
# Runs the program of deploy/build.sh in a root that has only glibc 2.17, and later OpenSSL 1.1.1. It needs a real root:
# with just the old loader and this machine's other libraries, the program aborts at its exit.
set -euo pipefail
cd "$(dirname "$0")/../.."

if [ "${1:-}" != sealed ]; then
  unshare -m -n -p -f true 2>/dev/null || { echo "not run: it needs root, and namespaces of its own"; exit 77; }
  [ -d artifacts/openssl-1.1.1/lib ] \
    || micromamba create -y -q --no-deps -p "$PWD/artifacts/openssl-1.1.1" -c conda-forge openssl=1.1.1w >/dev/null
  # The simulated cluster names hosts in 10.0.0.0/8, so the exporter gets no network but loopback.
  exec unshare -m -n -p -f --kill-child --mount-proc "$0" sealed
fi

fail() { cat "$root/log"; echo "FAILED: $*"; exit 1; }
say() { echo "-- $*"; }
exporter() { chroot "$root" /clustermgr-exporter "$@"; }
# Retries a command until it succeeds, for up to two minutes.
soon() { for _ in $(seq 240); do "$@" && return 0; sleep 0.5; done; return 1; }
served() { local page; page=$(curl -sf --cacert "$root/web.crt" "$url$1") && grep -q "$2" <<<"$page"; }
start() {
  chroot "$root" /clustermgr-exporter --config.file=/exporter.yaml --storage.path=/state "$@" 2>"$root/log" &
  pid=$!
}
stop() { kill "$pid" && wait "$pid" || fail "it exits with $?"; }
configure() { echo "clusters: [{ name: $1, members: [http://member.test:9998, http://member.test:9999, http://member.test:10000], ${2:-} }]" >"$root/exporter.yaml"; }

ip link set lo up
root=$PWD/artifacts/old-glibc
mkdir -p "$root"
mount -t tmpfs tmpfs "$root"
mkdir "$root"/{proc,dev,etc,tmp,state}
cp -a artifacts/sysroots/*/x86_64-conda-linux-gnu/sysroot/lib64 artifacts/clustermgr-exporter/clustermgr-exporter "$root"
mount -t proc proc "$root/proc"
mount --rbind /dev "$root/dev"
echo "127.0.0.1 localhost member.test" >"$root/etc/hosts"
echo "hosts: files dns" >"$root/etc/nsswitch.conf"
openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost -addext subjectAltName=DNS:localhost \
  -keyout "$root/web.key" -out "$root/web.crt" 2>"$root/log"
chroot "$root" /lib64/libc.so.6 | sed -n '/version 2\.17/p' | grep . || fail "the root has another glibc"
exporter simulate >/dev/null 2>&1 &

say "without OpenSSL: polls by name, a reload and a clean exit"
url=http://localhost:19998
configure here
start
soon served /metrics '^clustermgr_up{cluster="here",member="member.test:9999"} 1' || fail "it polls nothing"
served '/?cluster=here' member.test || fail "it has no status page"
configure there
kill -HUP "$pid"
soon served /metrics '^clustermgr_up{cluster="there",member="member.test:9999"} 1' || fail "it does not reload"
stop
exporter init member.test:9998 --output=/tmp/new >"$root/log" 2>&1 || fail "init fails"
exporter status --clustermgr.url=https://member.test:9998 2>"$root/log" || true
grep -q openssl11-libs "$root/log" || fail "https does not name the package"

say "with OpenSSL 1.1.1: TLS, a secret, and stored state"
cp -L artifacts/openssl-1.1.1/lib/lib{ssl,crypto}.so.1.1 "$root/lib64"
url=https://localhost:19998
echo sesame >"$root/secret"
echo "tls_server_config: { cert_file: /web.crt, key_file: /web.key }" >"$root/web.yaml"
echo "clusters: [{ name: lost, members: [http://member.test:1, http://member.test:2, http://member.test:3] }]" >"$root/exporter.yaml"
start --web.config.file=/web.yaml
has_incident() { exporter history --exporter=$url --exporter.ca-file=/web.crt 2>/dev/null | grep -w lost >/dev/null; }
soon has_incident || fail "it records no incident"
stop
configure lost "auth: { secret_file: /secret }"
start --web.config.file=/web.yaml
soon served /metrics '^clustermgr_up{cluster="lost",member="member.test:9999"} 1' || fail "it polls nothing with a secret"
has_incident || fail "it has lost its history"
stop
echo "ran with glibc 2.17, with and without OpenSSL 1.1.1"
