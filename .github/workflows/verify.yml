# The gate on every push and pull request.
name: verify
on:
  push:
  pull_request:
  workflow_dispatch:
permissions:
  contents: read
concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true
jobs:
  verify:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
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
      - name: Build the images
        run: docker/setup
      - name: Gate
        run: ./mvnw --batch-mode verify
      - name: Keep the results and run folders
        if: always()
        uses: actions/upload-artifact@v6
        with:
          name: results
          path: |
            target/allure-results
            target/runs
            **/target/surefire-reports
            **/target/failsafe-reports
          retention-days: 14
