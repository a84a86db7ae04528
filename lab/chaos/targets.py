"""Base classes for the faults that hit one host, and what several kinds of fault have in common."""
import time
from dataclasses import dataclass, field
from random import Random
from typing import ClassVar, Self

from .event import Event, Harm, Impact, Licence
from .shell import Shell
from .world import World


@dataclass
class HostFault(Event):
    """A fault of one member. Unless a kind says otherwise, the cluster may fence that host."""

    harm: ClassVar[Harm] = Harm.FAILS

    host: str

    @classmethod
    def targets(cls, world: World) -> tuple[str, ...]:
        return world.layout.nodes

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        targets = cls.targets(world)
        return cls(chance.choice(targets)) if targets else None

    def impact(self, world: World) -> Impact:
        return Impact(self.harm, (self.host,))


class OfArbiter(HostFault):
    """As the first base class, this aims a fault at the arbiter."""

    weight = 0.7

    @classmethod
    def targets(cls, world: World) -> tuple[str, ...]:
        return (world.layout.arbiter,) if world.layout.arbiter else ()


class OfRemote(HostFault):
    """As the first base class, this aims a fault at the remote node."""

    weight = 0.5

    @classmethod
    def targets(cls, world: World) -> tuple[str, ...]:
        return (world.layout.remote,) if world.layout.remote else ()


@dataclass
class Lingering(Event):
    """A fault that demands no reaction. The cluster is at rest at once, so the repair gives it time to do harm."""

    least_seconds: ClassVar[float] = 6

    earliest_end: float = field(init=False, default=0)

    def begin(self, world: World, shell: Shell) -> None:
        raise NotImplementedError

    def end(self, world: World, shell: Shell) -> None:
        raise NotImplementedError

    def play(self, world: World, shell: Shell) -> None:
        self.earliest_end = time.monotonic() + self.least_seconds
        self.begin(world, shell)

    def repair(self, world: World, shell: Shell) -> None:
        time.sleep(max(0, self.earliest_end - time.monotonic()))
        self.end(world, shell)


def one_or_all(world: World, chance: Random) -> tuple[str, ...]:
    """Usually chooses one healthy node. A common cause, such as a switch or a storage array, hits all of them."""
    nodes = world.healthy_nodes
    return tuple(nodes) if chance.random() < 0.25 else (chance.choice(nodes),)


def other_nodes(world: World, *hosts: str) -> str:
    return ",".join(node for node in world.layout.nodes if node not in hosts)


def has_two_votes(world: World) -> bool:
    """In such a cluster, a node that is alone keeps its quorum and fences the other one."""
    return len(world.layout.voters) == 2


def replicated_services(world: World) -> tuple[Licence, ...]:
    """To start or change their role, the copies of a database must reach each other and change the configuration."""
    services = list(world.services.values())
    return tuple(Licence(service.name, stays_down=True) for service in services if service.is_promotable)


def forget_stalls(world: World, shell: Shell, host: str) -> None:
    """Does what the manual asks for once the cause of a stall is gone. A stall would limit later failover goals."""
    if host in world.layout.nodes:
        shell.try_run(host, "corosync-cmapctl -C schedmiss", limit=5)
