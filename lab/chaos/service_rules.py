"""The rules that compare the observer's timelines with the events of a round."""
import itertools
import math
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass

from labkit.excuses import Excuse

from .event import Change, Harm, Licence, Verb
from .excusing import excused
from .findings import Rule, Violation
from .shell import clock
from .situation import Situation
from .timeline import Gap, Instance, Role, Service
from .world import World

Services = Mapping[str, Service]


@dataclass(frozen=True)
class PastRound:
    """A client reports a gap only when its request has timed out, which can be after the end of the round."""

    situation: Situation
    instances: Sequence[Instance]
    end: float

    def explains(self, gap: Gap, services: Services) -> bool:
        """Whether the gap began in this round, and had a licence there."""
        return gap.begin < self.end and not needless_interruptions(self.situation, services, self.instances, [gap])

    def excuses_of(self, gaps: Sequence[Gap], services: Services) -> list[Excuse]:
        """Returns the excuse of each explained gap that has needed one."""
        def judge(situation: Situation) -> set[Violation]:
            counted = needless_interruptions(situation, services, self.instances, [])
            return set(needless_interruptions(situation, services, self.instances, gaps)).difference(counted)

        return list(excused(self.situation, judge).values())


def doubles(services: Services, instances: Sequence[Instance]) -> Iterator[Violation]:
    """Finds exclusive instances on two hosts of which each was still seen after the other had appeared."""
    for one, other in itertools.combinations(instances, 2):
        if (one.service, one.role) != (other.service, other.role) or one.host == other.host:
            continue
        overlap = one.first_seen < other.last_seen and other.first_seen < one.last_seen
        if overlap and services[one.service].is_exclusive(one.role):
            since = clock(max(one.first_seen, other.first_seen))
            yield Violation(Rule.TWICE, f"{one.service} was {one.role.value} on {one.host} and {other.host} at {since}")


def needless_interruptions(
        situation: Situation, services: Services, instances: Sequence[Instance],
        gaps: Sequence[Gap]) -> list[Violation]:
    """Finds the ends of instances, and the gaps of clients, that no event has licensed."""
    # Either node may lose a contest, so the outcome that explains most counts.
    return min((list(_unlicensed(situation, gone, services, instances, gaps)) for gone in situation.outcomes), key=len)


def _unlicensed(
        situation: Situation, gone: set[str], services: Services, instances: Sequence[Instance],
        gaps: Sequence[Gap]) -> Iterator[Violation]:
    for instance in instances:
        if instance.end is None:
            continue
        service = services[instance.service]
        licences = _all_licences(situation.at(instance.end), gone)
        if _covers(licences, service, instance.host, instance.role):
            continue
        if _exposed(licences, services, instances).isdisjoint(service.needs):
            verb = "was demoted" if instance.role is Role.PROMOTED else "ended"
            detail = f"{service.name} {verb} on {instance.host} at {clock(instance.end)}"
            yield Violation(Rule.NEEDLESS_INTERRUPTION, detail)
    for gap in gaps:
        then = situation.at(gap.end or math.inf, since=gap.begin)
        licences = _all_licences(then, gone) + [Licence(host=host) for host in then.unreachable]
        licences += [Licence(service.name) for service in services.values() if _commits_wait(then, service, instances)]
        if gap.service not in _exposed(licences, services, instances):
            length = f"for {gap.end - gap.begin:.1f} s" if gap.end else "any more"
            detail = f"the client of {gap.service} got no answer {length} after {clock(gap.begin)}"
            yield Violation(Rule.NEEDLESS_INTERRUPTION, detail)


def _commits_wait(situation: Situation, service: Service, instances: Sequence[Instance]) -> bool:
    """A primary without a standby holds its commits back. Of two nodes, it waits until the other one is fenced."""
    nodes = situation.layout.nodes
    lacks_only_peer = len(nodes) == 2 and not situation.harmed.isdisjoint(nodes)
    may_wait = lacks_only_peer or len(_lost_copies(situation, service, instances)) > 1
    return service.is_lossless and may_wait and situation.allows(Excuse.DATABASE_WAITS)


def _lacks_complete_copy(situation: Situation, service: Service, instances: Sequence[Instance]) -> bool:
    """Only the primary and a standby are known to have all commits, so both must have been hit."""
    lost = _lost_copies(situation, service, instances)
    may_wait = len(lost) > 1 and not lost.isdisjoint(_primaries(situation, service, instances))
    return service.is_lossless and may_wait and situation.allows(Excuse.DATABASE_WAITS)


