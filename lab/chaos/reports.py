"""What `status` and `health` say, and where that contradicts what the nemesis knows."""
import json
from collections.abc import Collection, Iterator
from dataclasses import dataclass
from xml.etree import ElementTree

from .findings import Rule, Violation
from .hostwork.facts import is_outdated
from .timeline import Role
from .world import World

_PLAIN_MEMBER = {"online": "true", "standby": "false", "unclean": "false", "shutdown": "false", "pending": "false"}
_SHOWN_ROLES = {Role.STARTED: ("Started", "Unpromoted", "Promoted"), Role.PROMOTED: ("Promoted",)}
_DATABASE_AGENTS = ("ocf:mainstay:PostgreSQL", "ocf:mainstay:MariaDB", "ocf:mainstay:MySQL")
_DETACHED_REPLICA = "the replica has no link to its primary"

# These findings rest on times that the cluster has measured. They can be true of a whole cluster.
_MEASURED = {"pause-nearly-used", "failover-too-slow", "two-node-delay-short", "timeout-too-short",
             "fencing-timeout-too-short", "planning-slow"}

# The crash of a database server stays a finding for ten minutes.
EXCUSED_FINDINGS = frozenset({*_MEASURED, "database-crashed"})


class Status:
    """The output of `crm_mon --output-as=xml` on one node."""

    def __init__(self, asked: str, text: str) -> None:
        self.asked = asked
        self._root = ElementTree.fromstring(text)

    @property
    def has_failures(self) -> bool:
        paths = ("failures/failure", "node_history//resource_history[@fail-count]")
        return any(self._root.find(path) is not None for path in paths)

    @property
    def is_fencing(self) -> bool:
        return self._root.find("fence_history/fence_event[@status='pending']") is not None

    def is_online(self, node: str) -> bool:
        return self._root.find(f"nodes/node[@name='{node}'][@online='true']") is not None

    def oddities(self, node: str) -> list[str]:
        """Returns what distinguishes a node from a plain member."""
        element = self._root.find(f"nodes/node[@name='{node}']")
        if element is None:
            return ["unknown"]
        return [f"{fact}={element.get(fact)}" for fact, value in _PLAIN_MEMBER.items() if element.get(fact) != value]

    def hosts_of(self, service: str, role: Role) -> list[str]:
        return sorted({host for resource in self._root.iterfind("resources//resource")
                       if resource.attrib["id"].partition(":")[0] == service
                       and (resource.get("role") in _SHOWN_ROLES[role] or _is_candidate(resource.attrib))
                       for node in resource.iterfind("node") for host in self._hosts_under(node.attrib["name"])})

    def _hosts_under(self, node: str) -> list[str]:
        """The node of a bundle stands for the host of its container."""
        guest = self._root.find(f"nodes/node[@name='{node}'][@id_as_resource]")
        return [node] if guest is None else self.hosts_of(guest.attrib["id_as_resource"], Role.STARTED) or [node]


def _is_candidate(resource: dict[str, str]) -> bool:
    """The observer sees a database as promoted from the beginning of its election, which a failed disk holds up."""
    return resource.get("role") == "Promoting" and resource.get("resource_agent") in _DATABASE_AGENTS


def false_status(
        world: World, status: Status, powerless: set[str], unmanaged: Collection[str] = ()) -> Iterator[Violation]:
    prefix = f"the status of {status.asked} shows"
    for node in world.layout.workers:
        if node in powerless and status.is_online(node):
            yield Violation(Rule.FALSE_WORD, f"{prefix} {node} online, but it has no power")
    for node in world.healthy_nodes:
        if node not in powerless and not status.is_online(node):
            yield Violation(Rule.FALSE_WORD, f"{prefix} the healthy {node} offline")
    for name in [name for name in world.services if name not in unmanaged]:
        for role in Role:
            shown = status.hosts_of(name, role)
            seen = world.hosts_of(name, role)
            if shown != seen:
                yield Violation(Rule.FALSE_WORD, f"{prefix} {name} {role.value} on {shown}, but it is so on {seen}")


@dataclass(frozen=True)
class Health:
    """The verdict of `mainstay health`, and the summaries of its findings by their codes. Notices are left out."""

    verdict: str
    findings: dict[str, str]

    @staticmethod
    def parse(text: str) -> "Health":
        report = json.loads(text)
        findings = {finding["code"]: finding["summary"]["text"] for finding in report["findings"]
                    if finding["severity"] != "notice"}
        return Health(report["verdict"], findings)


def has_detached_replica(world: World) -> bool:
    """Asks Redis itself. Its agent does not notice a replica that has missed the order to follow the primary."""
    question = "redis-cli -s /var/run/redis/redis.sock info replication"
    return any("master_link_status:down" in world.lab.try_run(node, question).output for node in world.layout.nodes)


def false_alarms(world: World, health: Health) -> Iterator[Violation]:
    """Finds what `health` has against a whole cluster."""
    possible = set(EXCUSED_FINDINGS)
    if len(set(world.versions.values())) > 1:
        possible.add("version-differs")
    if any(is_outdated(world.lab, node, unit) for node in world.layout.nodes for unit in world.layout.units(node)):
        possible.add("daemon-outdated")
    if _DETACHED_REPLICA in health.findings.get("service-not-ready", "") and has_detached_replica(world):
        possible.update(("service-not-ready", "loss-unknown"))
    for code, summary in health.findings.items():
        if code not in possible:
            yield Violation(Rule.FALSE_WORD, f"the cluster is whole, but health reports {code}: {summary}")


def false_comfort(health: Health, trouble: str) -> Iterator[Violation]:
    if health.verdict == "ok":
        yield Violation(Rule.FALSE_WORD, f"health says OK, although {trouble}")
