"""The events of a round that have begun, and what their times prove."""
import math
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass

from labkit import LabError

from .event import Change, Event, FalseWord, Family, Harm, Impact
from .words import to_words
from .world import World
from .writer import Answer

# The observer may see the end of an instance this much later than the cluster.
OBSERVER_SECONDS = 2


@dataclass
class Act:
    """An event that has begun."""

    event: Event
    impact: Impact
    begin: float
    end: float = math.inf
    preview: set[Change] | None = None
    failure: LabError | FalseWord | None = None
    is_checked: bool = False
    settled: float | None = None    # When the cluster was at rest after this event and all later ones.
    repaired: float | None = None

    @property
    def has_succeeded(self) -> bool:
        return self.end < math.inf and self.failure is None


def hosts_named(world: World, event: Event) -> set[str]:
    values = {value for word in to_words(event) for value in word.partition("=")[2].split(",")}
    return values & set(world.layout.hosts)


def returns(acts: Sequence[Act], answers: Iterable[Answer]) -> Iterator[tuple[float, str]]:
    """Finds the times at which a victim has taken a change, after all that had hit it was over."""
    for answer in answers:
        blows = [act for act in acts if answer.node in act.impact.victims and act.begin <= answer.end]
        if blows and all(act.has_succeeded and act.end < answer.begin and _can_pass(act.impact) for act in blows):
            yield answer.end, answer.node


def _can_pass(impact: Impact) -> bool:
    """A node can take a change although its disk or its network is still faulty."""
    return not impact.bad_disks and impact.harm not in (Harm.CONTEST, Harm.UNKNOWN)


def lapses(acts: Sequence[Act]) -> tuple[tuple[float, int], ...]:
    """Returns when licences have ended, with the index of their event. The others last until the cluster is whole."""
    ends = (_lapse(act, [other.impact for other in acts if other is not act]) for act in acts)
    return tuple((end + OBSERVER_SECONDS, index) for index, end in enumerate(ends) if end is not None)


def _lapse(act: Act, others: Sequence[Impact]) -> float | None:
    if not act.event.licence_lapses or any(other.unmanaged for other in others):
        return None
    if act.event.family is Family.FAULT:
        return act.settled
    if any(other.disturbs_host for other in others):
        # The cluster may be unable to follow a setting, or its end, until that host is back.
        return None
    # A setting stays in force until its repair, and the repair of another event can give it new work.
    is_spent = act.has_succeeded and not act.event.repair_interrupts and not any(each.interrupts for each in others)
    return act.settled if is_spent else act.repaired
