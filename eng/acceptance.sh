#!/usr/bin/env bash
# Runs the checks that are too long for .ci/run. CONTRIBUTING.md describes them.
#
# Usage: eng/acceptance.sh PART...   runs these parts; "all" runs every part, which takes many hours
#        eng/acceptance.sh --list    prints the names of the parts
#
# A name also selects the parts that begin with it and a hyphen: "vm" runs all VM fixtures.
#   MAINSTAY_PACKAGE   the Debian package to test; by default eng/package.sh builds one
#   UPGRADE_FROM       the package with which "upgrade", "harmless" and "nemesis" begin; by default 0.2.0 or 0.3.0 is built
#   NEMESIS_CLUSTERS   how many clusters the nemesis draws (12)
#   NEMESIS_JOBS       how many of them run side by side (one for each processor)
#   NEMESIS_MINUTES    how long each of them lives (30)
#   NEMESIS_IDLE       how many seconds each of them is left alone before a round (0)
#   NEMESIS_SEED       the seed of the first of them (a random one)
#   SIM_ROUNDS         how many rounds of 1,000 runs "sim-cluster" plays (20)
set -u -o pipefail
root=$(cd "$(dirname "$(readlink -f "$0")")/.." && pwd)
export PYTHONDONTWRITEBYTECODE=1
results=$root/artifacts/acceptance
programs=$root/artifacts/bin

# The lab's hosts must see their state, so it cannot be below /tmp or /var.
labs=/srv/lab-acceptance-$$

parts=(
    live agents predictions health routines upgrade backup takeover takeover-dead-node takeover-remote takeover-dnf takeover-zypper
    takeover-corosync2 takeover-key
    remote-forms failover-goal failover-soak booth tutorials packages arm64 debian-13 libraries-mainstay libraries-mixed
    harmless-device harmless-watchdogs outages platforms power-cut sbd-arbiter readiness
    guided-ipmi guided-watchdogs guided-pair guided-sbd situations
    vm-watchdog vm-watchdog-drivers vm-memory vm-sbd vm-gfs2 vm-scsi vm-drbd vm-nfs vm-wizards vm-situations
    vm-database-postgresql vm-database-mariadb vm-database-mysql
    vm-tutorial-nfs vm-tutorial-drbd-mariadb vm-tutorial-gfs2 vm-tutorial-sbd
    database-postgresql-15 database-postgresql-18 database-mariadb database-mysql database-forms
    nemesis-life nemesis-mixed nemesis-scripts nemesis-databases
    sim-database sim-cluster sim-ring sim-quorum sim-predictions
)

build_programs() { bash "$root/eng/native.sh"; }