def _lost_copies(situation: Situation, service: Service, instances: Sequence[Instance]) -> set[str]:
    """Returns the nodes whose copy of a database an event has hit. A switchover hits primaries only beside a fault."""
    hit = situation.harmed.union(*(impact.disturbed for impact in situation.impacts))
    hit.update(node for node in situation.layout.nodes if _covers(situation.licences, service, node, Role.STARTED))
    hit &= set(situation.layout.nodes)
    demoted = {node for node in _primaries(situation, service, instances)
               if _covers(situation.licences, service, node, Role.PROMOTED)}
    return hit | demoted if hit else hit


def _primaries(situation: Situation, service: Service, instances: Sequence[Instance]) -> set[str]:
    """Returns the nodes that have been the primary since the round's first event."""
    begin = min((time for time, _ in situation.history), default=math.inf)
    return {each.host for each in instances
            if (each.service, each.role) == (service.name, Role.PROMOTED) and (each.end or math.inf) >= begin}


def _all_licences(situation: Situation, gone: set[str]) -> list[Licence]:
    absent = (gone & situation.harmed) | situation.victims(Harm.UNKNOWN)
    if not situation.keeps_majority or situation.strands_remote(gone & situation.harmed):
        return [Licence()]
    return situation.licences + [Licence(host=host) for host in absent]


def _covers(licences: Sequence[Licence], service: Service, host: str, role: Role) -> bool:
    return any(licence.resource in (None, service.name, service.parent)
               and licence.host in (None, host) and licence.role in (None, role) for licence in licences)


def _exposed(licences: Sequence[Licence], services: Services, instances: Sequence[Instance]) -> set[str]:
    """Returns the services whose leading role may be interrupted, directly or through what they need."""
    names = {instance.service for instance in instances
             if instance.role is services[instance.service].leading_role
             and _covers(licences, services[instance.service], instance.host, instance.role)}
    return _with_dependants(names, services)


def _with_dependants(names: set[str], services: Services) -> set[str]:
    more = names | {service.name for service in services.values() if names.intersection(service.needs)}
    return names if more == names else _with_dependants(more, services)


def missing_services(world: World, situation: Situation) -> Iterator[Violation]:
    """Finds the services that must run and answer in this situation, and do not."""
    services = dict(world.services)
    may_be_down = {name for name in services if _may_be_down(world, situation, services[name])}
    may_be_down = _with_dependants(may_be_down | situation.unmanaged, services)
    silent = {gap.service for gap in world.observer.gaps() if gap.end is None}
    for name, service in services.items():
        if name in may_be_down:
            continue
        leaders = world.hosts_of(name, service.leading_role)
        if not leaders:
            yield Violation(Rule.STUCK, f"{name} is {service.leading_role.value} nowhere")
        elif name in silent and (situation.unreachable - situation.harmed).isdisjoint(leaders):
            yield Violation(Rule.STUCK, f"{name} runs on {', '.join(leaders)}, but its client gets no answer")
        if service.is_clone:
            for host in sorted(set(world.possible_hosts(service)) - situation.harmed - set(world.hosts_of(name))):
                if not _covers(situation.licences, service, host, Role.STARTED):
                    yield Violation(Rule.STUCK, f"{name} has no copy on {host}")


def _may_be_down(world: World, situation: Situation, service: Service) -> bool:
    if service.is_lossless and _lacks_complete_copy(situation, service, world.observer.instances()):
        return True
    hosts = set(world.possible_hosts(service))
    until_repair = [licence for licence in situation.licences if licence.stays_down]
    if any(_covers(until_repair, service, host, service.leading_role) for host in hosts):
        return True
    # A licence for one host, as for a standby or a ban, may keep the service away from there.
    local = [licence for licence in situation.licences if licence.host]
    closed = {host for host in hosts if _covers(local, service, host, service.leading_role)}
    return any(hosts <= closed | gone or set(world.layout.nodes) <= closed | gone for gone in situation.outcomes)


def false_preview(kind: str, preview: set[Change], instances: Sequence[Instance], since: float) -> Iterator[Violation]:
    observed = set()
    for instance in instances:
        promoted = instance.role is Role.PROMOTED
        if instance.first_seen >= since:
            observed.add(Change(Verb.PROMOTE if promoted else Verb.START, instance.service, instance.host))
        if instance.end is not None and instance.end >= since:
            observed.add(Change(Verb.DEMOTE if promoted else Verb.STOP, instance.service, instance.host))
    if observed != preview:
        yield Violation(Rule.FALSE_PREVIEW, f"{kind}: only in the preview: {_print(preview - observed)}; "
                                            f"only in reality: {_print(observed - preview)}")


def _print(changes: set[Change]) -> str:
    parts = sorted(f"{change.verb.value} {change.service} on {change.host}" for change in changes)
    return ", ".join(parts) or "nothing"
