"""The kinds of real service, and how each is recognised on a host."""
from dataclasses import dataclass

from ..timeline import Role, Service
from ..watching.clients import Request
from ..watching.database_client import RowWriter
from ..watching.history import Sighting
from ..watching.host import HostView


@dataclass(frozen=True)
class Storage:
    """The scripts that make a service store the word `{mark}` and print it, on its host."""

    write: str
    read: str


@dataclass(frozen=True, kw_only=True)
class RealService(Service):
    # What its client sends. It uses only this service and those that it needs.
    request: Request | RowWriter | None = None

    @property
    def storage(self) -> Storage | None:
        return None

    def find(self, host: HostView) -> set[Sighting]:
        raise NotImplementedError


@dataclass(frozen=True, kw_only=True)
class Address(RealService):
    ip: str
    agent: str

    def find(self, host: HostView) -> set[Sighting]:
        return {Sighting(self.name, Role.STARTED, address) for address in host.addresses if address.ip == self.ip}


@dataclass(frozen=True, kw_only=True)
class FileSystem(RealService):
    directory: str

    @property
    def storage(self) -> Storage:
        file = f"{self.directory}/mark"
        return Storage(f"mountpoint -q {self.directory}; echo {{mark}} >{file}; sync -f {file}", f"cat {file}")

    def find(self, host: HostView) -> set[Sighting]:
        mount_id = host.mount_ids.get(self.directory)
        return set() if mount_id is None else {Sighting(self.name, Role.STARTED, mount_id)}


@dataclass(frozen=True, kw_only=True)
class Daemon(RealService):
    process: str                        # The kernel's name of its main process, which no other service has.
    unit: str | None = None
    configuration: str | None = None    # It cannot start while this file is wrong.

    def find(self, host: HostView) -> set[Sighting]:
        return {Sighting(self.name, Role.STARTED, daemon) for daemon in host.daemons if daemon.name == self.process}


@dataclass(frozen=True, kw_only=True)
class Redis(Daemon):
    @property
    def storage(self) -> Storage:
        client = "redis-cli -s /var/run/redis/redis.sock"
        return Storage(f"{client} set mark {{mark}} | grep -x OK", f"{client} get mark")

    def find(self, host: HostView) -> set[Sighting]:
        term = host.redis.latest_term()
        # The process that launches the server has the same name, but it never logs a role.
        server = next((each for each in host.daemons if each.name == self.process and each.pid == term.pid), None)
        if server is None:
            return set()
        started = Sighting(self.name, Role.STARTED, server)
        return {started, Sighting(self.name, Role.PROMOTED, term)} if term.is_primary else {started}


@dataclass(frozen=True, kw_only=True)
class Database(RealService):
    """An instance lasts while its keeper restarts or rebuilds the server, so the agent's files show its roles."""

    writer: RowWriter

    def find(self, host: HostView) -> set[Sighting]:
        folder = f"/run/mainstay-databases/{self.name}/keeper"
        files = {role: host.inode_of(f"{folder}/{role.value.lower()}") for role in Role}
        return {Sighting(self.name, role, inode) for role, inode in files.items() if inode is not None}
