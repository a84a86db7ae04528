#!/usr/bin/env bash
# Runs tests that a plain "dotnet test" leaves out: a whole suite, or parts from tests/parts.txt.
#
# Usage: eng/test.sh [--no-build] PART...
#        eng/test.sh [--no-build] [--project PROJECT] SUITE [OPTION...]
#   long       campaigns of the simulators and fuzzers, and other slow tests
#   models     the models of the protocols, in the model checker Spin
#   recorded   comparisons with the outside recordings in ../shared
#   host       tests that need root or Debian's packages, but no lab
#   browser    the web interface in Chromium
#   lab        real clusters with the packages
#
# As root on Debian, the script installs what a suite needs. Otherwise it says what is missing.
# The options go to the test programs, such as --filter-class '*FailoverTests'.
set -eu -o pipefail
cd "$(dirname "$(readlink -f "$0")")/.."

usage() { sed -n '2,/^set /s/^# \?//p' eng/test.sh; }

fail() {
    echo "eng/test.sh: $1" >&2
    exit 1
}

need_root() { [ "$(id -u)" = 0 ] || fail "the suite $suite needs root: run it with sudo"; }

need_programs() {
    local program missing=()
    if [ "$(id -u)" = 0 ] && command -v apt-get >/dev/null; then bash eng/install-lab-packages.sh; fi
    for program in "$@"; do
        PATH=$PATH:/usr/sbin command -v "$program" >/dev/null || missing+=("$program")
    done
    [ "${#missing[@]}" = 0 ] ||
        fail "the suite $suite needs ${missing[*]}: run eng/install-lab-packages.sh as root on Debian"
}

need_recordings() {
    local folder=${MAINSTAY_SHARED:-../shared}/cases
    [ -d "$folder" ] || fail "the suite $suite needs $folder: set MAINSTAY_SHARED to the folder of the outside recordings"
}

need_visible_checkout() {
    case $PWD in
    /etc/* | /var/* | /usr/* | /opt/* | /run/* | /tmp/* | /dev/*)
        fail "the lab's hosts cannot see $PWD: move the checkout below /srv or /home" ;;
    esac
}

need_package() {
    # The quick mode of eng/native.sh packages what the last build has left.
    if $builds && [ -n "${MAINSTAY_QUICK:-}" ]; then dotnet build Mainstay.slnx; fi
    if [ -z "${MAINSTAY_PACKAGE:-}" ]; then
        rm -f artifacts/package/*.deb
        bash eng/package.sh --fast
        local built=("$PWD"/artifacts/package/*.deb)
        export MAINSTAY_PACKAGE=${built[0]}
    fi
    if [ -z "${MAINSTAY_PROGRAMS:-}" ]; then
        bash eng/native.sh
        export MAINSTAY_PROGRAMS=$PWD/artifacts/bin
    fi
}

# Usage: run PROJECT [OPTION...]
run() {
    local project=$1
    shift
    # Exit code 8 says that the options selected no test of this project. The totals decide about that.
    if "artifacts/build/bin/$project/debug/$project" --no-ansi --ignore-exit-code 8 --report-xunit-xml \
        --results-directory "${MAINSTAY_REPORTS:-$logs}" "$@" >"$logs/$project.log" 2>&1; then
        echo "$project has passed after $SECONDS s."
        grep -A 1 '^skipped ' "$logs/$project.log" || true
    else
        touch "$logs/failed"
        grep -vE '^  (total|failed|succeeded|skipped): ' "$logs/$project.log"
    fi
}

count() { cat "$logs"/*.log | awk -v label="$1:" '$0 ~ "^  " label " [0-9]+$" {sum += $2} END {print sum + 0}'; }

builds=true
if [ "${1:-}" = --no-build ]; then
    builds=false
    shift
fi
only_project=
if [ "${1:-}" = --project ] && [ $# -ge 2 ]; then
    only_project=$2
    shift 2
fi
suite=${1:-}
[ $# = 0 ] || shift

# A suite has the tests with its [Suite] attribute, and may have a whole project.
own_project=
case $suite in
long) ;;
models)
    need_programs spin gcc python3
    exec bash eng/spin.sh "$@" ;;
recorded)
    need_recordings
    need_programs python3 xmllint faketime
    own_project=Mainstay.Conformance.Tests ;;
host)
    need_root
    need_programs unshare /usr/lib/ocf/resource.d/heartbeat/IPaddr2 ;;
browser)
    need_programs chromium /opt/mainstay-lab/usr/bin/glewlwyd
    own_project=Mainstay.Browser.Tests ;;
lab)
    need_root
    need_visible_checkout
    need_programs ip nft python3 gcc corosync pacemakerd pcsd
    need_package
    own_project=Mainstay.Lab.Tests ;;
--help) usage; exit 0 ;;
[a-z]*)
    $builds || set -- "$@" --no-build
    exec env --chdir=eng python3 -B -m selection.run_parts "$suite" "$@" ;;
*) usage >&2; exit 64 ;;
esac
mapfile -t projects < <(grep -rlF "[Suite(Suite.${suite^})]" tests --include='*.cs' | cut -d / -f 2 | sort -u)
if [ "$only_project" = "$own_project" ] && [ -n "$only_project" ]; then
    projects=()
elif [ -n "$only_project" ]; then
    [[ " ${projects[*]} " = *" $only_project "* ]] || fail "$only_project has no test of the suite $suite: name another project"
    projects=("$only_project")
    own_project=
fi

if $builds; then
    [ "${#projects[@]}" = 0 ] || dotnet build Mainstay.slnx
    [ -z "$own_project" ] || dotnet build "tests/$own_project"
fi

logs=$PWD/artifacts/tests/$suite
rm -rf "$logs"
mkdir -p "$logs"
echo "Running the suite $suite. Its logs are in $logs."
SECONDS=0
[ -z "$own_project" ] || run "$own_project" "$@"
for project in "${projects[@]}"; do run "$project" --filter-trait "Suite=${suite^}" "$@"; done

passed=$(count succeeded)
skipped=$(count skipped)
printf 'Test run summary of the suite %s:\n  failed: %s\n  succeeded: %s\n  skipped: %s\n' \
    "$suite" "$(count failed)" "$passed" "$skipped"
[ ! -e "$logs/failed" ] || exit 1
[ "$passed" -gt 0 ] || fail "no test of the suite $suite has run: check the options and the reasons above"

# Single tests depend on the machine, such as those for an old glibc. More skips mean that the suite has not really run.
# The explicit tests belong to eng/acceptance.sh, so they do not count.
explicit=$(cat "$logs"/*.log | grep -c 'due to explicit test filtering' || true)
[ $(((skipped - explicit) * 5)) -le "$passed" ] ||
    fail "the suite $suite skipped $skipped tests: provide what the reasons above name"
