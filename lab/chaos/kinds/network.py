"""Lasting faults of the network."""
from dataclasses import dataclass, replace
from random import Random
from typing import Self

from ..event import Event, Harm, Impact, Licence
from ..shell import Shell
from ..targets import HostFault, Lingering, OfArbiter, OfRemote, has_two_votes, other_nodes, replicated_services
from ..world import World


def _licences_of_remote(world: World, without_quorum: tuple[str, ...]) -> tuple[Licence, ...]:
    """An owner without quorum that reaches its remote node stops the services there by no-quorum-policy."""
    remote = world.layout.remote
    if remote is None:
        return ()
    connections = f"ss -Htn state established dst {remote} dport = :3121"
    is_owned = any(world.lab.try_run(node, connections, limit=5).output for node in without_quorum)
    return (Licence(host=remote),) if is_owned else ()


class Healed(Event):
    licence_lapses = False

    def repair(self, world: World, shell: Shell) -> None:
        shell.lab("heal")


class Cut(HostFault, Healed):
    """The host reaches nobody, but keeps its carrier."""

    kind = "cut"

    def impact(self, world: World) -> Impact:
        layout = world.layout
        if self.host not in layout.nodes:
            return super().impact(world)
        if not has_two_votes(world):
            # The connection can outlast a short cut. The stops that the owner has ordered then arrive with the repair.
            return replace(super().impact(world), late_licences=_licences_of_remote(world, (self.host,)))
        if layout.fence_over_network:
            # The node cannot reach the device, so it can win only at the moment of the repair.
            return Impact(Harm.CONTEST, layout.nodes, unreachable=(self.host,), loser=self.host)
        return Impact(Harm.CONTEST, layout.nodes, unreachable=(self.host,), blocks_recovery=True,
                      taken_along=OfRemote.targets(world))

    def play(self, world: World, shell: Shell) -> None:
        shell.lab("cut", self.host)


class CutArbiter(OfArbiter, Cut):
    kind = "cut-arbiter"


class CutRemote(OfRemote, Cut):
    kind = "cut-remote"


class CutOneWay(Cut):
    """The host hears the others, but nobody hears it."""

    kind = "cut-oneway"
    weight = 0.7

    def play(self, world: World, shell: Shell) -> None:
        shell.lab("cut", self.host, "--oneway")


class Unplug(Cut):
    """The host loses the carrier of each link."""

    kind = "unplug"
    weight = 0.7

    def impact(self, world: World) -> Impact:
        # Its addresses fail even if it wins the race of two nodes.
        return replace(super().impact(world), licences=(Licence(host=self.host),))

    def play(self, world: World, shell: Shell) -> None:
        # The first link goes last, so that the host loses its peers and its clients at the same moment.
        for link in reversed(range(world.layout.links)):
            shell.lab("link", self.host, link, "down")

    def claims(self, world: World) -> set[str]:
        return {"ring"}


class HeavyLoss(HostFault, Healed):
    kind = "loss"
    weight = 0.5
    harm = Harm.UNKNOWN

    def play(self, world: World, shell: Shell) -> None:
        shell.lab("loss", self.host, 30)


@dataclass
class CutPair(Healed):
    """Two nodes lose only each other."""

    kind = "cut-pair"

    nodes: tuple[str, ...]

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        return cls(tuple(chance.sample(world.layout.nodes, 2)))

    def impact(self, world: World) -> Impact:
        if len(world.layout.nodes) > 2:
            return Impact(Harm.UNKNOWN, self.nodes)
        # The arbiter takes the quorum from the higher node.
        without_quorum = world.layout.nodes[-1:] if world.layout.arbiter else ()
        return Impact(Harm.CONTEST, self.nodes, _licences_of_remote(world, without_quorum))

    def play(self, world: World, shell: Shell) -> None:
        shell.lab("cut", *self.nodes)


@dataclass
class Split(Healed):
    """The largest possible minority loses the other nodes. Clients and fence devices still reach both sides."""

    kind = "split"

    minority: tuple[str, ...]

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        nodes = world.layout.nodes
        return cls(tuple(chance.sample(nodes, (len(nodes) - 1) // 2))) if len(nodes) > 2 else None

    def impact(self, world: World) -> Impact:
        return Impact(Harm.FAILS, self.minority, _licences_of_remote(world, self.minority))

    def play(self, world: World, shell: Shell) -> None:
        shell.lab("cut", ",".join(self.minority), other_nodes(world, *self.minority))


class PoorPath(HostFault, Lingering):
    """The ring must cope with the fault, so no service may be interrupted."""

    def claims(self, world: World) -> set[str]:
        return {"ring"}

    def end(self, world: World, shell: Shell) -> None:
        shell.lab("heal")


class LightLoss(PoorPath):
    kind = "light-loss"
    weight = 0.5

    def impact(self, world: World) -> Impact:
        return Impact(unreachable=(self.host,))

    def begin(self, world: World, shell: Shell) -> None:
        shell.lab("loss", self.host, 2)


class LargePackets(PoorPath):
    """The path to the other nodes silently drops large packets, and the node sends a large message."""

    kind = "large-packets"

    def impact(self, world: World) -> Impact:
        return Impact(further_licences=replicated_services(world), stalls_replication=True)

    def begin(self, world: World, shell: Shell) -> None:
        # IPv6 demands 1280 bytes of every path.
        shell.lab("mtu", self.host, 1300, "--peers", other_nodes(world, self.host))
        shell.try_run(self.host, 'attrd_updater -n large -p -U "$(head -c 6000 /dev/urandom | base64 -w 0)"', limit=5)


class LinkFault(PoorPath):
    @classmethod
    def targets(cls, world: World) -> tuple[str, ...]:
        return world.layout.nodes if world.layout.links > 1 else ()


class CutFirstLink(LinkFault):
    """The node loses the others on the link that the ring prefers. Clients still reach it there."""

    kind = "cut-link"
    weight = 2

    def impact(self, world: World) -> Impact:
        return Impact(alarms=True, further_licences=replicated_services(world))

    def begin(self, world: World, shell: Shell) -> None:
        shell.lab("cut", self.host, other_nodes(world, self.host), "--link", 0)


class UnplugSecondLink(LinkFault):
    """The node loses the carrier of the link that only the ring uses."""

    kind = "unplug-link"

    def impact(self, world: World) -> Impact:
        return Impact(alarms=True)

    def begin(self, world: World, shell: Shell) -> None:
        shell.lab("link", self.host, 1, "down")
