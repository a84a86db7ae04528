"""Translates the JSON of a preview into what an observer would see."""
import json
from collections import Counter
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ..event import Change, Verb
from ..timeline import Role
from ..world import World
from .calls import PREFIX, Call, print_calls


class Move(NamedTuple):
    action: str
    subject: str
    origin: str
    destination: str


def parse(answer: str) -> list[Move] | None:
    """Returns None if the preview says that it cannot know, as when agents have yet to choose a primary."""
    preview = json.loads(answer)
    has_doubt = any(report["code"] == "outcome-unknown" for report in preview["reports"])
    if has_doubt or not preview.get("isPredicted", True):
        return None
    return [Move(move["action"], move["subject"], move["from"] or move["to"], move["to"] or move["from"])
            for move in preview["moves"] if not move["isBlocked"]]


def changes(moves: Sequence[Move], world: World) -> set[Change]:
    """Returns what the moves mean for the real services."""
    calls = [call for move in moves for call in _calls(move) if call.resource in world.services]
    found = set()
    for call in calls:
        if call.action == "reload":
            continue
        host = call.host if call.host in world.layout.hosts else _host_of_container(call, calls, world)
        found.add(Change(Verb(call.action), call.resource, host))
        if call.action == "stop" and host in world.hosts_of(call.resource, Role.PROMOTED):
            found.add(Change(Verb.DEMOTE, call.resource, host))
    return found


def compare(moves: Sequence[Move], happened: Counter[Call], world: World) -> str:
    """Says how a preview differs from the calls of the scratch resources, while no real service was to be touched."""
    predicted = Counter(call for move in moves for call in _calls(move)
                        if _is_scratch(call.resource) or call.resource in world.services)
    # A preview shows the demotion and the stop of a promoted copy as one stop.
    implied = Counter(call._replace(action="demote") for call in predicted if call.action == "stop")
    if predicted <= happened <= predicted + implied:
        return ""
    return f"the preview had said {print_calls(predicted)}, but the cluster did {print_calls(happened)}"


def _is_scratch(resource: str) -> bool:
    """Only the resources that are named by one letter have the agent with the journal."""
    return resource[:-1] == PREFIX


def _calls(move: Move) -> Iterator[Call]:
    if move.action in ("move", "migrate", "restart", "recover"):
        yield Call("stop", move.subject, move.origin)
        yield Call("start", move.subject, move.destination)
    elif move.action in ("stop", "demote"):
        yield Call(move.action, move.subject, move.origin)
    else:
        yield Call(move.action, move.subject, move.destination)


def _host_of_container(call: Call, calls: Sequence[Call], world: World) -> str:
    """A preview puts the service of a bundle on a guest node, but the observer sees it on the container's host."""
    container = world.services[call.resource].needs[0]
    planned = [other.host for other in calls if (other.action, other.resource) == (call.action, container)]
    return [*planned, *world.hosts_of(container), call.host][0]
