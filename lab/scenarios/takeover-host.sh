#!/usr/bin/env bash
# Builds the Pacemaker cluster that the tests of 'mainstay takeover' begin with. It runs inside lab hosts that have
# passed 'labkit/host.sh prepare', in this order. SHARE is a new folder that all hosts see.
#
#   takeover-host.sh share SHARE PACKAGE [TOOL...]   on one host: ssh key, certificates, and an archive for apt
#   takeover-host.sh arbiter                         on the same host, if the cluster has a quorum device
#   takeover-host.sh node SHARE COUNT [ARBITER]      on each of the COUNT nodes
#   takeover-host.sh rpm_node SHARE COUNT            instead of all these, on hosts that rpm-host.sh has prepared
#   takeover-host.sh resources                       on one node, once all are online
#   takeover-host.sh remote_node                     on one node, after that, if n3 runs a remote daemon
#   takeover-host.sh fingerprint                     prints what a restart or a change of role would alter
#   takeover-host.sh check_tools                     after a takeover: fails unless the journal and 'health' work
#
# The nemesis builds its cluster with pcs, and takes only 'share_tools SHARE PACKAGE' and 'set_up_ssh SHARE' from here.
# If SHARE has a corosync.conf, 'node' installs that one.
# MAINSTAY_SSHD names the ssh server; eng/install-lab-packages.sh provides the default.
set -eu
[ -e /run/lab/node ] || { echo 'takeover-host.sh: runs only inside a lab host' >&2; exit 1; }
device_db=/etc/corosync/qdevice/net/nssdb
arbiter_db=/etc/corosync/qnetd/nssdb

share_tools() {
    mkdir -p "$1"
    cp "$2" "$1/mainstay.deb"
    cd "$1"
    dpkg-deb --extract mainstay.deb unpacked
    cp "${MAINSTAY_SSHD:-/opt/mainstay-lab/usr/sbin/sshd}" sshd
    ssh-keygen -q -t ed25519 -N '' -f key
}

share() {
    share_tools "$1" "$2"
    mkdir -p archive
    head -c 256 /dev/urandom >authkey

    rm -rf "$arbiter_db"
    corosync-qnetd-certutil -i
    corosync-qdevice-net-certutil -i -c "$arbiter_db/qnetd-cacert.crt"
    corosync-qdevice-net-certutil -r -n lab
    corosync-qnetd-certutil -s -c "$device_db/qdevice-net-node.crq" -n lab
    corosync-qdevice-net-certutil -M -c "$arbiter_db/cluster-lab.crt"
    cp -a /etc/corosync/qdevice .

    # Lab hosts reach no archive, so the way back installs copies of the packages that are installed now.
    cd archive
    echo '# The example of the package.' >/etc/corosync/corosync.conf
    dpkg-repack -d-Znone corosync corosync-qdevice pacemaker pacemaker-cli-utils "${@:3}" || true
    dpkg-scanpackages . >Packages
}

arbiter() {
    chgrp -R coroqnetd "$arbiter_db"
    systemctl start corosync-qnetd
}

# The hosts share /root with the machine, so all files of ssh are in /etc.
set_up_ssh() {
    getent passwd sshd || useradd --system sshd
    install -m 600 "$1/key" "$1/key.pub" /etc/ssh
    echo "n* $(cat "$1/key.pub")" >/etc/ssh/ssh_known_hosts
    cat >/etc/ssh/ssh_config <<END
IdentityFile /etc/ssh/key
IdentitiesOnly yes
UserKnownHostsFile /dev/null
KexAlgorithms curve25519-sha256
END
    cat >/etc/ssh/sshd_config <<END
HostKey /etc/ssh/key
AuthorizedKeysFile /etc/ssh/key.pub
PasswordAuthentication no
SetEnv HOME=/run/sshd
END
    mkdir -p /etc/lab
    cat >/etc/lab/boot <<END
#!/bin/sh
[ "\$1" = start ] || exit 0
mkdir -p /run/sshd
$1/sshd
for unit in corosync corosync-qdevice pacemaker mainstay-ring mainstay-qdevice mainstay-manager mainstay-node; do
    [ "\$(systemctl is-enabled \$unit 2>/dev/null)" != enabled ] || systemctl start --no-block \$unit
done
END
    chmod +x /etc/lab/boot
}

print_conf() {
    printf 'totem {\nversion: 2\ncluster_name: lab\ntoken: 10000\ncrypto_cipher: aes256\ncrypto_hash: sha256\n}\n'
    printf 'quorum {\nprovider: corosync_votequorum\n'
    if [ "$1" = 2 ] && [ -z "$2" ]; then echo 'two_node: 1'; fi
    [ -z "$2" ] || printf 'device {\nmodel: net\nvotes: 1\nnet {\nhost: %s\nalgorithm: ffsplit\n}\n}\n' "$2"
    printf '}\nnodelist {\n'
    for id in $(seq "$1"); do
        printf 'node {\nname: n%s\nnodeid: %s\nring0_addr: 10.77.0.%s\n}\n' "$id" "$id" "$id"
    done
    printf '}\n'
}

