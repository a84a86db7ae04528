"""Stopping, starting, enabling and disabling the cluster."""
from dataclasses import dataclass, field
from random import Random
from typing import Self

from ..event import Company, Harm, Impact, Licence
from ..hostwork import commands, effects, facts
from ..hostwork.terminal import Terminal
from ..hostwork.work import NOTHING_RUNS, HostWork, NodeWork, await_effect, require
from ..world import World


def _boot_setting(world: World, node: str, is_enabled: bool) -> str:
    units = [unit for unit in world.layout.units(node) if unit != "mainstay-node"]
    wrong = [unit for unit in units if facts.starts_at_boot(world.lab, node, unit) != is_enabled]
    return f"{', '.join(wrong)} stayed {'disabled' if is_enabled else 'enabled'} on {node}" if wrong else ""


@dataclass
class StopNode(NodeWork):
    kind = "cluster-stop"
    weight = 1.5
    command = commands.STOP
    _boot: object = field(init=False, default=None)

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        return cls.drawn(world, chance, chance.choice(world.healthy_nodes))

    def work(self, world: World, terminal: Terminal) -> None:
        self._boot = world.lab.process_of(self.node)
        terminal.run(self.command, nodes="" if self.node == self.via else self.node)
        if not self._has_booted(world):
            require(effects.stopped(world, [self.node]))

    def missing(self, world: World) -> str:
        return "" if self._has_booted(world) else effects.emptied(world, [self.node])

    def finish(self, world: World, terminal: Terminal) -> None:
        terminal.run(commands.START, nodes=self.node)

    def _has_booted(self, world: World) -> bool:
        """Another event may reset the host, which then starts the cluster."""
        return world.lab.process_of(self.node) != self._boot


@dataclass
class RestartNode(NodeWork):
    kind = "cluster-restart"
    weight = 0.5
    command = commands.RESTART
    _ring: int | None = field(init=False, default=None)

    def prepare(self, world: World, terminal: Terminal) -> None:
        self._ring = facts.process(world.lab, self.node, facts.RING)

    def missing(self, world: World) -> str:
        return facts.lacking([self.node], "a new ring daemon runs",
                             lambda node: facts.process(world.lab, node, facts.RING) not in (None, self._ring))


@dataclass
class KillNode(HostWork):
    kind = "cluster-kill"
    weight = 0.4
    interruptible = False
    command = commands.KILL
    _daemons: set[int] = field(init=False, default_factory=set)

    # The peers may fence the host before the command has returned.
    valid_refusal = r"ended with (-9|125|137|255):"

    def claims(self, world: World) -> set[str]:
        return {"ring", f"node:{self.via}"}

    def impact(self, world: World) -> Impact:
        return Impact(Harm.FAILS, (self.via,))

    def prepare(self, world: World, terminal: Terminal) -> None:
        self._daemons = facts.daemons(world.lab, self.via)

    def go_on(self, world: World, terminal: Terminal) -> None:
        """Nobody kills a node again that has come back."""

    def missing(self, world: World) -> str:
        return "a killed daemon still runs" if self._daemons & facts.daemons(world.lab, self.via) else ""


@dataclass
class StopAll(HostWork):
    """Stops the whole cluster, changes an option that needs such a stop, and starts the cluster again."""

    kind = "cluster-stop-all"
    weight = 0.4
    company = Company.NONE
    reason = NOTHING_RUNS
    command = commands.STOP
    wait_for_all: bool

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        return cls.drawn(world, chance, chance.random() < 0.5)

    def impact(self, world: World) -> Impact:
        return Impact(Harm.LEAVES, world.layout.nodes, (Licence(),))

    def work(self, world: World, terminal: Terminal) -> None:
        terminal.run(self.command, nodes="--all")
        require(effects.stopped(world, world.layout.nodes))
        await_effect(lambda: effects.emptied(world, world.layout.workers))

    def note(self, world: World, terminal: Terminal) -> None:
        terminal.run(commands.UPDATE_QUORUM, option=f"wait_for_all={self._value}")
        terminal.run(commands.START, nodes="--all")

    def missing(self, world: World) -> str:
        return effects.membership(world) or facts.lacking(
            world.layout.nodes, "the ring uses the new option",
            lambda node: facts.runtime_key(world.lab, node, "quorum.wait_for_all") == self._value)

    @property
    def _value(self) -> str:
        return "1" if self.wait_for_all else ""


@dataclass
class DisableNode(NodeWork):
    kind = "cluster-disable"
    weight = 0.5
    command = commands.DISABLE

    def impact(self, world: World) -> Impact:
        return Impact()

    def missing(self, world: World) -> str:
        return _boot_setting(world, self.node, is_enabled=False)

    def finish(self, world: World, terminal: Terminal) -> None:
        terminal.run(commands.ENABLE, nodes=self.node)
        require(_boot_setting(world, self.node, is_enabled=True))
        if not facts.daemons(world.lab, self.node):
            # Another event has reset the host meanwhile.
            terminal.run(commands.START, nodes=self.node)
