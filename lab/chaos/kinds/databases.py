"""Faults and work that concern only a replicated database."""
from dataclasses import dataclass
from random import Random
from typing import Self

from ..database_rules import databases
from ..event import Event, Family, Impact, Licence
from ..shell import Shell
from ..timeline import Role
from ..world import World

_COPY_SECONDS = 300


@dataclass
class _CopyEvent(Event):
    weight = 4
    # The keeper recovers a server within one instance, so the cluster can seem at rest meanwhile.
    licence_lapses = False

    service: str
    host: str

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        """Faults hit any copy, and work concerns a standby."""
        places = [(database.name, host) for database in databases(world) for host in world.healthy_nodes
                  if cls.family is Family.FAULT or host not in world.hosts_of(database.name, Role.PROMOTED)]
        return cls(*chance.choice(places)) if places else None

    def claims(self, world: World) -> set[str]:
        return {f"resource:{world.services[self.service].top}"}

    def impact(self, world: World) -> Impact:
        return Impact(licences=(Licence(self.service, self.host),))


@dataclass
class KillDatabase(_CopyEvent):
    kind = "kill-database"
    is_service_fault = True

    def play(self, world: World, shell: Shell) -> None:
        shell.run(self.host, "pkill -KILL -x 'postgres|mariadbd|mysqld'")


@dataclass
class KillKeeper(_CopyEvent):
    kind = "kill-keeper"
    is_service_fault = True

    def impact(self, world: World) -> Impact:
        return Impact()

    def play(self, world: World, shell: Shell) -> None:
        shell.run(self.host, "pkill -KILL -f 'mainstay-database [k]eeper'")


@dataclass
class SwitchDatabaseOver(_CopyEvent):
    kind = "database-switchover"
    family = Family.WORK

    def impact(self, world: World) -> Impact:
        return Impact(licences=(Licence(self.service, role=Role.PROMOTED),))

    def play(self, world: World, shell: Shell) -> None:
        shell.run(self.host, f"mainstay database switchover {self.service} {self.host}")

    def check(self, world: World, undisturbed: bool) -> str:
        primaries = world.hosts_of(self.service, Role.PROMOTED)
        return f"the primary is on {primaries}" if undisturbed and primaries != [self.host] else ""


@dataclass
class RebuildDatabase(_CopyEvent):
    kind = "database-rebuild"
    family = Family.WORK

    def play(self, world: World, shell: Shell) -> None:
        shell.run(self.host, f"mainstay database rebuild {self.service} {self.host} --discard --yes", _COPY_SECONDS)
