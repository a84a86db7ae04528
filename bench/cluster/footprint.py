#!/usr/bin/env python3
"""Measures what a node costs while it is idle and under attribute updates, and how long its tools take.

Three clusters of three hosts run side by side: the package's default cluster, Corosync and Pacemaker alone, and those
two with sbd and pcsd. Each has a fence device and one address. The script needs root, and takes about 20 minutes.
"""
import statistics
import sys
import time
from collections import defaultdict
from collections.abc import Callable
from contextlib import ExitStack
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2] / "lab"))
import settings  # noqa: E402
from figures import Part, daemon_memory_mib, processor_seconds, program_memory_mib  # noqa: E402
from labkit import Lab, evidence, expect, packaged, peer, scenario  # noqa: E402

TOOLS = ("crm_attribute -N n1 -l reboot -n x -G -d none", "cibadmin -Q", "crm_mon -1")
CALLS = 20
SETTLING_SECONDS = 30
UPDATE_SECONDS = 10
UPDATES_PER_SECOND = 5

# A full recording of 64 MiB loses its oldest eighth.
KEPT_RECORDING_BYTES = 56 << 20

# An idle cluster plans again at this interval. A shorter measurement would miss what that adds to the recording.
RECHECK_SECONDS = 15 * 60

IDLE = "idle ring and manager: processor time, ms/s"
MEMORY = "memory (PSS) of all daemons, MiB"

# Each node inspects itself every five minutes, so a median of shorter samples could leave that work out.
ALL_PROCESSES = "idle, all daemons with their children and agents: processor time, ms/s (mean)"


class Run:
    """The samples of all clusters, by row and by lab. Mainstay's lab is the first."""

    def __init__(self, labs: list[Lab]) -> None:
        self._labs = labs
        self._samples: dict[str, dict[Lab, list[float]]] = defaultdict(lambda: defaultdict(list))
        self._floors: dict[str, list[float]] = defaultdict(list)

    def sample_rest(self, seconds: float) -> None:
        for lab, used in self._processor_during(lambda: time.sleep(seconds)).items():
            self._add(IDLE, lab, used[Part.RING] + used[Part.MANAGER])
            self._add(ALL_PROCESSES, lab, sum(used.values()))
            self._add(MEMORY, lab, _memory(lab, "Pss"))
            self._add("the same without the pages of program files, MiB", lab, _memory(lab, "Pss_Anon", "Pss_Shmem"))
            if lab is self._labs[0]:
                self._floors[IDLE].append(used[Part.RING])
                self._floors[MEMORY].append(statistics.mean(program_memory_mib(lab, host) for host in lab.hosts))

    def sample_updates(self) -> None:
        for lab, used in self._processor_during(self._update_attributes).items():
            self._add("ring under five attribute updates a second: processor time, ms/s", lab, used[Part.RING])

    def sample_tools(self) -> None:
        for tool in TOOLS:
            script = f"echo $EPOCHREALTIME; for _ in $(seq {CALLS}); do {tool} >/dev/null; done; echo $EPOCHREALTIME"
            for lab in self._labs:
                began, ended = map(float, lab.run("n1", f"set -e; {script}").split())
                self._add(f"`{tool}`, ms", lab, (ended - began) * 1000 / CALLS)

    def table(self) -> str:
        lines = ["| one node | Mainstay | Corosync + Pacemaker | ratio | with sbd and pcsd | ratio |", "|---" * 6 + "|"]
        for row, samples in self._samples.items():
            ours, *others = (_typical(row, samples[lab]) for lab in self._labs)
            cells = [f"{theirs:.1f} | **{ours / theirs:.2f}**" for theirs in others]
            lines.append(f"| {row} | {ours:.1f} | {' | '.join(cells)} |")
        return "\n".join(lines)

    def floors(self) -> str:
        lines = ["| floor | Mainstay | ratio to all of Corosync + Pacemaker |", "|---|---|---|"]
        for row, name in ((IDLE, "the idle ring alone, ms/s"), (MEMORY, "program pages and type tables alone, MiB")):
            ours = statistics.median(self._floors[row])
            theirs = statistics.median(self._samples[row][self._labs[1]])
            lines.append(f"| {name} | {ours:.1f} | {ours / theirs:.2f} |")
        return "\n".join(lines)

    def _add(self, row: str, lab: Lab, value: float) -> None:
        self._samples[row][lab].append(value)
        print(f"{lab.folder.name}: {row}: {value:.2f}", file=sys.stderr, flush=True)

    def _processor_during(self, work: Callable[[], None]) -> dict[Lab, dict[Part, float]]:
        """Returns the milliseconds that each part of a node uses in a second."""
        before = {lab: (time.monotonic(), processor_seconds(lab)) for lab in self._labs}
        work()
        used = {}
        for lab, (began, earlier) in before.items():
            node_seconds = (time.monotonic() - began) * len(lab.hosts)
            later = processor_seconds(lab)
            used[lab] = {part: (later[part] - earlier[part]) * 1000 / node_seconds for part in Part}
        return used

    def _update_attributes(self) -> None:
        script = (f"set -e; for i in $(seq {UPDATE_SECONDS * UPDATES_PER_SECOND}); do "
                  f"sleep {1 / UPDATES_PER_SECOND} & attrd_updater -n load -U $i; wait; done")
        for shell in [lab.start("n1", "bash", "-c", script) for lab in self._labs]:
            expect(shell.wait() == 0, "an attribute update has failed")


