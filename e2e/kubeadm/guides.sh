# shellcheck shell=bash
# Runs Helm, and the commands printed in the guides, in the test cluster. Sourced by bin/test-cluster.

# guide_commands FILE TEXT [SED-COMMAND]: prints the page's first block of commands that contains TEXT. The sed command adapts it to
# this cluster. Commands that build or import the image are left out, because the machines have it.
guide_commands() {
    local commands indent
    commands=$(awk -v RS= -v text="$2" '/^ / && index($0, text) { print; exit }' "$1")
    [[ -n $commands ]] || die "$1 has no commands with '$2'"
    indent=${commands%%[! ]*}
    sed -e "s/^$indent//" -e '/^bin\/image /d' -e '/^ctr .* import /d' -e "${3:-}" <<< "$commands" | tee -a "$RUN/log/guides.log"
}

# by_the_guide CHECKOUT PAGE TEXT [SED-COMMAND]: runs those commands in the checkout, as the cluster's administrator.
by_the_guide() {
    local commands
    commands=$(guide_commands "$1/$2" "${@:3}")
    (
        cd -- "$1" || exit
        eval "$commands"
    ) >> "$RUN/log/guides.log"
}

kubectl() {
    kube "$@"
}

helm() {
    as_administrator helm "$@"
}

# install_chart [NAME=VALUE…]: installs or upgrades the chart of this checkout.
install_chart() {
    local value values=()
    for value in "$@"; do
        values+=(--set "$value")
    done
    kube get namespace "$RELEASE_NAMESPACE" > /dev/null 2>&1 || kube create namespace "$RELEASE_NAMESPACE" > /dev/null
    kube label namespace "$RELEASE_NAMESPACE" --overwrite pod-security.kubernetes.io/enforce=privileged > /dev/null
    logged helm helm upgrade quorum-vip "$ROOT/charts/quorum-vip" --install --namespace "$RELEASE_NAMESPACE" "${values[@]}"
}
