# A tag v1.2.3, on a commit whose pom.xml says 1.2.3, becomes a release: tested, scanned, signed, with its provenance.
name: release
on:
  push: {tags: ["v*"]}
permissions:
  contents: read
concurrency:
  group: release-${{ github.ref }}

env:
  IMAGE: ghcr.io/siaga-dev/siaga
  DEBIAN_FRONTEND: noninteractive

jobs:
  test:
    needs: image # its executables are the plugin, too
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    container: {image: "debian:12@sha256:813017f3d62be4b5891a7acca6a01bdcd4b8513daa81b1ab99d3a50385b26931", options: --privileged}
    steps:
      - run: apt-get update -q && apt-get install -y -q --no-install-recommends ca-certificates curl git make procps python3-venv
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
      - run: .github/install-toolchain
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with: {distribution: temurin, java-version: "25"}
      - uses: actions/setup-go@924ae3a1cded613372ab5595356fb5720e22ba16 # v6.5.0
        with: {go-version-file: tools/go.mod, cache: false}
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - name: The tag is the version that is built
        run: |
          version=$(sed -n 's|^  <version>\(.*\)</version>|\1|p' pom.xml | head -1)
          [ "v$version" = "$GITHUB_REF_NAME" ] || { echo "pom.xml says $version, the tag $GITHUB_REF_NAME" >&2; exit 1; }
      - run: make check
      - run: make test-all
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with: {pattern: executable-*, path: target/executables}
      - run: make release-files EXECUTABLES="amd64=target/executables/executable-amd64/siaga arm64=target/executables/executable-arm64/siaga"
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with: {name: files, path: target/release, if-no-files-found: error}

  image:
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    container: {image: "debian:12@sha256:813017f3d62be4b5891a7acca6a01bdcd4b8513daa81b1ab99d3a50385b26931", options: --privileged}
    strategy:
      matrix:
        include:
          - {name: amd64-jvm, runner: ubuntu-24.04, java: temurin}
          - {name: arm64-jvm, runner: ubuntu-24.04-arm, java: temurin}
          - {name: amd64, runner: ubuntu-24.04, java: graalvm-community}
          - {name: arm64, runner: ubuntu-24.04-arm, java: graalvm-community}
    steps:
      - run: apt-get update -q && apt-get install -y -q --no-install-recommends build-essential ca-certificates curl git procps python3-venv zlib1g-dev
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
      - run: .github/install-toolchain
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with: {distribution: "${{ matrix.java }}", java-version: "25"}
      - uses: actions/setup-go@924ae3a1cded613372ab5595356fb5720e22ba16 # v6.5.0
        with: {go-version-file: tools/go.mod, cache: false}
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - if: matrix.java == 'temurin'
        run: make image
      - if: matrix.java != 'temurin'
        run: make native && make native-image && mv target/image/siaga-native.tar target/image/siaga.tar
      - name: The executable is the plugin, too, and reads what users type
        if: matrix.java != 'temurin'
        run: |
          mkdir plugin && cp tools/kubectl/kubectl-siaga plugin && cp target/siaga-*-runner plugin/siaga
          plugin/siaga -XX:MaximumHeapSizePercent=25 -XX:+ExitOnOutOfMemoryError version # as the image starts it
          plugin/kubectl-siaga | grep 'Usage: kubectl siaga'
          { plugin/kubectl-siaga 'Café' 2>&1 || true; } | grep 'Café'
      - if: matrix.java != 'temurin'
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with: {name: "executable-${{ matrix.name }}", path: plugin/siaga, if-no-files-found: error}
      - name: The executable serves as plugin and operator in the lab
        if: matrix.name == 'amd64'
        run: make test-native EXECUTABLE=plugin/siaga
      - id: syft
        uses: anchore/sbom-action/download-syft@e22c389904149dbc22b58101806040fa8d37a610 # v0.24.0
      - name: Bill of materials
        env: {SYFT: "${{ steps.syft.outputs.cmd }}", NAME: "${{ matrix.name }}"}
        run: |
          mkdir image && cp target/image/siaga.tar "image/siaga-$NAME.tar"
          "$SYFT" scan "oci-archive:image/siaga-$NAME.tar" --output "cyclonedx-json=image/siaga-$NAME.cdx.json"
      - name: Nothing grave that could be mended
        uses: anchore/scan-action@e1165082ffb1fe366ebaf02d8526e7c4989ea9d2 # v7.4.0
        with:
          sbom: image/siaga-${{ matrix.name }}.cdx.json
          severity-cutoff: high
          only-fixed: true
          fail-build: true
          output-format: table
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with: {name: "image-${{ matrix.name }}", path: image, if-no-files-found: error}

  publish:
    needs: [test, image]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write # the release and its files
      packages: write # the image, its signature and what attests it
      id-token: write # who signs: this workflow, under this tag
      attestations: write
    steps:
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with: {path: parts}
      - uses: sigstore/cosign-installer@6f9f17788090df1f26f669e9d70d6ae9567deba6 # v4.1.2
      - uses: docker/login-action@4907a6ddec9925e35a0a9e82d7399ccc52663121 # v4.1.0
        with: {registry: ghcr.io, username: "${{ github.actor }}", password: "${{ secrets.GITHUB_TOKEN }}"}
      - name: Push the images, and for each kind the list that joins two
        id: push
        run: |
          version=${GITHUB_REF_NAME#v}
          for kind in '' -jvm; do
            images=
            for arch in amd64 arm64; do
              name=$arch$kind
              skopeo copy --preserve-digests --digestfile "$name.digest" "oci-archive:parts/image-$name/siaga-$name.tar" "docker://$IMAGE:$version-$name"
              images="$images $IMAGE@$(cat "$name.digest")"
            done
            # shellcheck disable=SC2086 # two words
            docker buildx imagetools create --tag "$IMAGE:$version$kind" $images
            echo "list$kind=$(docker buildx imagetools inspect "$IMAGE:$version$kind" --format '{{json .Manifest}}' | jq -r .digest)" >>"$GITHUB_OUTPUT"
          done
      - name: Sign the lists and the images, and say what they are made of
        env: {LIST: "${{ steps.push.outputs.list }}", JVM: "${{ steps.push.outputs.list-jvm }}"}
        run: |
          cosign sign --yes --recursive "$IMAGE@$LIST" "$IMAGE@$JVM"
          for digest in *.digest; do
            name=${digest%.digest}
            cosign attest --yes --type cyclonedx --predicate "parts/image-$name/siaga-$name.cdx.json" "$IMAGE@$(cat "$digest")"
          done
          # Nobody can read out of an executable which libraries it was built from.
          for arch in amd64 arm64; do
            cosign attest --yes --type cyclonedx --predicate parts/files/siaga-*.cdx.json "$IMAGE@$(cat "$arch.digest")"
          done
      - name: Where the image comes from
        uses: actions/attest-build-provenance@a2bbfa25375fe432b6a289bc6b6cd05ecd0c4c32 # v4.1.0
        with: {subject-name: "${{ env.IMAGE }}", subject-digest: "${{ steps.push.outputs.list }}", push-to-registry: true}
      - name: Where the image with a JVM comes from
        uses: actions/attest-build-provenance@a2bbfa25375fe432b6a289bc6b6cd05ecd0c4c32 # v4.1.0
        with: {subject-name: "${{ env.IMAGE }}", subject-digest: "${{ steps.push.outputs.list-jvm }}", push-to-registry: true}
      - name: Where the files come from
        uses: actions/attest-build-provenance@a2bbfa25375fe432b6a289bc6b6cd05ecd0c4c32 # v4.1.0
        with: {subject-path: "parts/files/*"}
      - name: Publish
        env: {GH_TOKEN: "${{ github.token }}"}
        run: |
          cosign sign-blob --yes --bundle parts/files/SHA256SUMS.sigstore.json parts/files/SHA256SUMS
          gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --verify-tag --title "Siaga ${GITHUB_REF_NAME#v}" --generate-notes parts/files/*
