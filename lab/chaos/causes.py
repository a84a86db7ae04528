"""Whether another event explains that work was refused, or has not had its effect."""
import re
from collections.abc import Sequence

from .acts import Act, hosts_named
from .event import Event, Family, Impact, Licence, Mismatch
from .findings import Rule
from .situation import Situation
from .world import World

# No event excuses a crash.
_CRASH = re.compile(r"Unhandled exception|ended with (134|139):")
_TIME_OUT = re.compile(r"ended with 124:|timed? ?out|within [\d.]+ ?s|no answer|not answer|not finished|pending", re.I)
_LOST_HOST = re.compile(r"ended with (-9|125|137|255):|quorum|manager|connect|reach|offline|not run|fenc|outcome"
                        r"|stor(e|ing)|disk|space left|read-only|input/output|unavailable|coordinator", re.I)
_LOST_AGENT = re.compile(r"curl: \(\d+\)|connect|reach|node agent|resolv|certificate|expired|sign(ed)?.in|token", re.I)
_CONFLICT = re.compile(r"meanwhile|again|older than|conflict|\block|another|error: (409|412)", re.I)

# These tools ask only the manager of their own node.
_NATIVE_TOOL = re.compile(r"on \w+, '(cibadmin|crm_\w+) [^\n|;]*' ended with")


def is_valid_refusal(event: Event, failure: Exception) -> bool:
    return bool(event.valid_refusal and re.search(event.valid_refusal, str(failure)))


def is_explained(world: World, situation: Situation, act: Act, others: Sequence[Act]) -> bool:
    """Judges the failure of an event by the events that began before it ended."""
    failure = act.failure
    if failure is None or _CRASH.search(str(failure)):
        return False
    if is_valid_refusal(act.event, failure):
        return True
    if any(other.impact.disturbs_host for other in others) and not situation.keeps_quorum:
        return True
    if any(_touches(world, other.impact, act) for other in others):
        return True
    if isinstance(failure, Mismatch):
        return any(_misleads(other, act.event, failure) for other in others)
    return any(_hinders(other, act, str(failure)) for other in others)


def _touches(world: World, impact: Impact, act: Act) -> bool:
    """Whether an event has hit a host or a service that the work is about."""
    emptied = {licence.host for licence in impact.licences if licence.resource is None}
    if hosts_named(world, act.event) & (impact.disturbed | emptied):
        return True
    if act.event.minds_failures:
        return impact.interrupts or impact.disturbs_host
    if impact.stalls_replication and _services(world, act.impact.licences) & _services(world, impact.further_licences):
        return True
    # The loss of any worker can change where a service runs, or where it may run.
    lost = [Licence()] if impact.interrupts and impact.disturbed & set(world.layout.workers) else []
    return bool(_services(world, act.impact.licences) & _services(world, (*impact.licences, *lost)))


def _services(world: World, licences: Sequence[Licence]) -> set[str]:
    services = list(world.services.values())
    named = [service for service in services
             if any(licence.resource in (None, service.name, service.parent) for licence in licences)]
    return {name for service in named for name in (service.name, *service.partners)}


def _misleads(other: Act, event: Event, mismatch: Mismatch) -> bool:
    """An event elsewhere can delay an effect, or add to a plan. It explains no further call and no lost change."""
    if event.needs_node_agents and other.event.family is Family.FAULT:
        return not other.impact.licences or other.impact.disturbs_host
    if mismatch.rule is Rule.FALSE_PREVIEW:
        return other.impact.interrupts or other.impact.disturbs_host
    return mismatch.may_come_later and other.impact.disturbs_host


def _hinders(other: Act, act: Act, refusal: str) -> bool:
    """Whether the answer names something that an event elsewhere can cause."""
    answer = refusal[max(0, refusal.find("ended with ")):]
    impact = other.impact
    if any(re.search(rf"\b{host}\b", answer) for host in impact.disturbed):
        return True
    if impact.disturbs_host:
        return any(words.search(answer) for words in (_TIME_OUT, _LOST_HOST, _LOST_AGENT, _CONFLICT))
    if impact.interrupts and (_TIME_OUT.search(answer) or _CONFLICT.search(answer)):
        # The command has waited for the cluster, or the cluster's plan has changed since the preview.
        return True
    if other.event.family is Family.FAULT:
        is_about_agents = _TIME_OUT.search(answer) or _LOST_AGENT.search(answer)
        return not impact.interrupts and bool(is_about_agents) and not _NATIVE_TOOL.match(refusal)
    # Work that was interrupted can go on without its command.
    overlaps = other.end > act.begin or other.failure is not None
    return overlaps and any(words.search(answer) for words in (_TIME_OUT, _CONFLICT, _LOST_AGENT))
