"""The sets of services, each with the commands that create it. The services of a set must run together."""
import os
from collections.abc import Callable
from dataclasses import dataclass
from functools import partial

from labkit import ROOT, Lab

from ..watching.clients import fetch_page, write_to_redis
from ..watching.daemons import CONTAINER
from ..watching.database_client import RowWriter
from . import supplies
from .model import Address, Daemon, Database, FileSystem, RealService, Redis

BUILT_IN_ADDRESS = "ocf:mainstay:Address"
IPADDR2 = "ocf:heartbeat:IPaddr2"
PROTECT = "mainstay protect"
DATABASES = ("postgresql", "postgresql-18", "mariadb", "mysql")

_APP_PORT = 8001
_SHOP_PORT = 8002
_BOX_PORT = 8003
# Each process of a host that can fall sick uses a file of the lab, which Mainstay takes for the service's data.
_LOCAL_DATA = "mainstay-local-data=true"
_NOT_ON_REMOTE_NODES = "rule score=-INFINITY '#kind' eq remote"


@dataclass(frozen=True)
class Site:
    """What the commands depend on."""

    address: Callable[[int], str]
    prefix_length: int
    runs_mainstay: bool


@dataclass(frozen=True)
class Definition:
    services: tuple[RealService, ...]
    script: str


@dataclass(frozen=True)
class ServiceSet:
    define: Callable[[Site], Definition]
    preparation: Callable[[Lab], tuple[object, ...]]    # Returns the arguments of prepare.sh.
    share: float                                        # The share of all clusters that have the set.
    needs_mainstay: bool = False


def _web(site: Site) -> Definition:
    ip = site.address(100)
    agent = BUILT_IN_ADDRESS if site.runs_mainstay else IPADDR2
    services = (
        FileSystem(name="web-fs", parent="web", directory="/var/www/shared"),
        Address(name="web-ip", parent="web", needs=("web-fs",), ip=ip, agent=agent),
        Daemon(name="web-server", parent="web", needs=("web-fs", "web-ip"), process="nginx",
               configuration="/etc/nginx/nginx.conf", request=fetch_page(ip, 80)))
    return Definition(services, _as_one_change(
        "resource create web-fs ocf:heartbeat:Filesystem device=/var/lib/shared-disk directory=/var/www/shared"
        " fstype=ext4 op monitor interval=10s timeout=40s --group web",
        f"resource create web-ip {agent} ip={ip} cidr_netmask={site.prefix_length} op monitor interval=10s --group web",
        "resource create web-server ocf:heartbeat:nginx configfile=/etc/nginx/nginx.conf"
        " op monitor interval=20s timeout=30s --group web",
        f"constraint location web {_NOT_ON_REMOTE_NODES}"))


def _app(site: Site) -> Definition:
    ip = site.address(101)
    services = (
        Address(name="app-ip", runs_on_remote=True, ip=ip, agent=IPADDR2),
        Daemon(name="app", needs=("app-ip",), runs_on_remote=True, process="app", unit="app",
               configuration="/etc/nginx/app.conf", request=fetch_page(ip, _APP_PORT)))
    return Definition(services, _as_one_change(
        f"resource create app-ip {IPADDR2} ip={ip} cidr_netmask={site.prefix_length} op monitor interval=10s",
        f"resource create app systemd:app meta {_LOCAL_DATA} op monitor interval=5s",
        "constraint colocation add app with app-ip",
        "constraint order app-ip then app",
        "constraint location app-ip rule score=50 '#kind' eq remote"))


def _protected(site: Site) -> Definition:
    """The unit runs already, and `protect` adopts it. A guided cluster has this set instead of `app`."""
    ip = site.address(101)
    services = (
        Address(name="app-address", parent="app", ip=ip, agent=BUILT_IN_ADDRESS),
        Daemon(name="app-service", parent="app", needs=("app-address",), process="app", unit="app",
               configuration="/etc/nginx/app.conf", request=fetch_page(ip, _APP_PORT)))
    return Definition(services, "\n".join([
        "systemctl start app",
        f"{PROTECT} app --address {ip} --yes",
        f"pcs resource meta app {_LOCAL_DATA}"]))


def _templates(site: Site) -> Definition:
    first = site.address(102)
    second = site.address(103)
    services = (
        Daemon(name="shop-server", parent="shop", runs_on_remote=True, process="shop", unit="shop",
               configuration="/etc/nginx/shop.conf"),
        Address(name="shop-ip1", parent="shop", needs=("shop-server",), runs_on_remote=True,
                ip=first, agent=BUILT_IN_ADDRESS, request=fetch_page(first, _SHOP_PORT)),
        Address(name="shop-ip2", parent="shop", needs=("shop-server", "shop-ip1"), runs_on_remote=True,
                ip=second, agent=BUILT_IN_ADDRESS, request=fetch_page(second, _SHOP_PORT)))
    return Definition(services, "\n".join([
        "crm configure <<'END'",
        "rsc_template shop-unit systemd:shop op monitor interval=5s timeout=100s",
        f"rsc_template shop-address {BUILT_IN_ADDRESS} params cidr_netmask={site.prefix_length}"
        " meta failure-timeout=60s op monitor interval=5s timeout=20s",
        "primitive shop-server @shop-unit",
        f"primitive shop-ip1 @shop-address params ip={first}",
        f"primitive shop-ip2 @shop-address params ip={second}",
        f"group shop shop-server shop-ip1 shop-ip2 meta {_LOCAL_DATA}",
        "location shop-on-remote shop rule 50: #kind eq remote",
        "commit",
        "END"]))


