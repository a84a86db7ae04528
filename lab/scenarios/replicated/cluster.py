"""A user's cluster with one replicated database, and a client that remembers every acknowledged row."""
import json
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from itertools import pairwise
from pathlib import Path
from typing import Any

from labkit import ROOT, Lab, expect, packaged, poll, wait_for

ADDRESS = "10.77.0.100"
READ_ADDRESS = "10.77.0.101"
HOST_SCRIPT = ROOT / "lab" / "labkit" / "database.sh"
CREATE = f"mainstay database create race --address {ADDRESS} --read-address {READ_ADDRESS}"

# The cluster gets this long to do what it must not do.
TEMPTATION_SECONDS = 20


@dataclass(frozen=True)
class Server:
    name: str
    data: str
    process: str
    unit: str
    settings: str       # The file to which an administrator adds settings.

    @property
    def is_postgresql(self) -> bool:
        return self.process == "postgres"

    @property
    def port(self) -> int:
        return 5432 if self.is_postgresql else 3306


SERVERS = {server.name: server for server in (
    Server("postgresql", "/var/lib/postgresql/15/main", "postgres", "postgresql@15-main",
           "/etc/postgresql/15/main/conf.d/site.conf"),
    *(Server(name, "/var/lib/pgsql/data", "postgres", name, "/var/lib/pgsql/data/postgresql.conf")
      for name in ("postgresql-13", "postgresql-18")),
    Server("mariadb", "/var/lib/mysql", "mariadbd", "mariadb", "/etc/mysql/mariadb.conf.d/70-lab.cnf"),
    *(Server(name, "/var/lib/mysql", "mysqld", "mysql-8", "/etc/my.cnf") for name in ("mysql", "mysql-8.0", "mysql-9")),
)}


