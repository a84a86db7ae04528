"""Finds the excuses that a verdict has needed, by asking its judge again without them."""
from collections.abc import Callable, Hashable, Iterable
from dataclasses import replace
from typing import TypeVar

from labkit.excuses import Excuse

from .situation import Situation

Finding = TypeVar("Finding", bound=Hashable)

# A harm counts under the first of these that lets it pass together with those before it. The widest come last,
# so their counts show only what nothing else explains.
_OF_SITUATIONS = (
    Excuse.NAMED_LICENCE, Excuse.UNREACHABLE_HOST, Excuse.UNWATCHED_PATH, Excuse.NO_MAJORITY, Excuse.STRANDED_REMOTE,
    Excuse.LEAVING_BESIDE_FAULT, Excuse.RECOVERY_BLOCKED, Excuse.IN_MAINTENANCE, Excuse.LEFT_IN_MAINTENANCE,
    Excuse.REMOTE_IN_MAINTENANCE, Excuse.EITHER_OF_TWO, Excuse.DATABASE_WAITS,
    Excuse.REPLICATION_DISTURBED, Excuse.DEMOTED_AT_MANAGER_RESTART, Excuse.HANG_MEETS_WATCHDOG, Excuse.FRAGILE_HOST,
    Excuse.PARTIAL_CUT)


def excused(situation: Situation, judge: Callable[[Situation], Iterable[Finding]]) -> dict[Finding, Excuse]:
    """Returns each harm that the judge finds only without excuses, with the excuse that lets it pass."""
    denied = frozenset(_OF_SITUATIONS)
    unexplained = set(judge(replace(situation, denied=denied))) - set(judge(situation))
    found: dict[Finding, Excuse] = {}
    for excuse in _OF_SITUATIONS:
        if not unexplained:
            break
        denied -= {excuse}
        remaining = set(judge(replace(situation, denied=denied)))
        found.update(dict.fromkeys(unexplained - remaining, excuse))
        unexplained &= remaining
    return found
