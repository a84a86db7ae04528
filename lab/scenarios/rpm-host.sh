#!/usr/bin/env bash
# Makes lab hosts imitate an RPM distribution that has Pacemaker. It runs inside hosts with systemd. SHARE is a folder
# that all hosts see.
#
#   rpm-host.sh share SHARE RPM          on one host: builds a repository with Mainstay's RPM and the stand-ins
#   rpm-host.sh older SHARE              on the same host: adds Mainstay's RPM again, as version 0.0.1
#   rpm-host.sh host SHARE [dnf|zypper]  on each host: replaces Debian's cluster packages by the stand-ins
#   rpm-host.sh host SHARE TOOL NAME...  the same, but installs only these stand-ins; "base" is the distribution
#
# The stand-ins for Corosync and Pacemaker hold Debian's programs, divided into packages as on Red Hat. The others are
# empty, and carry only the names and requirements of the real packages.
set -eu
[ -e /run/lab/node ] || { echo 'rpm-host.sh: runs only inside a lab host' >&2; exit 1; }
root=$(dirname "$(readlink -f "$0")")/../..
work=/var/tmp/rpmbuild
quick=(--define "_topdir $work" --define "_dbpath $work/db" --define '_binary_payload w0.ufdio')

# Usage: stand_in NAME VERSION [LINE...]   The lines belong to the spec file. $work/NAME holds the package's files.
stand_in() {
    local name=$1 version=$2 tree=$work/$1
    shift 2
    mkdir -p "$tree"
    {
        printf '%%global %s %%{nil}\n' __os_install_post debug_package
        printf '%s\n' '%global _build_id_links none' "Name: $name" "Version: $version" 'Release: 1' \
            'Summary: stand-in' 'License: none' 'AutoReqProv: no' "$@" '%description' '%install'
        echo "cp -a $tree/. %{buildroot}"
        if [ -e "$tree/usr/lib/systemd/system/$name.service" ]; then
            printf '%s\n' '%preun' "[ \$1 != 0 ] || systemctl --no-reload disable --now $name.service || :"
        fi
        echo '%files'
        find "$tree" ! -type d -printf '/%P\n' | sed 's,^/etc/,%config(noreplace) &,; s,^/var/,%ghost &,'
    } >"$work/$name.spec"
    rpmbuild -bb --quiet "${quick[@]}" "$work/$name.spec"
}

# Usage: copy_debian_files NAME PACKAGE...
copy_debian_files() {
    local tree=$work/$1
    shift
    mkdir -p "$tree"
    dpkg-query --listfiles "$@" | sed 's,^/lib/,/usr/lib/,' | grep -E '^/usr/(sbin|bin|lib)/' |
        while read -r file; do [ -d "$file" ] || echo "$file"; done | (cd / && xargs cp -a --parents -t "$tree")
}

empty_file() { install -D -m 644 /dev/null "$work/$1"; }

