#!/usr/bin/env bash
# Plays 'mainstay takeover' on two nodes without pcsd, whose files have changed under the running Corosync. A drill follows at once.
# Needs root and eng/install-lab-packages.sh.
#
# Usage: LAB_DIR=/srv/lab-takeover lab/scenarios/takeover-key.sh PACKAGE
set -eu -o pipefail
# shellcheck source=lab/scenarios/takeover-common.sh
. "$(dirname "$(readlink -f "$0")")/takeover-common.sh"

hosts_up 2
on n1 "MAINSTAY_SSHD=${MAINSTAY_SSHD:-} $host share $share $(realpath "$1")" >/dev/null
on all "$host node $share 2"
start_two_nodes
before=$(on all "$host fingerprint" | sort)

echo '== The check finds a setting that is not in force, and a key that only one node has.'
head -c 256 /dev/urandom >"$share/authkey"
touch --date 2020-01-01 "$share/authkey"
on all 'corosync-cfgtool -R'
on n2 "install -p -m 400 $share/authkey /etc/corosync"
on all 'sed -i s/sha256/sha512/ /etc/corosync/corosync.conf'
expect n1 "$takeover check $package" 1 "n1: totem.crypto_hash is 'sha256' in the running ring" 'n2: .*key file .* differs'
if grep 'n1: the key file has changed' "$share/output"; then exit 1; fi

echo '== All nodes have the new key in the file, and the old one in force.'
on all "install -p -m 400 $share/authkey /etc/corosync; sed -i s/sha512/sha256/ /etc/corosync/corosync.conf"
expect n1 "$takeover --yes $package" 0 'n1: the key file has changed' 'all ring daemons have stopped' 'know each other'
diff <(echo "$before") <(on all "$host fingerprint" | sort)
if "$lab" events | grep reboot; then exit 1; fi

echo "== The journal, 'health' and a drill need no further step."
on all "$host check_tools"
expect n2 'mainstay drill n1 --yes' 0 "n1 was fenced by 'fence'"
echo passed
