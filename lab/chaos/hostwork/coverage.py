"""Which commands for hosts and the ring the nemesis plays, and why it leaves out the others."""
from collections.abc import Iterator

from ..services.sets import PROTECT
from . import commands, steps
from .terminal import Command

# Clusters are built with these.
_OF_THE_BUILDER = ("mainstay host invite", "mainstay host join", "pcs host auth", "mainstay cluster setup",
                   steps.CREATE, steps.SET_UP_FENCING, PROTECT)

EXCUSES = {
    "mainstay cluster node add-guest, mainstay cluster node delete-guest":
        "A lab host cannot run a virtual machine. The bundle is the nemesis's guest node.",
    "mainstay cluster node rename, mainstay cluster node rename-corosync":
        "The fence device, the agent of Redis and the observer all find a node's host by the node's name.",
    "mainstay cluster rename, crm cluster rename":
        "It refuses while the cluster runs.",
    "mainstay stonith sbd *, crm sbd *":
        "sbd needs a real watchdog driver and shared disks, so the fixtures on virtual machines play it.",
    "crm cluster geo_*, mainstay dr *":
        "They need a second cluster.",
    "mainstay cluster rolling rescue":
        "The node agent runs it by itself, when a fault has hit the node that directs rolling work.",
    "mainstay drill schedule trigger":
        "A timer runs it, and it chooses its victim itself. The judges must know a victim beforehand.",
    "mainstay qdevice net-client *, corosync-qdevice-net-certutil, corosync-qnetd-certutil, corosync-keygen":
        "They write keys or certificates on one host, which no running daemon reads until it is told to.",
    "corosync-qdevice-tool, corosync-qnetd-tool":
        "Their only change is to end a daemon, which other events do.",
    "corosync-cmapctl":
        "It changes a key of one daemon until that restarts. The judges assume that all nodes follow their files.",
    "crm corosync edit, crm corosync pull, mainstay cluster uidgid":
        "They change a file of one host, which has no effect before the reload that other events play.",
    "mainstay ring listen, mainstay ring send":
        "They use a process group of their own, and change neither a setting nor a service.",
    "mainstay client local-auth, mainstay pcsd accept-token, mainstay metrics enable, mainstay metrics disable":
        "They only admit or shut out a client of one node agent.",
    "pcsd":
        "It is the node agent itself, which systemd starts.",
    "POST /backups":
        "It downloads what `backup create` writes to a file, and changes nothing.",
}


def command_lines() -> Iterator[str]:
    yield from _OF_THE_BUILDER
    for command in vars(commands).values():
        if isinstance(command, Command):
            yield from command.lines.values()