node() {
    set_up_ssh "$1"
    rm -rf /etc/apt/sources.list.d/* /var/lib/apt/lists/*
    echo "deb [trusted=yes] file:$1/archive ./" >/etc/apt/sources.list
    apt-get -qq update
    grep -qx 'Package: pcs' "$1/archive/Packages" || dpkg --purge pcs
    cp -a "$1/qdevice" /etc/corosync
    install -m 400 "$1/authkey" /etc/corosync
    print_conf "$2" "${3:-}" >/etc/corosync/corosync.conf
    [ ! -e "$1/corosync.conf" ] || cp "$1/corosync.conf" /etc/corosync
    [ -z "${3:-}" ] || systemctl add-wants multi-user.target corosync-qdevice
    /etc/lab/boot start
}

rpm_node() {
    set_up_ssh "$1"
    install -m 400 "$1/authkey" /etc/corosync
    print_conf "$2" '' >/etc/corosync/corosync.conf
    systemctl enable corosync pacemaker
    /etc/lab/boot start
}

# The web server needs a transient attribute and a ticket, so it stops if either is lost.
resources() {
    attrd_updater --node n2 --name uplink --update "it's up"
    crm_ticket --ticket site --grant --force
    crm_attribute --type rsc_defaults --name resource-stickiness --update 1
    cibadmin --modify --scope configuration --xml-pipe <<'END'
<configuration>
  <resources>
    <primitive id="fence" class="stonith" type="fence_lab"/>
    <group id="web">
      <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="v"><nvpair id="v-ip" name="ip" value="10.77.0.100"/></instance_attributes>
      </primitive>
      <primitive id="www" class="ocf" provider="heartbeat" type="nginx">
        <operations><op id="w" name="monitor" interval="5s" timeout="60s"/></operations>
      </primitive>
    </group>
    <clone id="dbs">
      <meta_attributes id="m"><nvpair id="m-p" name="promotable" value="true"/></meta_attributes>
      <primitive id="db" class="ocf" provider="pacemaker" type="Stateful">
        <instance_attributes id="d"><nvpair id="d-s" name="state" value="/run/db"/></instance_attributes>
        <operations><op id="d-m" name="monitor" interval="60s" role="Master" timeout="60s"/></operations>
      </primitive>
    </clone>
  </resources>
  <constraints>
    <rsc_location id="l" rsc="web">
      <rule id="l-r" score="-INFINITY"><expression id="l-e" attribute="uplink" operation="not_defined"/></rule>
    </rsc_location>
    <rsc_ticket id="t" rsc="web" ticket="site" loss-policy="stop"/>
  </constraints>
</configuration>
END
}

# The arbiter's host becomes a remote node too. Its service may run nowhere else.
remote_node() {
    cibadmin --modify --allow-create --scope configuration --xml-pipe <<'END'
<configuration>
  <resources>
    <primitive id="n3" class="ocf" provider="pacemaker" type="remote">
      <operations><op id="n3-m" name="monitor" interval="30s" timeout="60s"/></operations>
    </primitive>
    <primitive id="far" class="ocf" provider="heartbeat" type="Dummy">
      <instance_attributes id="f"><nvpair id="f-s" name="state" value="/run/far"/></instance_attributes>
      <operations><op id="f-m" name="monitor" interval="10s" timeout="60s"/></operations>
    </primitive>
  </resources>
  <constraints>
    <rsc_location id="far-n3" rsc="far" node="n3" score="INFINITY" resource-discovery="exclusive"/>
    <rsc_location id="dbs-n3" rsc="dbs" node="n3" score="-INFINITY" resource-discovery="never"/>
    <rsc_location id="web-n3" rsc="web" node="n3" score="-INFINITY" resource-discovery="never"/>
  </constraints>
</configuration>
END
}

fingerprint() {
    pgrep -o nginx || true
    ip -o address | grep -o 10.77.0.100/ || true
    cat /run/db
    stat -c %y /run/db
    md5sum /etc/corosync/corosync.conf
}

check_tools() {
    local manager report
    manager=$(systemctl show --property=MainPID --value mainstay-manager)
    journalctl --quiet --unit mainstay-manager | grep -m 1 -F "[$manager]"
    systemctl is-enabled mainstay-node
    report=$(mainstay health || true)
    echo "$report"
    grep -q 'db: n1 ready.*; n2 ready' <<<"$report"
    if grep -qiE '^unknown|does not start mainstay' <<<"$report"; then return 1; fi
}

"$@"
