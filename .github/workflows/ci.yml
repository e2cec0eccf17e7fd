name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
        id: setup
      - name: Run the checks as root, which the labs need
        run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" .ci/run
      - name: Archive the caches for later runs and the shards
        if: steps.setup.outputs.cache-hit != 'true'
        run: >-
          sudo tar -C /root -cf ~/caches.tar --exclude=releases/unpacked
          .m2/repository .cache/rappel/{images,packages,releases} --ignore-failed-read
      - if: steps.setup.outputs.cache-hit != 'true'
        uses: actions/cache/save@v6
        with:
          path: ~/caches.tar
          key: ${{ steps.setup.outputs.cache-key }}
