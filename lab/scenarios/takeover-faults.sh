#!/usr/bin/env bash
# Plays 'mainstay takeover' on three nodes with real Pacemaker: obstacles for the check, a power cut of the node that
# runs the command, and a reversal. Needs root and eng/install-lab-packages.sh.
#
# Usage: LAB_DIR=/srv/lab-takeover lab/scenarios/takeover-faults.sh PACKAGE
set -eu -o pipefail
# shellcheck source=lab/scenarios/takeover-common.sh
. "$(dirname "$(readlink -f "$0")")/takeover-common.sh"

hosts_up 3
on n1 "MAINSTAY_SSHD=${MAINSTAY_SSHD:-} $host share $share $(realpath "$1") pcs" >/dev/null
on all "$host node $share 3"
wait_for n1 "crm_mon -1 | grep 'Online: . n1 n2 n3'"
on n1 "$host resources"
wait_for n1 'crm_resource --wait && crm_mon -1 | grep Promoted: && curl http://10.77.0.100/'

# The node that loses its power has neither the web server nor the promoted instance.
victim=n1 survivors=n2,n3
if on n1 'grep -qx Promoted /run/db'; then victim=n3 survivors=n1,n2; fi
before=$(on $survivors "$host fingerprint" | sort)

echo '== The check names the obstacles on the hosts.'
on n2 'cp /bin/sleep /var/tmp/sbd; cp /bin/sleep /var/tmp/boothd
    systemd-run --unit obstacle-1 --property Requires=corosync.service /var/tmp/sbd 1d
    systemd-run --unit obstacle-2 --setenv LD_PRELOAD=libcpg.so.4 /var/tmp/boothd 1d
    apt-mark hold pacemaker
    sed -i.good s/aes256/rot13/ /etc/corosync/corosync.conf'
on n1 "cibadmin --modify --allow-create --scope configuration --xml-text '<configuration><alerts>
    <alert id=\"b\" path=\"/usr/bin/corosync-xmlproc\"/>
    <alert id=\"a\" path=\"/usr/share/pacemaker/alerts/alert_file.sh.sample\"/></alerts></configuration>'"
expect n1 "$takeover check $package" 1 'n2: sbd runs' 'n2: booth runs' 'n2: boothd uses libraries' \
    'n2: systemd would stop obstacle-1' 'n2: the packages cannot be installed' 'n2: corosync.conf differs' \
    'n2: mainstay-ring would not start' 'n1: the agent .*xmlproc would be removed' 'apt-mark manual pacemaker-common'
on n2 'systemctl stop obstacle-1 obstacle-2; apt-mark unhold pacemaker
    mv /etc/corosync/corosync.conf.good /etc/corosync/corosync.conf
    cibadmin --delete --xpath //alerts'

echo '== The node that runs the command loses its power while dpkg changes its packages.'
on $victim "$takeover --yes $package" &
wait_for $victim '[ ! -e /usr/lib/pacemaker/pacemaker-controld ]'
"$lab" poweroff $victim
wait || true
wait_for n2 "$takeover status | grep 'has stopped'"
expect n2 "$takeover status" 1 'stopped at step 3' "Unknown: cannot reach $victim"
expect n2 "$takeover --yes" 1 "cannot reach $victim"
"$lab" poweron $victim
wait_for n2 "ssh $victim true"
on all 'systemctl start pacemaker || true; ! pgrep -x "pacemakerd|mainstay-manage"'

echo '== Another node resumes, and stops because a service is missing.'
expect n2 '/var/lib/mainstay-takeover/bin/mainstay takeover --yes' 1 \
    "$victim has rebooted" "db .$victim. ran before" 'stopped at step 6'

echo '== The takeover is reversed, and keeps a change that was made meanwhile.'
on n2 'crm_attribute --name cluster-delay --update 77s'
expect n2 "$takeover --yes --to-pacemaker --accept-changes" 0 "would run db.*start.*$victim" 'Pacemaker is finished'
expect n2 'crm_attribute --name cluster-delay --query; dpkg-query --list pcs' 0 77s '^ii +pcs'
on $victim 'grep -qx Unpromoted /run/db'
diff <(echo "$before") <(on $survivors "$host fingerprint" | sort)
if "$lab" events | grep reboot; then exit 1; fi
echo passed
