name: Tests

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: tests-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    name: ${{ matrix.suites }}
    strategy:
      fail-fast: false
      matrix:
        suites:
          - source
          - unit mocked window transcripts
          - simulation
          - lessons --shard=1/4
          - lessons --shard=2/4
          - lessons --shard=3/4
          - lessons --shard=4/4
          - parity
          - site
          - e2e --shard=1/3
          - e2e --shard=2/3
          - e2e --shard=3/3
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    container:
      # Tests compare with Debian 12's tools.
      image: node:20-bookworm
      # Some tests create namespaces and mount overlays, whose upper folders cannot be on the container's own overlay.
      options: --init --privileged --shm-size 1g --volume /tmp
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
          generate-run-shell: false
          micromamba-binary-path: /usr/local/bin/micromamba
      - name: Install the tools and run the suites
        shell: bash
        run: |
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          # shellcheck source=/dev/null
          . .ci/tools
          if ${{ startsWith(matrix.suites, 'e2e') }}; then
            node main/loader/install.mjs
            .ci/electron
            .ci/platforms
          fi
          if ${{ matrix.suites == 'site' }}; then
            node main/loader/install.mjs
            .ci/electron
            .ci/browsers
          fi
          npm run test:all -- generate build ${{ matrix.suites }}

  quick:
    name: npm test (${{ matrix.os }}, Node ${{ matrix.node }})
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, macos-latest, windows-latest]
        node: [20, 24]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: ${{ matrix.node }}
      - run: npm test
