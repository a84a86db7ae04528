"""The services of a cluster, and what an observer outside the cluster sees of them. Times are those of time.time()."""
from dataclasses import dataclass
from enum import Enum
from typing import Protocol


class Role(Enum):
    STARTED = "Started"
    PROMOTED = "Promoted"


@dataclass(frozen=True, kw_only=True)
class Service:
    """A primitive resource. Subclasses know how to find it on a host."""

    name: str                               # The id of the resource, as the status shows it.
    parent: str | None = None               # The id of its group, clone or bundle.
    needs: tuple[str, ...] = ()             # It may be interrupted whenever the leading role of one of these is.
    partners: tuple[str, ...] = ()          # Their leading roles share its host, so they move when it must move.
    is_clone: bool = False                  # Each of its possible hosts runs a copy.
    is_promotable: bool = False             # Exactly one copy is promoted.
    runs_on_remote: bool = False            # The remote node is among its possible hosts.
    is_lossless: bool = False               # It waits for absent copies rather than lose a write.

    @property
    def top(self) -> str:
        """The id with which an administrator moves the service."""
        return self.parent or self.name

    @property
    def leading_role(self) -> Role:
        """The role that clients and other services use."""
        return Role.PROMOTED if self.is_promotable else Role.STARTED

    def is_exclusive(self, role: Role) -> bool:
        return role is Role.PROMOTED or not self.is_clone


@dataclass(frozen=True)
class Instance:
    """One uninterrupted life of a service on a host. A promoted copy has one instance for each of the two roles."""

    service: str
    host: str
    role: Role
    first_seen: float
    last_seen: float
    end: float | None = None                # When it was first missed, or found to be replaced.


@dataclass(frozen=True)
class Gap:
    """A time in which an outside client got no answer from a service."""

    service: str
    begin: float
    end: float | None = None


class Observer(Protocol):
    """Watches processes, addresses, mounts and clients, and never asks the cluster. Any thread may call it."""

    def instances(self) -> list[Instance]:
        """Returns all instances since the start, also those that have ended."""

    def gaps(self) -> list[Gap]:
        """Returns all gaps since the start, also those that still last."""

    def stop(self) -> None:
        """Ends the threads and the clients."""


class Recording:
    """An observer that knows only what it was given."""

    def __init__(self, instances: tuple[Instance, ...] = (), gaps: tuple[Gap, ...] = ()) -> None:
        self._instances = instances
        self._gaps = gaps

    def instances(self) -> list[Instance]:
        return list(self._instances)

    def gaps(self) -> list[Gap]:
        return list(self._gaps)

    def stop(self) -> None:
        """A recording has nothing to end."""
