"""Clusters of either stack that have no means of fencing but their watchdogs."""
import sys
import threading
import time
from abc import ABC, abstractmethod
from dataclasses import dataclass
from pathlib import Path
from xml.etree import ElementTree

from labkit import Hardware, Lab, packaged, peer, wait_for
from labkit.status import await_idle, await_online

WATCHDOG_SECONDS = 5
TOLERANCE = "watchdog-outage-tolerance"


@dataclass(frozen=True)
class Shape:
    title: str
    node_count: int
    has_arbiter: bool = False

    @property
    def nodes(self) -> list[str]:
        return [f"n{number + 1}" for number in range(self.node_count)]

    @property
    def arbiter(self) -> str | None:
        return f"n{self.node_count + 1}" if self.has_arbiter else None

    @property
    def hardware(self) -> Hardware:
        return Hardware(hosts=self.node_count + self.has_arbiter, watchdog_seconds=WATCHDOG_SECONDS)


SHAPES = {
    "three": Shape("three nodes", 3),
    "five": Shape("five nodes", 5),
    "arbiter": Shape("two nodes and an arbiter", 2, has_arbiter=True),
}


class Stack(ABC):
    name: str
    title: str
    may_run_twice: bool

    @abstractmethod
    def start(self, lab: Lab, shape: Shape) -> None:
        """Sets the cluster up on fresh hosts."""

    @abstractmethod
    def await_watchdogs(self, lab: Lab, shape: Shape) -> None:
        """Waits until the nodes, which are online, say that they can be fenced."""

    @abstractmethod
    def describe(self, has_arbiter: bool) -> str:
        """Names the settings on which the figures depend."""


class Pacemaker(Stack):
    name = "pacemaker"
    title = "Pacemaker with sbd"

    # sbd does not notice that the controller hangs. The benchmark measures the consequence.
    may_run_twice = True

    def start(self, lab: Lab, shape: Shape) -> None:
        peer.start_cluster(lab, shape.nodes, arbiter=shape.arbiter)

        # pcsd has no part in fencing, and its start at each boot would take the processors from the other labs.
        lab.run_on(shape.nodes, "sed -i 's/ pcsd//' /etc/lab/boot")

    def await_watchdogs(self, lab: Lab, shape: Shape) -> None:
        lab.run_on(shape.nodes, "systemctl is-active sbd")

    def describe(self, has_arbiter: bool) -> str:
        text = f"Pacemaker has `stonith-watchdog-timeout={peer.WATCHDOG_WAIT}`."
        if has_arbiter:
            text += (f" Its quorum device has `timeout={peer.DEVICE_TIMEOUT_MS}` and"
                     f" `sync_timeout={peer.DEVICE_SYNC_TIMEOUT_MS}`.")
        return text


@dataclass(frozen=True)
class Mainstay(Stack):
    package: Path
    tolerance_seconds: int | None
    device_options: str

    name = "mainstay"
    title = "Mainstay"
    may_run_twice = False

    def start(self, lab: Lab, shape: Shape) -> None:
        packaged.start_cluster(lab, shape.nodes, self.package)
        packaged.allow_repeated_failures(lab)
        if shape.arbiter:
            self._add_arbiter(lab, shape.arbiter)
        if self.tolerance_seconds is not None:
            lab.run("n1", f"crm_attribute -n {TOLERANCE} -v {self.tolerance_seconds}s")

    def await_watchdogs(self, lab: Lab, shape: Shape) -> None:
        wait_for("the leases of all nodes", lambda: not _lacks_leases(lab, shape), limit=120, pause=1)

    def describe(self, has_arbiter: bool) -> str:
        text = "Mainstay has the properties of `cluster setup`."
        if self.tolerance_seconds is not None:
            text = f"Mainstay has `{TOLERANCE}={self.tolerance_seconds}s`."
        if has_arbiter:
            timeouts = f"`{self.device_options}`" if self.device_options else "the default timeouts"
            text += f" Its quorum device has {timeouts}."
        return text

    def _add_arbiter(self, lab: Lab, host: str) -> None:
        packaged.install(lab, [host], self.package)
        packaged.invite(lab, [host])
        lab.set_boot_script(host, packaged.START_ENABLED_UNITS)
        packaged.add_arbiter(lab, host, self.device_options)

        # The set-up has left self-fencing off, because the arbiter came later. `cluster create --arbiter` sets these.
        lab.run("n1", f"mainstay property set stonith-watchdog-timeout=-1 {TOLERANCE}=12s")


def _lacks_leases(lab: Lab, shape: Shape) -> bool:
    # The cluster is asked for the property, because `cluster setup` may have set it too.
    cib = ElementTree.fromstring(lab.run("n1", "cibadmin -Q"))
    tolerance = cib.find(f"configuration/crm_config//nvpair[@name='{TOLERANCE}']")
    if tolerance is None or tolerance.get("value") in ("0", "0s"):
        return False
    return len(cib.findall("status/node_state[@watchdog-lease='true']")) < shape.node_count


@dataclass(frozen=True)
class Cluster:
    lab: Lab
    stack: Stack
    shape: Shape
    is_interrupted: threading.Event

    def boot(self) -> None:
        """Boots all hosts, so that no fault inherits anything. A ring would hold a node out after its third fault."""
        if self.is_interrupted.is_set():
            raise KeyboardInterrupt
        self.lab.power_off("all")
        self.lab.heal()
        self.lab.power_on("all")
        await_online(self.lab, self.shape.nodes, limit=600)
        if self.shape.has_arbiter:
            self._await_arbiter()
        await_idle(self.lab)
        self.stack.await_watchdogs(self.lab, self.shape)

        # Both stacks need a moment to arm the watchdog of a node that has joined.
        time.sleep(3)

    def await_stored(self) -> None:
        """Waits until a new configuration would survive a power cut."""
        self.stack.await_watchdogs(self.lab, self.shape)

        # Pacemaker writes its configuration a moment after the change.
        time.sleep(3)

    def report(self, text: str) -> None:
        """Shows the progress of a long run."""
        sys.stderr.write(f"{time.strftime('%T')} {self.lab.folder.name}: {text}\n")

    def _await_arbiter(self) -> None:
        for node in self.shape.nodes:
            self.lab.until(node, f"corosync-quorumtool -s | grep -E 'Total votes: +{self.shape.node_count + 1}'")


class ResetWatch:
    """Knows which hosts have been reset or switched off since its creation."""

    def __init__(self, lab: Lab) -> None:
        self._lab = lab
        self._boots = {host: lab.process_of(host) for host in lab.hosts}

    def hosts(self) -> list[str]:
        return [host for host, boot in self._boots.items() if self._lab.process_of(host) != boot]
