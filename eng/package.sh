#!/usr/bin/env bash
# Builds a Debian package that needs no .NET on the target: artifacts/package/mainstay_VERSION_ARCH.deb
# and beside it the NuGet packages of the client libraries.
# Usage: eng/package.sh   (needs the .NET SDK, gcc or clang, zlib's headers and dpkg-deb)
set -eu
cd "$(dirname "$(readlink -f "$0")")/.."
version=$(sed -n 's:.*<Version>\(.*\)</Version>.*:\1:p' Directory.Build.props)
command -v dpkg-deb >/dev/null || { echo 'eng/package.sh: dpkg-deb is missing: run it on Debian or Ubuntu' >&2; exit 1; }

arch=$(dpkg --print-architecture)
umask 022
root=artifacts/package/root
lib=$root/usr/lib/mainstay doc=$root/usr/share/doc/mainstay man=$root/usr/share/man/man8
rm -rf "$root"
mkdir -p "$root/usr/sbin" "$man"

bash eng/native.sh "$lib"
find "$lib/web" -type f ! -name mainstay-web -exec chmod 644 {} +
install -m 755 packaging/systemd/stop-manager "$lib/"
# The daemons' man pages are written in roff. All others come from the declarations of the commands.
pages=artifacts/package/man
rm -rf "$pages"
"$lib/mainstay" manual man "$pages"
cp packaging/man/*.8 "$pages"
for program in mainstay mainstay-{ring,manager,node,qdevice,qnetd}; do
    ln -s "../lib/mainstay/$program" "$root/usr/sbin/$program"
    gzip -9n <"$pages/$program.8" >"$man/$program.8.gz"
done
while read -r tool; do
    [ -n "$tool" ] || continue
    ln -s ../lib/mainstay/mainstay "$root/usr/sbin/$tool"
    # The package corosync-qnetd may stay beside this one, so the pages of its tools need other file names.
    section=8
    [[ $tool != corosync-qnetd-* ]] || section=8mainstay
    gzip -9n <"$pages/$tool.8" >"$man/$tool.$section.gz"
done < <(cat src/Mainstay.Cli/native-tools.txt; echo pacemakerd; echo corosync)
install -D -m 644 -t "$root/lib/systemd/system" packaging/systemd/*.service
# Automation knows the services by these names.
for pair in corosync:ring pacemaker:manager pcsd:node corosync-qdevice:qdevice; do
    ln -s "mainstay-${pair#*:}.service" "$root/lib/systemd/system/${pair%:*}.service"
done
install -D -m 644 packaging/default/mainstay "$root/etc/default/mainstay"
install -D -m 644 packaging/logrotate/corosync "$root/etc/logrotate.d/corosync"
# PAM looks here when /etc/pam.d has no such file, so the site's own or one that pcs has left still holds.
install -D -m 644 packaging/pam/pcsd "$root/usr/lib/pam.d/pcsd"
install -D -m 644 packaging/completions/mainstay.bash "$root/usr/share/bash-completion/completions/mainstay"
for name in pcs crm; do ln -s mainstay "$root/usr/share/bash-completion/completions/$name"; done
install -D -m 644 packaging/debian/lintian-overrides "$root/usr/share/lintian/overrides/mainstay"
install -D -m 644 -t "$doc" packaging/debian/copyright
find docs -path docs/spec -prune -o -name '*.md' -print | while read -r page; do
    install -D -m 644 "$page" "$doc/${page#docs/}"
done
install -D -m 644 -t "$root/usr/share/mainstay/metrics" packaging/metrics/*
gzip -9n <packaging/debian/changelog >"$doc/changelog.gz"
gzip -9n <CHANGELOG.md >"$doc/NEWS.gz"
mkdir -p "$root/etc/corosync" "$root/var/log/corosync"

install -D -m 755 -t "$root/DEBIAN" packaging/debian/{preinst,postinst,prerm,postrm}
printf '%s\n' /etc/default/mainstay /etc/logrotate.d/corosync >"$root/DEBIAN/conffiles"
(cd "$root" && find usr lib -type f -print0 | sort -z | xargs -0 md5sum >DEBIAN/md5sums)
libc=$(objdump -T "$lib"/mainstay* "$lib"/web/*.so | grep -o 'GLIBC_[0-9][0-9.]*' | sort -uV | tail -1)
sed "s/@VERSION@/$version/; s/@ARCH@/$arch/; s/@LIBC@/${libc#GLIBC_}/; s/@SIZE@/$(du -sk "$root" | cut -f1)/" \
    packaging/debian/control >"$root/DEBIAN/control"
dpkg-deb --root-owner-group -Zgzip -z4 --build "$root" "artifacts/package/mainstay_${version}_$arch.deb"

for library in Mainstay.Reports Mainstay.Client Mainstay.Ring.Client; do
    dotnet pack "src/$library" -o artifacts/package -v quiet -nologo -p:RunAnalyzers=false -p:EnforceCodeStyleInBuild=false
done
