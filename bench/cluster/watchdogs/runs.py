"""Gives each measurement a lab of its own, and collects the results."""
import threading
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field

from labkit import Lab, LabError, expect, scenario

from . import outage, silence, takeover
from .clusters import SHAPES, Cluster, Mainstay, Stack

# The slow searches come first, so that the other parts can run beside them.
PARTS = {"outage": list(SHAPES), "silence": ["three"], "power": list(SHAPES), "hang": ["three"]}
LOSSES: dict[str, takeover.Fault] = {"power": Lab.power_off, "hang": takeover.cut_with_hung_manager}


@dataclass(frozen=True)
class Case:
    part: str
    shape: str
    stack: str

    def __str__(self) -> str:
        return f"{self.part}-{self.shape}-{self.stack}"


@dataclass
class Run:
    labs: str
    repeat: int
    keep: bool
    stacks: dict[str, Stack] = field(default_factory=dict)
    cases: list[Case] = field(default_factory=list)
    takeovers: dict[Case, list[takeover.Takeover]] = field(default_factory=dict)
    outages: dict[Case, outage.Outages] = field(default_factory=dict)
    silences: dict[str, list[float]] = field(default_factory=dict)
    failures: list[str] = field(default_factory=list)

    # A set-up needs the processors, while the measurements mostly wait for timers.
    _setting_up: threading.Semaphore = field(default_factory=lambda: threading.Semaphore(2))
    _is_interrupted: threading.Event = field(default_factory=threading.Event)

    @property
    def measurements(self) -> int:
        return self.repeat * (len(self.takeovers) + len(self.outages) + len(self.silences))

    def play(self, stacks: Sequence[Stack], parts: Sequence[str], shapes: Sequence[str], parallel: int) -> None:
        """The two stacks of a row start together, so that they meet the same load."""
        self.stacks = {stack.name: stack for stack in stacks}
        rows = [(part, shape) for part in PARTS for shape in PARTS[part] if part in parts and shape in shapes]
        self.cases = [Case(part, shape, stack) for part, shape in rows for stack in self.stacks
                      if part != "silence" or stack == Mainstay.name]
        expect(bool(self.cases), "these parts, shapes and stacks leave nothing to measure; see --help")
        with ThreadPoolExecutor(parallel) as pool:
            try:
                list(pool.map(self._play_case, self.cases))
            finally:
                # Ctrl-C reaches only this thread.
                self._is_interrupted.set()

    def _play_case(self, case: Case) -> None:
        lab = Lab(f"{self.labs}-{case}")
        cluster = Cluster(lab, self.stacks[case.stack], SHAPES[case.shape], self._is_interrupted)
        try:
            with scenario.running(lab, cluster.shape.hardware, self.keep):
                with self._setting_up:
                    cluster.stack.start(lab, cluster.shape)
                self._measure(case, cluster)
        except LabError as failure:
            # The other cases go on, because their figures are still of use.
            cluster.report(f"FAILED: {failure}")
            self.failures.append(f"{case}: {failure}")

    def _measure(self, case: Case, cluster: Cluster) -> None:
        if case.part == "outage":
            self.outages[case] = outage.measure(cluster, self.repeat)
        elif case.part == "silence":
            self.silences = silence.measure(cluster, self.repeat)
        else:
            self.takeovers[case] = takeover.measure(cluster, LOSSES[case.part], self.repeat)
