#!/bin/bash
# Installs and configures the software of one set of services in a lab host. It starts nothing.
#
#   prepare.sh web MAJOR MINOR     nginx, and the shared disk with these device numbers
#   prepare.sh unit NAME PORT      a web server as the systemd unit NAME
#   prepare.sh redis PACKAGE...    Redis, from these Debian packages
#   prepare.sh bundle PORT         podman, and an image with a web server
#   prepare.sh database SERVER     a server of labkit/database.sh
set -euo pipefail
[ -e /run/lab/node ] || { echo "$0: this script runs only inside a lab host; use 'lab exec'" >&2; exit 1; }

# Each server is nginx under a name of its own, by which the observer recognises its process.
print_nginx_conf() {
    local name=$1 port=$2 content=$3
    cat <<END
pid /run/$name.pid;
error_log /var/log/nginx/$name.log crit;
events {
}
http {
    access_log off;
    server {
        listen $port;
        listen [::]:$port;
        add_header X-Host $HOSTNAME;
        $content;
    }
}
END
}

prepare_web() {
    rm -f /etc/systemd/system/multi-user.target.wants/nginx.service
    # The agent Filesystem demands modprobe, even if it has no module to load.
    command -v modprobe >/dev/null || ln -s /bin/false /usr/sbin/modprobe
    mknod /var/lib/shared-disk b "$1" "$2"
    mkdir -p /var/www/shared
    print_nginx_conf nginx 80 'root /var/www/shared' >/etc/nginx/nginx.conf
}

prepare_unit() {
    local name=$1 port=$2
    ln -sf /usr/sbin/nginx "/usr/local/sbin/$name"
    # Mainstay compares the files of a unit between the nodes, so nginx itself must fill in the host's name.
    print_nginx_conf "$name" "$port" 'return 200' | sed "s/X-Host .*/X-Host \$hostname;/" >"/etc/nginx/$name.conf"
    cat >"/etc/systemd/system/$name.service" <<END
[Unit]
Description=The web server $name

[Service]
ExecStartPre=/usr/local/sbin/check-nginx -t -q -c /etc/nginx/$name.conf
ExecStart=/usr/local/sbin/$name -c /etc/nginx/$name.conf -g 'daemon off;'
END
    ln -sf /usr/sbin/nginx /usr/local/sbin/check-nginx
}

prepare_redis() {
    local package
    for package in "$@"; do
        dpkg-deb --fsys-tarfile "$package" | tar -x -C / --keep-directory-symlink ./usr
    done
    getent passwd redis >/dev/null || useradd --system --user-group --home-dir /var/lib/redis redis
    install -d -o redis -g redis /etc/redis /var/lib/redis
    # Without 'replicaof', each server would be a second primary from its start until its agent demotes it.
    cat >/etc/redis/redis.conf <<END
bind * -::*
protected-mode no
dir /var/lib/redis
logfile /run/redis/redis.log
syslog-ident $HOSTNAME
replicaof no-such-master 6379
repl-diskless-sync-delay 0
shutdown-timeout 1
save ""
hz 2
END
}

# The image has no /usr. The bundle mounts that of the host, so the image is small and nothing is downloaded.
prepare_bundle() {
    local port=$1 image folder
    ln -sf /usr/sbin/nginx /usr/local/sbin/box-server
    image=$(mktemp -d)
    chmod 755 "$image"
    mkdir -p "$image"/{etc/{alternatives,nginx,pacemaker},run/resource-agents,tmp,usr,var/{lib/nginx,log}}
    for folder in bin sbin lib lib64; do ln -s "usr/$folder" "$image/$folder"; done
    ln -s ../run "$image/var/run"
    cp -a --parents /etc/{passwd,group} /etc/alternatives/{awk,which} "$image"
    print_nginx_conf box-server "$port" 'return 200' | sed 's|/var/log/nginx|/var/log|' >"$image/etc/nginx/box.conf"

    # A lab host has no cgroup controllers, and its /var cannot carry a further overlay.
    mkdir -p /etc/containers
    cat >/etc/containers/storage.conf <<END
[storage]
driver = "vfs"
runroot = "/run/containers"
graphroot = "/var/lib/lab-containers"
END
    cat >/etc/containers/containers.conf <<END
[containers]
cgroups = "disabled"
log_driver = "journald"
default_ulimits = []
[engine]
cgroup_manager = "cgroupfs"
events_logger = "none"
END
    tar -c -C "$image" . | podman import --quiet --change 'ENV PATH=/usr/sbin:/usr/bin' - localhost/box
    rm -r "$image"
}

case ${1:-} in
web) prepare_web "${@:2}" ;;
unit) prepare_unit "${@:2}" ;;
redis) prepare_redis "${@:2}" ;;
bundle) prepare_bundle "${@:2}" ;;
database) "$(dirname "$0")/../../labkit/database.sh" "$2" install ;;
*) sed -n 's/^#   //p' "$0" >&2; exit 64 ;;
esac
