# eng/package/rpm.sh builds this from a finished tree. It defines "tree", "file_list", "mainstay_version" and "glibc".
# The package serves Red Hat's family and SUSE alike, so it uses no macro of either, and asks for libraries by soname.
%global __os_install_post %{nil}
%global _build_id_links none
%global debug_package %{nil}

Name:           mainstay
Version:        %{mainstay_version}
Release:        1
Summary:        High-availability cluster stack
License:        Apache-2.0 AND MIT AND PostgreSQL
Group:          System Environment/Daemons
Packager:       The Mainstay developers <developers@mainstay.invalid>
AutoReqProv:    no

Requires:       libc.so.6(GLIBC_%{glibc})(64bit)
Requires:       libgcc_s.so.1()(64bit)
Requires:       libgnutls.so.30()(64bit)
Requires:       libpam.so.0()(64bit)
Requires:       libsystemd.so.0()(64bit)
Requires:       (libssl.so.3()(64bit) or libssl.so.1.1()(64bit))
Requires:       (nss-tools or mozilla-nss-tools)
Requires:       (procps-ng or procps)
Requires:       resource-agents
Requires:       systemd >= 239
Requires:       tar
Requires(post): systemd >= 239
Recommends:     diffutils
Recommends:     findutils
Recommends:     logrotate
Recommends:     iputils
Recommends:     (iproute or iproute2)
Suggests:       fence-agents-all
Suggests:       (drbd-utils or drbd9x-utils)

# Agents and the Ansible role ask for these names. SAPHanaSR-angi needs this version of crmsh.
Provides:       corosync = 3.1.7
Provides:       corosync-qdevice = 3.0.3
Provides:       pacemaker = 3.0.2
Provides:       pacemaker-cli = 3.0.2
Provides:       pacemaker-remote = 3.0.2
Provides:       pcmk-cluster-manager = 3.0.2
Provides:       pcs = 0.12.3
Provides:       crmsh = 4.4.2+20250526
Provides:       crmsh-scripts = 4.4.2+20250526

# With Obsoletes, an ordinary update would replace a running stack.
Conflicts:      corosync
Conflicts:      corosync-qdevice
Conflicts:      pacemaker
Conflicts:      pacemaker-cli
Conflicts:      pacemaker-remote
Conflicts:      pcs
Conflicts:      crmsh
Conflicts:      crmsh-scripts

%description
Membership, quorum, resource placement, fencing and failover for Linux
hosts, with the configuration, agents and wire format of Corosync 3 and
Pacemaker 3.

%install
cp -al "%{tree}/." "%{buildroot}"

%pre
# .NET 11 needs x86-64-v2. Programs that cannot start would fail the cluster's monitors and stops.
if [ "$(uname -m)" = x86_64 ] && [ -r /proc/cpuinfo ]; then
    for flag in cx16 popcnt pni ssse3 sse4_1 sse4_2; do
        grep -qw $flag /proc/cpuinfo && continue
        echo "mainstay: this processor lacks $flag. Give a virtual machine the CPU type x86-64-v2 or host." >&2
        exit 1
    done
fi

# rpm installs this package before it removes the ones that it replaces. Their daemons must stop under their own units.
if [ "$1" = 1 ] && [ -d /run/systemd/system ]; then
    for unit in pacemaker_remote pacemaker corosync-qdevice corosync pcsd; do
        if systemctl --quiet is-active $unit.service; then systemctl stop $unit.service || :; fi
    done
fi

%post
/usr/lib/mainstay/prepare-host && /usr/lib/mainstay/activate

%preun
if [ "$1" = 0 ]; then /usr/lib/mainstay/deactivate; fi

%postun
if [ -d /run/systemd/system ]; then systemctl daemon-reload || :; fi

%triggerprein -- corosync, corosync-qdevice, pacemaker, pacemaker-cli, pacemaker-remote, pcs, crmsh
# Agents need Mainstay's tools to stop their services, and the package that is coming overwrites those tools.
if [ -x /usr/lib/mainstay/mainstay ]; then
    [ ! -d /run/systemd/system ] || systemctl --quiet disable --now mainstay-remote.service
    /usr/lib/mainstay/mainstay cluster stop --force
fi

%triggerun -- corosync, corosync-qdevice, pacemaker, pacemaker-cli, pacemaker-remote, pcs, crmsh
if [ "$1" != 0 ]; then /usr/lib/mainstay/keep-settings save; fi

%triggerpostun -- corosync, corosync-qdevice, pacemaker, pacemaker-cli, pacemaker-remote, pcs, crmsh
/usr/lib/mainstay/keep-settings restore

%files -f %{file_list}

%changelog
* Sun Jan 03 2027 The Mainstay developers <developers@mainstay.invalid> - %{mainstay_version}-1
- NEWS.gz in /usr/share/doc/mainstay lists the changes.
