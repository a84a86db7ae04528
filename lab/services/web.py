"""Web servers and proxies. The client's host has a web server on ORIGIN_PORT, which the proxies ask."""
from .service import Service, certificate, replace_setting, write

ORIGIN_PORT = 8000
CURL = "curl --silent --show-error --fail --max-time 5 --dump-header - --output /dev/null"

NGINX = Service(
    "nginx", ["nginx"], [80], packages=["nginx"],
    install="systemctl enable --now nginx",
    configure=write("/etc/nginx/sites-available/shop", """
        server {
            listen 80 default_server;
            add_header X-Setting amber;
            include snippets/shop-*.conf;
            location / { return 200 "shop\\n"; }
        }""") + "cd /etc/nginx/sites-enabled; rm default; ln -s ../sites-available/shop",
    change=write("/etc/nginx/snippets/shop-header.conf", "add_header X-Added violet;"),
    client=f"{CURL} http://$ADDRESS/",
    doubtful_state=["/var/lib/nginx", "/var/www"])

APACHE = Service(
    "apache", ["apache2"], [80], packages=["apache2"],
    install="systemctl enable --now apache2",
    configure=write("/etc/apache2/conf-available/shop.conf", "Header add X-Setting amber")
    + "a2enmod headers; a2enconf shop",
    change=write("/etc/apache2/conf-available/sale.conf", "Header add X-Setting violet")
    + "a2disconf shop; a2enconf sale",
    client=f"{CURL} http://$ADDRESS/",
    doubtful_state=["/var/cache/apache2", "/var/www"])

LIGHTTPD = Service(
    "lighttpd", ["lighttpd"], [80], packages=["lighttpd"],
    configure=write("/etc/lighttpd/conf-available/50-shop.conf", 'server.tag = "amber"') + "lighty-enable-mod shop",
    change=replace_setting("/etc/lighttpd/conf-available/50-shop.conf"),
    client=f"{CURL} http://$ADDRESS/",
    doubtful_state=["/var/www"])


def _issue_certificate(name: str) -> str:
    """Like certbot, this keeps each version, and turns a link to the newest."""
    folder = "/etc/letsencrypt/archive/shop"
    return (f"mkdir -p {folder} /etc/letsencrypt/live/shop; chmod 700 /etc/letsencrypt/{{archive,live}}; umask 077\n"
            + certificate(name, f"{folder}/{name}.pem", f"{folder}/{name}.pem")
            + f"ln -sf ../../archive/shop/{name}.pem /etc/letsencrypt/live/shop/both.pem\n")


HAPROXY = Service(
    "haproxy", ["haproxy"], [443], packages=["haproxy"],
    configure=_issue_certificate("amber") + f"""
        printf '%s\\n' 'frontend shop' '    bind :443 ssl crt /etc/letsencrypt/live/shop/both.pem' \\
            '    default_backend origin' 'backend origin' "    server one $CLIENT:{ORIGIN_PORT}" \\
            >>/etc/haproxy/haproxy.cfg""",
    change=_issue_certificate("violet"),
    client=f"{CURL} --insecure --verbose https://$ADDRESS/ 2>&1")

SQUID = Service(
    "squid", ["squid"], [3128], packages=["squid"],
    configure=write("/etc/squid/conf.d/shop.conf", """
        http_access allow localnet
        reply_header_add X-Setting amber
        shutdown_lifetime 1 second"""),
    change=write("/etc/squid/conf.d/sale.conf", "reply_header_add X-Added violet"),
    client=f"{CURL} --noproxy '' --proxy $ADDRESS:3128 http://$CLIENT:{ORIGIN_PORT}/",
    doubtful_state=["/var/spool/squid"])

TINYPROXY = Service(
    "tinyproxy", ["tinyproxy"], [8888], packages=["tinyproxy"],
    configure="""sed -i "s/^ViaProxyName.*/ViaProxyName \\"amber\\"\\nAllow $CLIENT/" /etc/tinyproxy/tinyproxy.conf""",
    change=replace_setting("/etc/tinyproxy/tinyproxy.conf"),
    client=f"{CURL} --noproxy '' --proxy $ADDRESS:8888 http://$CLIENT:{ORIGIN_PORT}/")

SERVICES = [NGINX, APACHE, LIGHTTPD, HAPROXY, SQUID, TINYPROXY]
