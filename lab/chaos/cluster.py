"""Looks at the cluster under test. Each look yields what is wrong now, and asks its cheapest questions first."""
import re
import time
from collections.abc import Callable, Iterable, Iterator
from random import Random

from labkit import Result
from labkit.logs import read_journal

from .database_rules import unready_copies
from .examiner import Examiner
from .findings import Rule, Violation
from .reports import EXCUSED_FINDINGS, Health, Status, false_alarms, false_comfort, false_status, has_detached_replica
from .resets import Reset, parse_reset
from .service_rules import missing_services
from .shell import Shell
from .situation import Situation
from .world import World
from .writer import Writer

ASK_SECONDS = 20
QUIET_SECONDS = 1
QUORUM_LOST = "This node is within the non-primary component"

# A health report asks all hosts, and costs as much as twenty other questions.
HEALTH_PAUSE_SECONDS = 4

# The cluster keeps these findings until an administrator has run the command.
REMEDIES = {
    "operation-failed": "pcs resource cleanup",
    "fence-device-fails": "mainstay health check-devices",
    "last-fencing-failed": "mainstay stonith history cleanup",
    "node-quarantined": "mainstay stonith history cleanup",
    "node-fails-often": "mainstay stonith history cleanup",
}


def lasting(look: Callable[[], Iterator[Violation]], limit: float, pause: float = 0.8) -> list[Violation]:
    """Looks until nothing is wrong. Returns all that is still wrong after the limit."""
    begin = time.monotonic()
    while next(look(), None):
        waited = time.monotonic() - begin
        if waited >= limit:
            return list(look())
        time.sleep(pause + min(3, waited / 10))
    return []


