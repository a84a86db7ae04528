#!/usr/bin/env python3
"""What a node of the failover benchmark costs while nothing happens, and how long its tools take, in both stacks in one run.

  bench/failover/footprint.py [--write]

Needs what failover.py needs. --write puts the table into docs/internals/benchmarks.md.
"""
import argparse
import os
import statistics
import sys
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.realpath(__file__)), ".."))
import document  # noqa: E402
import stacks  # noqa: E402
from stacks import bench  # noqa: E402

TOOLS = ("crm_attribute -N n1 -l reboot -n x -G -d none", "cibadmin -Q", "crm_mon -1")
IDLE_S, CALLS, ROUNDS = 30, 20, 5


def processor_ms(pids: list[int]) -> float:
    total = 0
    for pid in pids:
        with open("/proc/%d/stat" % pid) as file:
            total += sum(map(int, file.read().rsplit(")", 1)[1].split()[11:13]))
    return total * 1000 / os.sysconf("SC_CLK_TCK")


def resident_mib(pid: int) -> float:
    with open("/proc/%d/statm" % pid) as file:
        return int(file.read().split()[1]) * os.sysconf("SC_PAGE_SIZE") / 2**20


def call_ms(command: str) -> float:
    loop = "set -e; t=$(date +%%s%%N); for i in $(seq %d); do %s >/dev/null; done; echo $(($(date +%%s%%N) - t))" % (CALLS, command)
    return statistics.median(int(bench.on("n1", loop, check=True)) for _ in range(ROUNDS)) / CALLS / 1e6


def measure(stack: stacks.Corosync) -> dict[str, float]:
    try:
        stack.up()
        bench.wait_for("%s: everything active" % stack.name, stack.settled, 120, 0.5)
        daemons = [pid for node in stack.nodes for pid, name in bench.procs_of(node).items()
                   if name.startswith(("corosync", "pacemaker", "mainstay"))]
        before = processor_ms(daemons)
        time.sleep(IDLE_S)
        return {
            "daemons' processor time, ms per second and node": (processor_ms(daemons) - before) / IDLE_S / len(stack.nodes),
            "daemons' resident memory, MiB per node": sum(map(resident_mib, daemons)) / len(stack.nodes),
            **{"`%s`, ms" % tool: call_ms(tool) for tool in TOOLS},
        }
    finally:
        stack.down()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--write", action="store_true")
    args = parser.parse_args()
    theirs, ours = measure(stacks.Corosync(3000)), measure(stacks.Mainstay(3000))
    rows = ["| %s | %.1f | %.1f | %.2f |" % (what, theirs[what], ours[what], ours[what] / theirs[what]) for what in ours]
    table = "\n".join(["| | Corosync + Pacemaker | Mainstay | ratio |", "|---|---|---|---|", *rows])
    print(table)
    if args.write:
        document.publish("footprint", table)


if __name__ == "__main__":
    main()
