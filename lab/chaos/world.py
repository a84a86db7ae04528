"""What the nemesis knows about its cluster, without asking the cluster."""
from dataclasses import dataclass, field
from pathlib import Path

from labkit import Lab

from .layout import Layout
from .timeline import Observer, Recording, Role, Service


@dataclass
class World:
    """An event that changes the cluster for good must change this too. All but the observer can be pickled."""

    lab: Lab
    layout: Layout
    folder: Path                                # The results of the run. The hosts see it under the same path.
    package: Path
    earlier_package: Path | None = None
    services: dict[str, Service] = field(default_factory=dict)
    observer: Observer = field(default_factory=Recording)

    # The version of the package on each host, such as "0.3.0". A host that still runs Pacemaker has no entry.
    versions: dict[str, str] = field(default_factory=dict)

    # The token timeouts in milliseconds among which a reload chooses.
    tokens: tuple[int, ...] = (3000, 5000, 10000)

    # A silence that is shorter than this many seconds must change nothing.
    tolerated_pause: float = 3

    # While the cluster has a failover goal, an administrator leaves the ring's timeouts to it.
    has_failover_goal: bool = False

    # The ring needs at most this long to form again after it has lost a node.
    reform_seconds: float = 8

    # The hosts that the events of this round have harmed so far. The campaign keeps this up to date.
    harmed: frozenset[str] = frozenset()

    # The nemesis writes numbered node attributes all the time. These were acknowledged, and must never vanish.
    acknowledged: set[str] = field(default_factory=set)

    # The nemesis writes no attribute before this time, because it keeps overtaking a command that names a version.
    quiet_until: float = 0

    @property
    def healthy_nodes(self) -> list[str]:
        """The nodes on which an administrator would type a command now. Events are drawn only while there is one."""
        return [node for node in self.layout.nodes if node not in self.harmed]

    @property
    def fencing_factor(self) -> int:
        """A fencing may take so many times `reform_seconds`. The manual's page on fencing has the waits."""
        if not self.layout.has_watchdog:
            return 8
        member = 12 if self.layout.arbiter else 8
        # A remote node must outlast the fencing of its owner, and its own wait begins only after that.
        return 3 * member if self.layout.remote else member

    @property
    def fencing_seconds(self) -> float:
        return self.fencing_factor * self.reform_seconds

    def hosts_of(self, service: str, role: Role = Role.STARTED) -> list[str]:
        """Returns the hosts on which the observer sees a service now."""
        return sorted({instance.host for instance in self.observer.instances()
                       if instance.end is None and instance.service == service and instance.role is role})

    def possible_hosts(self, service: Service) -> tuple[str, ...]:
        return self.layout.workers if service.runs_on_remote else self.layout.nodes

    def members(self, resource: str) -> list[Service]:
        """Returns the services that the id of a primitive, group, clone or bundle stands for."""
        return [service for service in list(self.services.values()) if resource in (service.name, service.parent)]
