"""What the observer knows of one host, from one boot until the host loses power."""
import os
from collections.abc import Collection

from . import redis_role
from .addresses import AddressChange, Assignment
from .daemons import DaemonTable, Process, root_of


class HostView:
    def __init__(self, name: str, init: Process, network: int) -> None:
        self.name = name
        self.network = network
        self.addresses: set[Assignment] = set()
        self.daemons: list[Process] = []
        self.mount_ids: dict[str, int] = {}
        self.redis = redis_role.RedisRole(root_of(init) + redis_role.LOG)
        self._table = DaemonTable(f"{root_of(init)}/proc")
        self._mounts = open(f"/proc/{init.pid}/mountinfo", "rb", buffering=0)
        # Unlike its path, the open folder never comes to stand for a later process with the same pid.
        self._init = os.open(f"/proc/{init.pid}", os.O_RDONLY)
        self.read_mounts()

    @property
    def has_power(self) -> bool:
        return os.access("root", os.F_OK, dir_fd=self._init)

    def fileno(self) -> int:
        """The kernel signals POLLPRI here after a mount or an unmount."""
        return self._mounts.fileno()

    def read_mounts(self) -> None:
        self._mounts.seek(0)
        lines = self._mounts.readall().decode(errors="replace").splitlines()
        self.mount_ids = {fields[4]: int(fields[0]) for fields in map(str.split, lines)}

    def read_daemons(self, names: Collection[str]) -> None:
        self.daemons = self._table.look(names)

    def inode_of(self, path: str) -> int | None:
        try:
            return os.stat(f"root{path}", dir_fd=self._init).st_ino
        except FileNotFoundError:
            return None

    def apply(self, change: AddressChange) -> None:
        if change.is_added:
            self.addresses.add(change.assignment)
        else:
            self.addresses.discard(change.assignment)

    def close(self) -> None:
        self._mounts.close()
        os.close(self._init)
