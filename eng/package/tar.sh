# Builds the tarball. It is a part of eng/package.sh.
# shellcheck shell=bash disable=SC2154 # eng/package.sh sets "stages", "out", "version" and "compression".

build_tar() {
    local arch=$1 name=mainstay-$version-linux-$1 level=9
    local folder=$stages/$arch/$name
    [ "$compression" = best ] || level=0
    copy_stage "$arch" "$folder/root"
    stage_for_other_distributions "$folder/root"
    install -D -m 644 packaging/default/mainstay "$folder/root/etc/default/mainstay"
    install -m 755 packaging/tarball/install "$folder/"
    install -m 755 packaging/tarball/install "$folder/root/usr/lib/mainstay/"
    tar --create --directory "$stages/$arch" --sort=name --owner=0 --group=0 --numeric-owner "$name" |
        xz "-$level" --threads=1 >"$out/$name.tar.xz"
}