class DatabaseCluster:
    """All methods take and return the names of lab hosts. `names` has the cluster's name for each of its nodes."""

    def __init__(self, lab: Lab, server: Server, package: Path, names: dict[str, str]) -> None:
        self.lab = lab
        self.server = server
        self.package = package
        self.names = names
        self._acknowledged = lab.folder / "acknowledged"
        self._forgiven: set[str] = set()

    @property
    def hosts(self) -> list[str]:
        return list(self.names)

    def build_cluster(self, arbiter: str | None = None, earlier_package: Path | None = None) -> None:
        lab = self.lab
        packaged.install(lab, lab.hosts, earlier_package or self.package)
        lines = "".join(f"{lab.address_of(host)} {name}\n" for host, name in self.names.items())
        lab.run_on(lab.hosts, f"echo '{lines}' >>/etc/hosts; {HOST_SCRIPT} {self.server.name} install")
        for host in lab.hosts:
            lab.set_boot_script(host, packaged.START_ENABLED_UNITS)
        for host in lab.hosts[1:]:
            invitation = lab.run(host, "mainstay host invite").splitlines()[-1]
            lab.run("n1", invitation.replace(f" {host} ", f" {self.names.get(host, host)} "))
        packaged.set_up(lab, list(self.names.values()), "--enable --without-watchdog")
        plugs = ";".join(f"{self.names.get(host, host)}:{host}" for host in lab.hosts if host != arbiter)
        lab.run("n1", f"mainstay stonith create power fence_lab pcmk_host_map='{plugs}'")
        if arbiter:
            packaged.add_arbiter(lab, arbiter)
        lab.run("n1", f"{HOST_SCRIPT} {self.server.name} fill")
        self.sql("n1", self.choose("SET ROLE race;", "") + "CREATE TABLE numbers (number bigint PRIMARY KEY)")

    def create(self) -> None:
        print(self.lab.run("n1", f"{CREATE} --from {self.names['n1']} --yes"), flush=True)

    @contextmanager
    def under_load(self) -> Iterator[None]:
        self._acknowledged.write_text("")
        writer = self.lab.start("sw", ROOT / "lab/labkit/db_writer.py", self.choose("postgresql", "mysql"), ADDRESS,
                                self._acknowledged)
        try:
            yield
        finally:
            self._acknowledged.unlink()
            writer.terminate()

    def choose(self, postgresql: str, mariadb: str, mysql: str | None = None) -> str:
        if self.server.is_postgresql:
            return postgresql
        return mysql if mysql is not None and self.server.process == "mysqld" else mariadb

    def sql(self, host: str, statements: str) -> str:
        return self.lab.run(host, "sql race", stdin=statements, limit=120).strip()

    def hold_session(self, host: str, statements: str) -> None:
        """Runs statements in a session that stays open until the server or `end_sessions` ends it."""
        self.lab.run(host, "cat >/run/held.sql; rm -f /run/held.out", stdin=f"{statements}; SELECT 'held';\n")
        client = self.choose("sql race", "sql --unbuffered race")
        self.lab.run(host, f"systemd-run --unit held-$RANDOM sh -c 'tail -f /run/held.sql | {client} >/run/held.out'")
        self.lab.until(host, "grep -q held /run/held.out", limit=60)

    def end_sessions(self, host: str) -> None:
        self.lab.run(host, "systemctl stop 'held-*'")

    def run(self, command: str) -> str:
        """Runs a command on a node that has power."""
        return self.lab.run(next(host for host in self.hosts if self.lab.process_of(host)), command)

    def refusal(self, host: str, command: str) -> str:
        result = self.lab.try_run(host, command, limit=300)
        expect(result.code == 1, f"'{command}' ended with {result.code}:\n{result.text}")
        return result.text

    def status(self, asked: str | None = None) -> dict[str, Any]:
        for host in [asked] if asked else self.hosts:
            answer = self.lab.try_run(host, "mainstay database status race --output-format json", limit=10)
            if answer.succeeded:
                return dict(json.loads(answer.output)[0])
        return {"condition": "unknown", "copies": [], "verdict": {"text": "no node answers"}}

    def copy_of(self, host: str) -> dict[str, Any]:
        return next((copy for copy in self.status()["copies"] if copy["node"] == self.names[host]), {})

    def primary(self) -> str | None:
        name = self.status().get("primary")
        return next((host for host in self.hosts if self.names[host] == name), None)

    def await_condition(self, condition: str) -> None:
        wait_for(f"the condition {condition}", lambda: str(self.status()["condition"]) == condition, pause=0.5)

    def await_activity(self, host: str, *activities: str) -> None:
        wait_for(f"{host} to be {activities}", lambda: self.copy_of(host).get("activity") in activities, pause=0.3)

    def await_writes(self, rows: int = 20) -> None:
        wanted = len(self._lines()) + rows
        wait_for("the client to write", lambda: len(self._lines()) >= wanted)

    def await_failover(self, old: str) -> str:
        wait_for(f"another primary than {old}", lambda: self.primary() not in (None, old), pause=0.5)
        self.await_writes()
        new = wait_for("a primary", self.primary)
        self.expect_rows(new)
        return new

    def await_whole(self) -> list[str]:
        """Waits until all copies replicate, compares their rows, and returns the hosts with the primary first."""
        def is_whole() -> bool:
            status = self.status()
            ready = [copy for copy in status["copies"] if copy["activity"] == "replicating" and copy["isCandidate"]]
            return bool(status["condition"] == "protected") and len(ready) == len(self.hosts) - 1

        self.await_writes()
        expect(bool(poll(is_whole, limit=300, pause=1)), f"the database is not whole: {self.status()}")
        self.await_writes(5)
        primary = wait_for("a primary", self.primary)
        self.expect_rows(primary)
        standbys = [host for host in self.hosts if host != primary]
        for host in standbys:
            rows = self.rows(primary)
            wait_for(f"{host} to have all rows", lambda: rows <= self.rows(host), limit=30)
            rows = self.rows(host)
            wait_for(f"the primary to have all rows of {host}", lambda: rows <= self.rows(primary), limit=30)
        return [primary, *standbys]

    def expect_waiting_for(self, host: str) -> None:
        self.await_condition("waiting")
        time.sleep(TEMPTATION_SECONDS)
        status = self.status()
        expect(status["condition"] == "waiting" and self.names[host] in status["waitsFor"], f"the status is {status}")
        print(f"   {status['verdict']['text']}", flush=True)

    def rows(self, host: str) -> set[str]:
        return set(self.sql(host, "SELECT number FROM numbers").split())

    def lost_rows(self, primary: str) -> set[str]:
        promised = {number for number, _ in self._lines()}
        return promised - self._forgiven - self.rows(primary)

    def expect_rows(self, primary: str) -> None:
        lost = self.lost_rows(primary)
        expect(not lost, f"{primary} lacks {len(lost)} acknowledged rows, such as {min(lost, default='')}")

    def forgive(self, rows: set[str]) -> None:
        self._forgiven |= rows

    @property
    def forgiven_count(self) -> int:
        return len(self._forgiven)

    def longest_pause(self, since: float) -> float:
        times = [since, *(float(moment) for _, moment in self._lines() if float(moment) > since)]
        return max((later - earlier for earlier, later in pairwise(times)), default=0)

    def fencings(self) -> int:
        return sum(event.text.startswith(("fence reboot", "fence off")) for event in self.lab.events())

    def switch_off(self, *hosts: str) -> None:
        """Cuts the power. Fencing may boot the hosts, but they stay out of the cluster until `switch_on`."""
        for host in hosts:
            self.lab.set_boot_script(host, "true")
        self.lab.power_off(",".join(hosts))

    def switch_on(self, *hosts: str) -> None:
        self.lab.power_on(",".join(hosts))
        for host in hosts:
            self.lab.until(host, "systemctl is-active dbus")
            self.lab.set_boot_script(host, packaged.START_ENABLED_UNITS)
        self.lab.run_on(hosts, packaged.START_ENABLED_UNITS)

    def block_port(self, host: str) -> None:
        """Cuts the host's replication until `open_port` or its next boot. The client still reaches it."""
        port = self.server.port
        self.lab.run(host, "nft -f -", stdin=f"""table ip database {{
            chain input {{
                type filter hook input priority 0
                ip saddr 10.77.0.1-10.77.0.100 tcp dport {port} drop
                ip saddr 10.77.0.1-10.77.0.100 tcp sport {port} drop
            }}
            chain output {{
                type filter hook output priority 0
                ip daddr 10.77.0.1-10.77.0.100 tcp sport {port} drop
            }}
        }}\n""")

    def open_port(self, host: str) -> None:
        self.lab.run(host, "nft delete table ip database")

    def lose_with_surplus(self, primary: str) -> str:
        """Switches the primary off with a commit that no standby has, and returns its successor."""
        self.block_port(primary)
        self.lab.try_run(primary, f"timeout 1 sql race <<<'INSERT INTO numbers VALUES ({int(time.time())})'")

        # The host's own filter ends before its connections do.
        self.lab.cut(primary)
        self.switch_off(primary)
        successor = self.await_failover(primary)
        self.lab.heal()
        return successor

    def hold_replay(self, host: str) -> None:
        self.hold_session(host, self.choose("SELECT pg_wal_replay_pause()", "LOCK TABLES numbers READ"))

    def runs_server(self, host: str) -> bool:
        """The checks of readiness run `postgres -C`, which only reads the configuration."""
        processes = self.lab.try_run(host, f"pgrep --list-full -x {self.server.process}").output.splitlines()
        return any({"-C", "<defunct>"}.isdisjoint(process.split()) for process in processes)

    def signal_server(self, host: str, signal: str, only_main: bool = False) -> None:
        self.lab.run(host, f"pkill -{signal} {'--oldest' if only_main else ''} -x {self.server.process}")

    def _lines(self) -> list[list[str]]:
        return [line.split() for line in self._acknowledged.read_text().split("\n")[:-1]]
