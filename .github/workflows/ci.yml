name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *"

permissions:
  contents: read

concurrency:
  group: ci-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v5
        with:
          # The upgrade tests build former releases.
          fetch-depth: 0
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      # It installs Kubernetes' programs and actionlint from conda-forge.
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      # What root's Maven fetches, and the API server's programs. Both are made anew where their versions change.
      - uses: actions/cache@v4
        with:
          path: |
            .cache/m2
            .cache/quorum-vip
          key: ${{ runner.os }}-${{ hashFiles('**/pom.xml', 'bin/lib/kube-assets') }}
          restore-keys: ${{ runner.os }}-
      - name: Test
        run: >-
          sudo env PATH="$PATH" JAVA_HOME="$JAVA_HOME" CI=true
          MAVEN_ARGS="-Dmaven.repo.local=$PWD/.cache/m2" XDG_CACHE_HOME="$PWD/.cache"
          .ci/run ${{ github.event_name == 'schedule' && '--all' || '--ci' }}
      - name: Make the caches readable
        if: always()
        run: sudo chown -R "$USER" .cache
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: logs
          path: |
            target/*.log
            e2e/target/e2e/**/*.log
            */target/*-reports/*.txt
