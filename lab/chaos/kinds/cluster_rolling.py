"""Rolling work and drills."""
import json
import shlex
import time
from collections.abc import Sequence
from dataclasses import dataclass, field
from random import Random
from typing import Any, Self

from labkit import wait_for

from ..event import Company, Harm, Impact, Licence
from ..hostwork import commands, effects, facts, steps
from ..hostwork.terminal import COMMAND_SECONDS, Terminal, Tool
from ..hostwork.work import HostWork, NodeWork, require
from ..world import World

RUNS = "/var/tmp/rolling-runs"


@dataclass
class Routine(HostWork):
    """Work whose progress the cluster stores, so that it can be resumed."""

    company = Company.SERVICE_FAULTS
    reason = "The judges cannot know which node is out. routines.py plays it under faults of hosts."
    minds_failures = True
    _earlier: dict[str, Any] = field(init=False, default_factory=dict)
    _begin: float = field(init=False, default=0)
    _was_resumed: bool = field(init=False, default=False)

    @classmethod
    def drawn(cls, world: World, chance: Random, *arguments: Any, not_on: Sequence[str] = ()) -> Self | None:
        # With a goal, one slow fencing or one stall of the machine is a new finding that rightly stops the work.
        return None if world.has_failover_goal else super().drawn(world, chance, *arguments, not_on=not_on)

    def prepare(self, world: World, terminal: Terminal) -> None:
        self._begin = time.time()
        self._earlier = self._status(world)

    def go_on(self, world: World, terminal: Terminal) -> None:
        # The turn of the administrator's own node goes on without the command.
        status = wait_for("the work to halt", lambda: self._halted_status(world), COMMAND_SECONDS, pause=2)
        # The failure of a service is a new finding, which stops the work until it is cleaned up.
        terminal.run_script("mainstay resource cleanup")
        if status == self._earlier:
            self.work(world, terminal)
        elif status["state"] != "finished":
            self._was_resumed = True
            terminal.run(commands.RESUME)

    def _halted_status(self, world: World) -> dict[str, Any]:
        status = self._status(world)
        return {} if status.get("state") == "running" else status

    def _status(self, world: World) -> dict[str, Any]:
        result = world.lab.try_run(self.via, "mainstay cluster rolling status --output-format json")
        return dict(json.loads(result.output)) if result.succeeded else {}


@dataclass
class Rolling(Routine):
    nodes: tuple[str, ...]
    failback: bool = False
    _daemons: set[int] = field(init=False, default_factory=set)
    _homes: dict[str, list[str]] = field(init=False, default_factory=dict)

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        nodes = world.layout.nodes if chance.random() < 0.25 else (chance.choice(world.layout.nodes),)
        return cls.drawn(world, chance, nodes, chance.random() < 0.3)

    def impact(self, world: World) -> Impact:
        """Only one node is out at a time, so the work excuses neither a reset nor a loss of quorum."""
        leaving = [Licence(host=node) for node in self.nodes]
        returning = [Licence(name, role=world.services[name].leading_role) for name in self._returning(world)]
        return Impact(licences=(*leaving, *returning))

    def prepare(self, world: World, terminal: Terminal) -> None:
        super().prepare(world, terminal)
        self._daemons = {pid for node in self.nodes for pid in facts.daemons(world.lab, node)}
        self._homes = self._returning(world)

    def work(self, world: World, terminal: Terminal) -> None:
        terminal.run(self.command, nodes=" ".join(self.nodes), script=shlex.quote(self.script(world)),
                     options=commands.FAILBACK if self.failback else "")

    def script(self, world: World) -> str:
        """The shell command of `rolling run`."""
        return ""

    def missing(self, world: World) -> str:
        for name, home in self._homes.items():
            if world.hosts_of(name, world.services[name].leading_role) != home:
                return f"{name} has not returned to {home[0]}"
        return facts.lacking(self.nodes, "new daemons run",
                             lambda node: len(facts.daemons(world.lab, node) - self._daemons) == 2)

    def _returning(self, world: World) -> dict[str, list[str]]:
        homes = {name: world.hosts_of(name, service.leading_role) for name, service in world.services.items()
                 if self.failback and service.is_exclusive(service.leading_role)}
        return {name: home for name, home in homes.items() if set(home) & set(self.nodes)}


@dataclass
class RollingRestart(Rolling):
    kind = "rolling-restart"
    weight = 0.4
    command = commands.ROLLING_RESTART


@dataclass
class RollingRun(Rolling):
    kind = "rolling-run"
    weight = 0.3
    command = commands.ROLLING_RUN

    def prepare(self, world: World, terminal: Terminal) -> None:
        super().prepare(world, terminal)
        world.lab.run_on(world.layout.nodes, f"rm -f {RUNS}")

    def script(self, world: World) -> str:
        return f"echo ran $(pidof {facts.RING} {facts.MANAGER}) >>{RUNS}"

    def missing(self, world: World) -> str:
        return super().missing(world) or facts.lacking(
            world.layout.nodes, "the command ran once on each named node, without the daemons",
            lambda node: facts.content(world.lab, node, RUNS) == (b"ran\n" if node in self.nodes else b""))


