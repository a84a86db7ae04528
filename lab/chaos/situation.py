"""What follows from the events of a round. The nemesis derives it from their impacts, and never asks the cluster."""
from dataclasses import dataclass, replace

from labkit.excuses import Excuse

from .event import Harm, Impact, Licence
from .layout import Layout

_EXCUSE_OF_HARM = {Harm.CONTEST: Excuse.EITHER_OF_TWO, Harm.UNKNOWN: Excuse.PARTIAL_CUT}


@dataclass(frozen=True)
class Situation:
    layout: Layout
    history: tuple[tuple[float, Impact], ...] = ()
    denied: frozenset[Excuse] = frozenset()     # A verdict denies none. chaos/excusing.py does, to count them.

    def allows(self, excuse: Excuse | None) -> bool:
        return excuse not in self.denied

    def after(self, impact: Impact, time: float) -> "Situation":
        return replace(self, history=(*self.history, (time, impact)))

    def at(self, time: float) -> "Situation":
        """Leaves out the events that began later, because they excuse nothing."""
        return replace(self, history=tuple((begin, impact) for begin, impact in self.history if begin <= time))

    @property
    def impacts(self) -> list[Impact]:
        return [impact for _, impact in self.history]

    def victims(self, *harms: Harm) -> set[str]:
        hosts = {host for impact in self.impacts if impact.harm in harms for host in impact.victims
                 if self.allows(impact.excuse) and self.allows(_EXCUSE_OF_HARM.get(impact.harm))}
        has_second_fault = sum(impact.disturbs_host for impact in self.impacts) > 1
        if Harm.FAILS in harms and has_second_fault and self.allows(Excuse.FRAGILE_HOST):
            hosts.update(host for impact in self.impacts for host in impact.fragile)
        return hosts

    @property
    def harmed(self) -> set[str]:
        return self.victims(Harm.LEAVES, Harm.FAILS, Harm.CONTEST, Harm.UNKNOWN)

    @property
    def unreachable(self) -> set[str]:
        if not self.allows(Excuse.UNREACHABLE_HOST):
            return set()
        return {host for impact in self.impacts for host in impact.unreachable}

    @property
    def outcomes(self) -> list[set[str]]:
        """The hosts that may be gone. A contest has one such set for each possible loser."""
        gone = self.victims(Harm.LEAVES, Harm.FAILS)
        return [gone | {loser} for loser in sorted(self.victims(Harm.CONTEST))] or [gone]

    @property
    def keeps_quorum(self) -> bool:
        """Whether the unharmed hosts are certain to have quorum throughout."""
        return not self.victims(Harm.UNKNOWN) and not any(map(self.loses_quorum, self.outcomes))

    def loses_quorum(self, gone: set[str]) -> bool:
        return self.allows(Excuse.NO_MAJORITY) and not has_quorum(self.layout, gone)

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
    def licences(self) -> list[Licence]:
        """The licences that the events have named. Those for their victims come on top."""
        licences = [licence for impact in self.impacts for licence in impact.licences
                    if self.allows(impact.excuse or Excuse.NAMED_LICENCE)]
        if self.allows(Excuse.REPLICATION_DISTURBED) and any(impact.interrupts for impact in self.impacts):
            licences += [licence for impact in self.impacts for licence in impact.further_licences]
        return licences

    def strands_remote(self, gone: set[str]) -> bool:
        """Whether every member is gone or in standby, so that none can run the connection of a remote node."""
        if not self.allows(Excuse.STRANDED_REMOTE):
            return False
        return all(node in gone or Licence(host=node) in self.licences for node in self.layout.nodes)


def has_quorum(layout: Layout, gone: set[str]) -> bool:
    votes = len(set(layout.voters) - gone)
    if len(layout.voters) == 2 and layout.has_fence_device:
        # Such a cluster has the option two_node.
        return votes > 0
    return 2 * votes > len(layout.voters)
