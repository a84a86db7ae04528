"""The rule that a node which is healthy and in the quorate partition is never reset or fenced.

The judge knows which faults were applied, and derives from them who must survive.
"""
import re
from dataclasses import dataclass
from enum import Enum

from labkit.excuses import Excuse

from .event import Harm
from .situation import Situation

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


def judge_resets(situation: Situation, resets: list[Reset]) -> list[Verdict]:
    """Judges the resets of a round, which must be in the order of their times."""
    verdicts = []
    down: set[str] = set()
    for reset in resets:
        verdicts.append(_verdict(situation.at(reset.time), down, reset.host))
        # The host is down now, rightly or not, and its vote is missing for the others.
        down.add(reset.host)
    return verdicts


def healthy_resets(situation: Situation, resets: list[Reset]) -> list[Reset]:
    return [reset for reset, verdict in zip(resets, judge_resets(situation, resets)) if verdict is Verdict.HEALTHY]


def _verdict(situation: Situation, down: set[str], host: str) -> Verdict:
    failed = situation.victims(Harm.FAILS) | down
    leaving = situation.victims(Harm.LEAVES)
    contestants = situation.victims(Harm.CONTEST)
    if host in failed:
        return Verdict.VICTIM
    if host in situation.victims(Harm.UNKNOWN):
        return Verdict.UNKNOWN
    if host in situation.losers and not failed & contestants:
        return Verdict.VICTIM
    if host == situation.layout.remote and (failed or contestants):
        # Its owner may have failed. If no member can take the connection over, only fencing stops its services.
        if any(situation.strands_remote(gone | down) for gone in situation.outcomes):
            return Verdict.VICTIM
    others = (failed | leaving) - {host}
    if host in leaving and (_is_stop_unseen(situation, host, others) or _has_left_services(situation)):
        return Verdict.VICTIM
    # A node that leaves gives its vote up only when it has stopped its resources.
    if situation.loses_quorum(others):
        return Verdict.NO_QUORUM
    if contestants & situation.victims(Harm.FAILS):
        # The failed node may have won the contest before it failed.
        return Verdict.UNKNOWN
    return Verdict.HEALTHY


def _is_stop_unseen(situation: Situation, host: str, others: set[str]) -> bool:
    """Whether no manager may remember that a host has stopped in order. The next one must then fence it."""
    witnesses = set(situation.layout.nodes) - {host}
    forgetful = others | situation.victims(Harm.CONTEST, Harm.UNKNOWN)
    forgetful.update(node for impact in situation.impacts for node in impact.fragile)
    # Only its owner sees the stop of a remote node, and any member may be the owner.
    is_unseen = bool(witnesses & forgetful) if host == situation.layout.remote else witnesses <= forgetful
    return is_unseen and situation.allows(Excuse.LEAVING_BESIDE_FAULT)


def _has_left_services(situation: Situation) -> bool:
    """A node leaves unmanaged services running. When the repair has ended the maintenance, only fencing stops them."""
    has_ended = any(impact.unmanaged for impact in situation.impacts) and situation.traces.repair_begin is not None
    return has_ended and situation.allows(Excuse.LEFT_IN_MAINTENANCE)
