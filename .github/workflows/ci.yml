# Runs the stages of .ci/run side by side, and the slices of the full tier each night.
# This file passes actionlint, but has not run on a code host.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 1 * * *'
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  stage:
    name: ${{ matrix.stage }}
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        stage: [lint, default, databases, delivery, brokers, servers, applications]
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          # The upgrade tests build the last release from its commit.
          fetch-depth: 0
      - uses: ./.github/actions/toolchain
      # Each stage downloads other tools and servers, so each has its own cache.
      - uses: actions/cache@v4
        with:
          path: ~/.m2/repository
          key: maven-${{ matrix.stage }}-${{ hashFiles('**/pom.xml') }}
          restore-keys: maven-${{ matrix.stage }}-
      # MySQL and RabbitMQ come from conda-forge.
      - uses: mamba-org/setup-micromamba@v2
      - name: Update the package lists for promtool
        if: matrix.stage == 'lint'
        run: sudo apt-get update -qq
      - run: .ci/run ${{ matrix.stage }}
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: logs-${{ matrix.stage }}
          path: |
            target/lint.log
            **/target/test-logs

  full:
    name: full ${{ matrix.slice }}
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    # The tests need Debian's Chromium, and mount a tmpfs.
    container:
      image: debian:12
      options: --privileged --init --shm-size 1g
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        slice: [1/12, 2/12, 3/12, 4/12, 5/12, 6/12, 7/12, 8/12, 9/12, 10/12, 11/12, 12/12]
    env:
      LANG: C.UTF-8
    steps:
      - run: apt-get update -qq && apt-get install -qq git maven procps
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          fetch-depth: 0
      - uses: ./.github/actions/toolchain
      - uses: mamba-org/setup-micromamba@v2
      - run: chown -R root . && HOME=/root .ci/run full ${{ matrix.slice }}
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: logs-full-${{ strategy.job-index }}
          path: '**/target/test-logs'
