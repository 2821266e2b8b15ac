# shellcheck shell=bash
# Finds the tools that build and run quorum-vip, and installs missing ones with apt. Sourced by the scripts in bin/.
# need_jdk sets JAVA_HOME. Call need_maven before the function maven.

JDK_FEATURE=25
ROOT=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")/../.." && pwd -P)
# The cache for downloads and builds that are needed once per machine.
CACHE_DIR=${XDG_CACHE_HOME:-~/.cache}/quorum-vip

say() {
    printf '== %s\n' "$*" >&2
}

die() {
    printf '%s: %s\n' "$(basename -- "$0")" "$*" >&2
    exit 1
}

# help_if_asked TEXT ARGUMENT... : prints TEXT and exits if an argument is --help or -h.
help_if_asked() {
    local text=$1 argument
    shift
    for argument in "$@"; do
        if [[ $argument == --help || $argument == -h ]]; then
            printf '%s\n' "$text"
            exit 0
        fi
    done
}

project_version() {
    sed -n 's:^  <version>\(.*\)</version>:\1:p' "$ROOT/pom.xml"
}

# Prints the version, and the commit if known: '0.3.0 (commit 1a2b3c4d)'. Uncommitted changes add '-dirty'.
build_id() {
    local commit=
    [[ ! -e $ROOT/.git ]] || commit=$(git -C "$ROOT" rev-parse --short=8 HEAD 2> /dev/null) || commit=
    # Not 'git describe --dirty', which writes to .git while bin/lib/shipped may be copying it.
    [[ -z $commit || -z $(git -C "$ROOT" --no-optional-locks status --porcelain --untracked-files=no) ]] || commit+=-dirty
    printf '%s\n' "$(project_version)${commit:+ (commit $commit)}"
}

# in_namespaces COMMAND... : runs it as root in new network and mount namespaces. Other users than root need user namespaces.
in_namespaces() {
    local namespaces=(--net --mount)
    ((EUID == 0)) || namespaces+=(--user --map-root-user)
    unshare "${namespaces[@]}" "$@"
}

need_root() {
    ((EUID == 0)) || die "$1 needs root: run it with sudo, or as root in a container or virtual machine"
}

# Waits for concurrent installations, where plain apt-get would fail.
apt_get() {
    flock /var/lib/apt apt-get -o DPkg::Lock::Timeout=300 "$@"
}

apt_lists_are_fresh=
apt_refresh() {
    if [[ -z $apt_lists_are_fresh ]]; then
        # An unreachable repository is not fatal: the installation reports any package that it cannot find.
        apt_get update -qq || say "some apt repositories could not be refreshed; going on"
        apt_lists_are_fresh=1
    fi
}

apt_install() {
    command -v apt-get > /dev/null || die "there is no apt-get here; please install by hand: $*"
    ((EUID == 0)) || die "not installed: $* (root is needed to install it)"
    say "installing $*"
    apt_refresh
    DEBIAN_FRONTEND=noninteractive apt_get install -y -qq --no-install-recommends "$@" > /dev/null
}

apt_has() {
    apt_refresh
    [[ -n $(apt-cache madison "$1" 2> /dev/null) ]]
}

# need_program PROGRAM PACKAGE
need_program() {
    command -v "$1" > /dev/null || apt_install "$2"
}

