#!/usr/bin/env bash
# Builds all packages of a commit for both architectures. A user may build from any clone, so this one has a local URL.
# Usage: eng/qualification/build.sh COMMIT FOLDER   (the folder appears only when it is complete)
set -eu
root=$(cd "$(dirname "$(readlink -f "$0")")/../.." && pwd)
commit=$1
folder=$2
clone=$folder.clone

# Running lab hosts would see an installation on the machine, so everything is installed before the first part.
bash "$root/eng/install-lab-packages.sh" gcc-aarch64-linux-gnu libc6-dev-arm64-cross qemu-user-static mmdebstrap zypper \
    corosync-notifyd keepalived python3-cryptography
bash "$root/eng/install-databases.sh"

# A part that built this package would make the others wait, and their time limits would pass.
# shellcheck source=../acceptance/common.sh
. "$root/eng/acceptance/common.sh"
need_earlier_package "$previous_release"

rm -rf "$clone"
git clone --quiet --no-checkout "file://$root" "$clone"
git -C "$clone" checkout --quiet --detach "$commit"
for arch in x86_64 aarch64; do
    [ -z "$(bash "$clone/eng/sysroot.sh" "$arch")" ] || continue
    echo "A release must run with glibc 2.28, which eng/sysroot.sh could not fetch for $arch: install micromamba." >&2
    exit 1
done
bash "$clone/eng/package.sh" --arch all --format deb --format rpm --format tar
echo "$commit" >"$clone/artifacts/package/COMMIT"
mv "$clone/artifacts/package" "$folder"
rm -rf "$clone"
