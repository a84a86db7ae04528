#!/usr/bin/env bash
# Runs the tests of the Debian package on lab hosts whose files are those of Debian 13.
# Usage: lab/scenarios/debian-13.sh PACKAGE   (needs root, mmdebstrap and a built tests/Mainstay.Lab.Tests)
#        lab/scenarios/debian-13.sh --prepare   only builds the root, which is kept in artifacts/debian-13
set -eu
checkout=$(cd "$(dirname "$(readlink -f "$0")")/../.." && pwd)
root=$checkout/artifacts/debian-13
packages=(
    systemd dbus python3 iproute2 nftables procps iputils-ping curl nginx-light dpkg-dev libnss3-tools logrotate adduser
    corosync corosync-qdevice pacemaker pacemaker-cli-utils pcs resource-agents
    resource-agents-paf fence-agents-common
)

prepare() {
    [ ! -e "$root/complete" ] || return 0
    local mirror
    # shellcheck disable=SC2016 # This is a field of apt, and not a variable.
    mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' | sed -n 1p)
    rm -rf --one-file-system "$root"
    mmdebstrap --quiet --variant=apt --include="${packages[*]}" --dpkgopt=force-unsafe-io trixie "$root" "$mirror"
    touch "$root/complete"
}

# The lab enters its hosts' mount namespaces, which would leave a mere chroot.
enter_root() {
    local dotnet folder
    dotnet=$(dirname "$(readlink -f "$(command -v dotnet)")")
    mount --bind "$root" "$root"
    for folder in /proc /sys /dev; do mount --rbind "$folder" "$root$folder"; done
    mount -t tmpfs run "$root/run"
    for folder in "$dotnet" "$checkout" "$(dirname "$1")"; do
        mkdir -p "$root$folder"
        mount --bind "$folder" "$root$folder"
    done
    mkdir -p "$root/old"
    pivot_root "$root" "$root/old"
    cd "$checkout"
    umount --lazy /old
    export DOTNET_ROOT=$dotnet PATH=/usr/sbin:/usr/bin:$dotnet
}

case ${1:-} in
--prepare) prepare ;;
--inside)
    enter_root "$2"
    grep PRETTY_NAME /etc/os-release
    MAINSTAY_PACKAGE=$2 artifacts/build/bin/Mainstay.Lab.Tests/debug/Mainstay.Lab.Tests \
        --filter-class '*.PackageTests' --fail-skips on
    ;;
'' | -*) sed -n '3,4s/^# //p' "$0" >&2; exit 64 ;;
*)
    prepare
    unshare --mount --propagation private bash "$0" --inside "$(realpath -e "$1")"
    ;;
esac
