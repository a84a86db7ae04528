"""The work of a database's administrator, who changes settings, users, schemas and packages between the faults."""
import shlex
from dataclasses import dataclass
from random import Random
from typing import ClassVar, Self

from ..database_rules import databases
from ..event import Event, Family, Impact, Licence
from ..shell import Shell
from ..timeline import Role
from ..world import World

_RESTART_SECONDS = 400
_IS_POSTGRESQL = "crm_resource --resource race --query-xml | grep -q 'type=\"PostgreSQL\"'"


def _sql(postgresql: str, mysql: str) -> str:
    return f"if {_IS_POSTGRESQL}; then sql race <<<{shlex.quote(postgresql)}; else sql race <<<{shlex.quote(mysql)}; fi"


@dataclass
class _AdministratorEvent(Event):
    family = Family.WORK
    weight = 2
    licence_lapses = False
    needs_primary: ClassVar[bool] = False

    service: str
    host: str
    number: int

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        places = [(database.name, host) for database in databases(world) for host in world.healthy_nodes
                  if not cls.needs_primary or host in world.hosts_of(database.name, Role.PROMOTED)]
        if not places:
            return None
        service, host = chance.choice(places)
        return cls(service, host, chance.randrange(100, 160))

    def claims(self, world: World) -> set[str]:
        return {f"administrator:{self.service}"}

    def run_on_primary(self, world: World, shell: Shell, script: str) -> None:
        for host in world.hosts_of(self.service, Role.PROMOTED):
            shell.run(host, script)


@dataclass
class ChangeDatabaseSetting(_AdministratorEvent):
    """The limit of connections is the setting on which a standby of PostgreSQL depends most."""

    kind = "database-setting"

    def play(self, world: World, shell: Shell) -> None:
        shell.run(self.host, _sql(f"ALTER SYSTEM SET max_connections = {self.number}; SELECT pg_reload_conf()",
                                  f"SET GLOBAL max_connections = {self.number}"))

    def repair(self, world: World, shell: Shell) -> None:
        # Unlike ALTER SYSTEM, SET GLOBAL lasts only until a restart, so the nodes would go on differing.
        for host in world.healthy_nodes:
            shell.try_run(host, _sql("SELECT 1", "SET GLOBAL max_connections = DEFAULT"))


@dataclass
class SyncDatabaseFile(_AdministratorEvent):
    kind = "database-sync"
    needs_primary = True
    needs_node_agents = True

    def play(self, world: World, shell: Shell) -> None:
        shell.run(self.host, f"""
            if {_IS_POSTGRESQL}; then
                file=$(crm_resource --resource race --get-parameter config) line='work_mem = {self.number}MB'
            else
                file=$(ls /etc/my.cnf /etc/mysql/mariadb.conf.d/70-lab.cnf 2>/dev/null || true)
                line='wait_timeout = {self.number}00'
            fi
            echo "$line" >>$file
            mainstay sync {self.service} --from {self.host} --yes""")

    def repair(self, world: World, shell: Shell) -> None:
        shell.run(self.host, f"mainstay sync {self.service} --from {self.host} --yes")


@dataclass
class ChangeDatabaseUsers(_AdministratorEvent):
    """Scripts often flush the privileges on every host."""

    kind = "database-users"

    def play(self, world: World, shell: Shell) -> None:
        user = f"user{self.number}"
        create = f"DROP USER IF EXISTS {user}; CREATE USER {user}"
        self.run_on_primary(world, shell, _sql(f"{create} IN ROLE race", f"{create}; GRANT SELECT ON race.* TO {user}"))
        shell.run(self.host, _sql("SELECT pg_reload_conf()", "FLUSH PRIVILEGES"))


@dataclass
class ChangeDatabaseSchema(_AdministratorEvent):
    kind = "database-schema"
    needs_primary = True

    def play(self, world: World, shell: Shell) -> None:
        table = f"copy{self.number}"
        statements = (f"DROP TABLE IF EXISTS {table}; CREATE TABLE {table} (number bigint PRIMARY KEY); "
                      f"INSERT INTO {table} SELECT number FROM numbers; ALTER TABLE {table} ADD note varchar(9)")
        shell.run(self.host, _sql(statements, statements))


@dataclass
class MakeUnsafeTable(_AdministratorEvent):
    kind = "database-unsafe-table"
    needs_primary = True

    def claims(self, world: World) -> set[str]:
        # A switchover is rightly refused meanwhile.
        return {*super().claims(world), f"resource:{world.services[self.service].top}"}

    def play(self, world: World, shell: Shell) -> None:
        shell.run(self.host, _sql("CREATE UNLOGGED TABLE weak (n int)", "CREATE TABLE weak (n int) ENGINE=MyISAM"))

    def check(self, world: World, undisturbed: bool) -> str:
        status = world.lab.try_run(self.host, f"mainstay database status {self.service}", limit=20).output
        return "the status still promises to lose no commit" if "loses no commit" in status else ""

    def repair(self, world: World, shell: Shell) -> None:
        self.run_on_primary(world, shell, _sql("DROP TABLE IF EXISTS weak", "DROP TABLE IF EXISTS weak"))


@dataclass
class UpgradeDatabasePackage(_AdministratorEvent):
    """The program is replaced, and the package's scripts run. The servers from conda-forge are no packages."""

    kind = "database-package"

    def play(self, world: World, shell: Shell) -> None:
        shell.run(self.host, f"""
            program=$(crm_resource --resource {self.service} --get-parameter program)
            case $program in
            /usr/lib/postgresql/*) package=postgresql-15 ;;
            /usr/sbin/mariadbd) package=mariadb-server ;;
            *) exit 0 ;;
            esac
            cp -p $program $program.new
            mv $program.new $program
            dpkg-reconfigure -fnoninteractive $package""")


@dataclass
class RestartDatabase(_AdministratorEvent):
    kind = "database-restart"

    def claims(self, world: World) -> set[str]:
        return {*super().claims(world), f"resource:{world.services[self.service].top}"}

    def impact(self, world: World) -> Impact:
        return Impact(licences=(Licence(self.service),))

    def play(self, world: World, shell: Shell) -> None:
        shell.run(self.host, f"mainstay database reload {self.service}")
        shell.run(self.host, f"mainstay database restart {self.service} --yes", _RESTART_SECONDS)


@dataclass
class RotateDatabasePassword(_AdministratorEvent):
    kind = "database-password"
    needs_node_agents = True

    def claims(self, world: World) -> set[str]:
        return {*super().claims(world), f"resource:{world.services[self.service].top}"}

    def play(self, world: World, shell: Shell) -> None:
        shell.run(self.host, f"mainstay database rotate-password {self.service} --yes", _RESTART_SECONDS)
