"""The real services in which defects are planted. prepare.sh installs their software."""
from dataclasses import dataclass
from enum import Enum

ADDRESS = "10.77.0.100"
_MONITOR = "op monitor interval=10s timeout=60s op start timeout=25s op stop timeout=60s"
_VIP = f"primitive vip ocf:mainstay:Address params ip={ADDRESS} {_MONITOR}\n"
_ON_MEMBERS = "location home site 100: n2\nlocation members site -inf: n3\n"
_NGINX = "ocf:heartbeat:nginx params configfile=/etc/nginx/nginx.conf"
_CURL = "curl --silent --fail --max-time 3 --output /dev/null"


@dataclass(frozen=True)
class Service:
    """A service begins on n2. The client is a command that succeeds on n3 while the service works."""

    name: str
    configuration: str
    client: str
    standby: str = "n1"


class Trial(Enum):
    """How a case finds out whether its defect does harm."""

    FAILOVER = "n2 loses its power, and the client must get an answer"
    REBOOT = "the standby reboots, must join again, and must start no second copy"


@dataclass(frozen=True)
class Defect:
    """The scripts run as root on the standby, and may use these functions.

    keep PATH...   saves files or folders, which need not exist. They are restored after the case.
    later COMMAND  runs a command after the case, before the files are restored.
    """

    name: str
    service: Service
    plant: str
    trial: Trial = Trial.FAILOVER


def _behind_address(definition: str) -> str:
    return f"{_VIP}primitive server {definition} {_MONITOR}\ngroup site vip server\n"


NGINX = Service("nginx", _behind_address(_NGINX) + _ON_MEMBERS, f"{_CURL} http://{ADDRESS}/")
HAPROXY = Service("haproxy", _behind_address("systemd:haproxy") + _ON_MEMBERS, f"{_CURL} http://{ADDRESS}/")
SHOP = Service("shop", _behind_address("systemd:shop") + _ON_MEMBERS, f"{_CURL} http://{ADDRESS}:8080/")
APACHE = Service("apache", f"""
primitive vip ocf:heartbeat:IPaddr2 params ip=10.78.0.100 nic=eth1 cidr_netmask=24 {_MONITOR}
primitive server ocf:heartbeat:apache params configfile=/etc/apache2/apache2.conf {_MONITOR}
group site vip server
{_ON_MEMBERS}""", f"{_CURL} http://10.78.0.100/")
DISK = Service("disk", f"""{_VIP}
primitive disk ocf:heartbeat:Filesystem \
    params device=/var/lib/shared-disk directory=/var/www/shared fstype=ext4 {_MONITOR}
primitive server systemd:nginx {_MONITOR}
group site disk vip server
{_ON_MEMBERS}""", f"{_CURL} http://{ADDRESS}/shared/index.html")
POSTGRESQL = Service("postgresql", _behind_address(
    "ocf:heartbeat:pgsql params pgctl=/usr/lib/postgresql/15/bin/pg_ctl pgdata=/var/lib/postgresql/15/main"
    " config=/etc/postgresql/15/main/postgresql.conf socketdir=/var/run/postgresql") + _ON_MEMBERS,
    f"/usr/lib/postgresql/15/bin/pg_isready --host {ADDRESS}")
REDIS = Service("redis", _behind_address("systemd:redis-server") + _ON_MEMBERS,
                f"timeout 3 redis-cli -h {ADDRESS} save | grep -q OK")

# The remote node n3 is the standby of the first service. It runs the second, whose connection n1 has to take over.
TO_REMOTE = Service("to-remote", _behind_address("systemd:shop") + """
location home site 100: n2
location not-n1 site -inf: n1
""", SHOP.client, standby="n3")
ON_REMOTE = Service("on-remote", _behind_address("systemd:shop") + """
location only-n3 site rule -inf: #uname ne n3
location owner n3 200: n2
""", SHOP.client)

SERVICES = [NGINX, HAPROXY, SHOP, APACHE, DISK, POSTGRESQL, REDIS, TO_REMOTE, ON_REMOTE]
