"""Compares the recordings of the two stacks."""
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass
from difflib import SequenceMatcher
from enum import Enum

from recording import Call, Phase

META = "OCF_RESKEY_CRM_meta_"
# Mainstay gives each run of an agent a name of its own.
RUN_NAME = "MAINSTAY_ACTION"
ABSENT = "(absent)"

# Each stack asks these questions when it needs the answer and then keeps it. The first answer is compared.
QUESTIONS = {"meta-data", "metadata", "list"}


class Kind(Enum):
    CALLS = "calls"
    ENVIRONMENT = "environment"
    PROCESS = "process"
    INPUT = "standard input"
    OUTCOME = "outcome"


@dataclass(frozen=True)
class Difference:
    agent: str
    phase: str
    kind: Kind
    # The call whose environment, process or input differs. It is empty for the other kinds.
    call: str
    # The variable, the line of input, the fact of the outcome, or the node whose calls differ.
    name: str
    pacemaker: str
    mainstay: str


@dataclass(frozen=True)
class Place:
    agent: str
    phase: str
    node: str


def describe(call: Call) -> str:
    """Names a call and its exit status, for example "monitor 30s=0" or "notify pre-start=0"."""
    name = call.action
    if call.action == "notify":
        name += f" {call.environment.get(META + 'notify_type')}-{call.environment.get(META + 'notify_operation')}"
    elif call.interval > 0:
        name += f" {call.interval // 1000}s"
    elif call.action == "monitor" and not call.is_recurring:
        name = "probe"
    return f"{name}={'killed' if call.status is None else call.status}"


def is_repetition(call: Call, earlier: Call | None) -> bool:
    def essence(monitor: Call) -> object:
        environment = {name: value for name, value in monitor.environment.items() if name != RUN_NAME}
        return monitor.status, environment, monitor.standard_input
    return earlier is not None and essence(call) == essence(earlier)


def significant_calls(phases: list[Phase]) -> dict[Place, list[Call]]:
    """Sorts the calls by place. A recurring monitor counts when it begins, and when its result or input changes."""
    calls: dict[Place, list[Call]] = defaultdict(list)
    last_monitors: dict[tuple[str, str], Call] = {}
    for phase in phases:
        if phase.name == "monitor":
            last_monitors.clear()
        for call in phase.calls:
            copy = (call.agent, call.node)
            if not call.action:
                # A recurring monitor of a device began at the very end of the phase, and had not read its input yet.
                continue
            if call.action in QUESTIONS:
                if call.status is not None:
                    calls.setdefault(Place(call.agent, "questions", call.action), [call])
                continue
            if call.is_recurring:
                if call.status is None or is_repetition(call, last_monitors.get(copy)):
                    continue
                last_monitors[copy] = call
            elif call.action not in ("notify", "status", "on", "off", "reboot"):
                last_monitors.pop(copy, None)
            calls[Place(call.agent, phase.name, call.node)].append(call)
    return calls


def compare_values(agent: str, phase: str, kind: Kind, call: str,
                   pacemaker: dict[str, str], mainstay: dict[str, str]) -> Iterator[Difference]:
    for name in sorted(pacemaker.keys() | mainstay.keys()):
        if pacemaker.get(name) != mainstay.get(name):
            yield Difference(agent, phase, kind, call, name, pacemaker.get(name, ABSENT), mainstay.get(name, ABSENT))


def compare_calls(place: Place, pacemaker: list[Call], mainstay: list[Call]) -> Iterator[Difference]:
    expected = [describe(call) for call in pacemaker]
    seen = [describe(call) for call in mainstay]
    if expected != seen:
        yield Difference(place.agent, place.phase, Kind.CALLS, "", place.node, ", ".join(expected), ", ".join(seen))
    for block in SequenceMatcher(a=expected, b=seen, autojunk=False).get_matching_blocks():
        for offset in range(block.size):
            theirs = pacemaker[block.a + offset]
            ours = mainstay[block.b + offset]
            for kind, left, right in [(Kind.ENVIRONMENT, theirs.environment, ours.environment),
                                      (Kind.PROCESS, theirs.process, ours.process),
                                      (Kind.INPUT, theirs.standard_input, ours.standard_input)]:
                yield from compare_values(place.agent, place.phase, kind, describe(ours), left, right)


def compare(pacemaker: list[Phase], mainstay: list[Phase]) -> Iterator[Difference]:
    expected = significant_calls(pacemaker)
    seen = significant_calls(mainstay)
    for place in {**expected, **seen}:
        yield from compare_calls(place, expected.get(place, []), seen.get(place, []))
    for theirs, ours in zip(pacemaker, mainstay, strict=True):
        for agent in theirs.outcome:
            yield from compare_values(agent, theirs.name, Kind.OUTCOME, "", theirs.outcome[agent], ours.outcome[agent])
