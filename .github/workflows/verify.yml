# The gate on every push and pull request; the full tier every night and on request.
name: verify
on:
  push:
  pull_request:
  workflow_dispatch:
  schedule:
    - cron: "17 1 * * *"
permissions:
  contents: read
concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true
env:
  FULL: ${{ github.event_name == 'schedule' || github.event_name == 'workflow_dispatch' }}
jobs:
  verify:
    runs-on: ubuntu-24.04
    strategy:
      fail-fast: false
      # The library takes more than an hour on each store, so the full tier has one job for each.
      matrix:
        store: ${{ fromJSON((github.event_name == 'push' || github.event_name == 'pull_request') && '["etcd"]' || '["etcd", "zookeeper", "consul"]') }}
    timeout-minutes: ${{ (github.event_name == 'push' || github.event_name == 'pull_request') && 40 || 240 }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - name: Build the images
        run: docker/setup
      - name: Gate
        if: env.FULL != 'true'
        run: mvn --batch-mode verify
      - name: Full tier
        if: env.FULL == 'true' && matrix.store == 'etcd'
        run: |
          sudo apt-get update && sudo apt-get install --yes spin
          mvn --batch-mode verify -Pfull -Dordeal.stores=etcd
      - name: Library on another store
        if: matrix.store != 'etcd'
        run: >-
          mvn --batch-mode verify -Pfull -Dfast -Dordeal.stores=${{ matrix.store }}
          -Dtest=NONE -Dsurefire.failIfNoSpecifiedTests=false
          -Dit.test=LibraryIT -Dfailsafe.failIfNoSpecifiedTests=false
      - name: Keep the results and run folders
        if: always()
        uses: actions/upload-artifact@v6
        with:
          name: results-${{ matrix.store }}
          path: |
            target/allure-results
            target/runs
            **/target/surefire-reports
            **/target/failsafe-reports
          retention-days: 14
