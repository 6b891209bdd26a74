#!/usr/bin/env bash
# Builds the Debian package of a published program.
#   deploy/deb/build.sh PROGRAM VERSION DIR [ARCH [TOOL]]
# PROGRAM is the output of deploy/build.sh, VERSION its version, DIR the output
# directory, ARCH amd64 by default. TOOL prints the manual page and the completions if PROGRAM is for another
# architecture.
# The same commit gives the same bytes: times are those of SOURCE_DATE_EPOCH, or of the commit.
set -euo pipefail

[ $# -ge 3 ] || { sed -n '2,6s/^# \{0,1\}//p' "$0" >&2; exit 2; }
program=$(realpath "$1") version=$2 arch=${4:-amd64} tool=$(realpath "${5:-$1}")
mkdir -p "$3"
out=$(realpath "$3")
cd "$(dirname "$0")/../.."
export SOURCE_DATE_EPOCH
SOURCE_DATE_EPOCH=$(deploy/source-date.sh)
umask 022

# 0.2.0-rc.1+0123456 sorts before 0.2.0: Debian uses a tilde for the hyphen of SemVer.
debian=${version%%+*}
debian=${debian/-/\~}

# The package depends on the highest glibc version among the program's symbols.
glibc=$(grep -aoE 'GLIBC_2\.[0-9]+' "$program" | sort -uV | tail -1)

root=$(mktemp -d)
chmod 755 "$root" # dpkg-deb -x applies this mode to its target directory
trap 'rm -rf "$root"' EXIT

put() { install -D -m "${3:-644}" "$1" "$root/$2"; }
make() { mkdir -p "$(dirname "$root/$1")" && cat >"$root/$1"; }
# gzip -n omits the file name and time, which would make the package irreproducible.
packed() { gzip -9n | make "$1"; }

put "$program" usr/bin/clustermgr-exporter 755
put deploy/systemd/clustermgr-exporter.service lib/systemd/system/clustermgr-exporter.service
put deploy/systemd/clustermgr-exporter.socket lib/systemd/system/clustermgr-exporter.socket
put deploy/systemd/clustermgr-exporter.sysusers usr/lib/sysusers.d/clustermgr-exporter.conf
put deploy/systemd/clustermgr-exporter.default etc/default/clustermgr-exporter
put exporter.example.yaml usr/share/doc/clustermgr-exporter/examples/exporter.yaml
put alerts/prometheus.example.yaml usr/share/doc/clustermgr-exporter/examples/prometheus.yaml
put alerts/clustermgr.rules.yaml usr/share/doc/clustermgr-exporter/examples/clustermgr.rules.yaml
# A site may load the rules under this name, and Prometheus starts without a warning if a rules file is missing.
ln -s clustermgr.rules.yaml "$root/usr/share/doc/clustermgr-exporter/examples/clustermgr-compact.rules.yaml"
put alerts/alertmanager.example.yaml usr/share/doc/clustermgr-exporter/examples/alertmanager.yaml
put alerts/extra.rules.example.yaml usr/share/doc/clustermgr-exporter/examples/extra.rules.yaml
put alerts/receivers.example.yaml usr/share/doc/clustermgr-exporter/examples/receivers.yaml
put alerts/clustermgr.tmpl usr/share/doc/clustermgr-exporter/examples/clustermgr.tmpl
put deploy/deb/copyright usr/share/doc/clustermgr-exporter/copyright
put deploy/deb/lintian-overrides usr/share/lintian/overrides/clustermgr-exporter
"$tool" man | packed usr/share/man/man1/clustermgr-exporter.1.gz
"$tool" completion bash | make usr/share/bash-completion/completions/clustermgr-exporter
"$tool" completion zsh | make usr/share/zsh/vendor-completions/_clustermgr-exporter
"$tool" completion fish | make usr/share/fish/vendor_completions.d/clustermgr-exporter.fish
packed usr/share/doc/clustermgr-exporter/changelog.gz <CHANGELOG.md
packed usr/share/doc/clustermgr-exporter/changelog.Debian.gz <<EOF
clustermgr-exporter ($debian) unstable; urgency=medium

  * See changelog.gz for what changed.

 -- clustermgr-exporter maintainers <maintainers@clustermgr-exporter.invalid>  $(LC_ALL=C date -u -R -d "@$SOURCE_DATE_EPOCH")
EOF
make DEBIAN/conffiles <<</etc/default/clustermgr-exporter
for script in postinst prerm postrm; do put "deploy/deb/$script" "DEBIAN/$script" 755; done
make DEBIAN/control <<EOF
Package: clustermgr-exporter
Version: $debian
Section: net
Priority: optional
Architecture: $arch
Maintainer: clustermgr-exporter maintainers <maintainers@clustermgr-exporter.invalid>
Depends: adduser, libc6 (>= ${glibc#GLIBC_}), libssl3 | libssl3t64 | libssl1.1, init-system-helpers (>= 1.54~)
Recommends: ca-certificates, tzdata
Suggests: prometheus, prometheus-alertmanager
Installed-Size: $(du -sk --apparent-size "$root" | cut -f1)
Description: Prometheus exporter and alerting sidecar for CubeFS clustermgr
 It polls the members of CubeFS blobstore clustermgr clusters, joins their
 views into one judgement, and serves metrics, a status page and an API.
 .
 Tested alerting rules and Grafana dashboards come with it: see
 the commands "rules" and "dashboards". With an
 Alertmanager's address it pages by itself. "clustermgr-exporter demo" shows
 all of it on a simulated cluster.
EOF
(cd "$root" && find . -type f ! -path './DEBIAN/*' -printf '%P\n' | LC_ALL=C sort | xargs md5sum) | make DEBIAN/md5sums
find "$root" -newermt "@$SOURCE_DATE_EPOCH" -print0 | xargs -0r touch -h -d "@$SOURCE_DATE_EPOCH"

file=$out/clustermgr-exporter_${debian}_$arch.deb
dpkg-deb --root-owner-group --uniform-compression -Z"${DEB_COMPRESSION:-xz}" --build "$root" "$file" >&2
echo "$file"
