# Builds the RPM. It is a part of eng/package.sh.
# shellcheck shell=bash disable=SC2154 # eng/package.sh sets "stages", "out", "version" and "compression".

# Prints the %files section. The package owns only the folders that no base package has.
rpm_file_list() {
    local path
    while read -r path; do
        if [ -d "$1$path" ] && [ ! -L "$1$path" ]; then
            case $path in
            */mainstay | */mainstay/* | /etc/corosync | /var/log/* | */resource.d/pacemaker | *.service.d) echo "%dir \"$path\"" ;;
            esac
            continue
        fi
        case $path in
        /etc/*) echo "%config(noreplace) \"$path\"" ;;
        */doc/mainstay/LICENSE | */doc/mainstay/copyright) echo "%license \"$path\"" ;;
        /usr/share/doc/* | /usr/share/man/*) echo "%doc \"$path\"" ;;
        *) echo "\"$path\"" ;;
        esac
    done < <(find "$1" -mindepth 1 -printf '/%P\n' | LC_ALL=C sort)
}

build_rpm() {
    local arch=$1 root=$stages/$1/rpm work=$stages/$1/rpmbuild payload=w9.xzdio
    [ "$compression" = best ] || payload=w1.gzdio
    copy_stage "$arch" "$root"
    stage_for_other_distributions "$root"
    install -m 755 packaging/rpm/keep-settings "$root/usr/lib/mainstay/"
    mv "$root/etc/logrotate.d/corosync" "$root/etc/logrotate.d/mainstay"
    mkdir -p "$root/etc/sysconfig" "$root/var/log/cluster" "$work"
    sed 's,/etc/default/,/etc/sysconfig/,g' packaging/default/mainstay >"$root/etc/sysconfig/mainstay"
    install -D -m 644 packaging/rpm/protected.conf "$root/etc/dnf/protected.d/mainstay.conf"
    install -D -m 644 packaging/rpm/system-check "$root/etc/zypp/systemCheck.d/mainstay.check"
    rpm_file_list "$root" >"$work/files"

    rpmbuild -bb --target "$arch-linux" packaging/rpm/mainstay.spec --define "_topdir $work" --define "_dbpath $work/db" \
        --define "tree $root" --define "file_list $work/files" --define "mainstay_version $version" \
        --define "glibc $(glibc_version "$arch")" --define "_binary_payload $payload" --define '_buildhost localhost' \
        >"$work/log" 2>&1 || { cat "$work/log" >&2; return 1; }
    mv "$work/RPMS/$arch"/*.rpm "$out/"
}
