# shellcheck shell=bash disable=SC2034
# The paths and functions of the scripts that play faults during 'mainstay takeover'.
root=$(cd "$(dirname "$(readlink -f "$0")")/../.." && pwd)
lab=$root/lab/lab
host=$root/lab/scenarios/takeover-host.sh
share=${LAB_DIR:?}/share
# MAINSTAY_DRIVER names another build of the command than that of the package.
takeover="${MAINSTAY_DRIVER:-$share/unpacked/usr/lib/mainstay/mainstay} takeover"
package="--package $share/mainstay.deb"

hosts_up() {
    "$lab" up "$@" --init systemd
    trap '[ $? = 0 ] || "$root/lab/cluster" logs "$LAB_DIR-logs" || true; "$lab" down; rm -rf "$share"' EXIT
    "$lab" exec all "$root/lab/labkit/host.sh" prepare
}

on() { "$lab" exec "$1" bash -ec "$2"; }

wait_for() { on "$1" "until { $2; } >/dev/null 2>&1; do [ \$SECONDS -lt 900 ]; sleep 0.5; done"; }

# expect NODE COMMAND STATUS PATTERN...
expect() {
    local status=0 pattern
    echo "$1# $2"
    on "$1" "$2" 2>&1 | tee "$share/output" || status=$?
    [ "$status" = "$3" ] || { echo "FAILED: the exit status is $status, not $3"; exit 1; }
    for pattern in "${@:4}"; do
        grep -qE "$pattern" "$share/output" || { echo "FAILED: the output lacks '$pattern'"; exit 1; }
    done
}

start_two_nodes() {
    wait_for n1 "crm_mon -1 | grep 'Online: . n1 n2'"
    on n1 "$host resources"
    wait_for n1 'crm_resource --wait && crm_mon -1 | grep Promoted: && curl http://10.77.0.100/'
}
