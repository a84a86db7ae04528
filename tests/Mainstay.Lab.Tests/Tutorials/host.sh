#!/bin/bash
# Makes a lab host look like a host of the tutorials. TutorialHosts.cs lists everything that the lab substitutes.
# Usage: host.sh share SHARE PACKAGE   once, on one host: copies what the hosts need into a folder that they all see
#        host.sh prepare SHARE         once, on each fresh host
#        SHARE/host.sh boot FOLDER...  after each boot; it hides these folders from the host
# "prepare" also installs this script as apt-get and fence_apc.
set -eu

number=$(tr -d n </run/lab/node)
lab=${0%/*}/../../../lab
shared=/var/tmp/tutorial

share() {
    mkdir "$1"
    cp "$0" "$lab/labkit/answer.py" "$1"
    cp "$lab/labkit/host.sh" "$1/labkit.sh"
    case $2 in
    *.deb) cp "$2" "$1/mainstay.deb" ;;
    *.rpm) "$lab/scenarios/rpm-host.sh" share "$1" "$2" ;;
    *.tar.xz) cp "$2" "$1/mainstay.tar.xz" ;;
    esac
}

prepare() {
    local peer
    {
        echo '127.0.0.1 localhost'
        for peer in 1 2 3; do echo "192.168.1.1$peer node$peer"; done
    } >/etc/hosts
    echo "node$number" >/etc/hostname
    ln -s "$1" $shared

    # A fresh host has neither these packages nor a certificate authority of Debian's arbiter.
    $shared/labkit.sh remove-peer
    rm -rf /etc/corosync/qnetd

    # The RPM and the tarball must bring their own accounts, folders and ocf:pacemaker agents.
    if [ ! -e $shared/mainstay.deb ]; then
        $shared/labkit.sh purge-peer
        dpkg --force-depends --purge pacemaker-resource-agents
    fi
    if [ -e $shared/mainstay.rpm ]; then "$lab/scenarios/rpm-host.sh" host "$1" dnf base; fi

    install "$0" /usr/local/sbin/apt-get
    mv /usr/sbin/fence_apc /usr/sbin/real_fence_apc
    install "$0" /usr/sbin/fence_apc
}

boot() {
    [ ! -e /run/tutorial-booted ] || return 0
    $shared/labkit.sh await-systemd
    local folder
    for folder in "$@"; do
        if [ -d "$folder" ]; then mount -t tmpfs -o ro hidden "$folder"; fi
    done
    hostname "node$number"
    ip address add "192.168.1.1$number/24" dev eth0
    rm /dev/watchdog
    mount -t tmpfs none /sys/class/watchdog
    touch /run/tutorial-booted

    # A lab host does not start enabled units by itself.
    [ -e /usr/sbin/mainstay ] || return 0
    find /etc/systemd/system/multi-user.target.wants -name 'mainstay-*' -printf '%f\n' | xargs -r systemctl start
    xargs -r systemctl start < <(enabled_services)
}

# Prints the services that the tutorial has installed and has not disabled.
enabled_services() {
    local service
    [ -e /var/tmp/installed-services ] || return 0
    while read -r service; do
        if systemctl --quiet is-enabled "$service"; then echo "$service"; fi
    done </var/tmp/installed-services
}

# The commands for the RPM and the tarball are those of docs/operations/upgrades.md.
install_mainstay() {
    if [ -e $shared/mainstay.rpm ]; then
        dnf --assumeyes install $shared/mainstay.rpm
    elif [ -e $shared/mainstay.tar.xz ]; then
        tar -xf $shared/mainstay.tar.xz
        local unpacked=(./mainstay-*-linux-*)
        "${unpacked[0]}/install"
        rm -r "${unpacked[0]}"
    else
        dpkg --install $shared/mainstay.deb
    fi
}

# Debian's packages are on the machine already. As their installation would, this starts their services.
apt_get() {
    local word
    for word in "$@"; do
        case $word in
        install | -y) ;;
        ./mainstay_*.deb) install_mainstay ;;
        apache2 | postgresql | mariadb-server)
            dpkg-query --show "$word"
            echo "${word%-server}" >>/var/tmp/installed-services
            systemctl enable --now "${word%-server}"
            ;;
        *) dpkg-query --show "$word" ;;
        esac
    done
}

# The real agent describes and checks the parameters. Outlet N of the power switch is the lab's host N, labelled nodeN.
fence_apc() {
    [ $# = 0 ] || exec /usr/sbin/real_fence_apc "$@"
    local request
    request=$(cat)
    if grep -qE '^action=(metadata|validate-all)$' <<<"$request"; then exec /usr/sbin/real_fence_apc <<<"$request"; fi
    sed -E 's/^(plug|port)=/&n/' <<<"$request" | fence_lab | sed -E 's/^n([0-9]),/\1,node\1/'
    return "${PIPESTATUS[1]}"
}

case ${0##*/} in
apt-get) apt_get "$@" ;;
fence_apc) fence_apc "$@" ;;
*) "$@" ;;
esac