def _redis(site: Site) -> Definition:
    ip = site.address(104)
    agent = BUILT_IN_ADDRESS if site.runs_mainstay else IPADDR2
    services = (
        Redis(name="redis", parent="redis-clone", is_clone=True, is_promotable=True, process="redis-server"),
        Address(name="redis-ip", needs=("redis",), ip=ip, agent=agent, request=write_to_redis(ip)))
    # The agent's start of a replica waits for the primary. It fails if the primary is lost meanwhile, so the timeout
    # is shorter than the agent advises, and the failure expires.
    return Definition(services, _as_one_change(
        "resource create redis ocf:heartbeat:redis meta failure-timeout=30s"
        " op monitor interval=20s timeout=30s role=Promoted monitor interval=30s timeout=30s role=Unpromoted"
        " start timeout=40s stop timeout=40s promote timeout=40s demote timeout=40s notify timeout=30s"
        " promotable notify=true",
        f"resource create redis-ip {agent} ip={ip} cidr_netmask={site.prefix_length} op monitor interval=10s",
        "constraint colocation add redis-ip with Promoted redis-clone",
        "constraint order promote redis-clone then start redis-ip",
        f"constraint location redis-clone {_NOT_ON_REMOTE_NODES}"))


def _bundle(site: Site) -> Definition:
    ip = site.address(105)
    services = (
        Daemon(name="box-podman-0", parent="box", process=CONTAINER),
        Daemon(name="box-server", parent="box", needs=("box-podman-0",), process="box-server"),
        Address(name="box-ip", needs=("box-podman-0", "box-server"), ip=ip, agent=BUILT_IN_ADDRESS,
                request=fetch_page(ip, _BOX_PORT)))
    # A bundle has no operations of its own. Only the defaults can give its container more than 20 s to start and stop.
    return Definition(services, _as_one_change(
        "resource op defaults update timeout=90s",
        "resource bundle create box container podman image=localhost/box network=host network control-port=3122"
        " storage-map source-dir=/usr target-dir=/usr options=ro meta failure-timeout=60s",
        "resource create box-server ocf:heartbeat:nginx httpd=/usr/local/sbin/box-server configfile=/etc/nginx/box.conf"
        " op monitor interval=20s timeout=30s bundle box",
        f"resource create box-ip {BUILT_IN_ADDRESS} ip={ip} op monitor interval=10s",
        "constraint colocation add box-ip with box",
        "constraint order box then box-ip",
        f"constraint location box {_NOT_ON_REMOTE_NODES}"))


def _database(server: str, site: Site) -> Definition:
    ip = site.address(106)
    is_postgresql = server.startswith("postgresql")
    writer = RowWriter("postgresql" if is_postgresql else "mysql", ip)
    services = (
        Database(name="race", parent="race-clone", is_clone=True, is_promotable=True, is_lossless=True, writer=writer),
        Address(name="race-address", needs=("race",), ip=ip, agent=BUILT_IN_ADDRESS, request=writer))
    return Definition(services, "\n".join([
        f"{ROOT}/lab/labkit/database.sh {server} fill",
        f"sql race <<<'{'SET ROLE race;' if is_postgresql else ''} CREATE TABLE numbers (number bigint PRIMARY KEY)'",
        f"mainstay database create race --from $(crm_node --name) --address {ip}/{site.prefix_length} --yes"]))


def _database_set(server: str) -> ServiceSet:
    return ServiceSet(partial(_database, server), lambda _: ("database", server), share=0, needs_mainstay=True)


def _as_one_change(*commands: str) -> str:
    """Returns a script for these commands of pcs, with which no resource starts before its constraints exist."""
    return "\n".join([
        'cd "$(mktemp -d)"',
        "pcs cluster cib old.xml",
        "cp old.xml new.xml",
        *(f"pcs -f new.xml {command}" for command in commands),
        "pcs cluster cib-push new.xml diff-against=old.xml"])


def _web_preparation(lab: Lab) -> tuple[object, ...]:
    disk = supplies.make_shared_disk(lab)
    return ("web", os.major(disk), os.minor(disk))


SETS = {
    "web": ServiceSet(_web, _web_preparation, share=1),
    "app": ServiceSet(_app, lambda _: ("unit", "app", _APP_PORT), share=1),
    "templates": ServiceSet(_templates, lambda _: ("unit", "shop", _SHOP_PORT), share=0.7, needs_mainstay=True),
    "redis": ServiceSet(_redis, lambda _: ("redis", *supplies.redis_packages()), share=0.5),
    "bundle": ServiceSet(_bundle, lambda _: ("bundle", _BOX_PORT), share=0.4, needs_mainstay=True),
    **{server: _database_set(server) for server in DATABASES},
    "protected": ServiceSet(_protected, lambda _: ("unit", "app", _APP_PORT), share=0, needs_mainstay=True),
}
