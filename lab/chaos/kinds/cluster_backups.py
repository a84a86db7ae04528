"""Backups, and the return of a whole cluster from one."""
from dataclasses import dataclass, field
from random import Random
from typing import ClassVar, Self

from labkit import packaged

from ..event import Company, Harm, Impact, Licence
from ..hostwork import commands, effects, facts
from ..hostwork.terminal import Command, Terminal
from ..hostwork.work import NOTHING_RUNS, HostWork, await_effect
from ..world import World

FILE = "/var/tmp/cluster.backup"
PASSPHRASE = "/var/tmp/passphrase"
PREPARE_FILES = f"rm -f {FILE} {FILE}.tar.bz2; openssl rand -base64 24 >{PASSPHRASE}"


@dataclass
class BackUp(HostWork):
    kind = "backup"
    weight = 0.7
    command = commands.BACK_UP

    def prepare(self, world: World, terminal: Terminal) -> None:
        terminal.run_script(PREPARE_FILES)

    def work(self, world: World, terminal: Terminal) -> None:
        terminal.run(self.command, file=FILE, passphrase=PASSPHRASE)

    def missing(self, world: World) -> str:
        listed = world.lab.try_run(self.via, f"mainstay backup verify {FILE} passphrase-file={PASSPHRASE} --full")
        has_all = listed.succeeded and listed.output.count(facts.RING_KEY) == len(world.layout.nodes)
        return "" if has_all else f"the backup lacks the files of a node: {listed.text}"


@dataclass
class Restore(HostWork):
    """The key and the CIB change after the backup. The cluster is then stopped or destroyed, and restored."""

    kind = "restore"
    weight = 0.2
    company = Company.NONE
    reason = NOTHING_RUNS
    pauses_writer = True
    command = commands.RESTORE
    backup: ClassVar[Command] = commands.BACK_UP
    destroy: bool = False
    _key: bytes = field(init=False, default=b"")

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        # A backup has no files of a remote node, so it could not undo the destruction there.
        return cls.drawn(world, chance, chance.random() < 0.5 and not world.layout.remote)

    def impact(self, world: World) -> Impact:
        return Impact(Harm.LEAVES, world.layout.nodes, (Licence(),))

    def prepare(self, world: World, terminal: Terminal) -> None:
        self._key = facts.content(world.lab, self.via, facts.RING_KEY)
        terminal.run_script(PREPARE_FILES)
        terminal.run(self.backup, file=FILE, passphrase=PASSPHRASE)
        terminal.run(commands.NEW_KEY, options="")
        terminal.run_script(f"mainstay node attribute {self.via} after-backup=1")
        terminal.run(commands.DESTROY if self.destroy else commands.STOP, nodes="--all")
        await_effect(lambda: effects.emptied(world, world.layout.workers))
        if self.destroy:
            await_effect(lambda: "".join(effects.cleared(world, node) for node in world.layout.nodes))
            packaged.invite(world.lab, [node for node in world.layout.nodes if node != self.via], by=self.via)

    def work(self, world: World, terminal: Terminal) -> None:
        terminal.run(self.command, file=FILE, passphrase=PASSPHRASE)

    def go_on(self, world: World, terminal: Terminal) -> None:
        if any(facts.daemons(world.lab, node) for node in world.layout.nodes):
            terminal.run(commands.START, nodes="--all")
        else:
            self.work(world, terminal)

    def missing(self, world: World) -> str:
        if facts.is_in_cib(world.lab, self.via, "//nvpair[@name='after-backup']"):
            return "a change from after the backup has survived"
        return effects.membership(world) or facts.lacking(
            world.layout.nodes, "the key is that of the backup",
            lambda node: facts.content(world.lab, node, facts.RING_KEY) == self._key)


@dataclass
class RestoreArchive(Restore):
    """The archive of pcs lacks much that `cluster destroy` deletes, so the cluster is only stopped."""

    kind = "config-restore"
    weight = 0.1
    command = commands.RESTORE_ARCHIVE
    backup = commands.ARCHIVE

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        return cls.drawn(world, chance)

    def note(self, world: World, terminal: Terminal) -> None:
        terminal.run(commands.START, nodes="--all")