# unpack_packages NAME PACKAGE... : unpacks the packages into the cache once, and prints their directory. Only the libraries that
# they need are installed, so no service starts.
unpack_packages() (
    target=$CACHE_DIR/$1
    shift
    mkdir -p -- "$CACHE_DIR"
    exec 9> "$target.lock"
    flock 9

    if [[ ! -d $target ]]; then
        command -v apt-get > /dev/null || die "there is no apt-get here: unpack the packages $* into $target"
        say "fetching the packages $*"
        apt_refresh >&2
        work=$(mktemp -d -p "$CACHE_DIR")
        trap 'rm -rf -- "$work"' EXIT
        (cd -- "$work" && apt_get download -qq -o APT::Sandbox::User=root "$@" >&2) ||
            die "the packages $* could not be fetched, see above"
        for package in "$work"/*.deb; do
            dpkg-deb --extract "$package" "$work/unpacked"
            dpkg-deb --field "$package" Depends | tr , '\n' | awk '$1 ~ /^lib/ { print $1 }' >> "$work/unpacked/libraries"
        done
        mv -- "$work/unpacked" "$target"
    fi

    missing=()
    while read -r library; do
        [[ $(dpkg-query --show --showformat '${db:Status-Status}' "$library" 2> /dev/null) == installed* ]] || missing+=("$library")
    done < "$target/libraries"
    ((${#missing[@]} == 0)) || apt_install "${missing[@]}" >&2
    printf '%s\n' "$target"
)

# conda_install DIRECTORY 'PACKAGE...' PROGRAM... : installs only these binaries of the conda-forge packages into DIRECTORY. PROGRAM
# is relative to their bin/. micromamba's output goes to DIRECTORY/conda.log.
conda_install() {
    local target=$1 work=$1/.conda specs status=0
    read -ra specs <<< "$2"
    shift 2
    mkdir -p -- "$target"
    rm -rf -- "$work"
    {
        CONDA_PKGS_DIRS=$work/packages micromamba create --yes --no-deps --override-channels --channel conda-forge \
            --prefix "$work/installed" "${specs[@]}" && (cd -- "$work/installed/bin" && mv -f -- "$@" "$target")
    } > "$target/conda.log" 2>&1 || status=1
    micromamba env remove --yes --quiet --prefix "$work/installed" >> "$target/conda.log" 2>&1 || true
    rm -rf -- "$work"
    ((status == 0)) || say "conda-forge did not serve $*: see $target/conda.log"
}

# Whether DIRECTORY is a full JDK of at least version JDK_FEATURE, according to its 'release' file.
is_recent_jdk() {
    local major
    [[ -x $1/bin/javac && -r $1/release ]] || return 1
    major=$(sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$1/release")
    [[ -n $major ]] && ((major >= JDK_FEATURE))
}

find_jdk() {
    local candidate javac
    javac=$(command -v javac || true)
    for candidate in "${JAVA_HOME:-}" /usr/lib/jvm/* "${javac:+$(dirname -- "$(dirname -- "$(readlink -f -- "$javac")")")}"; do
        if [[ -n $candidate ]] && is_recent_jdk "$candidate"; then
            printf '%s\n' "$candidate"
            return 0
        fi
    done
    return 1
}

# Eclipse Temurin's own repository, for suites whose archive has no JDK 25 yet.
add_adoptium() {
    local codename keyring=/usr/share/keyrings/adoptium.asc
    codename=$(. /etc/os-release && printf '%s' "${VERSION_CODENAME:-}")
    [[ -n $codename ]] || return 1
    need_program curl curl
    [[ -e /etc/ssl/certs/ca-certificates.crt ]] || apt_install ca-certificates
    say "adding the Adoptium apt repository for $codename"
    curl --fail --silent --show-error --location --retry 3 --output "$keyring" \
        https://packages.adoptium.net/artifactory/api/gpg/key/public || return 1
    chmod 0644 "$keyring"
    printf 'deb [signed-by=%s] https://packages.adoptium.net/artifactory/deb %s main\n' "$keyring" "$codename" \
        > /etc/apt/sources.list.d/adoptium.list
    apt_lists_are_fresh=
}

install_jdk() {
    local package=openjdk-$JDK_FEATURE-jdk-headless
    if ! apt_has "$package"; then
        package=temurin-$JDK_FEATURE-jdk
        if ! apt_has "$package"; then
            add_adoptium && apt_has "$package" || return 1
        fi
    fi
    apt_install "$package"
}

# Installs into /usr/lib/jvm, which the launchers search and every user can read.
install_conda_jdk() {
    local fetched=$CACHE_DIR/jdk jdk=/usr/lib/jvm/conda-forge-$JDK_FEATURE-jdk
    local trusted=/etc/ssl/certs/java/cacerts
    say "installing conda-forge's JDK in $jdk"
    conda_install "$fetched" "openjdk=$JDK_FEATURE" ../lib/jvm
    [[ -d $fetched/jvm ]] || return 0
    # Uses the machine's trust store, as Debian's JDKs do. It may have the CA of a company proxy, for example.
    [[ ! -r $trusted ]] || ln -sf "$trusted" "$fetched/jvm/lib/security/cacerts"
    chmod -R u=rwX,go=rX "$fetched/jvm"
    mkdir -p /usr/lib/jvm
    mv -T "$fetched/jvm" "$jdk"
}

need_jdk() {
    if ! JAVA_HOME=$(find_jdk); then
        if command -v apt-get > /dev/null && ((EUID == 0)); then
            install_jdk || say "apt could not install a JDK $JDK_FEATURE"
            find_jdk > /dev/null || ! command -v micromamba > /dev/null || install_conda_jdk
        fi
        JAVA_HOME=$(find_jdk) || die "no JDK $JDK_FEATURE or newer in JAVA_HOME, under /usr/lib/jvm or on the PATH, and none could be installed: install one (openjdk-$JDK_FEATURE-jdk-headless, temurin-$JDK_FEATURE-jdk) and run this again"
    fi
    export JAVA_HOME
}

# The system's Maven when it is recent enough, else the wrapper, which fetches one from Maven Central.
need_maven() {
    local version
    MAVEN=$ROOT/mvnw
    if command -v mvn > /dev/null; then
        version=$(mvn --version 2> /dev/null | sed -n 's/.*Apache Maven \([0-9]*\.[0-9]*\).*/\1/p')
        if [[ -n $version ]] && ((${version%%.*} > 3 || (${version%%.*} == 3 && ${version##*.} >= 8))); then
            MAVEN=mvn
        fi
    fi
    if [[ $MAVEN != mvn ]]; then
        need_program curl curl
        [[ -e /etc/ssl/certs/ca-certificates.crt ]] || apt_install ca-certificates
    fi
}

# Removes old jars when the POMs or the commit have changed. Otherwise other versions of quorum-vip and its libraries would remain,
# and Maven would keep a jar whose manifest names another commit.
remove_other_builds() {
    local poms record=$ROOT/target/poms
    poms=$({ build_id && cat "$ROOT"/pom.xml "$ROOT"/*/pom.xml; } | cksum)
    if [[ ! -e $record || $(< "$record") != "$poms" ]]; then
        rm -rf "$ROOT"/*/target/lib "$ROOT"/*/target/*.jar
        mkdir -p "$ROOT/target"
        printf '%s\n' "$poms" > "$record"
    fi
}

maven() {
    remove_other_builds
    (cd -- "$ROOT" && "$MAVEN" --batch-mode --no-transfer-progress --threads 1C "-Dbuild.id=$(build_id)" "$@")
}

# Classes that are newer than this file were compiled without the static checks.
UNCHECKED=$ROOT/target/unchecked

mark_unchecked() {
    mkdir -p "$ROOT/target"
    [[ -e $UNCHECKED ]] || touch "$UNCHECKED"
}

# Reads Maven's output, and prints the progress. Debian's awk cannot do this, because it buffers its input.
show_progress() {
    local line fetched=0 module='^\[INFO\] Building quorum-vip ?(.*) [^ ]+ +(\[[0-9]+/[0-9]+\])$'
    while IFS= read -r line; do
        if [[ $line == *"Downloaded from "* ]] && ((++fetched % 50 == 0)); then
            printf '   %d files fetched\n' "$fetched"
        elif [[ $line =~ $module ]]; then
            printf '   %s %s\n' "${BASH_REMATCH[2]}" "${BASH_REMATCH[1]:-parent}"
        fi
    done
}

# quick_maven GOAL-OR-OPTION... : runs Maven without tests and checks, and shows the progress. The full output goes to
# target/build.log. If the build fails, the errors are printed.
quick_maven() {
    local log=$ROOT/target/build.log
    remove_other_builds
    mark_unchecked
    (cd -- "$ROOT" && "$MAVEN" --batch-mode --threads 1C "-Dbuild.id=$(build_id)" -Dquick -Dmaven.test.skip=true "$@") 2>&1 | tee "$log" | show_progress >&2 || {
        grep '^\[ERROR\]' "$log" | head -n 30 >&2
        die "the build failed; all that Maven said is in $log"
    }
}

# Removes the classes that were compiled without the checks, so that they are recompiled with them.
check_what_was_not() {
    local target
    [[ -e $UNCHECKED ]] || return 0
    for target in "$ROOT"/*/target; do
        if [[ -n $(find "$target"/{,test-}classes -name '*.class' -newer "$UNCHECKED" -print -quit 2> /dev/null) ]]; then
            rm -rf "$target"/{classes,test-classes,maven-status}
        fi
    done
    rm "$UNCHECKED"
}

# The cache is optional. It speeds up the agent's start and handovers.
make_aot_cache() {
    need_network_tools
    say "writing the ahead-of-time cache"
    "$ROOT/bin/lib/make-aot-cache" "$ROOT/cli/target/lib/quorumvip.aot"
}

# Installs the runtime dependencies of agents and network namespaces.
need_network_tools() {
    local library
    need_program ip iproute2
    need_program nsenter util-linux
    for library in /usr/lib/*/libpcap.so.0.8 /usr/lib/libpcap.so.0.8 /lib/*/libpcap.so.0.8; do
        [[ ! -e $library ]] || return 0
    done
    # Ubuntu 24.04 and Debian 13 renamed the package for the 64-bit time_t transition.
    if apt_has libpcap0.8t64; then
        apt_install libpcap0.8t64
    else
        apt_install libpcap0.8
    fi
}

# Runs a main class of the module e2e or bench. E2E_JAVA_OPTIONS overrides the default JVM options.
E2E_JAVA_OPTIONS=()
run_e2e() {
    local main=$1
    shift
    "$JAVA_HOME/bin/java" -XX:+UseSerialGC -Xmx512m --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
        ${E2E_JAVA_OPTIONS[@]+"${E2E_JAVA_OPTIONS[@]}"} -Dquorumvip.home="$ROOT" \
        -cp "$ROOT/bench/target/classes:$ROOT/e2e/target/classes:$ROOT/e2e/target/lib/*" "$main" "$@"
}
