#!/bin/sh
# The steps that run inside a lab host. The Python driver, the C# tests and the shell scenarios all use this script.
#
#   host.sh await-systemd                         waits until systemd answers
#   host.sh prepare                               also removes what the host has inherited from the machine
#   host.sh remove-peer [PACKAGE...]              removes Corosync, Pacemaker, their tools, and these packages
#   host.sh purge-peer                            also removes their libraries, files and accounts ('lab up --fresh')
#   host.sh install-package FILE                  installs the Debian package in their place
#   host.sh install-programs BIN [TOKEN_MS NODES] links loose programs; with the numbers, also writes a corosync.conf
#   host.sh start-ssh KEY                         lets root log in from each host that has this key, until the next boot
#   host.sh link-tools PROGRAM NAME...            makes PROGRAM available under these names
#   host.sh write-boot-script RING MANAGER        lets /etc/lab/boot start these two command lines
set -eu
[ -e /run/lab/node ] || { echo "$0: this script runs only inside a lab host; use 'lab exec'" >&2; exit 1; }

await_systemd() {
    for _ in $(seq 1200); do
        if [ -S /run/dbus/system_bus_socket ] && busctl --system list >/dev/null 2>&1; then return; fi
        sleep 0.1
    done
    echo "systemd does not answer on $(hostname); was the lab started with '--init systemd'?" >&2
    exit 1
}

prepare() {
    await_systemd
    echo force-unsafe-io >/etc/dpkg/dpkg.cfg.d/lab
    rm -rf /var/lib/mainstay /usr/sbin/policy-rc.d /var/lib/man-db/auto-update /etc/corosync/corosync.conf
}

remove_peer() {
    dpkg --force-depends --remove pacemaker pacemaker-cli-utils corosync corosync-qdevice pcs crmsh "$@"
}

# pacemaker-resource-agents stays, because Mainstay's package depends on it.
purge_peer() {
    programs='pacemaker(-cli-utils|-common|-remote|-dev)?|corosync.*|pcs|crmsh|resource-agents-paf|mainstay'
    libraries='cfg|cmap|cpg|quorum|votequorum|corosync-common|knet|qb|cib|crm[a-z]+|lrmd|pacemaker|pe-[a-z]+|stonithd'
    rm -f /var/lib/man-db/auto-update
    dpkg-query --show --showformat '${Package}\n' | grep -Ex "$programs|lib($libraries)([0-9]+(t64)?|-dev)" |
        xargs -r dpkg --force-depends --force-unsafe-io --purge
    for name in pacemaker corosync pcs pcsd crmsh mainstay; do
        rm -rf "/etc/${name:?}" "/var/lib/${name:?}" "/var/log/${name:?}" "/usr/lib/${name:?}" "/usr/share/${name:?}"
    done
    rm -rf /usr/sbin/policy-rc.d /var/lib/heartbeat/cores/hacluster
    sed -Ei '/^(hacluster|coroqnetd) | haclient /d' /var/lib/dpkg/statoverride
    for user in hacluster coroqnetd; do
        if getent passwd $user >/dev/null; then userdel $user; fi
    done
    for group in haclient coroqnetd; do
        if getent group $group >/dev/null; then groupdel $group; fi
    done
}

install_package() {
    remove_peer
    dpkg --install "$1"
}

# The hosts share /root with the machine, so all files of ssh are in /etc. One key serves as host key and as root's key.
start_ssh() {
    getent passwd sshd >/dev/null || useradd --system sshd
    install -m 600 "$1" /etc/ssh/key
    ssh-keygen -y -f /etc/ssh/key >/etc/ssh/key.pub
    echo "n* $(cat /etc/ssh/key.pub)" >/etc/ssh/ssh_known_hosts
    printf '%s\n' 'IdentityFile /etc/ssh/key' 'IdentitiesOnly yes' 'UserKnownHostsFile /dev/null' >/etc/ssh/ssh_config
    printf '%s\n' 'HostKey /etc/ssh/key' 'AuthorizedKeysFile /etc/ssh/key.pub' 'PasswordAuthentication no' \
        'SetEnv HOME=/run/sshd' >/etc/ssh/sshd_config
    mkdir -p /run/sshd
    "${MAINSTAY_SSHD:-/opt/mainstay-lab/usr/sbin/sshd}"
}

# Agents call the native tools by their full paths (spec/agents.md section 14).
link_tools() {
    target=$1
    shift
    for name in "$@"; do ln -sf "$target" "/usr/sbin/$name"; done
}

# The script does the work of a service manager. Tests find the daemons through its pid files.
write_boot_script() {
    mkdir -p /etc/lab
    rm -f /etc/lab/boot
    cat >/etc/lab/boot <<END
#!/bin/sh
start() {
    setsid sh -c "echo \\\$\\\$ >/run/mainstay/\$1.pid; exec \$2" </dev/null >>"/var/log/mainstay/\$1.log" 2>&1 &
}
stop() {
    pid=\$(cat "/run/mainstay/\$1.pid") && kill "\$pid" && while kill -0 "\$pid"; do sleep 0.05; done
}
case \${1:-} in
start)
    mkdir -p /run/mainstay /run/resource-agents /var/lib/mainstay /var/log/mainstay
    start ring '$1'
    start manager '$2'
    ;;
stop)
    stop manager 2>/dev/null
    stop ring 2>/dev/null
    ;;
esac
exit 0
END
    chmod +x /etc/lab/boot
}

# Unlike the file of 'cluster setup', this one has numeric addresses, the transport udpu and no encryption.
print_plain_conf() {
    printf 'totem {\n    version: 2\n    cluster_name: lab\n    transport: udpu\n    token: %s\n}\n\n' "$1"
    printf 'quorum {\n    provider: corosync_votequorum\n}\n\nnodelist {\n'
    for id in $(seq "$2"); do
        printf '    node {\n        name: n%s\n        nodeid: %s\n' "$id" "$id"
        printf '        ring0_addr: 10.77.0.%s\n    }\n' "$id"
    done
    printf '}\n'
}

install_programs() {
    bin=$1
    [ -x "$bin/mainstay" ] || { echo "$(hostname) sees no $bin/mainstay; ./mainstay --version builds it" >&2; exit 1; }
    mkdir -p /etc/corosync /etc/mainstay /var/lib/mainstay /var/log/mainstay
    [ $# = 1 ] || print_plain_conf "$2" "$3" >/etc/corosync/corosync.conf
    for tool in "$bin"/*; do
        if [ -L "$tool" ]; then link_tools "$bin/mainstay" "${tool##*/}"; fi
    done
    for suffix in '' -ring -manager -remote -node -qdevice -qnetd; do
        link_tools "$bin/mainstay$suffix" "mainstay$suffix"
    done
    write_boot_script 'mainstay-ring --foreground' 'mainstay-manager --foreground'
}

step=${1:-}
[ $# = 0 ] || shift
case $step in
await-systemd) await_systemd ;;
prepare) prepare ;;
remove-peer) remove_peer "$@" ;;
purge-peer) purge_peer ;;
install-package) install_package "$@" ;;
install-programs) install_programs "$@" ;;
start-ssh) start_ssh "$@" ;;
link-tools) link_tools "$@" ;;
write-boot-script) write_boot_script "$@" ;;
*) sed -n 's/^#   //p' "$0" >&2; exit 64 ;;
esac
