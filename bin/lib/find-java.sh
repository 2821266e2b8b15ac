# Sourced by the launchers: finds a JDK or JRE 25 in JAVA_HOME, under /usr/lib/jvm or on the PATH, and the jars to start. The caller
# sets 'program', its own name for messages.
# shellcheck shell=sh disable=SC2154

# newest_jar PREFIX: prints the most recently built jar, or nothing.
newest_jar() {
    newest=
    for candidate in "$1"[0-9]*.jar; do
        # -nt is not in POSIX, but dash, bash and busybox support it.
        # shellcheck disable=SC3013
        case $candidate in
            *-sources.jar | *-javadoc.jar | *-tests.jar) ;;
            *) [ ! -f "$candidate" ] || [ "$newest" -nt "$candidate" ] || newest=$candidate ;;
        esac
    done
    printf '%s' "$newest"
}

# class_path JAR DIRECTORY: prints JAR and the libraries in DIRECTORY, except the jars of other quorum-vip versions. The order is
# fixed, because it must match the ahead-of-time cache. The JVM would expand 'lib/*' in directory order.
class_path() {
    LC_ALL=C
    own=${1##*/}
    printf '%s' "$1"
    for library in "$2"/*.jar; do
        case ${library##*/} in
            "$own") ;;
            agent-"${own#*-}" | agent-api-"${own#*-}" | elect-"${own#*-}" | crds-"${own#*-}") printf ':%s' "$library" ;;
            agent-[0-9]*.jar | agent-api-[0-9]*.jar | elect-[0-9]*.jar | cli-[0-9]*.jar | crds-[0-9]*.jar) ;;
            *) printf ':%s' "$library" ;;
        esac
    done
}

# Reads the version from the JDK's 'release' file, which is faster than starting the JVM.
is_recent() {
    [ -x "$1/bin/java" ] || return 1
    if [ -r "$1/release" ]; then
        major=
        while IFS='="' read -r key _ version || [ -n "$key" ]; do
            [ "$key" != JAVA_VERSION ] || major=${version%%[!0-9]*}
        done < "$1/release"
    else
        major=$("$1/bin/java" -version 2>&1 | sed -n '1s/.*version "\([0-9][0-9]*\).*/\1/p')
    fi
    [ -n "$major" ] && [ "$major" -ge 25 ]
}

find_java() {
    if [ -n "${JAVA_HOME:-}" ] && is_recent "$JAVA_HOME"; then
        echo "$JAVA_HOME/bin/java"
        return
    fi
    for candidate in /usr/lib/jvm/*; do
        if is_recent "$candidate"; then
            echo "$candidate/bin/java"
            return
        fi
    done
    on_path=$(command -v java || true)
    if [ -n "$on_path" ]; then
        real=$(readlink -f "$on_path")
        if is_recent "${real%/bin/java}"; then
            echo "$real"
            return
        fi
    fi
    echo "$program: needs Java 25 or newer, and found none in JAVA_HOME, under /usr/lib/jvm or on the PATH;" >&2
    echo "$program: install one (Debian and Ubuntu: openjdk-25-jre-headless or temurin-25-jre) or set JAVA_HOME" >&2
    exit 1
}
