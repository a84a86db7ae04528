"""DNS and DHCP."""
from .service import Service, replace_setting, write

DIG = "dig +short +time=2 +tries=1 @$ADDRESS"

BIND = Service(
    "bind", ["named"], [53, 953], packages=["bind9"], client_packages=["bind9-dnsutils"],
    configure=write("/etc/bind/named.conf.options", """
        options { directory "/var/cache/bind"; recursion no; dnssec-validation no; };""")
    + write("/etc/bind/named.conf.local", """
        zone "shop.test" { type primary; file "/etc/bind/db.shop"; };""")
    + write("/etc/bind/db.shop", """
        $TTL 60
        @    SOA ns admin 1 3600 600 86400 60
        @    NS  ns
        ns   A   $ADDRESS
        sale TXT "amber"
        """),
    change="sed -i 's/admin 1 /admin 2 /; s/amber/violet/' /etc/bind/db.shop",
    client=f"{DIG} sale.shop.test TXT",
    doubtful_state=["/var/cache/bind", "/var/lib/bind"])

UNBOUND = Service(
    "unbound", ["unbound"], [53], packages=["unbound", "dns-root-data"], client_packages=["bind9-dnsutils"],
    configure=write("/etc/unbound/unbound.conf.d/shop.conf", """
        server:
            interface-automatic: yes
            access-control: $CLIENT/32 allow
            local-data: 'sale.shop.test. TXT "amber"'
        """),
    change=write("/etc/unbound/unbound.conf.d/sale.conf", """
        server:
            local-data: 'sale.shop.test. TXT "violet"'
        """),
    client=f"{DIG} sale.shop.test TXT",
    doubtful_state=["/var/lib/unbound"])

# A reload of dnsmasq reads its lists of hosts again, but not its configuration.
DNSMASQ = Service(
    "dnsmasq", ["dnsmasq"], [53], packages=["dnsmasq"], client_packages=["bind9-dnsutils"],
    configure=write("/etc/dnsmasq.d/shop", "no-resolv\naddn-hosts=/etc/shop.hosts")
    + write("/etc/shop.hosts", "192.0.2.7 amber.shop.test"),
    change=replace_setting("/etc/shop.hosts"),
    client=f"{DIG} -x 192.0.2.7",
    doubtful_state=["/var/lib/misc"])

# The script only prints the lease, so the client keeps its own address.
DHCP_CLIENT = (write("/var/tmp/lease", '#!/bin/sh\necho "$1 $ip $domain"', "755")
               + "busybox udhcpc --interface eth0 --foreground --now --quit --retries 3 --script /var/tmp/lease")

ISC_DHCP = Service(
    "isc-dhcp", ["isc-dhcp-server"], [67], packages=["isc-dhcp-server"], client_packages=["busybox-static"],
    configure=write("/etc/dhcp/dhcpd.conf", """
        authoritative;
        subnet 10.77.0.0 netmask 255.255.255.0 {
            range 10.77.0.200 10.77.0.220;
            option domain-name "amber.test";
        }""") + """sed -i 's/^INTERFACESv4=.*/INTERFACESv4="eth0"/' /etc/default/isc-dhcp-server""",
    change=replace_setting("/etc/dhcp/dhcpd.conf"),
    client=DHCP_CLIENT,
    state=["/var/lib/dhcp"])

KEA = Service(
    "kea", ["kea-dhcp4-server"], [67], packages=["kea-dhcp4-server"], client_packages=["busybox-static"],
    configure=write("/etc/kea/kea-dhcp4.conf", """
        { "Dhcp4": {
            "interfaces-config": { "interfaces": [ "eth0" ] },
            "lease-database": { "type": "memfile" },
            "subnet4": <?include "/etc/kea/subnets.json"?>
        } }""") + write("/etc/kea/subnets.json", """
        [ { "id": 1, "subnet": "10.77.0.0/24", "pools": [ { "pool": "10.77.0.200 - 10.77.0.220" } ],
            "option-data": [ { "name": "domain-name", "data": "amber.test" } ] } ]"""),
    change=replace_setting("/etc/kea/subnets.json"),
    client=DHCP_CLIENT,
    state=["/var/lib/kea"])

SERVICES = [BIND, UNBOUND, DNSMASQ, ISC_DHCP, KEA]
