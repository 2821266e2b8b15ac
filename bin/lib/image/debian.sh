# shellcheck shell=bash
# Fetches and unpacks Debian packages without root, for a release that may differ from the host's. Sourced by bin/image and
# bin/package.

# shellcheck disable=SC2034
DEBIAN_RELEASE=13
DEBIAN_SUITE=trixie
DEBIAN_MIRROR=${DEBIAN_MIRROR:-http://deb.debian.org}

# The packages that the image takes files from: the C library, libpcap and its dependencies, setpriv and env for starting the agent,
# and the release identification. Debian's JDK links against the C++ library and zlib.
BASE_PACKAGES=(base-files libc6 libc-bin libgcc-s1 libstdc++6 zlib1g libpcap0.8t64 libdbus-1-3 libsystemd0 libcap2 libcap-ng0 util-linux coreutils)
JDK_PACKAGES=("openjdk-$JDK_FEATURE-jdk-headless" "openjdk-$JDK_FEATURE-jre-headless")

# fetch_packages ARCH DIR PACKAGE...: downloads the latest versions, including security updates. apt verifies them.
fetch_packages() {
    local arch=$1 directory=$2 keyring=/usr/share/keyrings/debian-archive-keyring.gpg
    local state=$CACHE_DIR/image-apt-$DEBIAN_SUITE-$arch
    [[ -r $keyring ]] || apt_install debian-archive-keyring
    shift 2
    mkdir -p "$state/lists/partial" "$state/archives/partial" "$directory"
    : > "$state/status"
    cat > "$state/debian.sources" << SOURCES
Types: deb
URIs: $DEBIAN_MIRROR/debian
Suites: $DEBIAN_SUITE $DEBIAN_SUITE-updates
Components: main
Signed-By: $keyring

Types: deb
URIs: $DEBIAN_MIRROR/debian-security
Suites: $DEBIAN_SUITE-security
Components: main
Signed-By: $keyring
SOURCES
    cat > "$state/apt.conf" << CONF
Dir::Etc::main "/dev/null";
Dir::Etc::parts "/dev/null";
Dir::Etc::preferencesparts "/dev/null";
Dir::Etc::sourcelist "$state/debian.sources";
Dir::Etc::sourceparts "-";
Dir::State "$state";
Dir::State::status "$state/status";
Dir::Cache "$state";
APT::Architecture "$arch";
APT::Architectures { "$arch"; };
APT::Sandbox::User "";
Acquire::Languages "none";
Acquire::Retries "3";
CONF
    APT_CONFIG=$state/apt.conf apt-get update -qq
    (cd -- "$directory" && APT_CONFIG=$state/apt.conf apt-get download -qq "$@")
}

# package_file DIR NAME: prints the path of the package's .deb file. There must be exactly one.
package_file() {
    local found=("$1/$2"_*.deb)
    [[ ${#found[@]} == 1 && -f ${found[0]} ]] || die "$1 must have one .deb of $2, and has: ${found[*]}"
    printf '%s\n' "${found[0]}"
}

# unpack DIR NAME TARGET PATTERN...: extracts the package's files that match tar's wildcard patterns.
unpack() {
    local file target=$3
    file=$(package_file "$1" "$2")
    shift 3
    dpkg-deb --fsys-tarfile "$file" | tar --extract --no-same-owner --directory "$target" --wildcards "$@"
}

# debian_jdk DIR TARGET: extracts the jmods from the JDK package in DIR, and prints the JDK's path.
debian_jdk() {
    mkdir -p "$2"
    unpack "$1" "openjdk-$JDK_FEATURE-jdk-headless" "$2" './usr/lib/jvm/*/jmods/*'
    echo "$2"/usr/lib/jvm/*
}
