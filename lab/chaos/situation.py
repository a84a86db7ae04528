"""What follows from the events of a round. The nemesis derives it from their impacts and their traces."""
import itertools
import math
from dataclasses import dataclass, replace

from labkit.excuses import Excuse

from .event import Harm, Impact, Licence
from .layout import Layout, Origin

_EXCUSE_OF_HARM = {Harm.CONTEST: Excuse.EITHER_OF_TWO, Harm.UNKNOWN: Excuse.PARTIAL_CUT}

Moments = tuple[tuple[float, str], ...]


@dataclass(frozen=True)
class Traces:
    """What has really happened in a round. An excuse applies only if they show its cause."""

    resets: Moments = ()
    returns: Moments = ()                           # The host has proved that it takes part again.
    left_out: frozenset[str] = frozenset()          # A partial cut has cost these nodes their quorum.
    lapses: tuple[tuple[float, int], ...] = ()      # The licences of the event with this index have ended.
    repair_begin: float | None = None

    def until(self, time: float) -> "Traces":
        is_repairing = self.repair_begin is not None and self.repair_begin <= time
        return replace(self, resets=tuple(each for each in self.resets if each[0] <= time),
                       returns=tuple(each for each in self.returns if each[0] <= time),
                       repair_begin=self.repair_begin if is_repairing else None)


