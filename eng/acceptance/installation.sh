# shellcheck shell=bash disable=SC2154 # eng/acceptance.sh sources this file, and sets the variables.
# The acceptance parts that install and upgrade the packages, and that run the arm64 programs.

# The rolling upgrade must fence nobody, so the failovers get a cluster of their own.
upgrade_from() {
    local part=$1 commit=$2 failed=0
    need_package || return 1
    need_earlier_package "$commit" || return 1
    local upgrade=("$root/lab/routines.py" --package "$MAINSTAY_PACKAGE" --upgrade-from "$earlier_package")
    LAB_DIR=$labs/$part-rolling "${upgrade[@]}" || failed=1
    LAB_DIR=$labs/$part-mixed "${upgrade[@]}" --failovers || failed=1
    return "$failed"
}

first_tutorial_from() {
    need_package || return 1
    MAINSTAY_PACKAGE_FORMAT=$1 MAINSTAY_TUTORIALS=first-cluster lab_tests --filter-class '*.TutorialTests'
}

install_on_debian_13() {
    need_package || return 1
    need_debian mmdebstrap || return 1
    need_tests Mainstay.Lab.Tests || return 1
    "$root/lab/scenarios/debian-13.sh" "$MAINSTAY_PACKAGE"
}

emulate_arm64() {
    local part=$1 unpacked=$labs/$1-unpacked failed=0
    need_all_packages || return 1
    need_programs || return 1
    need_debian qemu-user-static || return 1
    locked "$root/lab/scenarios/arm64.sh" --prepare || return 1
    unpack_programs "$packages"/mainstay_*_arm64.deb "$unpacked" || return 1
    LAB_DIR=$labs/$part "$root/lab/scenarios/arm64.sh" "${part#arm64-}" "$unpacked" "$programs" || failed=1
    rm -rf "$unpacked"
    return "$failed"
}

run_installation() {
    case $1 in
    upgrade-0.2.0) upgrade_from "$1" 005d047 ;;
    upgrade-0.3.0) upgrade_from "$1" 8adc3c2 ;;
    upgrade-0.4.0) upgrade_from "$1" bb78421 ;;
    install-deb | install-rpm | install-tar) first_tutorial_from "${1#install-}" ;;
    install-debian-13) install_on_debian_13 ;;
    arm64-programs | arm64-cases | arm64-cluster) emulate_arm64 "$1" ;;
    *)
        echo "eng/acceptance/installation.sh: no part is named '$1'; 'eng/acceptance.sh --list' prints the names" >&2
        return 64
        ;;
    esac
}
