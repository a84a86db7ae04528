#!/usr/bin/env bash
# Unpacks the tools of Pacemaker 3 from a newer Debian into a folder, for comparisons on files. Nothing is installed.
#   lab/fetch-pacemaker3.sh [DIR [SUITE]]     the tools are then in DIR/bin (default: artifacts/pacemaker3, sid)
set -euo pipefail
folder=$(realpath -m "${1:-$(dirname "$0")/../artifacts/pacemaker3}")
# shellcheck disable=SC2016 # a field of apt, not a variable
mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' | sed -n 1p)
[ -n "$mirror" ] || { echo "apt knows no mirror of Debian: run apt-get update first" >&2; exit 1; }
mkdir -p "$folder"/{lists/partial,cache/archives/partial,root,bin}
: >"$folder/status"
echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror ${2:-sid} main" >"$folder/sources.list"
apt=(apt-get -qq -o Dir::Etc::SourceList="$folder/sources.list" -o Dir::Etc::SourceParts=- -o Dir::State::Lists="$folder/lists"
    -o Dir::State::status="$folder/status" -o Dir::Cache="$folder/cache")
"${apt[@]}" update
"${apt[@]}" install -y --download-only --no-install-recommends pacemaker-cli-utils
for package in "$folder"/cache/archives/{lib,zlib,pacemaker}*.deb; do dpkg -x "$package" "$folder/root"; done

# They need the C library of their own release, so its loader starts them.
loader=$(find "$folder/root/usr/lib" -name 'ld-linux*' -type f -print -quit)
for tool in cibadmin crm_{attribute,diff,mon,node,resource,rule,shadow,simulate,ticket,verify} crmadmin iso8601; do
    printf '#!/bin/sh\nPCMK_schema_directory=%q exec %q --argv0 %s --library-path %q %q "$@"\n' \
        "$folder/root/usr/share/pacemaker" "$loader" "$tool" "${loader%/*}" "$folder/root/usr/sbin/$tool" >"$folder/bin/$tool"
    chmod +x "$folder/bin/$tool"
done
cp "$folder"/root/usr/sbin/crm_{failcount,standby} "$folder/bin"
"$folder/bin/crm_mon" --version | sed -n 1p
