# tests/run-all.sh release also runs every RUN line of this file, unchanged. Both images are pinned: the SDK to the version with
# which the tests last ran, and the runtime to the matching version (dotnet --list-runtimes). Update them together. For
# arm64, build on x64 with linux-arm64 and the tools that deploy/build.sh lists.
FROM --platform=linux/amd64 mcr.microsoft.com/dotnet/sdk:11.0.100 AS build
WORKDIR /source
RUN apt-get update -qq && apt-get install -y -qq --no-install-recommends clang tzdata zlib1g-dev
COPY . .
RUN mkdir -p artifacts/var-lib/clustermgr-exporter && dotnet publish src/Exporter -c Release -r linux-x64 -o artifacts/clustermgr-exporter

# The final image has only the native binary and its libraries: no .NET, no shell, no package manager.
FROM --platform=linux/amd64 mcr.microsoft.com/dotnet/runtime-deps:11.0.0-resolute-chiseled
COPY --from=build /source/artifacts/clustermgr-exporter/clustermgr-exporter /usr/bin/clustermgr-exporter
# test-page needs the time zones of Alertmanager's time intervals.
COPY --from=build /usr/share/zoneinfo /usr/share/zoneinfo
# A new volume takes the owner of the directory that it is mounted on.
COPY --from=build --chown=1654:1654 /source/artifacts/var-lib /var/lib
VOLUME /var/lib/clustermgr-exporter
# Use a numeric ID, because Kubernetes' runAsNonRoot cannot check a user name.
USER 1654:1654
ENV DOTNET_EnableDiagnostics=0
EXPOSE 19998
# The exporter writes only to its volume, so the container can run with a read-only root file system.
HEALTHCHECK --interval=15s --timeout=6s --start-period=30s CMD ["/usr/bin/clustermgr-exporter", "healthcheck"]
ENTRYPOINT ["/usr/bin/clustermgr-exporter"]
