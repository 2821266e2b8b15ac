name: Release

# Publishes packages, image and chart for a tag such as v0.2.0.
on:
  push:
    tags: ["v*"]

permissions:
  contents: read

env:
  IMAGE: ghcr.io/${{ github.repository }}

jobs:
  build:
    strategy:
      matrix:
        include:
          - arch: amd64
            runner: ubuntu-24.04
          - arch: arm64
            runner: ubuntu-24.04-arm
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - name: Name the version
        run: ./mvnw --batch-mode --quiet versions:set -DgenerateBackupPoms=false -DnewVersion="${GITHUB_REF_NAME#v}"
      # As root, who may make the namespace in which the ahead-of-time cache is written.
      - name: Build packages and image
        run: |
          as_root() { sudo env PATH="$PATH" JAVA_HOME="$JAVA_HOME" "$@"; }
          as_root bin/package
          as_root bin/image --no-build --name "$IMAGE:${GITHUB_REF_NAME#v}" --output "dist/image-${{ matrix.arch }}.tar"
          sudo chown -R "$USER" dist
      - uses: actions/upload-artifact@v4
        with:
          name: dist-${{ matrix.arch }}
          path: dist/
          compression-level: 0

  publish:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
      packages: write
    steps:
      - uses: actions/checkout@v5
      - uses: actions/download-artifact@v5
        with:
          pattern: dist-*
          path: dist
          merge-multiple: true
      - uses: docker/login-action@v3
        with:
          registry: ghcr.io
          username: ${{ github.actor }}
          password: ${{ secrets.GITHUB_TOKEN }}
      - name: Publish the image
        run: |
          version=${GITHUB_REF_NAME#v}
          for arch in amd64 arm64; do
            skopeo copy "docker-archive:dist/image-$arch.tar" "docker://$IMAGE:$version-$arch"
          done
          docker buildx imagetools create --tag "$IMAGE:$version" "$IMAGE:$version-amd64" "$IMAGE:$version-arm64"
      - name: Publish the chart
        run: |
          version=${GITHUB_REF_NAME#v}
          helm package charts/quorum-vip --version "$version" --app-version "$version"
          helm push "quorum-vip-$version.tgz" "oci://ghcr.io/$GITHUB_REPOSITORY_OWNER/charts"
      - name: Publish the packages
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          cd dist
          rm image-*.tar
          sha256sum -- * > SHA256SUMS
          gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes -- *
