# The parts of eng/acceptance.sh that play fixed scenarios on clusters.
# shellcheck shell=bash disable=SC2154 # common.sh sets the variables.

# Usage: cluster_scenario SCRIPT [OPTION...]
cluster_scenario() { need_package && LAB_DIR=$labs/cluster "$root/lab/$1" "${@:2}" --package "$MAINSTAY_PACKAGE"; }

# Usage: automate DEBIAN_RELEASE PROGRAM
automate() {
    need_package && need_debian mmdebstrap || return 1
    LAB_DIR=$labs/$2 "$root/lab/debian-root" "$1" "lab/scenarios/automation_$2.py"
}

harmless() { need_earlier_package 8adc3c2 && cluster_scenario harmless.py --upgrade-from "$earlier_package" "$@"; }

# EL 8 has findutils 4.6.0 and coreutils 8.30.
fetch_old_programs() {
    micromamba create --yes --quiet --prefix "$root/artifacts/old-programs" --channel conda-forge --no-deps \
        findutils=4.6.0 coreutils=8.31
}

tutorials() {
    local pages=(with-pcs two-nodes postgresql mysql remote-node)
    need_databases debian || return 1
    MAINSTAY_LABS=1 MAINSTAY_TUTORIALS=${pages[*]} lab_tests --filter-class '*.TutorialTests' &&
        "$evidence" count "${#pages[@]}" tutorials
}

vm_fixture() {
    LAB_DIR=$labs/$1 LOGS=$results/$1 PACKAGE=$MAINSTAY_PACKAGE "$root/lab/fixtures/$1.sh" "${@:2}"
}

vm_tutorial() {
    LAB_DIR=$labs/$1 "$root/lab/vm_tutorial.py" "$root/docs/tutorials/${1#vm-tutorial-}.md" \
        --package "$MAINSTAY_PACKAGE" --logs "$results/$1" && "$evidence" count 1 tutorials
}

run_clusters() {
    case $1 in
    packages) need_all_packages && bash "$root/eng/package/check.sh" "$packages" ;;
    power-cut) cluster_scenario scenarios/power_cut.py ;;
    sbd-arbiter) cluster_scenario scenarios/sbd_arbiter.py ;;
    routines) cluster_scenario routines.py ;;
    catalogue) cluster_scenario catalogue.py ;;
    automation-ansible) automate unstable ansible ;;
    automation-puppet) automate 13 puppet ;;
    guided-*) cluster_scenario guided.py "${1#guided-}" ;;
    harmless-device) harmless ;;
    harmless-watchdogs) harmless --watchdogs --in-place ;;
    failover-goal) host_script failover-two-nodes.long ;;
    backup | booth | health-* | outage-* | takeover-dnf) host_script "$1.long" ;;
    platforms) locked fetch_old_programs && MAINSTAY_LABS=1 host_script 'platform-*.long' ;;
    takeover-zypper) need_debian zypper && host_script "$1.long" ;;
    takeover-debian-*) need_debian mmdebstrap && cluster_scenario scenarios/takeover_debian.py "${1##*-}" ;;
    takeover-remote) lab_tests --filter-class '*.TakeoverTests' --explicit only ;;
    takeover-*) need_package && LAB_DIR=$labs/$1 "$root/lab/scenarios/$1.sh" "$MAINSTAY_PACKAGE" ;;
    *-forms) need_tests Mainstay.Browser.Tests && host_script "$1.long" ;;
    tutorials) tutorials ;;
    vm-tutorial-*) need_package && vm_tutorial "$1" ;;
    vm-apparmor) need_package && need_databases debian mysql && vm_fixture vm-apparmor ;;
    vm-linux-5.10 | vm-selinux) need_package && vm_fixture vm-platform "${1#vm-}" ;;
    vm-volume-commands) need_package && vm_fixture vm-volume refusals kinds interrupted busy full upkeep rolling ;;
    vm-volume-losses) need_package && vm_fixture vm-volume power secondary link renumbered cut blackout forced killed tools_removed ;;
    vm-volume-disks) need_package && vm_fixture vm-volume stale hung_disk failed_disk thin resync restored verify disputed ;;
    vm-database-*) need_package && need_databases debian mysql && vm_fixture vm-database "${1##*-}" ;;
    vm-*) need_package && vm_fixture "$1" ;;
    *) echo "eng/acceptance.sh: nothing runs the part $1" >&2; return 1 ;;
    esac
}
