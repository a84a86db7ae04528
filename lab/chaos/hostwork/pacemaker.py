"""Hosts on which Debian's Pacemaker and pcs run until a takeover."""
from pathlib import Path

from labkit import ROOT, packaged

from ..world import World
from .steps import quoted

SCRIPT = ROOT / "lab" / "scenarios" / "takeover-host.sh"


def share_of(world: World) -> Path:
    """This folder has the package, its unpacked files and the key for ssh. It ends with the lab."""
    return world.lab.folder / "n1" / "takeover"


def prepare(world: World) -> None:
    nodes = world.layout.nodes
    share = quoted(share_of(world))
    packaged.prepare(world.lab, nodes)
    world.lab.run(nodes[0], f"{quoted(SCRIPT)} share_tools {share} {quoted(world.package)}")
    # A lab host reaches no archive, and each call of apt would read all lists of the machine again.
    world.lab.run_on(nodes, f"""
        rm -rf /var/lib/apt/lists/*
        systemctl disable corosync corosync-qdevice pacemaker pcsd
        systemctl enable pcsd
        {quoted(SCRIPT)} set_up_ssh {share}
        /etc/lab/boot start""")
    packaged.authenticate(world.lab, nodes)
