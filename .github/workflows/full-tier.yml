# The full tier every night and on request: one job for each shard, and one merged result.
name: full tier
on:
  workflow_dispatch:
  schedule:
    - cron: "17 1 * * *"
permissions:
  contents: read
env:
  ORDEAL_SEED: ${{ github.run_number }}
defaults:
  run:
    shell: bash
jobs:
  plan:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      shards: ${{ steps.plan.outputs.shards }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
      - id: plan
        run: |
          shards=$(.ci/full-tier plan | cut -f 1 | uniq | paste -s -d ,)
          echo "shards=[$shards]" >>"$GITHUB_OUTPUT"
  shard:
    needs: plan
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        shard: ${{ fromJSON(needs.plan.outputs.shards) }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - uses: actions/setup-go@v6
        with:
          go-version: "1.27"
          cache: false
      - run: sudo apt-get update && sudo apt-get install --yes spin
      - run: .ci/full-tier run ${{ matrix.shard }}
      - name: Keep the results and run folders
        if: always()
        uses: actions/upload-artifact@v6
        with:
          name: shard-${{ matrix.shard }}
          path: |
            target/full-tier
            target/allure-results
          retention-days: 14
  merge:
    needs: shard
    if: always()
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
      - uses: actions/download-artifact@v7
        with:
          pattern: shard-*
          path: target
          merge-multiple: true
      - run: .ci/full-tier merge | tee "$GITHUB_STEP_SUMMARY"
