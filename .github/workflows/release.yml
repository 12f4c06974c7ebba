# For a tag such as v1.0.0: builds the packages, and attaches them to a draft of the release.
name: release
on:
  push:
    tags: ["v*"]
permissions:
  contents: write
jobs:
  release:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # for the example projects of 1.0.0
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
      - uses: actions/setup-go@v6
        with:
          go-version: "1.27"
          cache: false
      - name: Compare the tag with the version
        run: grep -Fx "  <version>${GITHUB_REF_NAME#v}</version>" pom.xml
      - name: Gate
        run: docker/setup && ./mvnw --batch-mode verify
      - name: Build the packages
        run: .ci/release
      - name: Test the packages
        run: .ci/release-test archive && .ci/release-test examples 56dfe591 && .ci/release-test spring 4.2.1
      - name: Draft the release
        env:
          GH_TOKEN: ${{ github.token }}
        run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes-file CHANGELOG.md target/release/*
