"""The two answers that `mainstay health` gives for each service, and where the clients contradict them."""
import json
import math
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from enum import Enum
from typing import Any

from labkit.excuses import Excuse

from .event import Harm
from .findings import Rule, Violation
from .services.model import RealService
from .shell import clock
from .situation import Situation
from .timeline import Gap, Instance, Service
from .world import World

# The nemesis sees a change this much earlier or later than an agent.
MARGIN_SECONDS = 3

# A service answers before its start has ended. A node or a monitor may need as long to notice a loss.
NOTICE_SECONDS = 20

# A report must not escape by stating a great age. No monitor of the nemesis has a longer interval and timeout.
OLDEST_SECONDS = 180

# The other sources describe how a service is set up, so their age excuses no missed outage.
_WATCHING_SOURCES = ("manager", "agent", "database")
_DENIAL = re.compile(r"no service is (known to be )?down", re.IGNORECASE)


class Answer(Enum):
    YES = "yes"
    NO = "no"
    UNKNOWN = "unknown"


@dataclass(frozen=True)
class Claim:
    """What a node says about one service."""

    name: str
    resources: tuple[str, ...]
    runs: Answer
    survives: Answer
    age: float = 0                  # The seconds by which `runs` may lag behind, as its facts state.
    is_switched_off: bool = False
    reasons: str = ""

    @staticmethod
    def parse(service: dict[str, Any]) -> "Claim":
        runs = service["runs"]
        survives = service["survives"]
        ages = [fact.get("ageMs") or 0 for fact in runs.get("facts", []) if fact["source"] in _WATCHING_SOURCES]
        return Claim(service["name"], tuple(service["resources"]), Answer(runs["answer"]), Answer(survives["answer"]),
                     age=min(max([0, *ages]) / 1000, OLDEST_SECONDS),
                     is_switched_off=bool(service.get("isSwitchedOff")),
                     reasons=f"{runs['reason']['text']} {survives['reason']['text']}")


@dataclass(frozen=True)
class Report:
    """A node has made it at some time between `begin` and `end`."""

    node: str
    begin: float
    end: float
    claims: tuple[Claim, ...]
    runs: Answer = Answer.UNKNOWN
    survives: Answer = Answer.UNKNOWN
    emergency: str = ""

    @staticmethod
    def parse(node: str, begin: float, end: float, text: str) -> "Report | None":
        """Returns None if the node has given no report, or one of release 0.4.0, which has no such answers."""
        try:
            report = json.loads(text)
        except ValueError:
            return None
        if not isinstance(report, dict) or not report.get("runs"):
            return None
        emergency = report.get("emergency")
        words = f"{emergency['cause']['text']} {emergency['consequence']['text']}" if emergency else ""
        return Report(node, begin, end, tuple(map(Claim.parse, report.get("services", []))),
                      Answer(report["runs"]["answer"]), Answer(report["survives"]["answer"]), words)

    @property
    def denies_outage(self) -> bool:
        return _DENIAL.search(self.emergency) is not None

    def claim_on(self, service: Service) -> Claim | None:
        return next((claim for claim in self.claims if service.top in claim.resources), None)

    def __str__(self) -> str:
        return f"{self.node} said at {clock(self.end)}"


@dataclass(frozen=True)
class Client:
    """It gets answers only while all services of its chain work."""

    name: str
    chain: tuple[Service, ...]
    patience: float                 # One request can hide the return of its service for this long.


@dataclass(frozen=True)
class Evidence:
    """What the observer has seen until now."""

    clients: Sequence[Client]
    instances: Sequence[Instance]
    gaps: Sequence[Gap]
    now: float

    @staticmethod
    def of(world: World, now: float) -> "Evidence":
        return Evidence(clients_of(world), world.observer.instances(), world.observer.gaps(), now)

    def gap_around(self, client: Client, begin: float, end: float) -> Gap | None:
        return next((gap for gap in self.gaps
                     if gap.service == client.name and gap.begin <= begin and end <= (gap.end or self.now)), None)

    def is_served(self, client: Client, begin: float, end: float) -> bool:
        """A gap shows only when its first request has timed out."""
        return end + client.patience <= self.now and not any(
            gap.service == client.name and gap.begin <= end and begin <= (gap.end or math.inf) for gap in self.gaps)

    def was_briefly_back(self, client: Client, begin: float, end: float) -> bool:
        """Whether all that the client needs has run in a span, but one part too briefly for a request to notice."""
        lives = [[(each.end or self.now) - each.first_seen for each in self.instances
                  if (each.service, each.role) == (service.name, service.leading_role)
                  and each.first_seen <= end and begin <= (each.end or self.now)] for service in client.chain]
        return all(lives) and min(max(spans) for spans in lives) < client.patience + MARGIN_SECONDS

    def hosts_throughout(self, service: Service, begin: float, end: float) -> set[str]:
        return {each.host for each in self.instances
                if (each.service, each.role) == (service.name, service.leading_role)
                and each.first_seen <= begin and end <= (each.end or self.now)}


def clients_of(world: World) -> list[Client]:
    services = dict(world.services)
    return [Client(name, tuple(services[each] for each in (name, *service.needs) if each in services),
                   service.request.patience)
            for name, service in services.items() if isinstance(service, RealService) and service.request]


def false_verdicts(report: Report, evidence: Evidence, situation: Situation) -> Iterator[Violation]:
    for client in evidence.clients:
        yield from _false_comfort(report, client, evidence, situation)
    for claim in report.claims:
        if claim.runs is Answer.NO:
            yield from _false_alarm(report, claim, evidence)
    yield from _contradictions(report)