build_package() {
    [ -z "${MAINSTAY_PACKAGE:-}" ] || return 0
    rm -f "$root"/artifacts/package/*.deb
    bash "$root/eng/package.sh" --fast || return 1
    local built=("$root"/artifacts/package/*.deb)
    MAINSTAY_PACKAGE=${built[0]}
}

build_earlier_package() {
    earlier_package=${UPGRADE_FROM:-}
    [ -z "$earlier_package" ] || return 0
    local commit=$1
    local tree=$root/artifacts/release-$commit
    if [ ! -e "$tree/built" ]; then
        mkdir -p "$tree"
        git -C "$root" archive "$commit" | tar -x -C "$tree" || return 1
        RunAnalyzers=false bash "$tree/eng/package.sh" || return 1
        touch "$tree/built"
    fi
    local built=("$tree"/artifacts/package/*.deb)
    earlier_package=${built[0]}
}

# A user may build from any clone, and a local URL once made the build fail.
all_packages() {
    local clone=$root/artifacts/clone
    rm -rf "$clone"
    git clone --quiet "file://$root" "$clone" &&
        bash "$clone/eng/package.sh" --arch all &&
        bash "$clone/eng/package/check.sh" "$clone/artifacts/package"
}

libraries() {
    LAB_DIR=$labs/$1 LAB_TOOL=$root/lab/lab python3 "${MAINSTAY_SHARED:-$root/../shared}/cases/libraries/run_libraries.py" \
        --stack "${1#libraries-}" --bin "$programs"
}

debian_13() {
    dotnet build "$root/tests/Mainstay.Lab.Tests" -v quiet && "$root/lab/scenarios/debian-13.sh" "$MAINSTAY_PACKAGE"
}

routines() { LAB_DIR=$labs/routines "$root/lab/routines.py" --package "$MAINSTAY_PACKAGE" "$@"; }

harmless() {
    LAB_DIR=$labs/harmless "$root/lab/harmless.py" --package "$MAINSTAY_PACKAGE" --upgrade-from "$earlier_package" "$@"
}

# The scenarios with remote nodes, guests and bundles run once for each remote daemon.
live() {
    local run=(env "LAB_DIR=$labs/live" "JUDGE_WORK=$results/live" "$root/lab/live/run_live.py"
        --stack mainstay --bin "$programs" --verbose)
    local failed=0
    local remote=(--only remote --only guest --only bundle)
    "${run[@]}" || failed=1
    "${run[@]}" --only haste-unit --init systemd || failed=1
    "${run[@]}" "${remote[@]}" --remote pacemaker3 || failed=1
    "${run[@]}" "${remote[@]}" --remote mainstay || failed=1

    # Pacemaker drives Mainstay's daemon. The last --stack counts.
    "${run[@]}" "${remote[@]}" --remote mainstay --stack corosync || failed=1
    return "$failed"
}

host_script() {
    MAINSTAY_PACKAGE=$MAINSTAY_PACKAGE MAINSTAY_SCRIPTS=$1 dotnet run --project "$root/tests/Mainstay.Lab.Tests" -- \
        --filter-class '*.HostScriptTests' --filter-method '*What_an_administrator_types_has_its_effect' --fail-skips on
}

# EL 8 has findutils 4.6.0 and coreutils 8.30.
fetch_old_programs() {
    micromamba create --yes --quiet --prefix "$root/artifacts/old-programs" --channel conda-forge --no-deps \
        findutils=4.6.0 coreutils=8.31
}

forms() { dotnet build "$root/tests/Mainstay.Browser.Tests" -v quiet && host_script "$1.long"; }

takeover_with_remote_node() {
    MAINSTAY_PACKAGE=$MAINSTAY_PACKAGE dotnet run --project "$root/tests/Mainstay.Lab.Tests" -- \
        --filter-class '*.TakeoverTests' --explicit only --fail-skips on
}

tutorials() {
    bash "$root/eng/install-databases.sh" debian || return 1
    MAINSTAY_PACKAGE=$MAINSTAY_PACKAGE MAINSTAY_LABS=1 \
        MAINSTAY_TUTORIALS='first-cluster with-pcs two-nodes postgresql mysql remote-node' \
        dotnet run --project "$root/tests/Mainstay.Lab.Tests" -- --filter-class '*.TutorialTests' --fail-skips on
}

vm_fixture() {
    LAB_DIR=$labs/$1 LOGS=$results/$1 PACKAGE=$MAINSTAY_PACKAGE "$root/lab/fixtures/$1.sh" "${@:2}"
}

vm_tutorial() {
    LAB_DIR=$labs/$1 "$root/lab/vm_tutorial.py" "$root/docs/tutorials/${1#vm-tutorial-}.md" \
        --package "$MAINSTAY_PACKAGE" --logs "$results/$1"
}

nemesis() {
    local name=$1 failed=0
    shift
    LAB_DIR=$labs/$name "$root/lab/nemesis.py" --package "$MAINSTAY_PACKAGE" "$@" || failed=1
    rm -rf "${results:?}/$name"
    mv "$labs/$name-nemesis" "$results/$name"
    return "$failed"
}

nemesis_life() {
    nemesis nemesis-life --upgrade-from "$earlier_package" --clusters "${NEMESIS_CLUSTERS:-12}" \
        --jobs "${NEMESIS_JOBS:-$(nproc)}" --minutes "${NEMESIS_MINUTES:-30}" --idle "${NEMESIS_IDLE:-0}" \
        ${NEMESIS_SEED:+--seed "$NEMESIS_SEED"}
}

nemesis_scripts() {
    local script failed=0
    for script in "$root"/lab/chaos/scripts/*.txt; do
        nemesis "nemesis-$(basename "$script" .txt)" --script "$script" || failed=1
    done
    return "$failed"
}

nemesis_databases() {
    local server failed=0
    bash "$root/eng/install-databases.sh" debian mysql || return 1
    for server in postgresql mariadb mysql; do
        PATH=/usr/bin:$PATH nemesis "nemesis-$server" --database "$server" --clusters 3 --minutes 20 || failed=1
    done
    return "$failed"
}

database() {
    local layout failed=0
    bash "$root/eng/install-databases.sh" debian mysql postgresql-18 || return 1
    for layout in three two arbiter replica; do
        LAB_DIR=$labs/$1 "$root/lab/databases.py" "$1" --layout "$layout" --package "$MAINSTAY_PACKAGE" || failed=1
    done
    return "$failed"
}

# Each further argument holds the options of one campaign.
simulate() {
    local subject=$1 campaign options failed=0
    shift
    for campaign in "$@"; do
        read -r -a options <<<"$campaign"
        printf '\n$ mainstay-sim %s --seed=random %s\n' "$subject" "$campaign"
        "$programs/mainstay-sim" "$subject" --seed=random "${options[@]}" || failed=1
    done
    return "$failed"
}

# These are the campaigns of docs/internals/reliability-ring.md.
simulate_rings() {
    simulate ring \
        '--count 3000' '--transport knet --count 1500' \
        '--profile accelerated --count 500' '--profile accelerated --transport knet --count 500' \
        '--profile half-dead --count 700' \
        '--profile endurance --transport knet --count 8' '--profile endurance --count 5300' \
        '--fuzz-decoders 50000000'
}

run_part() {
    case $1 in
    live) build_programs && live ;;
    agents) build_programs && "$root/lab/agents/compare.py" --bin "$programs" ;;
    predictions) build_package && LAB_DIR=$labs/$1 "$root/lab/predictions.py" --package "$MAINSTAY_PACKAGE" ;;
    readiness) build_package && LAB_DIR=$labs/$1 "$root/lab/predictions.py" --package "$MAINSTAY_PACKAGE" --defects ;;
    power-cut) build_package && LAB_DIR=$labs/$1 "$root/lab/scenarios/power_cut.py" --package "$MAINSTAY_PACKAGE" ;;
    sbd-arbiter) build_package && LAB_DIR=$labs/$1 "$root/lab/scenarios/sbd_arbiter.py" --package "$MAINSTAY_PACKAGE" ;;
    failover-goal) build_package && host_script failover-two-nodes.long ;;
    failover-soak) build_package && "$root/bench/cluster/soak.py" --labs "$labs/soak" ;;
    health) build_package && host_script 'health-*.long' ;;
    routines) build_package && routines ;;
    upgrade) build_package && build_earlier_package 005d047 && routines --upgrade-from "$earlier_package" ;;
    situations) bash "$root/eng/test.sh" browser --filter-class '*.SituationTests' ;;
    guided-*) build_package && LAB_DIR=$labs/guided "$root/lab/guided.py" "${1#guided-}" --package "$MAINSTAY_PACKAGE" ;;
    harmless-device) build_package && build_earlier_package 8adc3c2 && harmless ;;
    harmless-watchdogs) build_package && build_earlier_package 8adc3c2 && harmless --watchdogs --in-place ;;
    outages) build_package && MAINSTAY_LABS=1 host_script 'outage-*.long' ;;
    platforms) build_package && fetch_old_programs && host_script 'platform-*.long' ;;
    backup) build_package && host_script backup.long ;;
    takeover) build_package && LAB_DIR=$labs/$1 "$root/lab/scenarios/takeover-faults.sh" "$MAINSTAY_PACKAGE" ;;
    takeover-dead-node | takeover-corosync2 | takeover-key)
        build_package && LAB_DIR=$labs/$1 "$root/lab/scenarios/$1.sh" "$MAINSTAY_PACKAGE" ;;
    *-forms) build_package && forms "$1" ;;
    takeover-remote) build_package && takeover_with_remote_node ;;
    booth | takeover-dnf | takeover-zypper) build_package && host_script "$1.long" ;;
    packages) all_packages ;;
    libraries-*) build_programs && libraries "$1" ;;
    arm64) LAB_DIR=$labs/$1 "$root/lab/scenarios/arm64.sh" ;;
    debian-13) build_package && debian_13 ;;
    vm-tutorial-*) build_package && vm_tutorial "$1" ;;
    tutorials) build_package && tutorials ;;
    vm-database-*) build_package && bash "$root/eng/install-databases.sh" debian mysql && vm_fixture vm-database "${1##*-}" ;;
    vm-*) build_package && vm_fixture "$1" ;;
    nemesis-life) build_package && build_earlier_package 8adc3c2 && nemesis_life ;;
    nemesis-mixed)
        build_package && build_earlier_package 8adc3c2 &&
            nemesis "$1" --upgrade-from "$earlier_package" --origin mixed --clusters 2 --minutes 30 ;;
    nemesis-scripts) build_package && nemesis_scripts ;;
    nemesis-databases) build_package && nemesis_databases ;;
    database-postgresql-15) build_package && database postgresql ;;
    database-*) build_package && database "${1#database-}" ;;
    sim-database) build_programs && simulate database --count=25000 ;;
    sim-cluster) build_programs && "$root/eng/sim-campaign.sh" "$programs/mainstay-sim" "${SIM_ROUNDS:-20}" ;;
    sim-ring) build_programs && simulate_rings ;;
    sim-quorum) build_programs && simulate quorum --count=20000 ;;
    sim-predictions) build_programs && simulate predictions --count=8500 '--profile=utilization --count=1000' ;;
    esac
}

case ${1:-} in
--list) printf '%s\n' "${parts[@]}"; exit 0 ;;
--help) sed -n '2,/^set /s/^# \?//p' "$0"; exit 0 ;;
'') sed -n '2,/^set /s/^# \?//p' "$0" >&2; exit 64 ;;
esac

selected=()
for name in "$@"; do
    before=${#selected[@]}
    for part in "${parts[@]}"; do
        if [[ $name = all || $part = "$name" || $part = "$name"-* ]]; then selected+=("$part"); fi
    done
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
if [ -n "${UPGRADE_FROM:-}" ]; then UPGRADE_FROM=$(realpath -e "$UPGRADE_FROM") || exit 64; fi

mkdir -p "$results"
summary=()
failures=0
for part in "${selected[@]}"; do
    printf '\n== %s\n' "$part"
    started=$SECONDS
    verdict=passed
    if ! run_part "$part" > >(tee "$results/$part.log") 2>&1; then
        verdict=FAILED
        failures=$((failures + 1))
    fi
    summary+=("$verdict $part in $((SECONDS - started)) s, log: $results/$part.log")
done
rmdir "$labs"/* "$labs" 2>/dev/null

printf '\n'
printf '%s\n' "${summary[@]}"
echo "$((${#selected[@]} - failures)) passed, $failures failed"
[ "$failures" = 0 ]
