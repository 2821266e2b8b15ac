# shellcheck shell=bash
# Container images for the test cluster, which has no registry. Sourced by bin/test-cluster.

# Builds the images that kubeadm would pull, once for each version, and sets KUBE_IMAGES to their directory.
need_kubernetes_images() {
    local version name program tree
    version=$("$KUBE_ASSETS/kubeadm" version --output short)
    KUBE_IMAGES=$CLUSTER_CACHE/images/$version
    [[ ! -d $KUBE_IMAGES ]] || return 0
    say "building the images of Kubernetes $version"
    rm -rf "$KUBE_IMAGES.part"
    for name in $("$KUBE_ASSETS/kubeadm" config images list --kubernetes-version "$version"); do
        program=${name##*/}
        program=${program%:*}
        tree=$KUBE_IMAGES.part/$program
        case $program in
            kube-apiserver | kube-controller-manager | kube-scheduler)
                install -D "$KUBE_ASSETS/$program" "$tree/bin/$program"
                # conda-forge's builds need the dynamic loader.
                copy_from_debian "$tree" sleep
                make_image "$tree" "$name" '"Env":["PATH=/bin"]'
                ;;
            etcd)
                lay_out_etcd "$tree"
                make_image "$tree" "$name" '"Env":["PATH=/usr/local/bin:/bin"]'
                ;;
            pause)
                copy_from_debian "$tree" sleep
                make_image "$tree" "$name" '"User":"65535:65535","Entrypoint":["/bin/sleep","infinity"]'
                echo "$name" > "$tree.name"
                ;;
        esac
        rm -rf "$tree"
    done
    mv "$KUBE_IMAGES.part" "$KUBE_IMAGES"
}

# Debian has etcd 3.5, in which two of kubeadm's flags have different names. fsync is off, because a simulated power failure keeps
# the page cache.
lay_out_etcd() {
    copy_from_debian "$1" etcd dash
    install -D /dev/stdin "$1/usr/local/bin/etcd" << 'SCRIPT'
#!/bin/dash
for flag; do
    shift
    case $flag in
        --feature-gates=InitialCorruptCheck=true) flag=--experimental-initial-corrupt-check=true ;;
        --watch-progress-notify-interval=*) flag=--experimental-${flag#--} ;;
    esac
    set -- "$@" "$flag"
done
exec /bin/etcd --unsafe-no-fsync "$@"
SCRIPT
}

# copy_from_debian TREE PROGRAM…: copies programs of the machines' Debian to TREE/bin, and their libraries to TREE.
copy_from_debian() {
    local program library
    for program in "${@:2}"; do
        install -D "$ROOTFS/usr/bin/$program" "$1/bin/$program"
        for library in $(chroot "$ROOTFS" ldd "/usr/bin/$program" | grep -o '/[^ ]*'); do
            install -D "$ROOTFS$(chroot "$ROOTFS" realpath "$library")" "$1$library"
        done
    done
}

# make_image TREE NAME:TAG RUN: writes TREE.tar. RUN is as for write_image.
make_image() {
    local output
    # shellcheck source=bin/lib/image/archive.sh
    source "$ROOT/bin/lib/image/archive.sh"
    OWN_PATHS=() CAPABLE_PATHS=()
    write_layer "$1" "$1.layer" .
    output=$(write_image "$1.tar" "$2" "$(dpkg --print-architecture)" 0 "$3" "$1.layer" 2>&1) || die "cannot build the image $2: $output"
    rm "$1.layer"
}

# load_image FILE: imports the image on all running machines. The others import it when they boot.
load_image() {
    local machine
    [[ -f $1 ]] || die "there is no file $1"
    cp "$1" "$RUN/images/$(basename "$1" .tar).tar"
    for machine in $(running_machines); do
        logged "$machine" on_node "$machine" import-images
    done
}
