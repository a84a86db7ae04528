#!/bin/bash
# Installs the real services of the readiness cases in a lab host. It starts nothing.
#
#   prepare.sh MAJOR MINOR PACKAGE...    the device numbers of the shared disk, and the packages of HAProxy and Redis
set -euo pipefail
[ -e /run/lab/node ] || { echo "$0: this script runs only inside a lab host; use 'lab exec'" >&2; exit 1; }

prepare_nginx() {
    mkdir -p /var/www/site /var/www/shared /etc/nginx/tls /var/log/site
    echo page >/var/www/site/index.html
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=site \
        -keyout /etc/nginx/tls/site.key -out /etc/nginx/tls/site.crt 2>/dev/null
    cat >/etc/nginx/sites-available/default <<END
server {
    listen 10.77.0.100:80;
    listen 443 ssl;
    ssl_certificate /etc/nginx/tls/site.crt;
    ssl_certificate_key /etc/nginx/tls/site.key;
    access_log /var/log/site/access.log;
    root /var/www/site;
    location /shared {
        alias /var/www/shared;
    }
}
END
}

prepare_haproxy() {
    useradd --system --user-group haproxy
    mkdir -p /var/lib/haproxy/dev
    cat >>/etc/haproxy/haproxy.cfg <<END

frontend site
    bind 10.77.0.100:80
    http-request return status 200
END
    # A lab host has no /dev/log for the unit's bind mount, and runs no systemd-tmpfiles.
    mkdir -p /etc/systemd/system/haproxy.service.d
    printf '[Service]\nBindReadOnlyPaths=\nRuntimeDirectory=haproxy\n' >/etc/systemd/system/haproxy.service.d/lab.conf
}

prepare_app() {
    useradd --system --user-group shop
    groupadd --system reports
    mkdir -p /opt/shop/bin /etc/shop
    install -d -o shop -g shop /var/lib/shop /var/log/shop
    echo 'SHOP_CONFIG=/etc/shop/shop.ini' >/etc/default/shop
    echo token >/etc/shop/token
    chown root:shop /etc/shop/token
    chmod 640 /etc/shop/token
    printf '%s\n' '[shop]' 'port = 8080' 'token_file = /etc/shop/token' 'log = /var/log/shop/shop.log' \
        'data = /var/lib/shop' >/etc/shop/shop.ini
    cat >/opt/shop/bin/shop <<END
#!/usr/bin/python3
import configparser, http.server, pathlib, sys
settings = configparser.ConfigParser()
settings.read_file(open(sys.argv[1]))
shop = settings["shop"]
pathlib.Path(shop["token_file"]).read_text()
pathlib.Path(shop["data"], "orders").write_text("order " * 20000)
sys.stderr = open(shop["log"], "a")
http.server.HTTPServer(("", shop.getint("port")), http.server.SimpleHTTPRequestHandler).serve_forever()
END
    chmod 755 /opt/shop/bin/shop
    printf '[Service]\nExecStart=/bin/sleep infinity\n' >/etc/systemd/system/shop-cache.service
    cat >/etc/systemd/system/shop.service <<'END'
[Unit]
Requires=shop-cache.service
After=shop-cache.service

[Service]
User=shop
SupplementaryGroups=reports
WorkingDirectory=/opt/shop
EnvironmentFile=/etc/default/shop
ExecStart=/opt/shop/bin/shop ${SHOP_CONFIG}

[Install]
WantedBy=multi-user.target
END
}

prepare_databases() {
    useradd --system --user-group --home-dir /var/lib/redis redis
    install -d -o redis -g redis /var/lib/redis /var/log/redis
    chown -R redis:redis /etc/redis
    printf '%s\n' 'bind * -::*' 'protected-mode no' 'repl-diskless-sync-delay 0' >>/etc/redis/redis.conf
    echo "listen_addresses = '*'" >/etc/postgresql/15/main/conf.d/cluster.conf
    echo manual >/etc/postgresql/15/main/start.conf
}

mknod /var/lib/shared-disk b "$1" "$2"
for package in "${@:3}"; do dpkg-deb --fsys-tarfile "$package" | tar -x -C / --keep-directory-symlink; done
# The agent Filesystem demands modprobe, even if it has no module to load.
command -v modprobe >/dev/null || ln -s /bin/false /usr/sbin/modprobe
prepare_nginx
prepare_haproxy
prepare_app
prepare_databases
systemctl daemon-reload