share() {
    local repository=$1/repository library libraries=()
    mkdir -p "$repository" "$1/extra" $work
    cp "$2" "$1/mainstay.rpm"
    ln "$1/mainstay.rpm" "$repository/"
    ssh-keygen -q -t ed25519 -N '' -f "$1/key"
    cp "${MAINSTAY_SSHD:-/opt/mainstay-lab/usr/sbin/sshd}" "$1/sshd"
    head -c 256 /dev/urandom >"$1/authkey"

    for library in libstdc++.so.6 libgcc_s.so.1 libgnutls.so.30 libpam.so.0 libsystemd.so.0 libssl.so.1.1; do
        libraries+=("Provides: $library()(64bit)")
    done
    for minor in $(seq 28 36); do libraries+=("Provides: libc.so.6(GLIBC_2.$minor)(64bit)"); done
    stand_in base 8 "${libraries[@]}" 'Provides: /bin/sh, systemd = 239, nss-tools, procps-ng, resource-agents, tar'
    stand_in resource-agents-paf 2.3.0 'Requires: pacemaker >= 1.1.13, corosync >= 2.0.0'
    stand_in SAPHanaSR-angi 1.2 'Requires: pacemaker > 2.1.2, crmsh >= 4.4.2+20250526, crmsh-scripts >= 4.4.0'
    stand_in crmsh 4.6.0 'Provides: crmsh-scripts = 4.6.0'
    empty_file pacemaker-remote/etc/sysconfig/pacemaker
    printf '[Service]\nExecStart=/bin/sleep infinity\nExecStop=/bin/touch /run/remote-stopped\n' |
        install -D -m 644 /dev/stdin $work/pacemaker-remote/usr/lib/systemd/system/pacemaker_remote.service
    stand_in pacemaker-remote 2.1.5 'Requires: pacemaker-cli = 2.1.5-1'

    copy_debian_files corosync corosync
    stand_in corosync 3.1.7
    copy_debian_files pacemaker-cli pacemaker-cli-utils pacemaker-resource-agents
    stand_in pacemaker-cli 2.1.5
    copy_debian_files pacemaker pacemaker
    empty_file pacemaker/etc/sysconfig/pacemaker
    stand_in pacemaker 2.1.5 'Requires: corosync, pacemaker-cli = 2.1.5-1'
    empty_file pcs/usr/sbin/pcs
    empty_file pcs/etc/pam.d/pcsd
    empty_file pcs/var/lib/pcsd/pcs_users.conf
    stand_in pcs 0.11.5 'Requires: pacemaker-cli'

    mv $work/RPMS/*/pacemaker-remote-*.rpm "$1/extra/"
    mv $work/RPMS/*/*.rpm "$repository/"
    createrepo_c --quiet "$repository"
}

older() {
    mkdir $work/mainstay
    rpm2cpio "$1/mainstay.rpm" | (cd $work/mainstay && cpio --extract --make-directories --quiet)
    # shellcheck source=../../eng/package/rpm.sh
    . "$root/eng/package/rpm.sh"
    rpm_file_list $work/mainstay >$work/files
    rpmbuild -bb --quiet "${quick[@]}" --define "tree $work/mainstay" --define "file_list $work/files" \
        --define 'mainstay_version 0.0.1' --define 'glibc 2.28' "$root/packaging/rpm/mainstay.spec"
    mv $work/RPMS/*/*.rpm "$1/repository/"
    rm -rf $work
    createrepo_c --quiet --update "$1/repository"
}

host() {
    local tool=${2:-dnf} packages=(base pacemaker pcs resource-agents-paf SAPHanaSR-angi)
    [ $# -le 2 ] || packages=("${@:3}")
    "$root/lab/labkit/host.sh" remove-peer pacemaker-resource-agents >/dev/null 2>&1
    rm -f /etc/pam.d/pcsd /etc/logrotate.d/corosync /etc/default/pacemaker /etc/init.d/{corosync,pacemaker,pcsd}
    systemctl unmask corosync corosync-qdevice pacemaker pcsd
    mkdir -p /etc/corosync /var/lib/{corosync,pcsd}
    printf '%s required pam_deny.so\n' auth account >/etc/pam.d/other

    # Debian's rpm keeps its database in the home folder, which the hosts share with the machine.
    mkdir -p /etc/rpm /var/lib/rpm
    echo '%_dbpath /var/lib/rpm' >/etc/rpm/macros

    # Debian's rpm also advises against installing RPMs, which a takeover would read as a refusal.
    mv /usr/bin/rpm /usr/lib/rpm/rpm
    printf '#!/bin/sh\nexec /usr/lib/rpm/rpm --force-debian "$@"\n' >/usr/bin/rpm
    chmod +x /usr/bin/rpm

    printf '[lab]\nname=lab\nbaseurl=file://%s/repository\ngpgcheck=0\n' "$1" >/var/tmp/lab.repo
    if [ "$tool" = dnf ]; then
        cat /etc/pam.d/common-{auth,account} >/etc/pam.d/system-auth
        install -D /var/tmp/lab.repo /etc/yum.repos.d/lab.repo
        mkdir -p /etc/dnf/vars
        echo 8 >/etc/dnf/vars/releasever
        dnf --quiet --assumeyes install "${packages[@]}"
    else
        rm -f /usr/bin/dnf
        install -D /var/tmp/lab.repo /etc/zypp/repos.d/lab.repo
        zypper --quiet --non-interactive install --name "${packages[@]}"
    fi
    systemctl daemon-reload
}

"$@"
