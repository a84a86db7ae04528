"""Defects of a standby that a model has chosen without sight of the checks or of the other defects."""
from .services import APACHE, DISK, HAPROXY, NGINX, ON_REMOTE, POSTGRESQL, REDIS, SHOP, TO_REMOTE, Defect, Trial

BLIND_DEFECTS: list[Defect] = [
    Defect("blind-nginx-key-renewed-without-certificate", NGINX, """
        keep /etc/nginx/tls/site.key
        openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out /etc/nginx/tls/site.key"""),
    Defect("blind-nginx-pages-deployed-with-strict-umask", NGINX, """
        keep /var/www/site
        chmod -R go-rwx /var/www/site"""),

    Defect("blind-haproxy-library-autoremoved", HAPROXY, """
        keep /usr/lib/*/liblua5.3.so.0*
        rm /usr/lib/*/liblua5.3.so.0*"""),
    Defect("blind-haproxy-chroot-folder-removed", HAPROXY, """
        keep /var/lib/haproxy
        rm -r /var/lib/haproxy"""),
    Defect("blind-haproxy-defaults-name-missing-folder", HAPROXY, """
        keep /etc/default/haproxy
        echo 'EXTRAOPTS="-S /run/haproxy-master.sock -f /etc/haproxy/conf.d"' >>/etc/default/haproxy"""),

    Defect("blind-shop-script-with-windows-line-ends", SHOP, r"""
        keep /opt/shop/bin/shop
        sed -i 's/$/\r/' /opt/shop/bin/shop"""),
    Defect("blind-shop-log-rotated-as-root", SHOP, """
        keep /var/log/shop/shop.log
        install -o root -g root -m 644 /dev/null /var/log/shop/shop.log"""),
    # The shop's own unit stays disabled, but an enabled unit pulls it in at boot.
    Defect("blind-shop-wanted-by-enabled-exporter", SHOP, r"""
        units=/etc/systemd/system
        keep $units/shop-exporter.service $units/multi-user.target.wants/shop-exporter.service
        later 'systemctl stop shop-exporter shop'
        printf '%s\n' '[Unit]' Wants=shop.service After=shop.service \
            '[Service]' 'ExecStartPre=/bin/sleep 1' 'ExecStart=/bin/sleep infinity' \
            '[Install]' WantedBy=multi-user.target >$units/shop-exporter.service
        systemctl enable shop-exporter""", Trial.REBOOT),

    Defect("blind-apache-second-mpm-enabled", APACHE, """
        keep /etc/apache2/mods-enabled/mpm_prefork.load
        ln -s ../mods-available/mpm_prefork.load /etc/apache2/mods-enabled/mpm_prefork.load"""),
    Defect("blind-apache-listens-on-loopback-only", APACHE, """
        keep /etc/apache2/ports.conf
        sed -i 's/^Listen 80$/Listen 127.0.0.1:80/' /etc/apache2/ports.conf"""),

    Defect("blind-disk-mount-point-is-dangling-link", DISK, """
        keep /var/www/shared
        rmdir /var/www/shared
        ln -s /mnt/old-storage/shared /var/www/shared"""),
    # The backup of the site is included too, so two servers claim to be the default.
    Defect("blind-disk-backup-left-in-enabled-sites", DISK, """
        keep /etc/nginx/sites-available/default /etc/nginx/sites-enabled/default.bak
        sed -i 's/:80;/:80 default_server;/' /etc/nginx/sites-available/default
        cp /etc/nginx/sites-available/default /etc/nginx/sites-enabled/default.bak"""),

    # Since version 12, the server refuses to start while this file exists.
    Defect("blind-postgresql-obsolete-recovery-file", POSTGRESQL, """
        keep /var/lib/postgresql/15/main/recovery.conf
        echo "standby_mode = 'on'" >/var/lib/postgresql/15/main/recovery.conf
        chown postgres:postgres /var/lib/postgresql/15/main/recovery.conf"""),
    Defect("blind-postgresql-preloaded-extension-missing", POSTGRESQL, """
        keep /etc/postgresql/15/main/conf.d/extensions.conf
        echo "shared_preload_libraries = 'timescaledb'" >/etc/postgresql/15/main/conf.d/extensions.conf"""),
    Defect("blind-postgresql-access-rules-copied-as-root", POSTGRESQL, """
        keep /etc/postgresql/15/main/pg_hba.conf
        chown root:root /etc/postgresql/15/main/pg_hba.conf
        chmod 640 /etc/postgresql/15/main/pg_hba.conf"""),

    # An interrupted copy has left only the header of the snapshot.
    Defect("blind-redis-snapshot-truncated", REDIS, """
        keep /var/lib/redis/dump.rdb
        printf REDIS0010 >/var/lib/redis/dump.rdb
        chown redis:redis /var/lib/redis/dump.rdb"""),
    Defect("blind-redis-directive-of-newer-version", REDIS, """
        keep /etc/redis/redis.conf
        echo 'set-max-listpack-entries 128' >>/etc/redis/redis.conf"""),

    # The hardening lacks ReadWritePaths, so the shop cannot write its data.
    Defect("blind-to-remote-unit-hardened-read-only", TO_REMOTE, r"""
        keep /etc/systemd/system/shop.service.d
        mkdir -p /etc/systemd/system/shop.service.d
        printf '[Service]\nProtectSystem=strict\n' >/etc/systemd/system/shop.service.d/hardening.conf
        systemctl daemon-reload"""),
    Defect("blind-to-remote-required-unit-not-deployed", TO_REMOTE, """
        keep /etc/systemd/system/shop-cache.service
        systemctl stop shop-cache
        rm /etc/systemd/system/shop-cache.service
        systemctl daemon-reload"""),

    # A policy for outgoing traffic forbids the port on which remote nodes listen.
    Defect("blind-on-remote-outgoing-port-forbidden", ON_REMOTE, """
        later 'ip rule del priority 100 ipproto tcp dport 3121 prohibit'
        ip rule add priority 100 ipproto tcp dport 3121 prohibit"""),
]
