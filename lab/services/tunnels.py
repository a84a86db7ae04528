"""A VPN."""
from .service import Service, certificate, replace_setting, write

# Debian's openvpn.service runs only /bin/true. A generator makes it want openvpn@NAME for each /etc/openvpn/NAME.conf.
# The configuration names its files relative to that folder.
OPENVPN = Service(
    "openvpn", ["openvpn"], [1194], packages=["openvpn"], client_packages=["openvpn"],
    configure="mkdir -p /etc/openvpn/keys /etc/openvpn/clients; cd /etc/openvpn/keys\n"
    + certificate("office", "office.key", "office.crt") + certificate("anna", "/var/tmp/anna.key", "anna.crt")
    + write("/etc/openvpn/office.conf", """
        dev tun
        multihome
        topology subnet
        server 10.99.0.0 255.255.255.0
        dh none
        ca keys/anna.crt
        cert keys/office.crt
        key keys/office.key
        client-config-dir clients""") + write("/etc/openvpn/clients/anna", 'push "setenv-safe SETTING amber"'),
    handout="""
        cd /etc/openvpn/keys
        printf '%s\\n' '<ca>' "$(<office.crt)" '</ca>' '<cert>' "$(<anna.crt)" '</cert>' \\
            '<key>' "$(</var/tmp/anna.key)" '</key>'
        """,
    change=replace_setting("/etc/openvpn/clients/anna"),
    client=write("/var/tmp/tunnel-up", '#!/bin/sh\necho "$OPENVPN_SETTING" >/var/tmp/pushed', "755") + """
        rm -f /var/tmp/pushed
        openvpn --client --dev tun --nobind --remote $ADDRESS --config $HANDOUT --script-security 2 \\
            --up /var/tmp/tunnel-up >&2 &
        trap "kill $!; wait" EXIT
        timeout 8 sh -c 'until test -s /var/tmp/pushed; do sleep 0.1; done'
        ping -c 1 -w 5 10.99.0.1
        cat /var/tmp/pushed""")

SERVICES = [OPENVPN]
