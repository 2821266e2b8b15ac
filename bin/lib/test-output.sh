# shellcheck shell=bash
# Keeps the output of bin/test short: progress and a summary go to the terminal, and all else to files. Source toolchain.sh first.

TEST_LOG=$ROOT/target/test.log
TEST_SUMMARY=$ROOT/target/test-summary.txt

# Removes the results of the previous run, which the summary would count.
begin_test_log() {
    mkdir -p "$ROOT/target"
    rm -rf "$ROOT"/*/target/{surefire,failsafe}-reports "$TEST_SUMMARY"
    : > "$TEST_LOG"
}

# step TEXT COMMAND... : runs the command with its output in the log. If it fails, prints the end of that output and exits.
step() {
    local status start
    say "$1"
    start=$(wc -l < "$TEST_LOG")
    # Not with '||', which would switch off 'set -e' within a function.
    set +e
    (
        set -e
        "${@:2}"
    ) >> "$TEST_LOG" 2>&1
    status=$?
    set -e
    if ((status != 0)); then
        tail -n "+$((start + 1))" "$TEST_LOG" | tail -n 40 >&2
        die "$1 failed; see $TEST_LOG"
    fi
    tail -n "+$((start + 1))" "$TEST_LOG" | grep SKIPPED >&2 || true
}

# show_test_progress SECONDS : reads Maven's output. Prints each module, each failed class, and a count at this interval.
show_test_progress() {
    local line classes=0 shown=$SECONDS
    local finished='Tests run: .* -- in (.*)$' module='^\[INFO\] Building quorum-vip ?(.*) [^ ]+ +(\[[0-9]+/[0-9]+\])$'
    while IFS= read -r line; do
        if [[ $line =~ $module ]]; then
            progress "${BASH_REMATCH[2]} ${BASH_REMATCH[1]:-parent}"
        elif [[ $line =~ $finished ]]; then
            classes=$((classes + 1))
            if [[ $line == *'<<<'* ]]; then
                progress "FAILED ${BASH_REMATCH[1]##*.}"
            elif ((SECONDS - shown >= $1)); then
                shown=$SECONDS
                progress "$classes test classes done, the last was ${BASH_REMATCH[1]##*.}"
            fi
        fi
    done
}

progress() {
    printf '%5d:%02d  %s\n' $((SECONDS / 60)) $((SECONDS % 60)) "$1"
}

# run_tests SECONDS NOTE MAVEN-OPTION... : builds and tests, with progress at this interval, and prints the summary with the note.
# Fails if Maven or any test does, even if an option lets Maven continue after a failed test.
run_tests() {
    local interval=$1 note=$2 built=0 passed=0
    shift 2
    say "building and testing; Maven's output goes to ${TEST_LOG#"$ROOT"/}"
    maven verify -Dstyle.color=never -Dmaven.test.redirectTestOutputToFile=true "$@" 2>&1 | tee -a "$TEST_LOG" |
        show_test_progress "$interval" >&2 || built=$?
    (cd -- "$ROOT" && "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 "$ROOT/bin/lib/TestSummary.java" "$note") > "$TEST_SUMMARY" ||
        passed=$?
    progress "finished" >&2
    if ((built != 0 && passed == 0)); then
        grep -m 30 -E '^\[ERROR\] .|^\[WARNING\] .*\.java:' "$TEST_LOG" | cut -c 1-300 || true
        printf 'FAILED: the build, not a test; see %s\n' "$TEST_LOG"
    elif ((built != 0)); then
        printf 'Maven stopped at the first module that failed. To continue, add -Dmaven.test.failure.ignore=true.\n'
    fi
    cat "$TEST_SUMMARY"
    ((built == 0 && passed == 0))
}
