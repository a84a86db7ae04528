"""The rule that a node which is healthy and in the quorate partition is never reset or fenced.

The judge never asks the cluster. It knows which faults were applied, and derives from them who must survive.
"""
import re
from dataclasses import dataclass
from enum import Enum

from .faults import Fault, Harm, Layout

_RESET = re.compile(r"(\d+\.\d+) (watchdog resets|self-reboot|sysrq [boc]|fence reboot|fence off) (n\d+)(?! done)\b")


@dataclass(frozen=True)
class Reset:
    """A reset of a host, or an attempt to fence it."""

    time: float
    host: str
    cause: str


def parse_reset(line: str) -> Reset | None:
    """Reads a line of the lab's event log."""
    match = _RESET.match(line)
    if match is None:
        return None
    return Reset(float(match[1]), match[3], match[2])


class Verdict(Enum):
    VICTIM = "of a failed node"
    NO_QUORUM = "without quorum"
    UNKNOWN = "not judged"
    HEALTHY = "of a healthy node"


@dataclass
class _Injury:
    harm: Harm
    victims: tuple[str, ...]
    begin: float
    is_fault: bool = True
    end: float = float("inf")


class Judge:
    def __init__(self, layout: Layout) -> None:
        self._layout = layout
        self._injuries: list[_Injury] = []

    def note(self, fault: Fault, time: float) -> None:
        """Notes a fault that is about to be applied. It counts until the cluster has recovered."""
        self._injuries.append(_Injury(fault.harm, fault.victims, time))

    def recovered(self, time: float) -> None:
        """Notes that all nodes are healthy members again at this time."""
        for injury in self._injuries:
            injury.end = min(injury.end, time)

    def judge(self, reset: Reset) -> Verdict:
        """Judges a reset. Resets must be given in the order of their times."""
        verdict = self._verdict(reset)
        # The host is down now, rightly or not, and its vote is missing for the others.
        self._injuries.append(_Injury(Harm.FAILS, (reset.host,), reset.time, is_fault=False))
        return verdict

    def _verdict(self, reset: Reset) -> Verdict:
        failed = self._victims(Harm.FAILS, reset.time)
        leaving = self._victims(Harm.LEAVES, reset.time)
        contestants = self._victims(Harm.CONTEST, reset.time)
        if reset.host in failed:
            return Verdict.VICTIM
        if self._victims(Harm.UNKNOWN, reset.time):
            return Verdict.UNKNOWN
        if contestants and not failed & contestants:
            return Verdict.VICTIM
        if reset.host in leaving:
            # A node that leaves while another host is gone may lose quorum before it has stopped its resources.
            others = (failed | leaving) - {reset.host}
            return Verdict.NO_QUORUM if others else Verdict.HEALTHY
        votes = len(set(self._layout.hosts) - failed - leaving)
        if 2 * votes <= len(self._layout.hosts):
            return Verdict.NO_QUORUM
        if contestants and self._failed_otherwise(contestants, reset.time):
            return Verdict.UNKNOWN
        return Verdict.HEALTHY

    def _failed_otherwise(self, contestants: set[str], time: float) -> bool:
        """Says whether a fault hit a contestant. The arbiter may have picked that node before it failed."""
        return any(injury.is_fault and injury.harm is Harm.FAILS and contestants & set(injury.victims)
                   for injury in self._current(time))

    def _current(self, time: float) -> list[_Injury]:
        return [injury for injury in self._injuries if injury.begin <= time <= injury.end]

    def _victims(self, harm: Harm, time: float) -> set[str]:
        return {host for injury in self._current(time) if injury.harm is harm for host in injury.victims}
