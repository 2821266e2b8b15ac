# shellcheck shell=bash
# Writes a .deb, .rpm or .tar.gz file. Sourced by bin/package.
# Each write_ function takes TREE VERSION ARCH OUTPUT-DIRECTORY, and puts its temporary files beside TREE.

# glibc_of TREE: prints the newest glibc version that the runtime requires.
glibc_of() {
    find "$1/$PROGRAM/jre" -name '*.so' -exec grep -aoh 'GLIBC_2\.[0-9]*' {} + | sort -uV | sed -n '$s/GLIBC_//p'
}

# dpkg and rpm sort 1.0.0~rc1 before 1.0.0. They would read what follows a hyphen as the package's own revision.
package_version() {
    local version=${1/-/\~}
    printf '%s\n' "${version//-/.}"
}

write_deb() {
    local tree=$1.deb version file script
    version=$(package_version "$2")
    file=$4/quorumvip_${version}_$3.deb
    cp --archive --link "$1" "$tree"
    install -d -m 0755 "$tree/DEBIAN"
    sed -e "s/@VERSION@/$version/" -e "s/@ARCH@/$3/" -e "s/@GLIBC@/$(glibc_of "$1")/" \
        -e "s/@KIB@/$(du --summarize --apparent-size -k "$1" | cut -f 1)/" "$ROOT/packaging/quorumvip.control" > "$tree/DEBIAN/control"
    (cd -- "$tree" && find opt usr -type f -exec md5sum {} + | LC_ALL=C sort -k 2) > "$tree/DEBIAN/md5sums"
    chmod 0644 "$tree"/DEBIAN/{control,md5sums}
    for script in before-install:preinst after-install:postinst before-remove:prerm after-remove:postrm; do
        install -m 0755 "$tree/$PROGRAM/setup/${script%:*}" "$tree/DEBIAN/${script#*:}"
    done
    dpkg-deb --root-owner-group -Zzstd -z3 --build "$tree" "$file" > /dev/null
    rm -rf "$tree"
}

write_rpm() {
    local work=$1.rpm version machine=x86_64 name
    version=$(package_version "$2")
    [[ $3 == amd64 ]] || machine=aarch64
    name=quorumvip-$version-1.$machine.rpm
    rpmbuild -bb --target "$machine-linux" --define "_topdir $work" --define "_dbpath $work/db" --define "tree $1" \
        --define "package_version $version" --define "glibc $(glibc_of "$1")" "$ROOT/packaging/quorumvip.spec" > "$work.log" 2>&1 ||
        die "rpmbuild failed: $(tail -n 20 "$work.log")"
    mv "$work/RPMS/$machine/$name" "$4"
    rm -rf "$work"
}

# Its link in usr/bin is relative, so that it works wherever the file is unpacked.
write_tar() {
    tar --create --directory "$1" --sort name --owner 0 --group 0 --numeric-owner --transform "flags=s;s,^/$PROGRAM/,../../$PROGRAM/," opt usr |
        gzip -n -3 > "$4/quorumvip-$2-linux-$3.tar.gz"
}

# unpack_package FILE DIRECTORY: only its files; none of its scripts runs.
unpack_package() {
    mkdir -p "$2"
    case $1 in
        *.deb) dpkg-deb --fsys-tarfile "$1" ;;
        *.rpm) rpm2archive --nocompression - < "$1" ;;
        *) gzip --decompress < "$1" ;;
    esac | tar --extract --no-same-owner --directory "$2"
}
