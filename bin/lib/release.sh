# shellcheck shell=bash
# Another release, for tests that upgrade from it and benchmarks beside it: built once on a machine. Sourced after toolchain.sh.

# The first one, which clusters run.
# shellcheck disable=SC2034
FIRST_RELEASE=0ac536c

# is_in_repository COMMIT : not so in a shallow clone.
is_in_repository() {
    git -C "$ROOT" rev-parse --verify --quiet "$1^{commit}" > /dev/null
}

# ready_for_tests CHECKOUT : makes a release quicker to build and to test. Its formats and its messages stay as they are.
ready_for_tests() {
    local agent=$1/agent/src/main/java/dev/quorumvip/agent
    local node=$agent/node
    # Its checks have been passed.
    sed -i '/-Xplugin:ErrorProne/d' "$1/pom.xml"
    # Its Maven gets this checkout's JVM options, which take less processor time.
    cp "$ROOT/.mvn/jvm.config" "$1/.mvn/"
    # The first release reads there what an agent has logged in a former life, and gives up.
    # shellcheck disable=SC2016
    sed -i 's|^    number=$1 options=$2$|&\n    : > "$work/$1.log"|' "$1/bin/lib/make-aot-cache"
    # Agents that live for seconds need no warm-up, as with this release. A few of the entries that it writes to the log remain.
    sed -i '/^ *start [123] /s/-XX:AOTMode=off/& -Dquorumvip.warm-up=off/' "$1/bin/lib/make-aot-cache"
    if [[ -e $node/LogRehearsal.java ]]; then
        sed -i 's|WarmUp\.begin(|if (!"off".equals(System.getProperty("quorumvip.warm-up"))) &|' "$node/Agent.java"
        sed -i 's|int ROUNDS = 200;|int ROUNDS = "off".equals(System.getProperty("quorumvip.warm-up")) ? 5 : 200;|' "$node/LogRehearsal.java"
    fi
    # The first release exits when it deletes a Raft log that its former peer still writes to, and when it replaces a peer that
    # is still starting (docs/UPGRADE.md). Both happen by chance on a busy machine, and say nothing about this checkout. So it
    # goes on, as later releases do.
    if [[ ${1##*/} == "$FIRST_RELEASE"* ]]; then
        sed -i 's/directory\.removeOlder();/try { & } catch (IOException | java.io.UncheckedIOException e) { log.warn("{}", e.toString()); }/' \
            "$agent/consensus/RatisConsensus.java"
        sed -i -e 's/^    void start(Belonging belonging) {$/private long starts; private RatisConsensus started; & long start = ++starts;/' \
            -e 's/^    void stop() {$/& starts++; starter.execute(() -> { if (started != null) { started.close(); } started = null; });/' \
            -e 's/^ *loop\.deliver(() -> {$/started = peer; & if (start != starts) { return; }/' \
            -e '/^ *starter\.execute(former::close);$/d' "$node/RaftHome.java"
    fi
}

# build_release COMMIT : sets 'former' to where it is built.
build_release() {
    local commit cache made_by
    commit=$(git -C "$ROOT" rev-parse --verify --quiet "$1^{commit}") || die "$1 is no commit of $ROOT"
    former=$CACHE_DIR/releases/$commit
    mkdir -p "${former%/*}"
    exec 3> "$former.lock"
    flock 3
    made_by=$(declare -f ready_for_tests | cksum)
    if [[ ! -e $former/built || $(< "$former/built") != "$made_by" ]]; then
        say "building $1 in $former"
        rm -rf "$former"
        mkdir -p "$former"
        git -C "$ROOT" archive "$commit" | tar --extract --directory "$former"
        ready_for_tests "$former"
        "$former/bin/build" --projects agent,operator --also-make -Daot.skip=true -Dspotless.check.skip=true > "$former.log" 2>&1 ||
            die "$1 could not be built; see $former.log"
        printf '%s\n' "$made_by" > "$former/built"
    fi
    # Its agents start more slowly without; on a busy machine it may not succeed the first time.
    cache=$former/agent/target/lib/quorumvip.aot
    [[ -e $cache ]] || "$former/bin/lib/make-aot-cache" "$cache" >> "$former.log" 2>&1 || true
    exec 3>&-
}

# build_release_image COMMIT : sets 'former_image' to its container image as well, whose tag is COMMIT.
build_release_image() {
    build_release "$1"
    former_image=$former/image/target/$1-$(dpkg --print-architecture).tar
    [[ ! -e $former_image ]] || return 0
    say "making the image of $1"
    # The list of its parts, which nobody reads here, would need all modules.
    mkdir -p "$former/target"
    printf '{"components": []}\n' > "$former/target/bom.json"
    {
        "$former/bin/build" --projects image --also-make &&
            "$former/bin/image" --no-build --name "ghcr.io/quorum-vip/quorum-vip:$1" --output "$former_image.part" &&
            mv "$former_image.part" "$former_image"
    } >> "$former.log" 2>&1 || die "the image of $1 could not be made; see $former.log"
}
