#!/usr/bin/env bash
# Plays each scenario of scenarios.sh with Debian's ocf:pacemaker agent and with Mainstay's, and compares what they do:
# the exit code, the node attributes, the state files and the calls that change something.
#
# Usage: lab/own-agents/compare.sh [--show] [SCENARIO...]   --show prints the transcripts of Debian's agents instead
#
# The script needs root. Each scenario has its own mount, network and process namespaces, in which tools.sh stands in
# for the cluster's tools. The lab script rpm.txt runs Mainstay's agents with the real tools.
set -u
here=$(dirname "$(readlink -f "$0")")
debian_agents=/usr/lib/ocf/resource.d/pacemaker
own_agents=$here/../../packaging/ocf/resource.d/pacemaker
world=/run/world

# shellcheck source=scenarios.sh
. "$here/scenarios.sh"

enter_sandbox() {
    local tool
    mount -t tmpfs run /run
    mount -t tmpfs tmp /tmp
    mount -t tmpfs sys /sys
    mkdir -p $world/{bin,attributes} /run/resource-agents /sys/class/net /sys/kernel
    ip link set lo up
    for tool in attrd_updater crm_attribute crm_master crm_mon crm_node stonith_admin dlm_controld dlm_tool modprobe \
        mount logger uptime; do
        install "$here/tools.sh" "$world/bin/$tool"
        [[ $tool = mount || ! -e /usr/sbin/$tool ]] || mount --bind "$world/bin/$tool" "/usr/sbin/$tool"
    done
    export PATH=$world/bin:$PATH OCF_ROOT=/usr/lib/ocf OCF_RESOURCE_INSTANCE=r OCF_RESKEY_crm_feature_set=3.16.2
    export OCF_RESKEY_CRM_meta_on_node=n1 OCF_RESKEY_CRM_meta_timeout=20000 LC_ALL=C
}

# Usage: run ACTION [PARAMETER=VALUE...]
# Calls the agent with the scenario's parameters and these, and prints its effects.
run() {
    local action=$1 status=0 file
    shift
    local all=("${parameters[@]}" "$@")
    : >$world/calls
    timeout 10 env "${all[@]/#/OCF_RESKEY_}" "$agents/$agent" "$action" >$world/output 2>&1 </dev/null || status=$?
    echo "$action $*: exit $status"
    [ -z "${SHOW_OUTPUT:-}" ] || sed 's/^/    output: /' $world/output
    sed 's/^/    call: /' $world/calls
    for file in "$world"/attributes/*; do
        [ ! -e "$file" ] || echo "    attribute ${file##*/} = $(steady "$file")"
    done
    while read -r file; do
        echo "    file $file: $(steady "$file")"
    done < <(find /run /tmp -path $world -prune -o -type f -print | sort)
}

# Measured values differ between two runs, so only their form is compared.
steady() {
    case ${1##*/} in
    cpu_load | cpu_speed | ram_free | free_swap) sed -E 's/[0-9]+/N/g; s/,//' ;;
    root_free) sed -E 's/[0-9]+/N/g' ;;
    *.pid) sed -E 's/^ *[0-9]+$/PID/' ;;
    *.env) grep '^OCF_RESOURCE_INSTANCE' ;;
    *) cat ;;
    esac <"$1" | xargs
}

describe_interface() {
    "$agents/$agent" meta-data | python3 "$here/interface.py"
}

play() {
    unshare --mount --net --pid --fork --mount-proc bash "$here/compare.sh" --inside "$1" "$2" 2>&1
}

if [ "${1:-}" = --inside ]; then
    agents=$2
    agent=${3%%_*}
    parameters=()
    enter_sandbox
    "scenario_$3"
    exit 0
fi

[ "$(id -u)" = 0 ] || { echo 'compare.sh: needs root' >&2; exit 64; }
[ -x $debian_agents/Dummy ] || { echo 'compare.sh: install pacemaker-resource-agents' >&2; exit 64; }
show=
if [ "${1:-}" = --show ]; then
    show=yes
    shift
fi
scenarios=("$@")
[ $# -gt 0 ] || mapfile -t scenarios < <(compgen -A function scenario_ | sed 's/^scenario_//')

failed=0
for scenario in "${scenarios[@]}"; do
    expected=$(play $debian_agents "$scenario")
    if [ -n "$show" ]; then
        printf '== %s\n%s\n' "$scenario" "$expected"
    elif ! grep -q ': exit ' <<<"$expected"; then
        printf '== %s did not run\n%s\n' "$scenario" "$expected"
        failed=$((failed + 1))
    elif ! diff -U2 --label "Debian's $scenario" --label "Mainstay's $scenario" \
        <(echo "$expected") <(play "$own_agents" "$scenario"); then
        failed=$((failed + 1))
    fi
done
[ -n "$show" ] || echo "$((${#scenarios[@]} - failed)) scenarios are equal, $failed differ"
[ "$failed" = 0 ]
