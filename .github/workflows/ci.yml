name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *"

permissions:
  contents: read

jobs:
  check:
    name: ${{ matrix.script }}
    strategy:
      fail-fast: false
      matrix:
        script: ${{ fromJSON(github.event_name == 'schedule' && '["sweeps.sh", "explore.sh 0.5"]' || '["run-all.sh", "smoke.sh"]') }}
    runs-on: ubuntu-latest
    # The scripts install Debian's packages. Ubuntu has Chromium only as a snap.
    container:
      image: debian:12
      options: --init
    timeout-minutes: ${{ github.event_name == 'schedule' && 180 || 40 }}
    steps:
      - name: Install what the checkout and the SDK need
        run: |
          apt-get update -qq
          apt-get install -qq --no-install-recommends ca-certificates curl git libicu72 procps
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v5
      - uses: actions/setup-dotnet@v5
        with:
          global-json-file: global.json
      - run: tests/${{ matrix.script }}
