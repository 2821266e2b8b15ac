# shellcheck shell=bash
# Helm in the test cluster, and what guides have their readers type. Sourced by bin/test-cluster.

# by_the_guide CHECKOUT PAGE TEXT [SED-COMMAND]: the commands of the page's first block with that text. What must differ here is put in by
# sed. The image is there already.
by_the_guide() {
    local commands indent
    commands=$(awk -v RS= -v text="$3" '/^ / && index($0, text) { print; exit }' "$1/$2")
    [[ -n $commands ]] || die "$1/$2 has no commands with '$3'"
    indent=${commands%%[! ]*}
    commands=$(sed -e "s/^$indent//" -e '/^bin\/image /d' -e '/^ctr /d' -e "${4:-}" <<< "$commands")
    printf '%s\n' "$commands" >> "$RUN/log/guides.log"
    (
        cd -- "$1" || exit
        eval "$commands"
    ) >> "$RUN/log/guides.log"
}

kubectl() {
    kube "$@"
}

# By Helm's library, so that the program need not be there.
helm() {
    local classpath=$ROOT/charts/target/lib/helm.classpath
    need_jdk
    need_maven
    # With the libraries it goes when a POM has changed.
    remove_other_builds
    if [[ ! -s $classpath ]]; then
        mkdir -p "${classpath%/*}"
        maven -q -pl kube-testing,charts -am -DskipTests -Dquick test-compile dependency:build-classpath -Dmdep.outputFile="$classpath.new" > "$RUN/log/helm.log" 2>&1 ||
            die "cannot find Helm's library: $(grep -m 3 ERROR "$RUN/log/helm.log")"
        # Each module writes it; the chart's is the last.
        mv "$classpath.new" "$classpath"
    fi
    in_hub "$JAVA_HOME/bin/java" -XX:+UseSerialGC --enable-native-access=ALL-UNNAMED -cp "$(< "$classpath")" "$ROOT/bin/lib/cluster/Helm.java" \
        "$@" --kubeconfig "$RUN/admin.kubeconfig" > "$RUN/log/helm.log" 2>&1 || die "Helm refused: $(tail -n 5 "$RUN/log/helm.log")"
}

# install_chart [NAME=VALUE…]: installs or upgrades this checkout's.
install_chart() {
    local value values=()
    for value in "$@"; do
        values+=(--set "$value")
    done
    kube get namespace "$RELEASE_NAMESPACE" > /dev/null 2>&1 || kube create namespace "$RELEASE_NAMESPACE" > /dev/null
    kube label namespace "$RELEASE_NAMESPACE" --overwrite pod-security.kubernetes.io/enforce=privileged > /dev/null
    helm upgrade quorum-vip "$ROOT/charts/quorum-vip" --install --namespace "$RELEASE_NAMESPACE" "${values[@]}"
}
