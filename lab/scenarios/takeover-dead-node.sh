#!/usr/bin/env bash
# Plays 'mainstay takeover' on two nodes with real Pacemaker. The node with the promoted instance dies for good.
# Needs root and eng/install-lab-packages.sh.
#
# Usage: LAB_DIR=/srv/lab-takeover lab/scenarios/takeover-dead-node.sh PACKAGE
set -eu -o pipefail
# shellcheck source=lab/scenarios/takeover-common.sh
. "$(dirname "$(readlink -f "$0")")/takeover-common.sh"

hosts_up 2
on n1 "MAINSTAY_SSHD=${MAINSTAY_SSHD:-} $host share $share $(realpath "$1")" >/dev/null
on all "$host node $share 2"
wait_for n1 "crm_mon -1 | grep 'Online: . n1 n2'"
on n1 "$host resources"
on n1 "cibadmin --create --scope constraints --xml-text \
    '<rsc_location id=\"p\" rsc=\"dbs\" role=\"Promoted\" node=\"n1\" score=\"100\"/>'"
wait_for n1 'crm_resource --wait && grep -x Promoted /run/db && curl http://10.77.0.100/'
web_server=$(on n2 'pgrep -o nginx')
expect n2 "$takeover --yes --exclude-node n1" 1 'n1 answers'

on n1 "$takeover --yes $package" &
wait_for n1 '[ ! -e /usr/lib/pacemaker/pacemaker-controld ]'
"$lab" poweroff n1
wait || true
expect n2 "$takeover --yes" 1 'cannot reach n1' 'add --exclude-node NODE'
wait_for n2 'flock --nonblock /run/mainstay-takeover/command.lock true'

echo '== Either stack would promote the other instance, and would not fence the dead node.'
expect n2 "$takeover --yes --exclude-node n1 --to-pacemaker" 1 'Pacemaker would run .*promote' 'stopped at step 6'
if grep 'would run .*(n1)' "$share/output"; then exit 1; fi
expect n2 "$takeover --yes --exclude-node n1" 1 'Mainstay would run .*promote' 'stopped at step 6'

echo '== The cluster recovers the service.'
expect n2 "$takeover --yes --exclude-node n1 --accept-changes" 0 'Mainstay is finished' 'n1 was left out'
expect n2 'crm_mon -1; cat /run/db' 0 'OFFLINE: . n1' 'with quorum' '^Promoted'
[ "$web_server" = "$(on n2 'pgrep -o nginx')" ]
if "$lab" events | grep reboot; then exit 1; fi
echo passed
