"""Defects of a standby that the author of the readiness checks has chosen."""
from .services import APACHE, DISK, HAPROXY, NGINX, ON_REMOTE, POSTGRESQL, REDIS, SHOP, TO_REMOTE, Defect, Trial

_SITE = "/etc/nginx/sites-available/default"
_PROXY = "/etc/haproxy/haproxy.cfg"
_PROGRAM = "/opt/shop/bin/shop"
_ACCOUNTS = "keep /etc/passwd /etc/group /etc/shadow /etc/gshadow"
_RING = "/etc/corosync/corosync.conf"


def _change(path: str, command: str) -> str:
    return f"keep {path}; {command} {path}"


def _remove(path: str) -> str:
    return _change(path, "rm -r")


def _append(path: str, line: str) -> str:
    return _change(path, f"echo '{line}' >>")


def _drop_in(section: str, line: str) -> str:
    folder = "/etc/systemd/system/shop.service.d"
    return f"keep {folder}; mkdir {folder}; printf '%s\\n' '[{section}]' '{line}' >{folder}/local.conf"


def _take_port(port: int) -> str:
    listen = f"import socket, time; s = socket.create_server(('', {port})); time.sleep(3600)"
    return (f'systemd-run --unit=squatter /usr/bin/python3 -c "{listen}"; later "systemctl stop squatter"\n'
            f"until ss -Hlnt sport = {port} | grep -q .; do sleep 0.1; done")


def _cover(folder: str, options: str) -> str:
    return f"mount -t tmpfs -o {options} none {folder}; later 'umount {folder}'"


DEFECTS = [
    Defect("nginx-misspelt", NGINX, _append("/etc/nginx/nginx.conf", "worker_procesess 2;")),
    Defect("nginx-key-missing", NGINX, _remove("/etc/nginx/tls/site.key")),
    Defect("nginx-log-folder-missing", NGINX, _remove("/var/log/site")),
    Defect("nginx-pages-missing", NGINX, _remove("/var/www/site")),
    Defect("nginx-not-installed", NGINX, _remove("/usr/sbin/nginx")),
    Defect("nginx-user-missing", NGINX, f"{_ACCOUNTS}; sed -i /^www-data:/d /etc/passwd"),
    Defect("nginx-second-port-taken", NGINX, _take_port(443)),
    Defect("nginx-foreign-address", NGINX, _change(_SITE, "sed -i 's/listen 443/listen 10.77.0.2:443/'")),
    Defect("haproxy-misspelt", HAPROXY, _append(_PROXY, "    default_backend nowhere")),
    Defect("haproxy-port-taken", HAPROXY, _take_port(80)),
    Defect("haproxy-library-missing", HAPROXY, _remove("/usr/lib/*/libopentracing.so.1")),
    Defect("haproxy-chroot-missing", HAPROXY, _remove("/var/lib/haproxy")),
    Defect("haproxy-firewall", HAPROXY, "later 'nft delete table inet site'; nft 'add table inet site;"
           " add chain inet site in { type filter hook input priority 0; }; add rule inet site in tcp dport 80 drop'"),
    Defect("shop-program-missing", SHOP, _remove(_PROGRAM)),
    Defect("shop-not-executable", SHOP, _change(_PROGRAM, "chmod -x")),
    Defect("shop-interpreter-missing", SHOP, _change(_PROGRAM, "sed -i 1s/python3/python2.6/")),
    Defect("shop-module-missing", SHOP, _remove("/usr/lib/python3.*/configparser.py")),
    Defect("shop-user-missing", SHOP, f"{_ACCOUNTS}; userdel shop"),
    Defect("shop-group-missing", SHOP, f"{_ACCOUNTS}; groupdel reports"),
    Defect("shop-environment-missing", SHOP, _remove("/etc/default/shop")),
    Defect("shop-token-unreadable", SHOP, _change("/etc/shop/token", "chgrp root")),
    Defect("shop-data-disk-full", SHOP, _cover("/var/lib/shop", "size=16k")),
    Defect("shop-log-read-only", SHOP, _cover("/var/log/shop", "ro")),
    Defect("shop-dependency-missing", SHOP, _remove("/etc/systemd/system/shop-cache.service")),
    Defect("shop-condition-unmet", SHOP, _drop_in("Unit", "ConditionPathExists=/etc/shop/licence")),
    Defect("shop-port-taken", SHOP, _take_port(8080)),
    Defect("shop-enabled", SHOP, "systemctl enable shop; later 'systemctl disable --now shop'", Trial.REBOOT),
    Defect("ring-file-refused", SHOP, _change(_RING, "sed -i 's/^totem {/&\\n    token: 8s/'"), Trial.REBOOT),
    Defect("ring-key-replaced", SHOP, _change("/etc/corosync/authkey", "head -c 256 /dev/urandom >"), Trial.REBOOT),
    Defect("apache-module-missing", APACHE, _remove("/usr/lib/apache2/modules/mod_dir.so")),
    Defect("apache-misspelt", APACHE, _append("/etc/apache2/ports.conf", "Lisen 81")),
    Defect("apache-interface-renamed", APACHE,
           "ip link set eth1 down; ip link set eth1 name ens4; later 'ip link set ens4 name eth1 up'"),
    Defect("disk-missing", DISK, _remove("/var/lib/shared-disk")),
    Defect("disk-mount-point-is-file", DISK, _remove("/var/www/shared") + "; touch /var/www/shared"),
    Defect("postgresql-misspelt", POSTGRESQL, _append("/etc/postgresql/15/main/postgresql.conf", "shared_bufers = 1")),
    Defect("postgresql-wrong-owner", POSTGRESQL,
           "cd /var/lib/postgresql/15; chown root main; later \"chown postgres $PWD/main\""),
    Defect("postgresql-wrong-mode", POSTGRESQL,
           "cd /var/lib/postgresql/15; chmod 755 main; later \"chmod 700 $PWD/main\""),
    Defect("postgresql-port-taken", POSTGRESQL, _take_port(5432)),
    Defect("redis-data-folder-missing", REDIS, _remove("/var/lib/redis")),
    Defect("redis-settings-unreadable", REDIS, _change("/etc/redis/redis.conf", "chmod a-r")),
    Defect("remote-settings-missing", TO_REMOTE, _remove("/etc/shop/shop.ini")),
    Defect("remote-key-missing", ON_REMOTE, _remove("/etc/pacemaker/authkey")),
]
