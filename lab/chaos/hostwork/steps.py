"""The manual's steps that both the builder of a cluster and later events take."""
import shlex
from collections.abc import Sequence
from pathlib import Path

from labkit import packaged

from ..layout import Fencing, Layout
from ..world import World
from . import facts

DEVICES = ("power", "backup-power")
DEFAULT_TOKEN = 3000
CREATE = "mainstay cluster create"
SET_UP_FENCING = "mainstay fencing setup"

# The intervals are those of the tutorial. The timeout is the default, and outlasts every pause that the ring tolerates.
REMOTE_OPTIONS = "reconnect_interval=20s op monitor interval=5s timeout=30s"

# That monitor has noticed a failure after its interval and its timeout, with a margin.
REMOTE_DETECTION_SECONDS = 37


def quoted(path: Path) -> str:
    return shlex.quote(str(path))


def install(world: World, hosts: Sequence[str], package: Path) -> None:
    packaged.install(world.lab, hosts, package)
    world.lab.run_on(hosts, "systemctl enable --now mainstay-node")
    note_versions(world, hosts)


def upgrade_command(world: World) -> str:
    return f"dpkg --install {quoted(world.package.resolve())}"


def note_versions(world: World, hosts: Sequence[str]) -> None:
    world.versions.update({host: facts.version(world.lab, host) for host in hosts})


def with_addresses(layout: Layout, node: str) -> str:
    """Names a node for `cluster setup` and `cluster node add`."""
    return node if layout.links == 1 else f"{node} addr={node} addr={node}-link1"


def add_levels(world: World, via: str, host: str) -> None:
    """Gives a host its fencing levels, if the cluster uses levels. It may have them already."""
    if world.layout.fencing is not Fencing.LEVELS:
        return
    for level, device in enumerate(DEVICES, start=1):
        world.lab.run(via, f"""
            cibadmin --query --xpath '//fencing-level[@target="{host}"][@index="{level}"]' ||
                pcs stonith level add {level} {host} {device}""")


def extend_device(world: World, via: str) -> None:
    """The device of `fencing setup` lists its nodes. The manual says to repeat that command for a new one."""
    if world.layout.guided and world.layout.has_fence_device:
        world.lab.run(via, f"{SET_UP_FENCING} lab --yes")


def token_of_ring(token: int, nodes: int) -> int:
    """The ring adds 650 ms to the token timeout for each node after the second."""
    return token + 650 * max(0, nodes - 2)


def note_timeouts(world: World) -> None:
    """Tells the judges what the files of the nodes promise. If they differ, the weaker promise counts."""
    nodes = world.layout.nodes
    tokens = [_number(world, node, "token") or DEFAULT_TOKEN for node in nodes]
    longest = token_of_ring(max(tokens), len(nodes))
    consensus = max(_number(world, node, "consensus") or longest * 1.2 for node in nodes)
    world.tolerated_pause = min(tokens) / 1000
    world.reform_seconds = (longest + consensus) / 1000


def _number(world: World, node: str, key: str) -> int | None:
    return next(map(int, facts.settings(world.lab, node, key)), None)
