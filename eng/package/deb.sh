# Builds the Debian package. It is a part of eng/package.sh.
# shellcheck shell=bash disable=SC2154 # eng/package.sh sets "stages", "out", "version" and "compression".

build_deb() {
    local arch=$1 root=$stages/$1/deb debian_arch=amd64 compress=(-Zxz -z9)
    [ "$arch" = x86_64 ] || debian_arch=arm64
    [ "$compression" = best ] || compress=(-Zgzip -z1)
    copy_stage "$arch" "$root"

    # Earlier releases had the units in /lib. dpkg would lose a file that moves between /lib and /usr/lib.
    mkdir "$root/lib"
    mv "$root/usr/lib/systemd" "$root/lib/"
    install -D -m 644 packaging/default/mainstay "$root/etc/default/mainstay"
    # PAM looks here when /etc/pam.d has no such file, so the site's own or one that pcs has left still holds.
    install -D -m 644 packaging/pam/pcsd "$root/usr/lib/pam.d/pcsd"
    install -D -m 644 packaging/debian/lintian-overrides "$root/usr/share/lintian/overrides/mainstay"
    gzip -9n <packaging/debian/changelog >"$root/usr/share/doc/mainstay/changelog.gz"

    # Debian has the other ocf:pacemaker agents in a package of their own, but these two in the package that Mainstay replaces.
    install -D -m 755 -t "$root/usr/lib/ocf/resource.d/pacemaker" packaging/ocf/resource.d/pacemaker/{controld,remote}
    install -D -m 644 -t "$root/usr/lib/ocf/lib/mainstay" packaging/ocf/lib/mainstay/*

    # A link is not a conffile, so it goes when the package is removed.
    install -m 755 packaging/debian/{apt-guard,keep-settings} "$root/usr/lib/mainstay/"
    install -m 644 packaging/debian/apt-guard.conf "$root/usr/share/mainstay/"
    mkdir -p "$root/etc/apt/apt.conf.d"
    ln -s /usr/share/mainstay/apt-guard.conf "$root/etc/apt/apt.conf.d/50mainstay"
    install -m 644 packaging/debian/dpkg-{cover,keep}.cfg "$root/usr/share/mainstay/"
    mkdir -p "$root/etc/dpkg/dpkg.cfg.d"
    ln -s /usr/share/mainstay/dpkg-cover.cfg "$root/etc/dpkg/dpkg.cfg.d/mainstay"
    ln -s /usr/share/mainstay/dpkg-keep.cfg "$root/etc/dpkg/dpkg.cfg.d/mainstay-keep"

    install -D -m 755 -t "$root/DEBIAN" packaging/debian/{preinst,postinst,prerm,postrm}
    printf '%s\n' /etc/default/mainstay /etc/logrotate.d/corosync /etc/needrestart/conf.d/mainstay.conf \
        /etc/sos/extras.d/mainstay >"$root/DEBIAN/conffiles"
    (cd "$root" && find usr lib -type f -print0 | sort -z | xargs -0 md5sum >DEBIAN/md5sums)
    sed -e "s/@VERSION@/$version/" -e "s/@ARCH@/$debian_arch/" -e "s/@LIBC@/$(glibc_version "$arch")/" \
        -e "s/@SIZE@/$(du -sk "$root" | cut -f1)/" packaging/debian/control >"$root/DEBIAN/control"
    dpkg-deb --root-owner-group "${compress[@]}" --build "$root" "$out/mainstay_${version}_$debian_arch.deb" >/dev/null
}
