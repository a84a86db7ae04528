"""The shape of a cluster."""
from dataclasses import dataclass
from enum import Enum
from random import Random


class Fencing(Enum):
    DEVICE = "device"
    LEVELS = "levels"
    WATCHDOG = "watchdog"
    BOTH = "both"           # A device and watchdogs.


class Origin(Enum):
    """What runs on the hosts before the first event."""

    NEW = "new"
    EARLIER = "earlier"     # An earlier release, which is upgraded later.
    PACEMAKER = "pacemaker"
    MIXED = "mixed"         # An earlier release, which one node keeps.

    @property
    def is_earlier_release(self) -> bool:
        return self in (Origin.EARLIER, Origin.MIXED)


@dataclass(frozen=True)
class Layout:
    """It is printed as the first line of a script, so its fields must have the types that `words` can print."""

    nodes: tuple[str, ...]
    fencing: Fencing = Fencing.DEVICE
    links: int = 1                      # The links of the ring. The hosts may have more interfaces.
    ip_version: int = 4
    arbiter: str | None = None
    remote: str | None = None
    spare: str | None = None            # This host has the package, but is not part of the cluster.
    fence_over_network: bool = False
    origin: Origin = Origin.NEW
    guided: bool = False                # `cluster create`, `fencing setup` and `protect` build the cluster.
    token: int | None = None            # The token timeout in milliseconds, unless it is the default.
    services: tuple[str, ...] = ()      # The sets of services that the cluster begins with.

    @property
    def hosts(self) -> tuple[str, ...]:
        return self._nodes_and(self.arbiter, self.remote, self.spare)

    @property
    def voters(self) -> tuple[str, ...]:
        return self._nodes_and(self.arbiter)

    @property
    def workers(self) -> tuple[str, ...]:
        """The hosts that can run services."""
        return self._nodes_and(self.remote)

    @property
    def current_nodes(self) -> tuple[str, ...]:
        """The nodes that get the package under test. The choice rests only on fields that no fault changes."""
        if self.origin is not Origin.MIXED:
            return self.nodes
        kept = Random(repr((self.nodes, self.services))).choice(self.nodes)
        return tuple(node for node in self.nodes if node != kept)

    @property
    def has_fence_device(self) -> bool:
        return self.fencing is not Fencing.WATCHDOG

    @property
    def device(self) -> str:
        """The id of the first fence device. `fencing setup` chooses it by the agent."""
        return "fence-lab" if self.guided else "power"

    @property
    def has_watchdog(self) -> bool:
        return self.fencing in (Fencing.WATCHDOG, Fencing.BOTH)

    def units(self, host: str) -> tuple[str, ...]:
        """Returns the units that must be active on a host for the cluster to be whole."""
        if host in self.nodes:
            units = ("mainstay-node", "mainstay-ring", "mainstay-manager")
            return (*units, "mainstay-qdevice") if self.arbiter else units
        if host == self.arbiter:
            return ("mainstay-node", "mainstay-qnetd")
        if host == self.remote:
            return ("mainstay-node", "mainstay-remote")
        return ()

    def _nodes_and(self, *others: str | None) -> tuple[str, ...]:
        return (*self.nodes, *(host for host in others if host))


@dataclass(frozen=True)
class Wishes:
    """What the command line has fixed about a cluster. The seed draws everything that is None."""

    nodes: int | None = None
    arbiter: bool | None = None
    fencing: Fencing | None = None
    guided: bool | None = None
    token: int | None = None
    origins: tuple[Origin, ...] = (Origin.NEW,)
    database: str | None = None         # This one is never drawn.
