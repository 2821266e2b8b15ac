# shellcheck shell=bash
# Puts the program together for machines that have neither a checkout nor Java: /opt/quorumvip, the same in packages and in the
# image. Sourced by bin/package and bin/image.

PROGRAM=opt/quorumvip

# What the agent and the operator use of Java, and what the libraries look for: no desktop, no compiler, no debugger. jdk.net is
# asked for by reflection, and java.sql and java.xml by libraries that would go without them if they found out in time.
JAVA_MODULES=java.base,java.logging,java.management,java.naming,java.net.http,java.sql,java.xml,jdk.httpserver,jdk.management,jdk.net,jdk.unsupported,jdk.zipfs

# When everything that is built here was last modified, in seconds since 1970.
build_moment() {
    date -u -d "$(sed -n 's:.*<project.build.outputTimestamp>\(.*\)</.*:\1:p' "$ROOT/pom.xml")" +%s
}

# need_jars BUILD MODULE...: builds them if BUILD is not empty, or complains that they are missing.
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

# can_start ARCH: whether this machine can start an agent of that architecture. Says why not.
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

# link_runtime JDK TREE: the Java runtime, of a JDK for the machines that it is for. One with jmods can be another architecture's.
link_runtime() {
    local jdk=$1 target=$2/$PROGRAM/jre jlink=("$1/bin/jlink")
    [[ ! -d $jdk/jmods ]] || jlink=("$JAVA_HOME/bin/jlink" --module-path "$jdk/jmods")
    mkdir -p "${target%/*}"
    # jlink runs its plugins in the order of their identity hashes, and the result depends on it. So all objects get the same hash.
    jlink+=(-J-XX:+UnlockExperimentalVMOptions -J-XX:hashCode=2)
    # It ends before the second compiler pays off.
    jlink+=(-J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC)
    "${jlink[@]}" --add-modules $JAVA_MODULES --strip-java-debug-attributes --no-header-files \
        --no-man-pages --compress zip-6 --output "$target"
    rm -rf "$target/legal" "$target"/bin/{keytool,jwebserver,rmiregistry}
}

# require_arch ARCH: one that there are packages and images for.
require_arch() {
    [[ $1 == amd64 || $1 == arm64 ]] || die "--arch: '$1' is neither amd64 nor arm64"
}

# lay_out_jars ARCH TREE MODULE...: the modules' jars with all that they need, and the options of their JVMs.
lay_out_jars() {
    local arch=$1 program=$2/$PROGRAM module jna_arch=x86-64
    shift 2
    mkdir -p "$program"/{bin,lib,etc}
    for module in "$@"; do
        cp "$ROOT/$module/target/$module-$(project_version).jar" "$ROOT/$module"/target/lib/*.jar "$program/lib/"
    done
    [[ $arch == amd64 ]] || jna_arch=aarch64
    cp "$ROOT/agent/target/lib/libjnidispatch-$jna_arch.so" "$program/lib/"
    cp "$ROOT"/packaging/*.jvm "$program/etc/"
    cp "$ROOT/LICENSE" "$program/"
}
