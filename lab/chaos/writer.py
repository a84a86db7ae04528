"""A client that changes the configuration all the time, and the rule that no acknowledged change is lost."""
import itertools
import re
import threading
import time
from collections import deque
from collections.abc import Iterator
from random import Random
from typing import NamedTuple

from labkit import Result

from .findings import Rule, Violation
from .world import World

WRITE_SECONDS = 4
KEPT_ATTRIBUTES = 20
KEPT_ANSWERS = 1000


class Answer(NamedTuple):
    """A node has acknowledged a change, so it was a member of a partition with quorum."""

    node: str
    begin: float
    end: float


class Writer:
    def __init__(self, world: World, seed: int) -> None:
        self.count = 0
        self.is_paused = False
        self.answers: deque[Answer] = deque(maxlen=KEPT_ANSWERS)
        self._world = world
        self._chance = Random(seed)
        # A run that resumes on a kept lab must not use a name again.
        self._numbers = itertools.count(int(time.time()) * 10)
        self._turn = threading.Lock()
        self._stopped = threading.Event()

    def start(self) -> None:
        threading.Thread(target=self._run, daemon=True).start()

    def stop(self) -> None:
        self._stopped.set()

    def pause(self) -> None:
        """Returns when no change is under way any more."""
        with self._turn:
            self.is_paused = True

    def resume(self) -> None:
        self.is_paused = False

    def write(self, node: str) -> Result:
        name = f"w{next(self._numbers)}"
        holder = self._world.layout.nodes[0]
        begin = time.time()
        result = self._change(node, "crm_attribute", "-N", holder, "-l", "forever", "-n", name, "--update=1")
        if result.succeeded:
            self._world.acknowledged.add(name)
            self.answers.append(Answer(node, begin, time.time()))
            self.count += 1
        return result

    def losses(self) -> Iterator[Violation]:
        """Reads the CIB of each node of a whole cluster."""
        expected = set(self._world.acknowledged)
        seen: set[str] = set()
        for node in self._world.layout.nodes:
            present = self._read(node)
            if not expected <= present:
                # One node may acknowledge a change a moment before another node has applied it.
                time.sleep(5)
                present = self._read(node)
            if missing := expected - present:
                self._world.acknowledged.difference_update(missing)
                yield Violation(Rule.LOST, f"{node} lacks the acknowledged attributes {', '.join(sorted(missing))}")
            seen |= present
        if len(seen) >= 2 * KEPT_ATTRIBUTES:
            self._delete(sorted(seen)[:-KEPT_ATTRIBUTES])

    def _run(self) -> None:
        while not self._stopped.wait(WRITE_SECONDS):
            with self._turn:
                node = self._chance.choice(self._world.layout.nodes)
                if not self.is_paused and time.time() >= self._world.quiet_until:
                    self.write(node)

    def _delete(self, names: list[str]) -> None:
        """The CIB must not grow, or the daemons would rightly grow with it."""
        self._world.acknowledged.difference_update(names)
        path = f"/cib/configuration/nodes//nvpair[contains(' {' '.join(names)} ', concat(' ', @name, ' '))]"
        self._change(self._world.layout.nodes[0], "cibadmin", "--delete-all", "--force", "--xpath", path)

    def _change(self, node: str, *words: str) -> Result:
        return self._world.lab.execute(node, "timeout", 8, *words, limit=10)

    def _read(self, node: str) -> set[str]:
        answer = self._world.lab.execute(node, "cibadmin", "-Q", "-o", "nodes", limit=60)
        return set(re.findall(r'name="(w\d+)"', answer.output))
