"""The rule "growth": the memory, descriptors, threads and files of a daemon must have a bound."""
import os
import threading
import time
from collections import Counter, defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from enum import Enum
from fnmatch import fnmatchcase
from itertools import pairwise
from pathlib import Path
from typing import NamedTuple

from .watching import daemons
from .world import World

SAMPLE_SECONDS = 10
WARM_UP_SECONDS = 60
SHORTEST_SECONDS = 240
_PERIODS = 4
_LEAST_SAMPLES_IN_PERIOD = 2

# The kernel keeps 15 characters of a name.
_DAEMONS = {name[:15]: name for name in (
    "mainstay-ring", "mainstay-manager", "mainstay-node", "mainstay-web", "mainstay-remote", "mainstay-qdevice",
    "mainstay-qnetd")}
_FOLDERS = ("/var/lib/mainstay", "/var/lib/pcsd", "/var/lib/pacemaker", "/run/mainstay", "/dev/shm")


class Quantity(NamedTuple):
    unit: str
    noise: int      # A rise of no more than this proves no leak.


MEMORY = Quantity("KiB of memory", 16 * 1024)
DESCRIPTORS = Quantity("descriptors", 8)
THREADS = Quantity("threads", 6)
FILES = Quantity("files", 20)
FILE_SIZE = Quantity("KiB in files", 1024)

# These files grow by design, up to the bounds in docs/reference/limits.md and docs/operations/incidents.md.
_BOUNDS = {
    "/var/lib/mainstay/cib/revision-*.cib": (FILES, 1000),
    "/var/lib/mainstay/flight/*": (FILE_SIZE, 64 * 1024),
    "/var/lib/mainstay/incidents/*": (FILE_SIZE, 8 * 1024),
    "/var/lib/pcsd/audit.log*": (FILE_SIZE, 16 * 1024),
}


class Verdict(Enum):
    BOUNDED = "bounded"
    GROWS = "grows"
    UNKNOWN = "unknown"


class Sample(NamedTuple):
    time: float
    value: int


@dataclass(frozen=True)
class Subject:
    """One quantity of one life of a daemon, or of some files of a host."""

    name: str
    quantity: Quantity
    bound: int | None = None
    process: daemons.Process | None = None

    def __str__(self) -> str:
        return f"{self.name} (pid {self.process.pid})" if self.process else self.name


_Measure = Callable[[str, str], Iterator[tuple[Subject, int]]]


def judge(subject: Subject, samples: Sequence[Sample]) -> tuple[Verdict, str]:
    """Returns the verdict and its evidence."""
    unit = subject.quantity.unit
    most = max(sample.value for sample in samples)
    if subject.bound is not None:
        return _judge_bound(samples, subject.bound), f"up to {most} {unit}, and the manual allows {subject.bound}"
    seconds = samples[-1].time - samples[0].time
    floors = _floors(samples)
    if not floors:
        return Verdict.UNKNOWN, f"up to {most} {unit}, but only {len(samples)} samples in {seconds:.0f} s"
    evidence = f"{' -> '.join(map(str, floors))} {unit} in {seconds:.0f} s"
    return _judge_floors(floors, subject.quantity.noise), evidence


def _judge_bound(samples: Sequence[Sample], bound: int) -> Verdict:
    # A daemon writes before it deletes, so a single sample may lie above the bound.
    if any(min(one.value, other.value) > bound for one, other in pairwise(samples)):
        return Verdict.GROWS
    return Verdict.UNKNOWN if samples[-1].value > bound else Verdict.BOUNDED


