"""Work on the quorum device and its arbiter. None of it may interrupt a service."""
from dataclasses import dataclass, replace
from random import Random
from typing import Self

from labkit import packaged

from ..event import Company, Harm, Impact
from ..hostwork import commands, effects, facts
from ..hostwork.terminal import Terminal, Tool
from ..hostwork.work import CHANGES_VOTERS, HostWork, RingChange, await_effect, level_files, require
from ..layouts import can_fence_itself
from ..targets import OfArbiter
from ..world import World

ARBITER = "mainstay-qnetd"
CLIENT = "mainstay-qdevice"
MARK = "/run/heuristics-ran"


def _has_device(world: World, node: str) -> bool:
    return "net" in facts.settings(world.lab, node, "model")


@dataclass
class AddArbiter(HostWork):
    kind = "add-arbiter"
    company = Company.SERVICE_FAULTS
    reason = CHANGES_VOTERS
    command = commands.ADD_DEVICE
    host: str

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        layout = world.layout
        fits = layout.spare and not layout.arbiter and len(layout.nodes) % 2 == 0
        return cls.drawn(world, chance, layout.spare) if fits else None

    def prepare(self, world: World, terminal: Terminal) -> None:
        terminal.on(self.host).run(commands.SET_UP_ARBITER)
        packaged.authenticate(world.lab, [self.host], by=self.via)

    def work(self, world: World, terminal: Terminal) -> None:
        terminal.run(self.command, host=self.host)

    def go_on(self, world: World, terminal: Terminal) -> None:
        level_files(terminal)
        if _has_device(world, self.via):
            terminal.run(commands.REMOVE_DEVICE)
        self.work(world, terminal)

    def note(self, world: World, terminal: Terminal) -> None:
        world.layout = replace(world.layout, arbiter=self.host, spare=None)

    def missing(self, world: World) -> str:
        return effects.membership(world)


@dataclass
class RemoveArbiter(HostWork):
    kind = "remove-arbiter"
    weight = 0.4
    company = Company.SERVICE_FAULTS
    reason = CHANGES_VOTERS
    command = commands.REMOVE_DEVICE
    host: str

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        layout = world.layout
        is_needed = layout.has_watchdog and not can_fence_itself(len(layout.nodes), has_arbiter=False)
        fits = layout.arbiter and not layout.spare and not is_needed
        return cls.drawn(world, chance, layout.arbiter) if fits else None

    def go_on(self, world: World, terminal: Terminal) -> None:
        level_files(terminal)
        if _has_device(world, self.via):
            self.work(world, terminal)
        else:
            terminal.run(commands.RUN, script=f"systemctl disable --now {CLIENT}")

    def note(self, world: World, terminal: Terminal) -> None:
        world.layout = replace(world.layout, arbiter=None, spare=self.host)
        terminal.on(self.host).run(commands.DESTROY_ARBITER)

    def missing(self, world: World) -> str:
        return effects.membership(world) or facts.lacking(
            world.layout.hosts, "the daemons of the quorum device have ended",
            lambda host: not any(facts.process(world.lab, host, program) for program in (ARBITER, CLIENT)))


@dataclass
class UseHeuristics(RingChange):
    kind = "heuristics"
    weight = 0.5
    command = commands.ADD_HEURISTICS

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        return cls.drawn(world, chance) if world.layout.arbiter and not world.has_failover_goal else None

    def impact(self, world: World) -> Impact:
        """The command restarts the device, so the arbiter's vote is missing for a moment."""
        return Impact(Harm.LEAVES, OfArbiter.targets(world))

    def prepare(self, world: World, terminal: Terminal) -> None:
        world.lab.run_on(world.layout.nodes, f"rm -f {MARK}")

    def work(self, world: World, terminal: Terminal) -> None:
        terminal.run(self.command, file=MARK)

    def missing(self, world: World) -> str:
        return effects.membership(world) or facts.lacking(
            world.layout.nodes, "the heuristics have run", lambda node: world.lab.path_in(node, MARK).exists())

    def finish(self, world: World, terminal: Terminal) -> None:
        if facts.settings(world.lab, self.via, "exec_mark"):
            terminal.run(commands.DELETE_HEURISTICS)
        require(facts.lacking(world.layout.nodes, "the heuristics are gone",
                              lambda node: not facts.settings(world.lab, node, "exec_mark")))


@dataclass
class StopArbiter(HostWork):
    """The administrator works on the arbiter's host."""

    kind = "qdevice-stop"
    weight = 0.5
    command = commands.STOP_ARBITER

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        arbiter = world.layout.arbiter
        if arbiter is None or arbiter in world.harmed:
            return None
        return cls(arbiter, chance.choice((Tool.MAINSTAY, Tool.PCS)))

    def claims(self, world: World) -> set[str]:
        return {"ring", f"node:{self.via}"}

    def impact(self, world: World) -> Impact:
        return Impact(Harm.LEAVES, (self.via,), alarms=True)

    def prepare(self, world: World, terminal: Terminal) -> None:
        terminal.run(commands.DISABLE_ARBITER)

    def missing(self, world: World) -> str:
        return self._state(world, is_on=False)

    def finish(self, world: World, terminal: Terminal) -> None:
        terminal.run(commands.ENABLE_ARBITER)
        terminal.run(commands.START_ARBITER)
        await_effect(lambda: self._state(world, is_on=True))

    def _state(self, world: World, is_on: bool) -> str:
        runs = facts.process(world.lab, self.via, ARBITER) is not None
        is_enabled = facts.starts_at_boot(world.lab, self.via, ARBITER)
        return "" if runs == is_enabled == is_on else f"the arbiter runs: {runs}; it starts at boot: {is_enabled}"


@dataclass
class KillArbiter(StopArbiter):
    kind = "qdevice-kill"
    weight = 0.3
    interruptible = False
    command = commands.KILL_ARBITER
