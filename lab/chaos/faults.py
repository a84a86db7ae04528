"""The faults of the nemesis, and whom each of them harms."""
import random
from dataclasses import dataclass
from enum import Enum, auto


class Harm(Enum):
    """What a fault does to its victims, as far as fencing is concerned."""

    NONE = auto()       # The victims stay healthy members.
    LEAVES = auto()     # The victims leave in order. Their votes are gone, but nobody has a reason to fence them.
    FAILS = auto()      # The victims may be fenced.
    CONTEST = auto()    # Two nodes lose each other, and the arbiter picks one. The other one may be fenced.
    UNKNOWN = auto()    # The network is partly connected, so the ring may leave out any node.


@dataclass(frozen=True)
class Layout:
    nodes: tuple[str, ...]
    arbiter: str | None
    has_fence_device: bool
    has_watchdog: bool

    @property
    def hosts(self) -> tuple[str, ...]:
        if self.arbiter is None:
            return self.nodes
        return (*self.nodes, self.arbiter)


@dataclass(frozen=True)
class Fault:
    harm: Harm
    victims: tuple[str, ...]
    script: str = ""                        # It runs in the first victim.
    lab_commands: tuple[str, ...] = ()


def _signal(name: str, daemon: str) -> str:
    return f"systemctl kill --kill-whom=main -s {name} mainstay-{daemon}"


def _split(layout: Layout, pair: tuple[str, str]) -> Fault:
    rest = tuple(node for node in layout.nodes if node not in pair)
    cuts = tuple(f"cut {inside} {outside}" for inside in pair for outside in rest)
    # The cuts are made one after the other, so the pair is partly connected for a moment. That moment is far shorter
    # than a token timeout.
    return Fault(Harm.FAILS, min(pair, rest, key=len), lab_commands=cuts)


def candidates(layout: Layout, chance: random.Random) -> dict[str, Fault]:
    """Returns one fault of each kind that the layout allows, aimed at random nodes."""
    node, peer = chance.sample(layout.nodes, 2)
    victim = (node,)

    def outside(harm: Harm, *commands: str) -> Fault:
        return Fault(harm, victim, lab_commands=commands)

    faults = {
        "kill-manager": Fault(Harm.FAILS, victim, _signal("KILL", "manager")),
        "kill-ring": Fault(Harm.FAILS, victim, _signal("KILL", "ring")),
        "hang-manager": Fault(Harm.FAILS, victim, _signal("STOP", "manager")),
        "hang-ring": Fault(Harm.FAILS, victim, _signal("STOP", "ring")),
        "kill-services": Fault(Harm.NONE, victim, "pkill -9 -x sleep"),
        "standby": Fault(Harm.NONE, victim, f"timeout 10 crm_attribute -N {node} -l forever -n standby -v on"),
        "cleanup": Fault(Harm.NONE, victim, "timeout 10 crm_resource --refresh"),
        "stop": Fault(Harm.LEAVES, victim, "systemctl stop --no-block pacemaker corosync"),
        "restart": Fault(Harm.LEAVES, victim, "systemctl restart --no-block pacemaker"),
        "poweroff": outside(Harm.FAILS, f"poweroff {node}"),
        "reboot": outside(Harm.FAILS, f"reboot {node}"),
        "freeze": outside(Harm.FAILS, f"freeze {node}"),
        "cut": outside(Harm.FAILS, f"cut {node}"),
        "cut-oneway": outside(Harm.FAILS, f"cut {node} --oneway"),
        "loss": outside(Harm.UNKNOWN, f"loss {node} 30"),
        "cut-pair": Fault(Harm.UNKNOWN, (node, peer), lab_commands=(f"cut {node} {peer}",)),
        "all-off": Fault(Harm.FAILS, layout.hosts, lab_commands=("poweroff all",)),
    }
    if len(layout.nodes) > 2:
        faults["split"] = _split(layout, (node, peer))
    if layout.has_fence_device:
        faults["fence-fails"] = outside(Harm.FAILS, f"fencemode {node} fail", f"cut {node}")
        faults["fence-slow"] = outside(Harm.FAILS, f"fencemode {node} slow 8", f"cut {node}")
    if layout.arbiter is not None:
        arbiter = (layout.arbiter,)
        faults["cut-pair"] = Fault(Harm.CONTEST, (node, peer), lab_commands=(f"cut {node} {peer}",))
        faults["poweroff-arbiter"] = Fault(Harm.FAILS, arbiter, lab_commands=(f"poweroff {layout.arbiter}",))
        faults["cut-arbiter"] = Fault(Harm.FAILS, arbiter, lab_commands=(f"cut {layout.arbiter}",))
        faults["kill-arbiter"] = Fault(Harm.FAILS, arbiter, _signal("KILL", "qnetd"))
    return faults
