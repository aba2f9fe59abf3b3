# What a developer runs, from a fresh clone.
name: ci
on:
  push: {branches: [main]}
  pull_request:
permissions:
  contents: read
concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    # The lab is three cities on one machine: it makes networks, mounts and process namespaces.
    container: {image: "debian:12@sha256:813017f3d62be4b5891a7acca6a01bdcd4b8513daa81b1ab99d3a50385b26931", options: --privileged}
    env: {DEBIAN_FRONTEND: noninteractive}
    steps:
      - run: apt-get update -q && apt-get install -y -q --no-install-recommends ca-certificates curl git make procps python3-venv
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
      - run: .github/install-toolchain
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with: {distribution: temurin, java-version: "25"}
      - uses: actions/setup-go@924ae3a1cded613372ab5595356fb5720e22ba16 # v6.5.0
        with: {go-version-file: tools/go.mod, cache: false}
      - uses: actions/cache@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        with:
          path: |
            ~/.m2/repository
            /var/cache/siaga
          key: ci-${{ runner.arch }}-${{ hashFiles('pom.xml', 'tools/**/go.sum', 'tools/patroni-requirements.txt') }}
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run