@dataclass
class RollingUpgrade(Rolling):
    kind = "rolling-upgrade"
    weight = 0.2
    command = commands.ROLLING_RUN

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        # A node forgets the tasks of its API when it is upgraded.
        event = super().draw(world, chance)
        return None if event is None or (event.tool is Tool.API and event.via in event.nodes) else event

    def script(self, world: World) -> str:
        return steps.upgrade_command(world)

    def note(self, world: World, terminal: Terminal) -> None:
        steps.note_versions(world, self.nodes)

    def missing(self, world: World) -> str:
        return super().missing(world) or facts.lacking(
            self.nodes, "all daemons are those of the new package",
            lambda node: all(facts.runs_installed(world.lab, node, unit) for unit in world.layout.units(node)))


@dataclass
class RollingReboot(Rolling):
    kind = "rolling-reboot"
    weight = 0.3
    command = commands.ROLLING_REBOOT
    _boots: list[object] = field(init=False, default_factory=list)

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        node = chance.choice(world.layout.nodes)
        return cls.drawn(world, chance, (node,), chance.random() < 0.3, not_on=[node])

    def impact(self, world: World) -> Impact:
        return Impact(Harm.FAILS, self.nodes, super().impact(world).licences)

    def prepare(self, world: World, terminal: Terminal) -> None:
        super().prepare(world, terminal)
        self._boots = [world.lab.process_of(node) for node in self.nodes]

    def expected_resets(self) -> range:
        return range(0, 1)

    def missing(self, world: World) -> str:
        return (super().missing(world)
                or "".join(effects.resets(world, node, self._begin, self.expected_resets()) for node in self.nodes)
                or facts.lacking(self.nodes, "the host has booted",
                                 lambda node: world.lab.process_of(node) not in self._boots))


@dataclass
class Drill(RollingReboot):
    kind = "drill"
    weight = 0.4
    command = commands.DRILL

    def expected_resets(self) -> range:
        # A drill that has not seen the result of its fencing repeats it.
        return range(1, 3 if self._was_resumed else 2)


@dataclass
class AbortRolling(NodeWork):
    """The shell command of rolling work fails, and the administrator gives the work up."""

    kind = "rolling-abort"
    weight = 0.2
    company = Company.SERVICE_FAULTS
    reason = "The judges cannot know when the node is out."
    minds_failures = True
    interruptible = False
    command = commands.ABORT

    def prepare(self, world: World, terminal: Terminal) -> None:
        result = terminal.shell.try_run(self.via, f"mainstay cluster rolling run false {self.node}", COMMAND_SECONDS)
        if result.succeeded:
            require("the work has reported success, although its command has failed")

    def note(self, world: World, terminal: Terminal) -> None:
        terminal.run(commands.START, nodes=self.node)

    def missing(self, world: World) -> str:
        """The node may be half upgraded, so it must stay in standby."""
        return effects.emptied(world, [self.node])

    def finish(self, world: World, terminal: Terminal) -> None:
        terminal.run(commands.UNSTANDBY, nodes=self.node)


@dataclass
class DrillFailover(Routine):
    kind = "drill-failover"
    weight = 0.5
    command = commands.DRILL_FAILOVER
    service: str
    failback: bool = False
    _home: list[str] = field(init=False, default_factory=list)

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        names = [name for name in world.services if _can_be_drilled(world, name)]
        return cls.drawn(world, chance, chance.choice(names), chance.random() < 0.3) if names else None

    def impact(self, world: World) -> Impact:
        service = world.services[self.service]
        names = (service.name, *service.partners)
        return Impact(licences=tuple(Licence(name, role=world.services[name].leading_role) for name in names))

    def prepare(self, world: World, terminal: Terminal) -> None:
        super().prepare(world, terminal)
        self._home = world.hosts_of(self.service, world.services[self.service].leading_role)

    def work(self, world: World, terminal: Terminal) -> None:
        options = commands.FAILBACK if self.failback else ""
        terminal.run(self.command, service=world.services[self.service].top, options=options)

    def missing(self, world: World) -> str:
        role = world.services[self.service].leading_role
        visited = {instance.host for instance in world.observer.instances()
                   if (instance.service, instance.role) == (self.service, role) and instance.first_seen > self._begin}
        if not visited - set(self._home):
            return f"{self.service} has never run on another node"
        if self.failback and world.hosts_of(self.service, role) != self._home:
            return f"{self.service} has not returned"
        return ""


@dataclass
class ScheduleDrills(HostWork):
    """The time never comes, because the judges could not know of such a drill."""

    kind = "drill-schedule"
    weight = 0.2
    command = commands.SCHEDULE_DRILLS
    company = Company.SERVICE_FAULTS
    reason = "A lab host starts no timers at its boot, so no fault may reset one."

    def missing(self, world: World) -> str:
        return facts.lacking(world.layout.nodes, "the timer runs", lambda node: _has_timer(world, node))

    def finish(self, world: World, terminal: Terminal) -> None:
        terminal.run(commands.UNSCHEDULE_DRILLS)
        require(facts.lacking(world.layout.nodes, "the timer has ended", lambda node: not _has_timer(world, node)))


def _can_be_drilled(world: World, name: str) -> bool:
    """The drill refuses a service on a remote node, and one that has to stay with a promoted role."""
    service = world.services[name]
    follows_role = any(world.services[needed].is_promotable for needed in service.needs)
    is_remote = world.layout.remote in world.hosts_of(name)
    return service.is_exclusive(service.leading_role) and not follows_role and not is_remote


def _has_timer(world: World, node: str) -> bool:
    return world.lab.try_run(node, "systemctl is-active mainstay-drill.timer").succeeded
