"""Changes of the package under running services. On an up-to-date cluster, an upgrade installs the same package."""
from dataclasses import dataclass, field
from random import Random
from typing import Self

from ..event import Company, Event, Family, Harm, Impact, Mismatch
from ..findings import Rule
from ..hostwork import commands, effects, facts, pacemaker, steps
from ..hostwork.terminal import PATIENCE_SECONDS, Terminal, Tool
from ..hostwork.work import HostWork
from ..shell import Shell
from ..world import World


@dataclass
class UpgradeInPlace(Event):
    """The package replaces the manager and the node agent, and leaves the ring daemon and all services alone."""

    kind = "upgrade-in-place"
    family = Family.WORK
    company = Company.FAULTS
    reason = "The package restarts the node agents, which then forget the tasks of other administrators."
    interruptible = True
    needs_node_agents = True
    nodes: tuple[str, ...]
    _upgraded: int = field(init=False, default=0)

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        return cls(tuple(chance.sample(world.layout.nodes, chance.randint(1, 2))))

    def impact(self, world: World) -> Impact:
        return Impact(victims=self.nodes, fragile=self.nodes)

    def play(self, world: World, shell: Shell) -> None:
        for node in self.nodes:
            ring = facts.process(world.lab, node, facts.RING)
            self._upgrade(world, Terminal(shell, node, may_be_interrupted=True, limit=PATIENCE_SECONDS))
            if facts.process(world.lab, node, facts.RING) != ring:
                raise Mismatch(Rule.FALSE_WORD, f"the ring daemon of {node} has not kept running")
            for program in (facts.MANAGER, "mainstay-node"):
                if not facts.runs_installed(world.lab, node, program):
                    raise Mismatch(Rule.FALSE_WORD, f"{node} does not run the new {program}")

    def repair(self, world: World, shell: Shell) -> None:
        for node in self.nodes[self._upgraded:]:
            self._upgrade(world, Terminal(shell, node))

    def _upgrade(self, world: World, terminal: Terminal) -> None:
        terminal.run_script(steps.upgrade_command(world))
        steps.note_versions(world, [terminal.host])
        self._upgraded += 1


@dataclass
class UpgradeOtherHost(Event):
    """The administrator upgrades the arbiter, the remote node or the spare host, and restarts its daemon."""

    kind = "upgrade-other-host"
    family = Family.WORK
    weight = 0.3
    company = Company.FAULTS
    reason = "The package restarts a node agent that other administrators may be using."
    host: str
    _is_done: bool = field(init=False, default=False)

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        hosts = [host for host in (world.layout.arbiter, world.layout.remote) if host]
        return cls(chance.choice(hosts)) if hosts else None

    def impact(self, world: World) -> Impact:
        return Impact(Harm.LEAVES, (self.host,))

    def play(self, world: World, shell: Shell) -> None:
        shell.run(self.host, steps.upgrade_command(world), PATIENCE_SECONDS)
        steps.note_versions(world, [self.host])
        for unit in world.layout.units(self.host):
            if unit != "mainstay-node":
                shell.run(self.host, f"systemctl restart {unit}", PATIENCE_SECONDS)
        self._is_done = True

    def repair(self, world: World, shell: Shell) -> None:
        if not self._is_done:
            self.play(world, shell)

    def check(self, world: World, undisturbed: bool) -> str:
        old = [unit for unit in world.layout.units(self.host) if not facts.runs_installed(world.lab, self.host, unit)]
        return f"{self.host} does not run the new {', '.join(old)}" if old and undisturbed else ""


@dataclass
class TakeOver(HostWork):
    """Mainstay replaces Pacemaker, and no service may notice."""

    kind = "takeover"
    company = Company.NONE
    reason = "The cluster recovers nothing during a takeover. The takeover scenarios play it under faults."
    pauses_writer = True
    command = commands.TAKE_OVER

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        via = chance.choice(world.layout.nodes)
        return None if via in world.versions else cls(via, Tool.MAINSTAY)

    def work(self, world: World, terminal: Terminal) -> None:
        share = steps.quoted(pacemaker.share_of(world))
        line = self.command.line(Tool.MAINSTAY).format(package=f"{share}/mainstay.deb")
        terminal.run_script(f"{share}/unpacked/usr/lib/mainstay/{line}")

    def note(self, world: World, terminal: Terminal) -> None:
        steps.note_versions(world, world.layout.nodes)

    def missing(self, world: World) -> str:
        def has_changed(node: str) -> bool:
            has_old = any(facts.process(world.lab, node, program) for program in ("corosync", "pacemakerd"))
            return not has_old and all(facts.process(world.lab, node, unit) for unit in world.layout.units(node))

        return (facts.lacking(world.layout.nodes, "only Mainstay's daemons run", has_changed)
                or effects.membership(world) or effects.trust(world))
