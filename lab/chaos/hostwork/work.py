"""The course of an administrator's work on hosts or the ring."""
import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field, replace
from random import Random
from typing import Any, ClassVar, Self

from labkit import poll

from ..event import Company, Event, FalseWord, Family, Harm, Impact
from ..shell import Interrupted, Refused, Shell
from ..world import World
from . import commands
from .terminal import COMMAND_SECONDS, PATIENCE_SECONDS, Command, Terminal, Tool

# The lock of a killed command lasts for 30 s, and a start or stop that it has begun goes on.
RETRY_SECONDS = 120
EFFECT_SECONDS = 120

CHANGES_VOTERS = "The judges cannot know who has a vote while the work is half done."
VOUCHES = "The administrator relies on which hosts have power, and a fault could reset or start one."
NOTHING_RUNS = "It stops all nodes and services, so a fault would have nothing to hit."


@dataclass
class HostWork(Event):
    """Kinds fill in `prepare`, `work`, `note`, `missing` and `finish`, which are called in this order."""

    family = Family.WORK
    interruptible = True
    command: ClassVar[Command]

    via: str
    tool: Tool
    _is_prepared: bool = field(init=False, default=False)
    _is_done: bool = field(init=False, default=False)
    _is_check_due: bool = field(init=False, default=False)
    _check_deadline: float = field(init=False, default=0)
    _missing_effect: str = field(init=False, default="")

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        return cls.drawn(world, chance)

    @classmethod
    def drawn(cls, world: World, chance: Random, *arguments: Any, not_on: Sequence[str] = ()) -> Self | None:
        """Adds a node and a tool to the kind's own arguments."""
        nodes = [node for node in world.healthy_nodes if node not in not_on]
        return cls(chance.choice(nodes), chance.choice(cls.command.tools), *arguments) if nodes else None

    def claims(self, world: World) -> set[str]:
        return {"ring"}

    def prepare(self, world: World, terminal: Terminal) -> None:
        """Takes the steps before the main command, and remembers what the check needs. No signal interrupts it."""

    def work(self, world: World, terminal: Terminal) -> None:
        terminal.run(self.command)

    def go_on(self, world: World, terminal: Terminal) -> None:
        """Follows the manual after the main command was interrupted or refused."""
        self.work(world, terminal)

    def note(self, world: World, terminal: Terminal) -> None:
        """Takes the steps after the main command, and tells the world what has changed for good."""

    def missing(self, world: World) -> str:
        """Returns what the hosts lack of the effect, or an empty text."""
        raise NotImplementedError

    def finish(self, world: World, terminal: Terminal) -> None:
        """Makes the cluster whole again."""

    def play(self, world: World, shell: Shell) -> None:
        terminal = self._terminal(shell)
        self.prepare(world, terminal)
        self._is_prepared = True
        try:
            self.work(world, replace(terminal, may_be_interrupted=True))
        except Refused as refusal:
            is_interrupted = isinstance(refusal, Interrupted)
            if self._is_sheltered and (is_interrupted or self.minds_failures):
                # The judges cannot know the members of a cluster while such work is half done.
                retry(lambda: self._complete(world, terminal))
                self._is_check_due &= is_interrupted
            raise
        self.note(world, terminal)
        self._is_done = True

    def check(self, world: World, undisturbed: bool) -> str:
        if not self._is_sheltered and self.impact(world).harm is Harm.NONE:
            # Even a harmless fault can hide the effect, as a hanging node agent does, so this waits for the repair.
            self._is_check_due = True
            return ""
        # Another event may have undone the work, as a reboot undoes a stop.
        is_certain = undisturbed or (self._is_sheltered and not self.minds_failures)
        return self.missing(world) if is_certain else ""

    def repair(self, world: World, shell: Shell) -> None:
        terminal = self._terminal(shell)
        if self._is_prepared and not self._is_done:
            self._complete(world, terminal)
        if self._is_check_due:
            self._check_effect(world)
        self.finish(world, terminal)
        require(self._missing_effect)

    @property
    def _is_sheltered(self) -> bool:
        """No fault of a host meets the work."""
        return self.company in (Company.SERVICE_FAULTS, Company.NONE)

    def _check_effect(self, world: World) -> None:
        """The effect may need a host that is still down. The round revives it between two tries of a repair."""
        self._check_deadline = self._check_deadline or time.monotonic() + EFFECT_SECONDS
        self._missing_effect = self.missing(world)
        if self._missing_effect and time.monotonic() < self._check_deadline:
            raise Refused(self._missing_effect)
        self._is_check_due = False

    def _terminal(self, shell: Shell) -> Terminal:
        return Terminal(shell, self.via, self.tool, limit=COMMAND_SECONDS if self._is_sheltered else PATIENCE_SECONDS)

    def _complete(self, world: World, terminal: Terminal) -> None:
        terminal.await_tasks()
        self.go_on(world, terminal)
        self.note(world, terminal)
        self._is_done = True
        self._is_check_due = not self.valid_refusal


@dataclass
class RingChange(HostWork):
    """It changes corosync.conf or the key on all nodes, and must interrupt nothing."""

    def go_on(self, world: World, terminal: Terminal) -> None:
        level_files(terminal)
        # With different keys, the nodes may have formed several rings.
        for node in world.layout.nodes:
            if node != self.via:
                terminal.on(node).run(commands.RELOAD)
        if not self.is_written(world):
            self.work(world, terminal)

    def is_written(self, world: World) -> bool:
        """Only a command that cannot be given twice needs to say whether the file has its change."""
        return False


@dataclass
class NodeWork(HostWork):
    """Work on one node, which the administrator does from another."""

    harm: ClassVar[Harm] = Harm.LEAVES
    node: str

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        nodes = cls.candidates(world)
        if not nodes:
            return None
        node = chance.choice(nodes)
        return cls.drawn(world, chance, node, not_on=[node])

    @classmethod
    def candidates(cls, world: World) -> Sequence[str]:
        return world.healthy_nodes

    def claims(self, world: World) -> set[str]:
        return {"ring", f"node:{self.node}"}

    def impact(self, world: World) -> Impact:
        return Impact(self.harm, (self.node,))

    def work(self, world: World, terminal: Terminal) -> None:
        terminal.run(self.command, node=self.node, nodes=self.node)


def level_files(terminal: Terminal) -> None:
    """Makes all nodes use the files of the administrator's node."""
    terminal.run(commands.SYNC)
    terminal.run(commands.RELOAD)


def retry(step: Callable[[], object]) -> None:
    deadline = time.monotonic() + RETRY_SECONDS
    while True:
        try:
            step()
            return
        except Refused:
            if time.monotonic() > deadline:
                raise
            time.sleep(5)


def require(missing: str) -> None:
    if missing:
        raise FalseWord(missing)


def await_effect(missing: Callable[[], str]) -> None:
    if not poll(lambda: not missing(), EFFECT_SECONDS, pause=2):
        require(missing())
