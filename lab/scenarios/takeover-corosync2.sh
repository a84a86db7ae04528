#!/usr/bin/env bash
# Plays 'mainstay takeover' on two nodes with real Pacemaker and a stand-in for Corosync 2: an interruption, its reversal,
# the conversion, and the way back. Needs root and eng/install-lab-packages.sh.
#
# Usage: LAB_DIR=/srv/lab-takeover lab/scenarios/takeover-corosync2.sh PACKAGE
set -eu -o pipefail
# shellcheck source=lab/scenarios/takeover-common.sh
. "$(dirname "$(readlink -f "$0")")/takeover-common.sh"

hosts_up 2 --links 2
on all "$root/lab/scenarios/takeover-corosync2-host.sh"
on n1 "MAINSTAY_SSHD=${MAINSTAY_SSHD:-} $host share $share $(realpath "$1")" >/dev/null

# The ring is encrypted by default and has a short key. Its two links have one port, and its nodes have no names.
truncate --size 64 "$share/authkey"
tr ';' '\n' >"$share/corosync.conf" <<'END'
totem {; version: 2; cluster_name: lab; token: 10000; transport: udpu; rrp_mode: passive; clear_node_high_bit: yes
interface {; ringnumber: 0; bindnetaddr: 10.77.0.0; mcastport: 5405; ttl: 1; }
interface {; ringnumber: 1; bindnetaddr: 10.78.0.0; mcastport: 5405; ttl: 1; }
}
nodelist {
node {; ring0_addr: 10.77.0.1; ring1_addr: 10.78.0.1; nodeid: 11; }
node {; ring0_addr: 10.77.0.2; ring1_addr: 10.78.0.2; nodeid: 12; }
}
quorum {; provider: corosync_votequorum; expected_votes: 2; two_node: 1; }
END
on all "$host node $share 2"
start_two_nodes
services() { on all "$host fingerprint" | grep -v corosync.conf | sort; }
has_old_files() { on all "cmp $share/corosync.conf /etc/corosync/corosync.conf; cmp $share/authkey /etc/corosync/authkey"; }
before=$(services)

echo '== The command is killed when one node has the new file. The other node reverses the change.'
expect n1 "$takeover --yes $package &
    while [ -e /usr/lib/pacemaker/pacemaker-controld ]; do kill -0 \$!; sleep 0.2; done
    kill -KILL \$!" 0 'cannot join the ring of Corosync 2.4.6' 'get a new key' 'all ring daemons have stopped'
wait_for n2 "$takeover status | grep 'has stopped at step 3'"
expect n2 "$takeover --yes --to-pacemaker" 0 'All services run where they ran before'
has_old_files

echo '== The conversion keeps the ids, the links and the encryption.'
expect n1 "$takeover --yes $package" 0 'All services run where they ran before'
expect n2 'crm_node --list; cat /etc/corosync/corosync.conf; corosync-cfgtool -n' 0 \
    '11 n1 member' '12 n2 member' 'crypto_cipher: aes256' 'LINK: 0 .* connected' 'LINK: 1 .* connected'
on all "$host check_tools"

echo '== The way back needs only the files in /etc/corosync.'
on all 'rm -r /var/lib/mainstay-takeover'
expect n2 "$takeover --yes --to-pacemaker" 0 'Corosync 2.4.6 cannot join' 'All services run where they ran before'
has_old_files
diff <(echo "$before") <(services)
if "$lab" events | grep reboot; then exit 1; fi
echo passed
