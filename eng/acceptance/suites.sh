# The parts of eng/acceptance.sh that run CI and the suites of eng/test.sh.
# shellcheck shell=bash disable=SC2154 # common.sh sets the variables.

# Usage: read_member FILE NAME
read_member() { python3 -c 'import json, sys; print(json.dumps(json.load(sys.stdin)[sys.argv[1]]))' "$2" <"$1"; }

# CI builds its own packages, as it does for every commit. It runs only its fixed set, because the suites are parts too.
ci_of_clone() {
    local clone=$root/artifacts/clone failed=0 passed
    local result=$clone/artifacts/ci/result.json
    rm -rf "$clone"
    git clone --quiet "file://$root" "$clone" || return 1
    env -u MAINSTAY_PACKAGE -u MAINSTAY_PROGRAMS -u MAINSTAY_EVIDENCE -u MAINSTAY_LAB_FOLDER \
        bash "$clone/.ci/run" --since HEAD --no-fill || failed=1
    # CI builds only the launcher's demo. Its other commands need a second build, with ReadyToRun code.
    rm -f "$clone/artifacts/bin/.built"
    bash "$clone/mainstay" ring-sim --seed=5 || failed=1
    passed=$(read_member "$result" passed) || return 1
    python3 "$evidence" count "$passed" 'tests in CI' || return 1
    [ -z "${MAINSTAY_EVIDENCE:-}" ] || read_member "$result" steps >"$MAINSTAY_EVIDENCE/steps.json" || return 1
    return "$failed"
}

# Usage: total_of LABEL FILE   The summary of the whole suite comes last.
total_of() { sed -n "s/^  $1: \([0-9]\+\)$/\1/p" "$2" | tail -n 1; }

run_suite() {
    local output=$results/suite-$1.txt sysroot
    need_programs || return 1
    # The packages may come from another checkout, whose build has left no glibc here.
    sysroot=$(bash "$root/eng/sysroot.sh") || return 1
    # Some tests call the scripts of other parts, whose counts do not belong to this one.
    env -u MAINSTAY_EVIDENCE MAINSTAY_SYSROOT="${sysroot:-none}" bash "$root/eng/test.sh" "$1" | tee "$output" || return 1
    python3 "$evidence" count "$(total_of succeeded "$output")" 'tests in the suites' || return 1
    python3 "$evidence" count "$(total_of skipped "$output")" 'skipped tests'
}
