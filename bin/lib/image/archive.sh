# shellcheck shell=bash
# Writes reproducible container images with tar, without a container engine or root. The file is both an OCI layout and a Docker
# archive, so 'ctr image import', 'docker load', 'podman load' and 'skopeo copy' accept it. Sourced by bin/image and
# bin/test-cluster.

# struct vfs_cap_data of linux/capability.h, revision 2, with cap_net_admin (12) and cap_net_raw (13) permitted. The effective bit
# is off: otherwise exec would fail without explanation in a container that lacks these capabilities.
NETWORK_CAPABILITIES='\x00\x00\x00\x02\x00\x30\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00'

# add_to TAR TREE OWNER [PAX-OPTION [TAR-OPTION...]]: appends the files that are listed on standard input.
add_to() {
    tar --append --file "$1" --directory "$2" --no-recursion --files-from - --numeric-owner --owner "$3" --group "$3" --format posix \
        --pax-option "exthdr.name=%d/%f.pax,delete=atime,delete=ctime${4:-}" "${@:5}"
}

# write_layer TREE TAR PATTERN [OTHERS]: archives the paths of TREE that match PATTERN but not OTHERS. Paths in OWN_PATHS belong to
# IMAGE_USER, and those in CAPABLE_PATHS get the network capabilities as file capabilities.
write_layer() {
    local tree=$1 tar=$2 paths path
    paths=$(cd -- "$tree" && find . -mindepth 1 -printf '%P\n' | LC_ALL=C sort | grep -E -- "$3" | grep -Ev -- "${4:-^$}")
    tar --create --file "$tar" --files-from /dev/null
    for path in "${CAPABLE_PATHS[@]}"; do
        grep -Fxq -- "$path" <<< "$paths" || continue
        paths=$(grep -Fxv -- "$path" <<< "$paths")
        # tar accepts no NUL bytes in an attribute's value, so sed replaces a placeholder of the same length. tar writes the
        # attribute only at the start of an archive, and only for a file that needs an extended header anyway. The fractional mtime
        # forces one.
        add_to "$tar" "$tree" 0 ',SCHILY.xattr.security.capability:=@CAPABILITY-20-BYTE@' \
            --mtime "@$(stat --format %Y "$tree/$path").5" <<< "$path"
        grep -aq '@CAPABILITY-20-BYTE@' "$tar" || die "this tar writes no attributes: $(tar --version | head -n 1)"
        LC_ALL=C sed -i "s/@CAPABILITY-20-BYTE@/$NETWORK_CAPABILITIES/" "$tar"
    done
    for path in "${OWN_PATHS[@]}"; do
        grep -Fxq -- "$path" <<< "$paths" || continue
        paths=$(grep -Fxv -- "$path" <<< "$paths")
        add_to "$tar" "$tree" "$IMAGE_USER" <<< "$path"
    done
    add_to "$tar" "$tree" 0 <<< "$paths"
}

digest() {
    sha256sum "$1" | cut -d ' ' -f 1
}

json_list() {
    local item text=''
    for item in "$@"; do
        text+=",\"$item\""
    done
    printf '[%s]' "${text:1}"
}

# descriptor TYPE FILE [MORE]
descriptor() {
    printf '{"mediaType":"application/vnd.oci.image.%s","digest":"sha256:%s","size":%d%s}' "$1" "$(digest "$2")" "$(wc -c < "$2")" "${3:-}"
}

# containerd requires a registry in the image name, and does not default to docker.io.
qualified() {
    case $1 in
        localhost/* | *[.:]*/*) printf '%s' "$1" ;;
        */*) printf 'docker.io/%s' "$1" ;;
        *) printf 'docker.io/library/%s' "$1" ;;
    esac
}

# write_image FILE NAME:TAG ARCH CREATED RUN LAYER.tar...: RUN has the members of the OCI configuration's 'config' object. Layers
# are listed from bottom to top. Prints the image's digest.
write_image() {
    local file=$1 name=$2 arch=$3 moment=$4 created run=$5 work layer contents=() layers='' manifest config
    created=$(date -u -d "@$moment" +%Y-%m-%dT%H:%M:%SZ)
    shift 5
    work=$(mktemp -d)
    mkdir -p "$work/blobs/sha256"
    for layer in "$@"; do
        contents+=("sha256:$(digest "$layer")")
        gzip --no-name < "$layer" > "$work/layer"
        layers+=",$(descriptor layer.v1.tar+gzip "$work/layer")"
        printf '%-12s %4d MiB, %4d MiB packed\n' "$(basename "$layer" .tar)" $(($(wc -c < "$layer") >> 20)) $(($(wc -c < "$work/layer") >> 20)) >&2
        mv "$work/layer" "$work/blobs/sha256/$(digest "$work/layer")"
    done
    printf '{"architecture":"%s","os":"linux","created":"%s","config":{%s},"rootfs":{"type":"layers","diff_ids":%s}}' \
        "$arch" "$created" "$run" "$(json_list "${contents[@]}")" > "$work/config"
    printf '{"schemaVersion":2,"mediaType":"application/vnd.oci.image.manifest.v1+json","config":%s,"layers":[%s]}' \
        "$(descriptor config.v1+json "$work/config")" "${layers:1}" > "$work/manifest"
    manifest=$(digest "$work/manifest") config=$(digest "$work/config")
    printf '{"imageLayoutVersion":"1.0.0"}' > "$work/oci-layout"
    printf '{"schemaVersion":2,"mediaType":"application/vnd.oci.image.index.v1+json","manifests":[%s]}' "$(descriptor manifest.v1+json \
        "$work/manifest" ",\"platform\":{\"os\":\"linux\",\"architecture\":\"$arch\"},\"annotations\":{\"io.containerd.image.name\":\"$(qualified "$name")\",\"org.opencontainers.image.ref.name\":\"${name##*:}\"}")" > "$work/index.json"
    # shellcheck disable=SC2046
    printf '[{"Config":"blobs/sha256/%s","RepoTags":["%s"],"Layers":%s}]' "$config" "$name" \
        "$(json_list $(grep -o '"digest":"sha256:[0-9a-f]*' <<< "${layers//,/$'\n'}" | sed 's,.*:,blobs/sha256/,'))" > "$work/manifest.json"
    mv "$work/config" "$work/blobs/sha256/$config"
    mv "$work/manifest" "$work/blobs/sha256/$manifest"
    tar --create --file "$file" --directory "$work" --sort name --owner 0 --group 0 --numeric-owner --mtime "@$moment" --format ustar \
        blobs index.json manifest.json oci-layout
    rm -rf "$work"
    printf 'sha256:%s\n' "$manifest"
}