def is_in_doubt(report: Report, evidence: Evidence, situation: Situation) -> bool:
    """Whether the report comforts a client that still fails. A later report of that kind would be false."""
    return any(_comfort(report, client) and evidence.gap_around(client, report.begin, evidence.now)
               and not _is_out_of_reach(report, client, evidence, situation) for client in evidence.clients)


def doubts_in_calm(report: Report, world: World, may_survive_less: bool) -> Iterator[Violation]:
    """A whole cluster must say yes to both questions, for each service that the nemesis has created."""
    prefix = f"the cluster is whole, but {report.node}"
    claims = {service.top: report.claim_on(service) for service in list(world.services.values())}
    for top, claim in claims.items():
        if claim is None:
            yield Violation(Rule.FALSE_VERDICT, f"{prefix} has no answers for {top}")
        elif claim.runs is not Answer.YES or not (claim.survives is Answer.YES or may_survive_less):
            answers = f"runs: {claim.runs.value}, survives: {claim.survives.value}"
            yield Violation(Rule.FALSE_VERDICT, f"{prefix} says of {claim.name} '{answers}': {claim.reasons}")
    for question, whole, parts in _questions(report):
        if whole is not Answer.YES and set(parts) == {Answer.YES}:
            yield Violation(Rule.FALSE_VERDICT, f"{prefix} says '{question}: {whole.value}' of the cluster")


def _comfort(report: Report, client: Client) -> tuple[str, float] | None:
    """Returns the words by which the client should be served, and the seconds by which they may lag behind."""
    claims = [claim for service in client.chain if (claim := report.claim_on(service))]
    if any(claim.is_switched_off for claim in claims):
        return None
    age = max((claim.age for claim in claims), default=0)
    if len(claims) == len(client.chain) and all(claim.runs is Answer.YES for claim in claims):
        return f"that {claims[0].name} runs", age
    if report.runs is Answer.YES:
        return "that all services run", age
    if report.denies_outage:
        return "that no service is down", max(age, NOTICE_SECONDS)
    return None


def _false_comfort(report: Report, client: Client, evidence: Evidence, situation: Situation) -> Iterator[Violation]:
    comfort = _comfort(report, client)
    if comfort is None:
        return
    words, age = comfort
    begin = report.begin - age - MARGIN_SECONDS
    gap = evidence.gap_around(client, begin, report.end + client.patience + MARGIN_SECONDS)
    if gap is None or evidence.was_briefly_back(client, begin, report.end):
        return
    if _was_hit_at_start(report, client, evidence, situation, begin):
        return
    if not _is_out_of_reach(report, client, evidence, situation):
        yield Violation(Rule.FALSE_VERDICT, f"{report} {words}, by facts of at most {age:g} s, but the client of "
                                            f"{client.name} had got no answer since {clock(gap.begin)}")


def _was_hit_at_start(report: Report, client: Client, evidence: Evidence, situation: Situation, since: float) -> bool:
    """Whether the services were back, and a fault too recent for the report hit their host before a request came."""
    if not all(evidence.hosts_throughout(service, report.begin, report.begin) for service in client.chain):
        return False
    blows = [(time, host) for time, impact in situation.history if impact.harm is Harm.FAILS
             for host in impact.victims if since <= time <= report.end]
    names = {service.name for service in client.chain}
    return any(instance.host == host and abs(time - instance.first_seen) < client.patience + MARGIN_SECONDS
               for instance in evidence.instances if instance.service in names for time, host in blows)


def _is_out_of_reach(report: Report, client: Client, evidence: Evidence, situation: Situation) -> bool:
    """No monitor sees the way from a client to a host. The other nodes do see it if they have lost that host too."""
    hosts = situation.unreachable - (situation.harmed - {report.node})
    return situation.allows(Excuse.UNWATCHED_PATH) and all(
        evidence.hosts_throughout(service, report.begin, report.end) & hosts for service in client.chain)


def _false_alarm(report: Report, claim: Claim, evidence: Evidence) -> Iterator[Violation]:
    begin = report.begin - max(claim.age, NOTICE_SECONDS)
    end = report.end + MARGIN_SECONDS
    clients = users_of(claim, evidence.clients)
    members = {service for client in clients for service in client.chain if service.top in claim.resources}
    is_served = all(evidence.is_served(client, begin, end) for client in clients)
    if clients and is_served and all(evidence.hosts_throughout(service, begin, end) for service in members):
        yield Violation(Rule.FALSE_VERDICT, f"{report} that {claim.name} does not run, but its clients were served "
                                            f"from {clock(begin)} to {clock(end)}: {claim.reasons}")


def users_of(claim: Claim, clients: Sequence[Client]) -> list[Client]:
    return [client for client in clients if any(service.top in claim.resources for service in client.chain)]


def _contradictions(report: Report) -> Iterator[Violation]:
    for question, whole, parts in _questions(report):
        if whole is Answer.YES and set(parts) - {Answer.YES}:
            yield Violation(Rule.FALSE_VERDICT, f"{report} '{question}: yes' of the cluster, but not of each service")


def _questions(report: Report) -> list[tuple[str, Answer, list[Answer]]]:
    wanted = [claim for claim in report.claims if not claim.is_switched_off]
    return [("runs", report.runs, [claim.runs for claim in wanted]),
            ("survives", report.survives, [claim.survives for claim in wanted])]
