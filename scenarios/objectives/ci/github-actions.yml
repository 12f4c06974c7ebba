# Certifies an objective on twenty machines. In a checkout of Ordeal, save as .github/workflows/certify.yml
# The secret CERTIFICATE_KEY holds the private key, the content of ~/.config/ordeal/certificate-key.pem.
name: certify
on:
  workflow_dispatch:
  schedule:
    - cron: "0 2 1 * *"
permissions:
  contents: read
env:
  OBJECTIVE: scenarios/objectives/power-loss.yaml
jobs:
  shard:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20]
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
      # The run ID is the seed: the same for all shards, and different for each workflow run.
      - run: |
          ./ordeal certify "$OBJECTIVE" --shard ${{ matrix.shard }}/20 --seed ${{ github.run_id }} --folder shard
      - uses: actions/upload-artifact@v6
        if: always()
        with:
          name: shard-${{ matrix.shard }}
          path: shard
          overwrite: true
  certificate:
    needs: shard
    # A shard that refutes a promise fails, and its trials count all the same.
    if: ${{ !cancelled() }}
    runs-on: ubuntu-24.04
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
          path: shards
      - env:
          CERTIFICATE_KEY: ${{ secrets.CERTIFICATE_KEY }}
        run: |
          umask 077
          printf '%s\n' "$CERTIFICATE_KEY" > "$RUNNER_TEMP/key.pem"
          ./ordeal merge shards/* --into certificate --key "$RUNNER_TEMP/key.pem"
      - uses: actions/upload-artifact@v6
        if: always()
        with:
          name: certificate
          path: certificate
