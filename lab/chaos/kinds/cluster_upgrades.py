"""Changes of the package under running services. On an up-to-date cluster, an upgrade installs the same package."""
from dataclasses import dataclass, field
from random import Random
from typing import Self

from ..event import Event, Family, Impact, Licence
from ..hostwork import commands, effects, facts, pacemaker, steps
from ..hostwork.terminal import COMMAND_SECONDS, Terminal, Tool
from ..hostwork.work import HostWork, require
from ..shell import Shell
from ..world import World


@dataclass
class UpgradeInPlace(Event):
    """The package replaces the manager and the node agent, and leaves the ring daemon and all services alone."""

    kind = "upgrade-in-place"
    family = Family.WORK
    alone = True
    interruptible = True
    nodes: tuple[str, ...]
    _upgraded: int = field(init=False, default=0)

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        return cls(tuple(chance.sample(world.layout.nodes, chance.randint(1, 2))))

    def play(self, world: World, shell: Shell) -> None:
        self._upgrade(world, shell, may_be_interrupted=True)

    def repair(self, world: World, shell: Shell) -> None:
        self._upgrade(world, shell, may_be_interrupted=False)

    def _upgrade(self, world: World, shell: Shell, may_be_interrupted: bool) -> None:
        lab = world.lab
        for node in self.nodes[self._upgraded:]:
            ring = facts.process(lab, node, facts.RING)
            Terminal(shell, node, Tool.MAINSTAY, may_be_interrupted).run_script(steps.upgrade_command(world))
            steps.note_versions(world, [node])
            self._upgraded += 1
            if facts.process(lab, node, facts.RING) != ring:
                require(f"the ring daemon of {node} has not kept running")
            for program in (facts.MANAGER, "mainstay-node"):
                if not facts.runs_installed(lab, node, program):
                    require(f"{node} does not run the new {program}")


@dataclass
class UpgradeOtherHost(Event):
    """The administrator upgrades the arbiter, the remote node or the spare host, and restarts its daemon."""

    kind = "upgrade-other-host"
    family = Family.WORK
    weight = 0.3
    alone = True
    host: str

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        hosts = [host for host in (world.layout.arbiter, world.layout.remote) if host]
        return cls(chance.choice(hosts)) if hosts else None

    def impact(self, world: World) -> Impact:
        return Impact(licences=(Licence(host=self.host),))

    def play(self, world: World, shell: Shell) -> None:
        shell.run(self.host, steps.upgrade_command(world), COMMAND_SECONDS)
        steps.note_versions(world, [self.host])
        for unit in world.layout.units(self.host):
            if unit != "mainstay-node":
                shell.run(self.host, f"systemctl restart {unit}", COMMAND_SECONDS)

    def check(self, world: World, undisturbed: bool) -> str:
        old = [unit for unit in world.layout.units(self.host) if not facts.runs_installed(world.lab, self.host, unit)]
        return f"{self.host} does not run the new {', '.join(old)}" if old else ""


@dataclass
class TakeOver(HostWork):
    """Mainstay replaces Pacemaker, and no service may notice."""

    kind = "takeover"
    alone = True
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