def _floors(samples: Sequence[Sample]) -> list[int]:
    """Returns the least value of each period after the warm-up. Work and garbage raise the others, but not this."""
    warm = [sample for sample in samples if sample.time >= samples[0].time + WARM_UP_SECONDS]
    if len(warm) < _PERIODS * _LEAST_SAMPLES_IN_PERIOD or warm[-1].time - warm[0].time < SHORTEST_SECONDS:
        return []
    borders = [len(warm) * period // _PERIODS for period in range(_PERIODS + 1)]
    return [min(sample.value for sample in warm[begin:end]) for begin, end in pairwise(borders)]


def _judge_floors(floors: list[int], noise: int) -> Verdict:
    rises = [later - earlier for earlier, later in pairwise(floors)]
    total = sum(rises)
    # A cache that fills rises less and less, and a new role raises the floor once. A leak adds to every period.
    is_steady = min(rises) > 0 and min(rises) >= total / len(rises) / 3
    if is_steady:
        return Verdict.GROWS if total > noise else Verdict.UNKNOWN
    has_levelled_off = floors[-1] - max(floors[:-1]) <= noise / len(rises)
    return Verdict.BOUNDED if has_levelled_off else Verdict.UNKNOWN


def measure_process(folder: str) -> dict[Quantity, int]:
    """Returns nothing for a process that has ended. Pages of the program's own file do not count as memory."""
    try:
        descriptors = len(os.listdir(f"{folder}/fd"))
        lines = Path(folder, "status").read_text().splitlines()
    except daemons.PROCESS_IS_GONE:
        return {}
    status = {words[0]: words[1] for words in map(str.split, lines) if len(words) > 1}
    if "RssAnon:" not in status:
        return {}
    memory = sum(int(status[name]) for name in ("RssAnon:", "RssShmem:", "VmSwap:"))
    return {MEMORY: memory, DESCRIPTORS: descriptors, THREADS: int(status["Threads:"])}


def measure_files(host: str, root: str) -> Iterator[tuple[Subject, int]]:
    sizes: dict[str, list[int]] = defaultdict(list)
    for folder in _FOLDERS:
        for path, size in _files_below(root, folder):
            sizes[_group_of(path, folder)].append(size)
    for group, members in sizes.items():
        name = f"{group} on {host}"
        values = {FILES: len(members), FILE_SIZE: sum(members) // 1024}
        if group in _BOUNDS:
            quantity, bound = _BOUNDS[group]
            yield Subject(name, quantity, bound), values[quantity]
        else:
            yield from ((Subject(name, quantity), value) for quantity, value in values.items())


def _group_of(path: str, folder: str) -> str:
    return next((pattern for pattern in _BOUNDS if fnmatchcase(path, pattern)), folder)


def _files_below(root: str, folder: str) -> Iterator[tuple[str, int]]:
    for parent, children, names in os.walk(root + folder):
        # Each restore leaves such a folder for the administrator. No daemon adds to it.
        children[:] = [child for child in children if not child.startswith("replaced-")]
        for name in names:
            path = f"{parent}/{name}"
            try:
                yield path.removeprefix(root), os.lstat(path).st_size
            except daemons.PROCESS_IS_GONE:
                continue


def _measure_daemons(host: str, root: str) -> Iterator[tuple[Subject, int]]:
    for pid in filter(str.isdigit, os.listdir(f"{root}/proc")):
        folder = f"{root}/proc/{pid}"
        process = daemons.read_process(folder)
        if process and process.name in _DAEMONS:
            name = f"{_DAEMONS[process.name]} on {host}"
            for quantity, value in measure_process(folder).items():
                yield Subject(name, quantity, process=process), value


def count_verdicts(series: Mapping[Subject, Sequence[Sample]]) -> Counter[Verdict]:
    """A daemon grows if one of its processes does. Otherwise the process that has lived longest speaks for it."""
    verdicts: dict[Subject, Verdict] = {}
    for subject in sorted(series, key=lambda each: len(series[each])):
        daemon = replace(subject, process=None)
        if verdicts.get(daemon) is not Verdict.GROWS:
            verdicts[daemon], _ = judge(subject, series[subject])
    return Counter(verdicts.values())


class Growth:
    """Samples the daemons all the time, because most of them live for only a few rounds."""

    def __init__(self, world: World) -> None:
        self._world = world
        self._samples: dict[Subject, list[Sample]] = defaultdict(list)
        self._stopping = threading.Event()
        self._sampler = threading.Thread(target=self._sample_daemons, daemon=True)

    def start(self) -> None:
        self._sampler.start()

    def stop(self) -> None:
        self._stopping.set()
        self._sampler.join()

    def sample_files(self) -> None:
        self._sample(measure_files)

    def verdicts(self) -> Counter[Verdict]:
        return count_verdicts(self._samples)

    def findings(self) -> list[str]:
        """Returns the violations, and writes all verdicts with their samples to growth.log."""
        findings = []
        lines = []
        for subject, samples in self._samples.items():
            verdict, evidence = judge(subject, samples)
            values = " ".join(str(sample.value) for sample in samples)
            lines.append(f"{verdict.value}: {subject}: {evidence} [{values}]\n")
            if verdict is Verdict.GROWS:
                findings.append(f"{subject}: {evidence}")
        (self._world.folder / "growth.log").write_text("".join(sorted(lines)))
        return findings

    def _sample_daemons(self) -> None:
        while not self._stopping.wait(SAMPLE_SECONDS):
            self._sample(_measure_daemons)

    def _sample(self, measure: _Measure) -> None:
        for host in self._world.lab.hosts:
            for subject, value in self._measure_host(host, measure):
                self._samples[subject].append(Sample(time.monotonic(), value))

    def _measure_host(self, host: str, measure: _Measure) -> list[tuple[Subject, int]]:
        init = daemons.init_of(self._world.lab, host)
        if init is None:
            return []
        root = daemons.root_of(init)
        try:
            values = list(measure(host, root))
        except daemons.PROCESS_IS_GONE:
            return []
        # A host that has lost power meanwhile would seem to have fewer files.
        return values if os.path.exists(root) else []
