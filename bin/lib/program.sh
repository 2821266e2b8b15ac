# shellcheck shell=bash
# Assembles /opt/quorumvip, the self-contained installation in the packages and the image. Sourced by bin/package and bin/image.

PROGRAM=opt/quorumvip

# The Java modules that the agent, the operator and their libraries need. jdk.net is loaded by reflection. Some libraries need
# java.sql and java.xml only in order to load.
JAVA_MODULES=java.base,java.logging,java.management,java.naming,java.net.http,java.sql,java.xml,jdk.httpserver,jdk.management,jdk.net,jdk.unsupported,jdk.zipfs

# Prints the modification time for all built files, in seconds since the epoch.
build_moment() {
    date -u -d "$(sed -n 's:.*<project.build.outputTimestamp>\(.*\)</.*:\1:p' "$ROOT/pom.xml")" +%s
}

# need_jars BUILD MODULE...: builds the jars if BUILD is not empty. Fails if they are missing.
need_jars() {
    local build=$1 module
    shift
    if [[ -n $build ]]; then
        say "building the jars"
        quick_maven --projects "$(IFS=, && echo "$*")" --also-make package
    fi
    for module in "$@"; do
        [[ -f $ROOT/$module/target/$module-$(project_version).jar ]] || die "the jars are not built: run without --no-build"
    done
}

# can_start ARCH: whether this machine can start an agent of that architecture. If not, prints the reason.
can_start() {
    if [[ $1 != "$(own_arch)" ]]; then
        say "NOT STARTED: this machine cannot run programs for $1"
    elif ! in_namespaces true 2> /dev/null; then
        say "NOT STARTED: no network namespace can be made here; as root it can"
    else
        return 0
    fi
    return 1
}

own_arch() {
    uname -m | sed -e s/x86_64/amd64/ -e s/aarch64/arm64/
}

# can_link JDK: whether a runtime can be linked from it. conda-forge's has no jmods, and cannot link from its own files.
can_link() {
    [[ -d $1/jmods ]] || [[ $("$1/bin/jlink" -J-Duser.language=en --help 2> /dev/null) == *"run-time image enabled"* ]]
}

# link_runtime JDK TREE: links the Java runtime from a JDK for the target architecture. Cross-linking requires a JDK with jmods.
link_runtime() {
    local jdk=$1 target=$2/$PROGRAM/jre jlink=("$1/bin/jlink")
    [[ ! -d $jdk/jmods ]] || jlink=("$JAVA_HOME/bin/jlink" --module-path "$jdk/jmods")
    mkdir -p "${target%/*}"
    # jlink runs its plugins in the order of their identity hashes, and the result depends on it. So all objects get the same hash.
    jlink+=(-J-XX:+UnlockExperimentalVMOptions -J-XX:hashCode=2)
    # jlink is too short-lived to benefit from the C2 compiler.
    jlink+=(-J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC)
    "${jlink[@]}" --add-modules $JAVA_MODULES --strip-java-debug-attributes --no-header-files \
        --no-man-pages --compress zip-6 --output "$target"
    rm -rf "$target/legal" "$target"/bin/{keytool,jwebserver,rmiregistry}
    # These serve development tools, the JDK's default class archive, and the C2 compiler's sorting of large arrays.
    rm -f "$target"/lib/{jrt-fs.jar,classlist,libsimdsort.so}
}

# require_arch ARCH: fails if the architecture is not supported.
require_arch() {
    [[ $1 == amd64 || $1 == arm64 ]] || die "--arch: '$1' is neither amd64 nor arm64"
}

# lay_out_jars ARCH TREE MODULE...: copies the modules' jars, their dependencies and the JVM option files.
lay_out_jars() {
    local arch=$1 program=$2/$PROGRAM module jna_arch=x86-64
    shift 2
    mkdir -p "$program"/{bin,lib,etc}
    for module in "$@"; do
        cp "$ROOT/$module/target/$module-$(project_version).jar" "$ROOT/$module"/target/lib/*.jar "$program/lib/"
    done
    [[ $arch == amd64 ]] || jna_arch=aarch64
    cp "$ROOT/cli/target/lib/libjnidispatch-$jna_arch.so" "$program/lib/"
    cp "$ROOT"/packaging/*.jvm "$program/etc/"
    cp "$ROOT/LICENSE" "$program/"
}
