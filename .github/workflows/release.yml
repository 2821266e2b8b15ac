name: Release

# Publishes packages, image and chart for a tag such as v0.3.0.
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
      - name: Check the version
        run: grep -Fx "  <version>${GITHUB_REF_NAME#v}</version>" pom.xml
      # As root, who may make the namespace in which the ahead-of-time cache is written.
      - name: Build packages and image
        run: |
          as_root() { sudo env PATH="$PATH" JAVA_HOME="$JAVA_HOME" "$@"; }
          as_root bin/package
          as_root bin/image --no-build --name "$IMAGE:${GITHUB_REF_NAME#v}" --output "dist/image-${{ matrix.arch }}.tar"
          as_root bin/image --bird --name "$IMAGE-bird:${GITHUB_REF_NAME#v}" --output "dist/image-bird-${{ matrix.arch }}.tar"
          sudo chown -R "$USER" dist
          sudo rm -rf target ./*/target
      - name: Install and start the .deb
        run: |
          sudo apt-get install --yes ./dist/*.deb
          sudo bin/lib/smoke-test /usr/bin/quorumvip
          sudo quorumvip --version | grep -F "${GITHUB_REF_NAME#v} (commit ${GITHUB_SHA:0:8}"
          sudo apt-get purge --yes quorumvip
      - name: Install and start the .tar.gz
        run: |
          sudo tar -C / --keep-directory-symlink -xzf dist/*.tar.gz
          sudo /opt/quorumvip/setup/after-install
          sudo bin/lib/smoke-test /usr/bin/quorumvip
      - name: Install and start the .rpm
        run: >-
          docker run --rm --privileged --volume "$PWD:/checkout:ro" fedora:latest sh -ec
          'dnf install --assumeyes /checkout/dist/*.rpm iproute util-linux; /checkout/bin/lib/smoke-test /usr/bin/quorumvip'
      - name: Load and start the image
        run: |
          sudo bin/lib/smoke-test --image dist/image-${{ matrix.arch }}.tar
          docker load --input dist/image-${{ matrix.arch }}.tar
          docker run --rm --cap-drop ALL --cap-add NET_ADMIN --cap-add NET_RAW "$IMAGE:${GITHUB_REF_NAME#v}" --version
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
      - name: Publish the images
        run: |
          version=${GITHUB_REF_NAME#v}
          for arch in amd64 arm64; do
            skopeo copy "docker-archive:dist/image-$arch.tar" "docker://$IMAGE:$version-$arch"
            skopeo copy "docker-archive:dist/image-bird-$arch.tar" "docker://$IMAGE-bird:$version-$arch"
          done
          for image in "$IMAGE" "$IMAGE-bird"; do
            docker buildx imagetools create --tag "$image:$version" "$image:$version-amd64" "$image:$version-arm64"
          done
      - name: Publish the chart
        run: |
          version=${GITHUB_REF_NAME#v}
          helm package charts/quorum-vip --version "$version" --app-version "$version"
          helm push "quorum-vip-$version.tgz" "oci://ghcr.io/$GITHUB_REPOSITORY_OWNER/charts"
      - name: Publish the packages
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          cp deploy/install.yaml dist/
          cd dist
          rm image-*.tar
          sha256sum -- * > SHA256SUMS
          gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes -- *
