#!/usr/bin/env bash
# Prints the folder of glibc 2.28 for an architecture. Programs that are linked against it start on older distributions.
# The first call fetches it from conda-forge into artifacts/sysroot, with OpenSSL 1.1.1 for the tests.
# Without micromamba, or with MAINSTAY_SYSROOT=none, the script prints nothing, and builds use this machine's glibc.
# Usage: eng/sysroot.sh [x86_64|aarch64]
set -eu
cd "$(dirname "$(readlink -f "$0")")/.."
arch=${1:-$(uname -m)}
case $arch in
x86_64) packages=(sysroot_linux-64=2.28) ;;
aarch64) packages=(sysroot_linux-aarch64=2.28) ;;
*) echo "eng/sysroot.sh: no sysroot for '$arch': name x86_64 or aarch64" >&2; exit 64 ;;
esac
[ "$arch" != "$(uname -m)" ] || packages+=(openssl=1.1.1w)
[ "${MAINSTAY_SYSROOT:-}" != none ] || exit 0

prefix=$PWD/artifacts/sysroot/$arch
if [ ! -e "$prefix/complete" ]; then
    command -v micromamba >/dev/null || exit 0
    rm -rf "$prefix"
    if ! micromamba create --yes --quiet --prefix "$prefix" --channel conda-forge --no-deps "${packages[@]}" >&2; then
        echo "eng/sysroot.sh: micromamba could not fetch ${packages[*]}." >&2
        echo "eng/sysroot.sh: set MAINSTAY_SYSROOT=none to build for this machine's glibc instead." >&2
        exit 1
    fi
    touch "$prefix/complete"
fi
echo "$prefix/$arch-conda-linux-gnu/sysroot"
