"""Draws the steps of a round. Each step is drawn just before it is taken, so it fits what has happened so far."""
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from random import Random

from .acts import hosts_named
from .event import Company, Event, Family
from .kinds.admin_maintenance import Maintenance
from .kinds.power import LoseHost, PowerOff, PowerOffRemote
from .kinds.service_faults import DeleteAddress, EndService, KillService
from .script import Play, Rest, Sleep, Step, Survival
from .shell import Interruption
from .situation import Situation
from .verdicts import clients_of
from .world import World

WORK_SHARE = 0.5
BACKGROUND_SHARE = 0.25
INTERRUPTED_SHARE = 0.12
SAME_HOST_SHARE = 0.5
PROVOKED_SHARE = 0.7
RESTING_SHARE = 0.75
ACCOMPANIED_SHARE = 0.8
TRIES_FOR_SAME_HOST = 6
EVERYTHING = "*"


@dataclass(frozen=True)
class Menu:
    kinds: Sequence[type[Event]]
    most_events: int = 3
    reload_share: float = 0.05
    idle_seconds: float = 0
    hidden_share: float = 0
    survival_share: float = 0


class RoundDrawer:
    """Each choice has a generator of its own, so neither the cluster's timing nor a new kind shifts all later ones."""

    def __init__(self, world: World, menu: Menu, seed: str) -> None:
        self._world = world
        self._menu = menu
        self._seed = seed
        self._events: list[Event] = []
        self._claims: set[str] = set()
        self._situation = Situation(world.layout)

    def steps(self) -> Iterator[Step]:
        if self._menu.idle_seconds > 0:
            yield Sleep(self._menu.idle_seconds)
        if hidden := self._draw_hidden_outage():
            yield from map(Play, hidden)
            yield Rest()
            return
        chance = Random(self._seed)
        count = chance.randint(1, self._menu.most_events)
        provokes = chance.random() < PROVOKED_SHARE
        rests = chance.random() < RESTING_SHARE
        while len(self._events) < self._menu.most_events and self._world.healthy_nodes:
            is_extra = len(self._events) >= count
            if is_extra and not (provokes and self._has_only_dormant_faults()):
                break
            event = self._draw_event(self._demands_action if is_extra else lambda _: True)
            if event is None:
                break
            if event.company is not Company.ANY:
                count = self._count_beside(event, count)
            yield from self._play(event, is_last=len(self._events) + 1 >= count)
            if event.company is Company.NONE:
                break
        if survival := self._draw_survival():
            yield survival
            yield Rest()
        elif rests or any(event.family is not Family.FAULT for event in self._events):
            yield Rest()
        else:
            yield Sleep(chance.choice([0.5, 2, 4, 8]))

    def _draw_hidden_outage(self) -> tuple[Event, Event] | None:
        """Draws a maintenance, and a fault that ends its very service. By chance, they would seldom meet."""
        chance = self._chance("hidden outage")
        maintenances = [kind for kind in self._menu.kinds if issubclass(kind, Maintenance)]
        if chance.random() >= self._menu.hidden_share or not maintenances or self._menu.most_events < 2:
            return None
        first = chance.choice(maintenances).draw(self._world, chance)
        if first is None:
            return None
        subject = self._world.services[first.resource]
        damages = [kind(subject.name, first.node) for kind in (KillService, EndService, DeleteAddress)
                   if kind.fits(subject)]
        losses = [kind(first.node) for kind in (PowerOff, PowerOffRemote) if first.node in kind.targets(self._world)]
        faults = [fault for fault in (*damages, *losses) if type(fault) in self._menu.kinds]
        return (first, chance.choice(faults)) if faults else None

    def _draw_survival(self) -> Survival | None:
        chance = self._chance("survival")
        clients = clients_of(self._world)
        if chance.random() >= self._menu.survival_share or PowerOff not in self._menu.kinds or not clients:
            return None
        loses_host = (LoseHost(host) for host in self._world.layout.workers)
        fits = self._world.healthy_nodes and all(map(self._fits, loses_host))
        return Survival(chance.choice(clients).name) if fits else None

    def _count_beside(self, event: Event, count: int) -> int:
        """A kind that must begin its round is rare, so it gets a fault more often. Only alone is its preview judged."""
        is_accompanied = event.company is not Company.NONE and self._chance("company").random() < ACCOMPANIED_SHARE
        return min(max(count, 2), self._menu.most_events) if is_accompanied else 1

    def _has_only_dormant_faults(self) -> bool:
        """A sickness may show only when the cluster has to act."""
        has_fault = any(event.family is Family.FAULT for event in self._events)
        return has_fault and not any(impact.interrupts for impact in self._situation.impacts)

    def _demands_action(self, event: Event) -> bool:
        return event.impact(self._world).interrupts

    def _play(self, event: Event, is_last: bool) -> Iterator[Step]:
        chance = self._chance("manner")
        self._events.append(event)
        self._claims |= event.claims(self._world)
        self._situation = self._situation.after(event.impact(self._world), 0)
        # The work of a kind that begins its round takes seconds, and other commands take a fraction of one.
        is_long = event.company is not Company.ANY
        in_background = (chance.random() < BACKGROUND_SHARE or is_long) and event.may_overlap and not is_last
        interruption = None
        if chance.random() < INTERRUPTED_SHARE and event.interruptible:
            delays = [0.3, 1, 3, 8] if is_long else [0.03, 0.06, 0.1, 0.3, 1]
            interruption = Interruption(chance.choice(["INT", "TERM", "HUP", "KILL"]), chance.choice(delays))
        yield Play(event, in_background, interruption)
        pause = chance.choice([0, 0, 0.1, 0.5] if in_background and not is_long else [0, 0, 0.3, 1, 3, 6])
        if pause and not is_last:
            yield Sleep(pause)

    def _draw_event(self, is_wanted: Callable[[Event], bool]) -> Event | None:
        for family in self._families():
            kinds = [kind for kind in self._menu.kinds if kind.family is family and kind.weight > 0]
            # The kind with the shortest exponential wait comes first, which happens in proportion to its weight.
            kinds.sort(key=lambda kind: self._chance(f"rank/{kind.kind}").expovariate(kind.weight))
            for kind in kinds:
                event = self._draw_arguments(kind)
                if event is not None and self._fits(event) and is_wanted(event):
                    return event
        return None

    def _families(self) -> list[Family]:
        """Returns the families in the order in which they are tried."""
        if not self._situation.must_take_changes:
            # A command would only wait for its time limit. The writer tries changes in such situations.
            return [Family.FAULT]
        chance = self._chance("family")
        families = [Family.WORK, Family.FAULT] if chance.random() < WORK_SHARE else [Family.FAULT, Family.WORK]
        if self._events or not self._menu.reload_share:
            return families
        return [Family.RELOAD, *families] if chance.random() < self._menu.reload_share else [*families, Family.RELOAD]

    def _draw_arguments(self, kind: type[Event]) -> Event | None:
        """Events on the same host meet more often than events on different ones, so those are preferred."""
        if kind.company is not Company.ANY and self._events:
            return None
        chance = self._chance(f"arguments/{kind.kind}")
        if self._events and chance.random() < SAME_HOST_SHARE:
            for _ in range(TRIES_FOR_SAME_HOST):
                event = kind.draw(self._world, chance)
                if event is not None and hosts_named(self._world, event) & hosts_named(self._world, self._events[-1]):
                    return event
        return kind.draw(self._world, chance)

    def _fits(self, event: Event) -> bool:
        if self._events and not self._events[0].meets(self._world, event):
            return False
        claims = event.claims(self._world)
        if claims and self._claims and EVERYTHING in claims | self._claims:
            return False
        return claims.isdisjoint(self._claims)

    def _chance(self, purpose: str) -> Random:
        return Random(f"{self._seed}/{len(self._events)}/{purpose}")
