name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * 1-6"
    - cron: "17 2 * * 0"

permissions:
  contents: read

jobs:
  check:
    name: ${{ matrix.tier }}
    strategy:
      fail-fast: false
      matrix:
        # On Sundays, the release tier takes the place of the sweeps, which it includes.
        tier: ${{ fromJSON(github.event_name != 'schedule' && '["ci", "smoke"]' || github.event.schedule == '17 2 * * 0' && '["release", "night"]' || '["sweeps", "explore"]') }}
    runs-on: ubuntu-latest
    # The scripts install Debian's packages. Ubuntu has Chromium only as a snap.
    container:
      image: debian:12
      # The tests of the packages create namespaces and mounts.
      options: ${{ matrix.tier == 'release' && '--init --privileged' || '--init' }}
    timeout-minutes: ${{ github.event_name == 'schedule' && 300 || 40 }}
    steps:
      - name: Install what the checkout and the SDK need
        run: |
          apt-get update -qq
          apt-get install -qq --no-install-recommends bzip2 ca-certificates curl git libicu72 procps
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # the sweeps build the last release
      - uses: actions/setup-dotnet@v5
        with:
          global-json-file: global.json
      - if: matrix.tier == 'release' || matrix.tier == 'sweeps'
        uses: mamba-org/setup-micromamba@v2
      - run: tests/run-all.sh ${{ matrix.tier }}