@dataclass(frozen=True)
class Situation:
    layout: Layout
    history: tuple[tuple[float, Impact], ...] = ()
    denied: frozenset[Excuse] = frozenset()     # A verdict denies none. chaos/excusing.py does, to count them.
    traces: Traces = Traces()

    def allows(self, excuse: Excuse | None) -> bool:
        return excuse not in self.denied

    def after(self, impact: Impact, time: float) -> "Situation":
        return replace(self, history=(*self.history, (time, impact)))

    def at(self, time: float, since: float | None = None) -> "Situation":
        """Leaves out what excuses nothing at a time, or in a span up to it: later events, and lapsed licences."""
        lapsed = {index for end, index in self.traces.lapses if end < (time if since is None else since)}
        history = tuple((begin, replace(impact, licences=()) if index in lapsed else impact)
                        for index, (begin, impact) in enumerate(self.history) if begin <= time)
        return replace(self, history=history, traces=self.traces.until(time))

    @property
    def impacts(self) -> list[Impact]:
        return [impact for _, impact in self.history]

    def victims(self, *harms: Harm) -> set[str]:
        hosts = {host for impact in self.impacts if impact.harm in harms for host in impact.victims
                 if self.allows(impact.excuse) and self.allows(_EXCUSE_OF_HARM.get(impact.harm))}
        if Harm.FAILS in harms:
            hosts |= self._failing_by_the_way()
        if Harm.UNKNOWN in harms and self.has_partial_cut:
            # Any victim may hold the connection of the remote node.
            hosts |= self.traces.left_out | self._remote
        return hosts

    @property
    def has_partial_cut(self) -> bool:
        return self.allows(Excuse.PARTIAL_CUT) and any(impact.harm is Harm.UNKNOWN for impact in self.impacts)

    @property
    def harmed(self) -> set[str]:
        return self.victims(Harm.LEAVES, Harm.FAILS, Harm.CONTEST, Harm.UNKNOWN)

    @property
    def unreachable(self) -> set[str]:
        if not self.allows(Excuse.UNREACHABLE_HOST):
            return set()
        return {host for impact in self.impacts for host in impact.unreachable}

    @property
    def unmanaged(self) -> set[str]:
        """The services that an event may have hit while the cluster has to leave them alone."""
        is_hit = any(impact.interrupts or impact.disturbs_host for impact in self.impacts)
        if not is_hit or not self.allows(Excuse.IN_MAINTENANCE):
            return set()
        return {name for impact in self.impacts for name in impact.unmanaged}

    @property
    def holds_members(self) -> bool:
        return any(impact.holds_members for impact in self.impacts)

    @property
    def losers(self) -> set[str]:
        """The nodes that may lose a contest. The lower id wins, unless another event may have held that node up."""
        contestants = self.victims(Harm.CONTEST)
        if not contestants:
            return set()
        contest, *others = sorted(self.impacts, key=lambda impact: impact.harm is not Harm.CONTEST)
        if self.holds_members or any(other.disturbed & set(self.layout.voters) for other in others):
            return contestants
        higher = self.layout.nodes[-1]
        return {contest.loser or higher} | (set() if self.traces.repair_begin is None else {higher})

    @property
    def outcomes(self) -> list[set[str]]:
        """The hosts that may be gone. A contest has one such set for each possible loser."""
        gone = self.victims(Harm.LEAVES, Harm.FAILS)
        return [gone | {loser} for loser in sorted(self.losers)] or [gone]

    @property
    def keeps_majority(self) -> bool:
        return not any(map(self.loses_quorum, self.outcomes))

    @property
    def keeps_quorum(self) -> bool:
        """Whether the unharmed hosts are certain to have quorum throughout."""
        return self.keeps_majority and not self.has_partial_cut

    def loses_quorum(self, gone: set[str]) -> bool:
        """Whether so many of these hosts were away at the same time that the others held no majority."""
        moments = {math.inf, *(time for host in gone for time in self._blows(host))}
        away = ({host for host in gone if self._is_away(host, moment)} for moment in moments)
        return self.allows(Excuse.NO_MAJORITY) and not all(has_quorum(self.layout, hosts) for hosts in away)

    @property
    def must_recover(self) -> bool:
        is_blocked = self.allows(Excuse.RECOVERY_BLOCKED) and any(impact.blocks_recovery for impact in self.impacts)
        return self.keeps_quorum and not is_blocked

    @property
    def must_take_changes(self) -> bool:
        if any(impact.blocks_changes for impact in self.impacts):
            return False
        bad_disks = {node for impact in self.impacts for node in impact.bad_disks}
        if bad_disks and 2 * len(set(self.layout.nodes) - bad_disks - self.harmed) <= len(self.layout.nodes):
            return False
        return self.must_recover or not self.harmed

    @property
    def must_come_to_rest(self) -> bool:
        """The cluster is not idle while it waits for a disk, a lost remote node or the end of a maintenance."""
        stores_at_once = self.must_take_changes and not any(impact.bad_disks for impact in self.impacts)
        return self.must_recover and stores_at_once and self.layout.remote not in self.harmed and not self.unmanaged

    @property
    def licences(self) -> list[Licence]:
        """The licences that the events have named. Those for their victims come on top."""
        licences = [licence for impact in self.impacts for licence in impact.licences
                    if self.allows(impact.excuse or Excuse.NAMED_LICENCE)
                    and (impact.excuse is not Excuse.DEMOTED_AT_MANAGER_RESTART or self._loses_scores)]
        if self.allows(Excuse.REPLICATION_DISTURBED) and any(impact.interrupts for impact in self.impacts):
            licences += [licence for impact in self.impacts for licence in impact.further_licences]
        if self.allows(Excuse.NAMED_LICENCE) and self.traces.repair_begin is not None:
            reset = {host for _, host in self.traces.resets}
            spared = [impact for impact in self.impacts if reset.isdisjoint(impact.victims)]
            licences += [licence for impact in spared for licence in impact.late_licences]
        return licences

    def strands_remote(self, gone: set[str]) -> bool:
        """Whether every member is gone or in standby, so that none can run the connection of a remote node."""
        if not self.allows(Excuse.STRANDED_REMOTE):
            return False
        return all(node in gone or Licence(host=node) in self.licences for node in self.layout.nodes)

    @property
    def _remote(self) -> set[str]:
        return set(self.layout.workers) - set(self.layout.nodes)

    @property
    def _loses_scores(self) -> bool:
        """Whether no manager may be left that keeps the promotion scores for a restarted one."""
        restarts = [impact for impact in self.impacts if impact.excuse is Excuse.DEMOTED_AT_MANAGER_RESTART]
        ended = self.harmed.union(*(impact.victims for impact in restarts))
        return self.layout.origin is Origin.MIXED or ended.issuperset(self.layout.nodes)

    def _blows(self, host: str) -> list[float]:
        """Returns the times at which a host went away, or may have."""
        events = [begin for begin, impact in self.history if host in (*impact.victims, *impact.fragile)]
        return events + [time for time, victim in self.traces.resets if victim == host]

    def _is_away(self, host: str, moment: float) -> bool:
        blows = self._blows(host)
        earlier = [time for time in blows if time <= moment]
        return not self._has_returned(host, max(earlier), moment) if earlier else not blows

    def _has_returned(self, host: str, since: float, until: float) -> bool:
        return any(other == host and since < time <= until for time, other in self.traces.returns)

    def _failing_by_the_way(self) -> set[str]:
        """Returns the hosts that may fail although no event has aimed at that."""
        hosts: set[str] = set()
        if self.allows(Excuse.EITHER_OF_TWO):
            hosts.update(host for impact in self.impacts for host in impact.taken_along)
        if self.holds_members and self.allows(Excuse.REMOTE_IN_MAINTENANCE):
            if any(self._strains(impact, host) for impact in self.impacts for host in self._remote):
                hosts |= self._remote
        if self.allows(Excuse.FRAGILE_HOST):
            hosts.update(host for (begin, first), (later, second) in itertools.permutations(self.history, 2)
                         for host in first.fragile
                         if self._strains(second, host) and not self._has_returned(host, begin, later))
            rebooted = {host for _, host in self.traces.resets if host in self.layout.nodes}
            rebooted.update(host for impact in self.impacts for host in impact.restarted_rings)
            hosts.update(host for impact in self.impacts for host in impact.hung_disks if rebooted - {host})
        return hosts

    def _strains(self, impact: Impact, host: str) -> bool:
        """Whether an event can delay a host's new manager, or make the host need its disk or a new connection."""
        members = set(self.layout.nodes)
        stirred = {*impact.unreachable, *(() if impact.harm is Harm.NONE else impact.victims)}
        if host in impact.disturbed or stirred & members:
            return True
        if host in members:
            return 2 * len(members - set(impact.bad_disks)) <= len(members)
        return not members.isdisjoint(impact.fragile)


def has_quorum(layout: Layout, gone: set[str]) -> bool:
    votes = len(set(layout.voters) - gone)
    if len(layout.voters) == 2 and layout.has_fence_device:
        # Such a cluster has the option two_node.
        return votes > 0
    return 2 * votes > len(layout.voters)
