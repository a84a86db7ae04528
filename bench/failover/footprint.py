#!/usr/bin/env python3
"""What a node of the failover benchmark costs while nothing happens, and how long its tools take, in both stacks in one run.

  bench/failover/footprint.py [--repeat 5] [--write]

Needs what failover.py needs. Each run starts a new cluster. --write puts the table into docs/internals/benchmarks.md.
"""
import argparse
import datetime
import os
import statistics
import sys
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.realpath(__file__)), ".."))
import document  # noqa: E402
import stacks  # noqa: E402
from labkit import processes, scenario, wait_for  # noqa: E402
from stacks import lab  # noqa: E402

TOOLS = ("crm_attribute -N n1 -l reboot -n x -G -d none", "cibadmin -Q", "crm_mon -1")
IDLE_S, CALLS, ROUNDS = 20, 20, 5


def processor_ms(pids: list[int]) -> float:
    total = 0
    for pid in pids:
        with open("/proc/%d/stat" % pid) as file:
            total += sum(map(int, file.read().rsplit(")", 1)[1].split()[11:13]))
    return total * 1000 / os.sysconf("SC_CLK_TCK")


def pss_mib(pid: int) -> float:
    """The proportional set size, which divides each shared page among the processes that use it."""
    return processes.memory_kib(pid)["Pss"] / 1024


def call_ms(command: str) -> float:
    loop = "set -e; t=$(date +%%s%%N); for i in $(seq %d); do %s >/dev/null; done; echo $(($(date +%%s%%N) - t))" % (CALLS, command)
    return statistics.median(int(lab.run("n1", loop)) for _ in range(ROUNDS)) / CALLS / 1e6


def measure(stack: stacks.Corosync) -> dict[str, float]:
    with stack.cluster():
        wait_for("%s: everything active" % stack.name, stack.settled, 120, 0.5)
        daemons = [pid for node in stack.nodes for pid, name in processes.names(lab, node).items()
                   if name.startswith(("corosync", "pacemaker", "mainstay"))]
        before = processor_ms(daemons)
        time.sleep(IDLE_S)
        return {
            "daemons' processor time, ms per second and node": (processor_ms(daemons) - before) / IDLE_S / len(stack.nodes),
            "daemons' memory (PSS), MiB per node": sum(map(pss_mib, daemons)) / len(stack.nodes),
            **{"`%s`, ms" % tool: call_ms(tool) for tool in TOOLS},
        }


def cell(values: list[float]) -> str:
    return "**%.1f** (%.1f to %.1f)" % (statistics.median(values), min(values), max(values))


def row(what: str, their_runs: list[dict[str, float]], our_runs: list[dict[str, float]]) -> str:
    theirs = [run[what] for run in their_runs]
    ours = [run[what] for run in our_runs]
    return "| %s | %s | %s | %.2f |" % (what, cell(theirs), cell(ours), statistics.median(ours) / statistics.median(theirs))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--repeat", type=int, default=5)
    parser.add_argument("--write", action="store_true")
    args = parser.parse_args()
    theirs, ours = [], []
    for _ in range(args.repeat):
        theirs.append(measure(stacks.Corosync(stacks.DEFAULT_TOKEN_MS)))
        ours.append(measure(stacks.Mainstay(stacks.DEFAULT_TOKEN_MS)))
    rows = [row(what, theirs, ours) for what in ours[0]]
    table = "\n".join(["| | Corosync + Pacemaker | Mainstay | ratio |", "|---|---|---|---|", *rows])
    print(table)
    if args.write:
        stamp = "`bench/failover/footprint.py --repeat %d --write` measured these medians and ranges on %s." % (
            args.repeat, datetime.date.today().isoformat())
        document.publish("footprint", stamp, table)


if __name__ == "__main__":
    scenario.run(main)
