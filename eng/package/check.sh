#!/usr/bin/env bash
# Checks the packages that eng/package.sh has built without --fast: checksums, lintian, rpmlint and sizes.
# Usage: eng/package/check.sh FOLDER
set -eu
here=$(dirname "$(readlink -f "$0")")
cd "$1"
sha256sum --check --quiet SHA256SUMS
lintian --allow-root --fail-on error ./*.deb
bash "$here/rpmlint.sh" ./*.rpm
size_max=55000000
for package in *.deb *.rpm *.tar.xz; do
    size=$(stat --format=%s "$package")
    echo "$package has $size bytes"
    [ "$size" -lt $size_max ] || { echo "check.sh: the limit is $size_max bytes" >&2; exit 1; }
done
