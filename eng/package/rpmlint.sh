#!/usr/bin/env bash
# Checks RPMs with rpmlint, and fails if it reports an error. rpmlint's own exit code ignores errors of low weight.
# Usage: eng/package/rpmlint.sh FILE...
set -u
settings=$(dirname "$(readlink -f "$0")")/../../packaging/rpm/rpmlint.toml
report=$(rpmlint --config "$settings" "$@" 2>&1)
grep ': E: ' <<<"$report" | head -40
tail -n 1 <<<"$report"
grep -q 'checked; 0 errors' <<<"$report" || { tail -n 20 <<<"$report"; exit 1; }
