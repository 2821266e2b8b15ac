# shellcheck shell=bash
# Builds earlier releases from their unmodified source, once per machine, for upgrade tests and benchmarks. Sourced after
# toolchain.sh.

# Prints 'VERSION COMMIT' for each release, oldest first.
releases() {
    awk '/^[0-9]/ { print $1, $2 }' "$ROOT/packaging/releases.txt"
}

# Prints the versions of the releases other than this checkout's, oldest first.
former_releases() {
    releases | awk -v own="$(project_version)" '$1 != own { print $1 }'
}

# shellcheck disable=SC2034
PREVIOUS_RELEASE=$(former_releases | tail -n 1)

# release_commit VERSION-OR-COMMIT : prints the full commit. Fails if the repository lacks it, as a shallow clone does.
release_commit() {
    local commit
    commit=$(releases | awk -v version="$1" '$1 == version { print $2 }')
    git -C "$ROOT" rev-parse --verify --quiet "${commit:-$1}^{commit}" 2> /dev/null
}

is_in_repository() {
    release_commit "$1" > /dev/null
}

# release_name VERSION-OR-COMMIT : the version, if it is a release; otherwise the argument.
release_name() {
    releases | awk -v name="$1" -v commit="$(release_commit "$1")" 'index(commit, $2) == 1 { name = $1 } END { print name }'
}

# in_release FILE COMMAND... : runs the command in 'former', under a lock, unless FILE exists there.
in_release() {
    (
        flock 3 && cd -- "$former" || exit
        # Maven is too short-lived to benefit from the C2 compiler.
        [[ -e $1 ]] || MAVEN_OPTS="-XX:TieredStopAtLevel=1 ${MAVEN_OPTS:-}" "${@:2}" >> "$former.log" 2>&1 3>&-
    ) 3> "$former.lock"
}

# Prints the module of 'former' that its launcher starts.
launched_module() {
    if [[ -d $former/cli ]]; then echo cli; else echo agent; fi
}

compile_release() {
    find "$former" -mindepth 1 -delete &&
        git -C "$ROOT" archive "${former##*/}" | tar --extract &&
        bin/build --projects "$(launched_module),operator" --also-make -Daot.skip=true -Dspotless.check.skip=true &&
        touch unmodified
}

# build_release VERSION-OR-COMMIT : sets 'former' to its built checkout.
build_release() {
    local commit
    commit=$(release_commit "$1") ||
        die "$1 is neither a release nor a commit of this repository; the releases are: $(releases | cut -d ' ' -f 1 | xargs)"
    former=$CACHE_DIR/releases/$commit
    mkdir -p "$former"
    [[ -e $former/unmodified ]] || say "building $1 in $former"
    in_release unmodified compile_release || die "$1 could not be built; see $former.log"
}

# build_release_cache VERSION-OR-COMMIT : builds the release and its ahead-of-time cache. A missing cache is not an error.
build_release_cache() {
    local cache
    build_release "$1"
    cache=$(launched_module)/target/lib/quorumvip.aot
    in_release "$cache" bin/lib/make-aot-cache "$former/$cache" || true
    [[ -e $former/$cache ]] || say "$1 has no ahead-of-time cache; see $former.log"
}

# build_release_package VERSION-OR-COMMIT : builds the release and its .deb file, in $former/dist.
build_release_package() {
    build_release "$1"
    in_release dist package_release || die "the package of $1 could not be built; see $former.log"
}

package_release() {
    bin/package --no-build --format deb --output dist.part && mv dist.part dist
}

# build_release_image VERSION : builds the release and its container image, tagged VERSION. Sets 'former_image' to the image file.
build_release_image() {
    build_release "$1"
    former_image=$former/image/target/$1-$(dpkg --print-architecture).tar
    [[ -e $former_image ]] || say "building the image of $1"
    in_release "$former_image" image_release "$1" || die "the image of $1 could not be built; see $former.log"
}

image_release() {
    bin/image --name "ghcr.io/quorum-vip/quorum-vip:$1" --output "$former_image.part" && mv "$former_image.part" "$former_image"
}
