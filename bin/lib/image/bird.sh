# shellcheck shell=bash
# Builds the BIRD image. Sourced by bin/image, whose options and functions it uses.
# shellcheck disable=SC2154

# BIRD links against libssh, which links against OpenSSL and Kerberos.
BIRD_PACKAGES=(base-files libc6 bird2 libssh-4 libssl3t64 libzstd1 zlib1g libgssapi-krb5-2 libkrb5-3 libk5crypto3 libkrb5support0 libcom-err2
    libkeyutils1)

build_bird_image() {
    local root=$stage/root label=org.opencontainers.image
    if [[ -z $packages ]]; then
        say "fetching Debian's packages for $arch"
        packages=$stage/packages
        fetch_packages "$arch" "$packages" "${BIRD_PACKAGES[@]}"
    fi
    lay_out_base "$root" "${BIRD_PACKAGES[@]}"
    rmdir "$root/var/lib/quorumvip"
    mkdir "$root/run/bird"
    chmod -R u=rwX,go=rX "$root"
    set_times
    if can_start "$arch"; then
        in_namespaces chroot "$root" /usr/sbin/bird --version >&2 || die "the image does not work"
    fi
    write_layer "$root" "$stage/bird.tar" .
    mkdir -p "$(dirname -- "$output")"
    write_image "$output" "$name" "$arch" "$created" "\"Entrypoint\":[\"/usr/sbin/bird\",\"-f\"],\"Env\":[\"PATH=/usr/sbin\"],\
\"Labels\":{\"$label.title\":\"BIRD for quorum-vip\",\"$label.version\":\"$version\",\"$label.licenses\":\"GPL-2.0-or-later\",\
\"$label.base.name\":\"debian:$DEBIAN_SUITE\"}" "$stage/bird.tar"
    say "$output: $name for $arch"
}
