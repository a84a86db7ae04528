#!/usr/bin/env bash
# Builds Mainstay's packages into artifacts/package. The hosts that install them need no .NET.
#
# Usage: eng/package.sh [--arch x86_64|aarch64|all] [--format deb|rpm|tar]... [--fast]
#   --arch     the architecture; the default is this machine's
#   --format   one kind of package; the default is each kind whose tool (dpkg-deb, rpmbuild, xz) is installed
#   --fast     compresses lightly, for tests; the packages are then almost twice as large
#
# The folder also gets the NuGet packages of the client libraries, a bill of materials and SHA256SUMS.
# eng/native.sh says which compilers are needed.
set -eu -o pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
umask 022

usage() { sed -n '2,/^set /s/^# \?//p' "$0"; }

fail() {
    echo "eng/package.sh: $1" >&2
    exit "${2:-1}"
}

declare -A tool_of=([deb]=dpkg-deb [rpm]=rpmbuild [tar]=xz)
architectures=("$(uname -m)")
formats=()
compression=best
while [ $# -gt 0 ]; do
    case $1=${2:-} in
    --arch=all) architectures=(x86_64 aarch64); shift ;;
    --arch=x86_64 | --arch=aarch64) architectures=("$2"); shift ;;
    --format=deb | --format=rpm | --format=tar) formats+=("$2"); shift ;;
    --fast=*) compression=fast ;;
    --help=*) usage; exit 0 ;;
    *) fail "cannot use '$*': --help lists the options" 64 ;;
    esac
    shift
done

[ -z "${MAINSTAY_QUICK:-}" ] || [ "$compression" = fast ] ||
    fail 'MAINSTAY_QUICK gives packages that serve only for tests: unset it, or add --fast' 64

if [ "${#formats[@]}" = 0 ]; then
    for format in deb rpm tar; do
        if command -v "${tool_of[$format]}" >/dev/null; then
            formats+=("$format")
        else
            echo "eng/package.sh: the format $format is left out, because ${tool_of[$format]} is missing" >&2
        fi
    done
fi
[ "${#formats[@]}" -gt 0 ] || fail 'no format can be built: install dpkg-deb, rpmbuild or xz'
for format in "${formats[@]}"; do
    command -v "${tool_of[$format]}" >/dev/null || fail "the format $format needs ${tool_of[$format]}: install it"
done
command -v python3 >/dev/null || fail 'the bill of materials needs python3: install it'

version=$(sed -n 's:.*<Version>\(.*\)</Version>.*:\1:p' Directory.Build.props)
out=$PWD/artifacts/package
stages=$PWD/artifacts/stage
mkdir -p "$out"

# shellcheck source=package/stage.sh
. eng/package/stage.sh
# shellcheck source=package/deb.sh
. eng/package/deb.sh
# shellcheck source=package/rpm.sh
. eng/package/rpm.sh
# shellcheck source=package/tar.sh
. eng/package/tar.sh

# The programs share most of their code, which xz finds only in one block on one thread. So the formats run side by side.
build_formats() {
    local format job jobs=() failed=0
    for format in "${formats[@]}"; do
        "build_$format" "$1" &
        jobs+=($!)
    done
    for job in "${jobs[@]}"; do wait "$job" || failed=1; done
    return "$failed"
}

rm -rf "$stages"
for arch in "${architectures[@]}"; do
    stage "$arch"
    build_formats "$arch"
    # The bill of materials describes the packages that ship, in which all programs are native.
    [ -z "${MAINSTAY_QUICK:-}" ] || continue
    native=artifacts/native-$arch
    [ "$arch" != "$(uname -m)" ] || native=artifacts/native
    python3 eng/package/sbom.py "$version" "$arch" "$native/artifacts/build/obj/Mainstay.Web/project.assets.json" \
        >"$out/mainstay-$version-linux-$arch.cdx.json"
done
rm -rf "$stages"

for library in Mainstay.Reports Mainstay.Client Mainstay.Ring.Client; do
    dotnet pack "src/$library" -o "$out" -v quiet -nologo -p:RunAnalyzers=false -p:EnforceCodeStyleInBuild=false
done

cd "$out"
find . -maxdepth 1 -type f -iname "mainstay*$version*" -printf '%P\n' | LC_ALL=C sort | xargs sha256sum >SHA256SUMS
cut -d ' ' -f 3 SHA256SUMS | xargs du -h --apparent-size
