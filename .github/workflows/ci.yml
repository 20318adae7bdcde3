# Runs the stages of .ci/run side by side. This file passes actionlint, but has not run on a code host.
name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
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
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
      # Each stage downloads other servers, so each has its own cache.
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