def _typical(row: str, values: list[float]) -> float:
    return statistics.mean(values) if row == ALL_PROCESSES else statistics.median(values)


def _memory(lab: Lab, *kinds: str) -> float:
    return statistics.mean(daemon_memory_mib(lab, host, kinds) for host in lab.hosts)


def _recording_sizes(lab: Lab) -> list[int]:
    folders = (lab.path_on_disk(host, "/var/lib/mainstay/flight") for host in lab.hosts)
    return [sum(file.stat().st_size for file in folder.iterdir()) for folder in folders]


def _describe_growth(before: list[int], after: list[int], seconds: float) -> str:
    rate = max(later - earlier for earlier, later in zip(before, after)) / seconds
    if seconds < RECHECK_SECONDS or rate == 0:
        return "The idle time was too short to measure the flight recordings."
    days = KEPT_RECORDING_BYTES / rate / (24 * 3600)
    return f"The idle flight recordings grew by at most {rate:.1f} bytes a second, so each holds {days:.0f} days."


def measure(labs: list[Lab], repeat: int, idle_seconds: float) -> list[str]:
    """Returns the paragraphs and tables of the result."""
    for lab in labs:
        settings.add_address(lab, settings.IPADDR2)
    time.sleep(SETTLING_SECONDS)
    run = Run(labs)
    sizes = _recording_sizes(labs[0])
    for _ in range(repeat):
        run.sample_rest(idle_seconds)
    growth = _describe_growth(sizes, _recording_sizes(labs[0]), repeat * idle_seconds)
    for _ in range(repeat):
        run.sample_updates()
        run.sample_tools()
    method = f"The figures are medians of {repeat} samples. An idle sample lasts {idle_seconds:g} s."
    return [method, run.table(), run.floors(), growth]


def main() -> None:
    parser = scenario.make_parser(__doc__)
    scenario.add_package_argument(parser)
    parser.add_argument("--labs", default="/srv/lab-footprint", help="the start of the labs' names (%(default)s)")
    parser.add_argument("--repeat", type=int, default=5)
    parser.add_argument("--idle", type=float, default=180, help="seconds of each idle sample (%(default)s)")
    options = parser.parse_args()
    package = scenario.find_package(options.package)
    with ExitStack() as cleanup:
        ours, bare, whole = (cleanup.enter_context(scenario.running(Lab(f"{options.labs}-{name}"), keep=options.keep))
                             for name in ("mainstay", "bare", "whole"))
        packaged.start_cluster(ours, ours.hosts, package)
        peer.start_cluster(bare, bare.hosts, is_bare=True)
        peer.start_cluster(whole, whole.hosts)
        results = measure([ours, bare, whole], options.repeat, options.idle)
    print(*results, sep="\n\n")
    evidence.publish("figures", *results)
    evidence.count(options.repeat, "samples of each cluster")


if __name__ == "__main__":
    scenario.run(main)
