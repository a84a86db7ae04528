#!/usr/bin/env bash
# Turns the Debian package of Corosync 3 on a lab host into a stand-in for Corosync 2, for two nodes with two links.
#
# The program and the package report version 2.4.6. The unit refuses a corosync.conf for knet, and stops when nothing needs it.
# corosync-cmapctl shows the file that was there at the start, and the members under the keys of version 2.
# The daemon itself runs with a private file, so Mainstay cannot join its ring. It does not speak the protocol of version 2.
set -eu
[ -e /run/lab/node ] || { echo 'takeover-corosync2-host.sh: runs only inside a lab host' >&2; exit 1; }
private=/usr/local/lib/corosync2
mkdir -p $private

version=$(dpkg-query --show --showformat '${source:Upstream-Version}' corosync)
[ ${#version} = 5 ]
LC_ALL=C sed -i "s/${version//./\\.}/2.4.6/g" /usr/sbin/corosync
sed -i '/^Package: corosync$/,/^$/s/^Version: .*/Version: 2.4.6-1/' /var/lib/dpkg/status
sed -i -E '/^(Depends|Breaks):/s/ corosync \((>=|<<) [^)]*\)/ corosync (\1 2)/' /var/lib/dpkg/status

{
    printf 'totem {\nversion: 2\ncluster_name: lab\ntoken: 10000\n}\n'
    printf 'quorum {\nprovider: corosync_votequorum\ntwo_node: 1\n}\nnodelist {\n'
    for host in 1 2; do
        printf 'node {\nname: n%s\nnodeid: 1%s\nring0_addr: 10.77.0.%s\nring1_addr: 10.78.0.%s\n}\n' $host $host $host $host
    done
    printf '}\n'
} >$private/ring.conf

cat >$private/read-file <<'END'
#!/bin/sh
if grep -E 'knet|linknumber' /etc/corosync/corosync.conf; then exit 8; fi
awk '
    $2 == "{" { path[depth + 1] = path[depth] $1 "." ($1 ~ /^(node|interface)$/ ? count[$1]++ "." : ""); depth++ }
    $1 == "}" { depth-- }
    sub(/:$/, "", $1) && $1 != "ringnumber" { print path[depth] $1 " (str) = " $2 }
' /etc/corosync/corosync.conf >/run/corosync2.keys
END

mv /usr/sbin/corosync-cmapctl $private
cat >/usr/sbin/corosync-cmapctl <<END
#!/bin/sh
[ \$# = 0 ] || exec $private/corosync-cmapctl "\$@"
cat /run/corosync2.keys
$private/corosync-cmapctl | sed -n 's/^runtime.members/runtime.totem.pg.mrp.srp.members/p'
END
chmod +x $private/read-file /usr/sbin/corosync-cmapctl

sed -i -e "s,^ExecStart=.*,ExecStartPre=$private/read-file\n& -c $private/ring.conf," \
    -e '/^\[Unit\]/a StopWhenUnneeded=yes' /lib/systemd/system/corosync.service
systemctl disable corosync
systemctl daemon-reload