class Cluster:
    def __init__(self, world: World, writer: Writer, seed: int) -> None:
        self.world = world
        self.writer = writer
        self.transcript = world.folder / "commands.log"
        self.shell = Shell(world.lab, self.transcript)
        self.examiner = Examiner(world)
        self.excused_findings: frozenset[str] = frozenset()     # Those of the last report on a whole cluster.
        self._chance = Random(seed)

    @property
    def powerless(self) -> set[str]:
        return {host for host in self.world.layout.hosts if self.world.lab.process_of(host) is None}

    def resets_since(self, moment: float) -> list[Reset]:
        events = (event for event in self.world.lab.events() if event.time >= moment)
        return [reset for event in events if (reset := parse_reset(str(event)))]

    def lost_quorum_since(self, moment: float) -> set[str]:
        """Returns the nodes whose ring daemon has logged a loss of its quorum."""
        return {node for node in self.world.layout.nodes
                if QUORUM_LOST in read_journal(self.world.lab, node, f"--since=@{moment:.0f}", "--output=cat")}

    def revive(self, victims: Iterable[str]) -> bool:
        """Switches hosts on, and starts the victims' daemons as an administrator would. It cleans up no failure.

        Returns whether a victim has to wait for the boot of its only peer.
        """
        powerless = self.powerless
        for host in sorted(powerless):
            self.world.lab.try_command("poweron", host)
        # Of two nodes, the one without power may have newer changes. The manual says to start that one first.
        nodes = self.world.layout.nodes
        if len(nodes) == 2 and powerless.intersection(nodes):
            return not (set(victims) - powerless).isdisjoint(nodes)
        for host in sorted(set(victims) - powerless):
            states = self._unit_states(host)
            stopped = " ".join(unit for unit, state in states.items() if state in ("inactive", "failed"))
            if stopped:
                script = f"systemctl reset-failed {stopped} || true; systemctl start --no-block {stopped}"
                self.shell.try_run(host, script, ASK_SECONDS)
        return False

    def look_under_faults(self, situation: Situation) -> Iterator[Violation]:
        witnesses = self.world.healthy_nodes
        if situation.must_recover:
            yield from missing_services(self.world, situation)
            yield from self._moving_services()
        if situation.must_recover and witnesses:
            asked = self._chance.choice(witnesses)
            if situation.must_come_to_rest:
                yield from self._unfinished_actions(asked)
            yield from self._look_at_status(asked, (), situation)
        if situation.must_take_changes and not self.writer.is_paused:
            yield from self._refused_changes(witnesses)

    def look_whole(self) -> Iterator[Violation]:
        layout = self.world.layout
        for host in sorted(self.powerless):
            yield Violation(Rule.STUCK, f"{host} has no power")
        yield from missing_services(self.world, Situation(layout))
        yield from self._moving_services()
        yield from self._look_at_status(layout.nodes[0], layout.workers, Situation(layout))
        for host in layout.hosts:
            for unit, state in self._unit_states(host).items():
                if state != "active":
                    yield Violation(Rule.STUCK, f"{unit} is {state} on {host}")
        # A node that takes a change is a member, so its status is not out of date.
        yield from self._refused_changes(layout.nodes)
        yield from unready_copies(self.world)
        yield from self._missing_votes()
        yield from self._unfinished_actions(layout.nodes[0])
        for node in layout.nodes[1:]:
            yield from self._look_at_status(node, layout.workers, Situation(layout))
        yield from missing_services(self.world, Situation(layout))

    def look_at_health(self, trouble: str = "") -> Iterator[Violation]:
        """Health must not be OK if there is trouble. Without trouble the cluster is whole, and it must find nothing."""
        self.excused_findings = frozenset()
        witnesses = [node for node in self.world.healthy_nodes if node in self.world.versions]
        if not witnesses:
            return
        asked = self._chance.choice(witnesses)
        answer = self._ask(asked, "mainstay health --output-format json", 60)
        try:
            health = Health.parse(answer.output)
        except (ValueError, KeyError):
            if not trouble:
                yield Violation(Rule.STUCK, f"{asked} gives no health report: {answer.text}")
            return
        (self.world.folder / "health.json").write_text(answer.output)
        if trouble:
            yield from false_comfort(health, trouble)
            return
        self.excused_findings = EXCUSED_FINDINGS.intersection(health.findings)
        for code in sorted(REMEDIES.keys() & health.findings.keys()):
            self.shell.try_run(asked, REMEDIES[code])
        yield from false_alarms(self.world, health)

    def look_at_verdicts(self) -> Iterator[Violation]:
        """A whole cluster must say yes to both questions. Redis may rightly lack a standby even then."""
        may_survive_less = "redis" in self.world.services and has_detached_replica(self.world)
        yield from self.examiner.look_in_calm(may_survive_less)

    def clean_up(self) -> None:
        """Forgets the failures of a round, so that they do not decide where services run in later rounds."""
        node = self.world.layout.nodes[0]
        status = self._status(node)
        if status and status.has_failures:
            self.shell.try_run(node, f"crm_resource --cleanup; crm_resource --wait -T {ASK_SECONDS}")

    def _moving_services(self) -> Iterator[Violation]:
        recently = time.time() - QUIET_SECONDS
        instances = self.world.observer.instances()
        for name in sorted({each.service for each in instances if (each.end or each.first_seen) > recently}):
            yield Violation(Rule.STUCK, f"{name} still starts or stops")

    def _unfinished_actions(self, node: str) -> Iterator[Violation]:
        answer = self._ask(node, "crm_resource --wait -T 5")
        if not answer.succeeded:
            yield Violation(Rule.STUCK, f"the cluster does not come to rest: {answer.text}")

    def _look_at_status(self, asked: str, members: Iterable[str], situation: Situation) -> Iterator[Violation]:
        status = self._status(asked)
        if status is None:
            yield Violation(Rule.STUCK, f"{asked} gives no status")
            return
        for node in members:
            if oddities := status.oddities(node):
                yield Violation(Rule.STUCK, f"{asked} shows {node} as {', '.join(oddities)}")
        if status.is_fencing:
            yield Violation(Rule.STUCK, f"{asked} shows a pending fencing")
        # Only the monitor of its connection notices the loss of a remote node.
        unwatched = {self.world.layout.remote} if situation.holds_members else set()
        yield from false_status(self.world, status, self.powerless - unwatched, situation.unmanaged)

    def _refused_changes(self, nodes: Iterable[str]) -> Iterator[Violation]:
        for node in nodes:
            answer = self.writer.write(node)
            if not answer.succeeded:
                yield Violation(Rule.STUCK, f"the healthy {node} takes no change (code {answer.code}): {answer.text}")

    def has_arbiter(self) -> bool:
        """Whether the arbiter is connected to all nodes, and gives them its vote."""
        layout = self.world.layout
        connections = self._ask(str(layout.arbiter), "ss -Htn state established sport = :5403", 2).output
        return len(connections.splitlines()) == len(layout.nodes) and next(self._missing_votes(2), None) is None

    def _missing_votes(self, limit: float = ASK_SECONDS) -> Iterator[Violation]:
        layout = self.world.layout
        if layout.arbiter is None:
            return
        for node in layout.nodes:
            votes = self._ask(node, "corosync-quorumtool -s", limit).output
            if not re.search(rf"Total votes: +{len(layout.voters)}\b", votes):
                yield Violation(Rule.STUCK, f"{node} lacks the arbiter's vote")

    def _status(self, node: str) -> Status | None:
        answer = self._ask(node, "crm_mon --output-as=xml")
        return Status(node, answer.output) if answer.succeeded else None

    def _unit_states(self, host: str) -> dict[str, str]:
        units = self.world.layout.units(host)
        if not units or host not in self.world.versions:
            return {}
        states = self._ask(host, f"systemctl is-active {' '.join(units)}").output.split()
        return dict(zip(units, states or ["unknown"] * len(units)))

    def _ask(self, host: str, command: str, limit: float = ASK_SECONDS) -> Result:
        return self.world.lab.execute(host, "timeout", limit, *command.split(), limit=limit + 5)
