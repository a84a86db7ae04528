"""Draws the shape of a cluster among those that the manual allows."""
import itertools
from random import Random

from labkit import LabError

from .layout import Fencing, Layout, Origin, Wishes

# Five nodes are rarer, because they need the most processor time.
SIZES = (2, 2, 3, 3, 5)
GUIDED_SHARE = 0.6
WITH_WATCHDOGS = (Fencing.WATCHDOG, Fencing.BOTH)


def draw(chance: Random, wishes: Wishes) -> Layout:
    size, has_arbiter, fencing, origin = _draw_basics(chance, wishes)
    names = (f"n{number}" for number in itertools.count(1))
    nodes = tuple(itertools.islice(names, size))

    # Pacemaker's remote daemon cannot be installed beside Pacemaker, so the lab lacks it.
    has_remote = chance.random() < 0.3 and origin is not Origin.PACEMAKER and size < 5 and not wishes.guided
    has_spare = chance.random() < 0.5 and not has_remote and size < 5
    may_be_guided = wishes.guided is not False and not has_remote and _can_be_guided(fencing, origin)
    return Layout(
        nodes=nodes,
        fencing=fencing,
        links=chance.choice((1, 2)),
        ip_version=chance.choice((4, 4, 6)),
        arbiter=next(names) if has_arbiter else None,
        remote=next(names) if has_remote else None,
        spare=next(names) if has_spare else None,
        fence_over_network=chance.random() < 0.5 and fencing is not Fencing.WATCHDOG,
        origin=origin,
        guided=may_be_guided and (wishes.guided or chance.random() < GUIDED_SHARE),
        token=wishes.token)


def can_fence_itself(size: int, has_arbiter: bool) -> bool:
    """Watchdogs are of no use if each of two nodes has quorum alone."""
    return size > 2 or has_arbiter


def _draw_basics(chance: Random, wishes: Wishes) -> tuple[int, bool, Fencing, Origin]:
    combinations = itertools.product(
        SIZES if wishes.nodes is None else (wishes.nodes,),
        (False, True) if wishes.arbiter is None else (wishes.arbiter,),
        tuple(Fencing) if wishes.fencing is None else (wishes.fencing,),
        wishes.origins)
    allowed = [combination for combination in combinations if _is_allowed(*combination)
               and (not wishes.guided or _can_be_guided(*combination[2:]))]
    if not allowed:
        raise LabError("no cluster fits these options: it needs at least two nodes, an arbiter needs an even number "
                       "of nodes, watchdogs need three votes, a takeover needs a cluster without watchdogs, and "
                       "the guided commands set up neither levels nor Pacemaker")
    return chance.choice(allowed)


def _can_be_guided(fencing: Fencing, origin: Origin) -> bool:
    return fencing is not Fencing.LEVELS and origin is not Origin.PACEMAKER


def _is_allowed(size: int, has_arbiter: bool, fencing: Fencing, origin: Origin) -> bool:
    if size < 2 or (has_arbiter and size % 2 == 1):
        return False
    return fencing not in WITH_WATCHDOGS or (can_fence_itself(size, has_arbiter) and origin is not Origin.PACEMAKER)
