"""What the agent of the scratch resources has done, according to its own journal on each host."""
from collections import Counter
from typing import NamedTuple

from labkit import LabError

from ..world import World

PREFIX = "try-"
STATE_FOLDER = "/run/scratch"


class Call(NamedTuple):
    action: str
    resource: str
    host: str


class Journal:
    def __init__(self, world: World) -> None:
        self._world = world
        self._taken = self._read()

    def unjudged(self) -> Counter[Call]:
        """Returns the calls since the last `take`."""
        return self._read() - self._taken

    def take(self) -> Counter[Call]:
        """Returns the same calls, and marks them as judged."""
        calls = self.unjudged()
        self._taken += calls
        return calls

    def _read(self) -> Counter[Call]:
        calls: Counter[Call] = Counter()
        for host in self._world.layout.workers:
            try:
                lines = self._world.lab.path_in(host, f"{STATE_FOLDER}/calls").read_text().splitlines()
            except (LabError, OSError):
                # The host is off, or has run no scratch resource since its boot.
                continue
            calls.update(Call(action, resource, host) for action, resource in map(str.split, lines))
        return calls


def parse_calls(text: str, values: dict[str, str]) -> Counter[Call]:
    """Reads "restart a, start b other". A call happens on the job's first node, unless it names the other one."""
    calls: Counter[Call] = Counter()
    for part in filter(None, text.split(", ")):
        verb, name, *place = part.split()
        host = values[place[0] if place else "node"]
        actions = ("stop", "start") if verb == "restart" else (verb,)
        calls.update(Call(action, PREFIX + name, host) for action in actions)
    return calls


def print_calls(calls: Counter[Call]) -> str:
    return ", ".join(f"{call.action} {call.resource} on {call.host}" for call in sorted(calls.elements())) or "nothing"
