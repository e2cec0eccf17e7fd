name: Slow tests

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
    inputs:
      seed:
        description: The seed of an earlier run; empty for a new one

permissions:
  contents: read

jobs:
  list:
    runs-on: ubuntu-24.04
    outputs:
      shards: ${{ steps.list.outputs.shards }}
    steps:
      - uses: actions/checkout@v7
      - id: list
        run: echo "shards=$(.ci/slow --list | jq -Rnc '[inputs]')" >>"$GITHUB_OUTPUT"
  test:
    needs: list
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        shard: ${{ fromJSON(needs.list.outputs.shards) }}
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
      - name: Run the shard as root, which the labs need
        env:
          SHARD: ${{ matrix.shard }}
          SEED: ${{ inputs.seed }}
        run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" .ci/slow "$SHARD" "$SEED"
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: reports-${{ matrix.shard }}
          path: |
            target/slow
            **/target/*-reports
