#!/usr/bin/env bash
# Simulates clusters of all profiles with new seeds, and prints the commit, the seeds and the totals.
#
# Usage: eng/sim-campaign.sh PROGRAM [ROUNDS]
#
# PROGRAM is a mainstay-sim that was built from this checkout. A round has 1,000 runs, and the default is 20 rounds.
# The campaign ends with the first violation, because the count starts again after a fix.
set -u -o pipefail
root=$(cd "$(dirname "$(readlink -f "$0")")/.." && pwd)
program=${1:-}
rounds=${2:-20}
if [[ ! -x $program || ! $rounds =~ ^[1-9][0-9]*$ ]]; then
    sed -n '2,/^set /s/^# \?//p' "$0" >&2
    exit 64
fi

# Each line has a profile, its runs in a round, and further options. Short runs try more clusters in the same time.
# However short a run is, it has a whole episode of faults, the recovery and a calm period.
# Most violations come from the first two profiles. All their rounds come first, so that a campaign fails early.
first_batches=(
    'combined 150'
    'remote 150 --time=2m'
)
later_batches=(
    'self-fencing 150 --time=4m'
    'storm 400'
    'failover 140 --time=3m'
    'endurance 10 --time=12h'
)
batches=("${first_batches[@]}" "${later_batches[@]}")
columns=(runs runsOnRealRing failovers violations)
declare -A totals=()

# Usage: count COLUMN REPORT
count() {
    if [ "$1" = violations ]; then
        grep -c '"repeat":' <<<"$2"
    else
        sed -n "s/^  \"$1\": \([0-9]*\),\$/\1/p" <<<"$2"
    fi
}

# Usage: play PROFILE RUNS [OPTION...]
play() {
    local profile=$1 runs=$2 report column value status=0
    shift 2
    local options=("--profile=$profile" "--count=$runs" "$@")
    printf '%s: ' "${options[*]}" >&2
    report=$("$program" cluster --seed=random --json "${options[@]}") || status=$?
    for column in "${columns[@]}"; do
        value=$(count "$column" "$report")
        totals[$profile.$column]=$((${totals[$profile.$column]:-0} + value))
        totals[all.$column]=$((${totals[all.$column]:-0} + value))
    done

    # A simulator that is interrupted reports success for the runs that it has finished.
    [[ $status = 0 && $(count runs "$report") = "$runs" ]]
}

# Usage: play_rounds BATCH...
play_rounds() {
    local round batch words
    for ((round = 1; round <= rounds; round++)); do
        for batch in "$@"; do
            read -r -a words <<<"$batch"
            play "${words[@]}" || return 1
            [ "$interrupted" = no ] || return 1
        done
        echo "round $round of $rounds: ${totals[all.runs]} runs in $SECONDS s"
    done
}

print_totals() {
    local profile column
    printf '\n%-14s%12s%12s%12s%12s\n' profile runs 'real ring' failovers violations
    for profile in "${batches[@]%% *}" all; do
        printf '%-14s' "$profile"
        for column in "${columns[@]}"; do printf '%12d' "${totals[$profile.$column]:-0}"; done
        printf '\n'
    done
}

commit=$(git -C "$root" describe --always --exclude='*' --dirty=' with uncommitted changes') || commit=unknown
echo "commit $commit"
interrupted=no
trap 'interrupted=yes' INT TERM
verdict=passed
{ play_rounds "${first_batches[@]}" && play_rounds "${later_batches[@]}"; } || verdict='NOT passed'
print_totals
echo "commit $commit: $verdict after $SECONDS s on $(nproc) processors"
[ "$verdict" = passed ]
