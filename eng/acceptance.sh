#!/usr/bin/env bash
# Runs the checks that are too long for .ci/run. eng/acceptance/parts.txt describes them.
# eng/qualify.py runs those that a release needs, and keeps their results.
#
# Usage: eng/acceptance.sh PART...   runs these parts; "all" runs every part, which takes many hours
#        eng/acceptance.sh --list    prints the names of the parts
#
# A word that names no part selects those that begin with it and a hyphen: "vm" runs all VM fixtures.
# MAINSTAY_PACKAGE names the Debian package to test, with the other packages beside it. By default, they are built.
set -u -o pipefail
root=$(cd "$(dirname "$(readlink -f "$0")")/.." && pwd)

# shellcheck source=acceptance/common.sh
. "$root/eng/acceptance/common.sh"
# shellcheck source=acceptance/benchmarks.sh
. "$root/eng/acceptance/benchmarks.sh"
# shellcheck source=acceptance/campaigns.sh
. "$root/eng/acceptance/campaigns.sh"
# shellcheck source=acceptance/clusters.sh
. "$root/eng/acceptance/clusters.sh"
# shellcheck source=acceptance/installation.sh
. "$root/eng/acceptance/installation.sh"
# shellcheck source=acceptance/suites.sh
. "$root/eng/acceptance/suites.sh"

mapfile -t parts < <(grep -o '^[a-z][^ ]*' "$root/eng/acceptance/parts.txt")

run_part() {
    case $1 in
    ci) ci_of_clone ;;
    suite-*) run_suite "${1#suite-}" ;;
    lease-mutants) bash "$root/eng/mutants.sh" ;;
    *-forms) run_clusters "$1" ;;
    bench-* | failover-soak) run_benchmarks "$1" ;;
    upgrade-* | install-* | arm64-*) run_installation "$1" ;;
    sim-* | nemesis-* | database-* | live* | agents* | libraries-* | conformance-* | predictions | readiness)
        run_campaigns "$1" ;;
    *) run_clusters "$1" ;;
    esac
}

select_parts() {
    local part
    printf '%s\n' "${parts[@]}" | grep -xF -- "$1" && return
    for part in "${parts[@]}"; do
        if [[ $1 = all || $part = "$1"-* ]]; then echo "$part"; fi
    done
}

case ${1:-} in
--list) printf '%s\n' "${parts[@]}"; exit 0 ;;
--help) sed -n '2,/^set /s/^# \?//p' "$0"; exit 0 ;;
'') sed -n '2,/^set /s/^# \?//p' "$0" >&2; exit 64 ;;
esac

selected=()
for name in "$@"; do
    before=${#selected[@]}
    mapfile -t -O "$before" selected < <(select_parts "$name")
    if [ "${#selected[@]}" = "$before" ]; then
        echo "eng/acceptance.sh: no part is named '$name'; --list prints the names" >&2
        exit 64
    fi
done
for part in "${selected[@]}"; do
    if [[ $part != sim-* && $(id -u) != 0 ]]; then
        echo "eng/acceptance.sh: the part $part needs root" >&2
        exit 64
    fi
done
if [ -n "${MAINSTAY_PACKAGE:-}" ]; then MAINSTAY_PACKAGE=$(realpath -e "$MAINSTAY_PACKAGE") || exit 64; fi

mkdir -p "$results"
cd "$root" || exit 1
trap take_labs_down EXIT
trap 'exit 130' INT TERM
summary=()
failures=0
for part in "${selected[@]}"; do
    printf '\n== %s\n' "$part"
    started=$SECONDS
    verdict=passed
    if ! run_part "$part" > >(trap '' INT TERM; tee "$results/$part.log") 2>&1; then
        verdict=FAILED
        failures=$((failures + 1))
    fi
    summary+=("$verdict $part in $((SECONDS - started)) s, log: $results/$part.log")
done

printf '\n'
printf '%s\n' "${summary[@]}"
echo "$((${#selected[@]} - failures)) passed, $failures failed"
[ "$failures" = 0 ]
