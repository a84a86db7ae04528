#!/usr/bin/env python3
"""Compares fencing by watchdog alone: the package's default cluster, and Pacemaker with sbd.

All hosts have a watchdog of 5 s. The script needs root. Its parts are:

  power    The active node loses power. When does another node have its address?
  hang     The same, but the active node is cut off while its manager hangs.
  outage   Which is the longest outage of the whole network that a busy node survives without a reset?
  silence  How long is Mainstay's ring silent under faults that leave a majority? This part runs only on request.

"power" and "outage" run on all shapes. The other parts have three nodes. The run fails if a survivor is reset, or if
two hosts of Mainstay have the address.
"""
import argparse
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2] / "lab"))
from labkit import evidence, expect, scenario  # noqa: E402
from watchdogs import tables  # noqa: E402
from watchdogs.clusters import SHAPES, TOLERANCE, Mainstay, Pacemaker, Stack  # noqa: E402
from watchdogs.runs import PARTS, Run  # noqa: E402

STACKS = (Pacemaker.name, Mainstay.name)


def positive(text: str) -> int:
    if not text.isdecimal() or int(text) == 0:
        raise argparse.ArgumentTypeError(f"'{text}' is not a whole number above 0")
    return int(text)


def parse_options() -> argparse.Namespace:
    parser = scenario.make_parser(__doc__)
    scenario.add_package_argument(parser)
    parser.add_argument("--labs", default="/srv/lab-watchdog", help="the start of the labs' names (%(default)s)")
    parser.add_argument("--repeat", type=positive, default=5,
                        help="the faults of each row, and the searches for the longest outage (%(default)s)")
    parser.add_argument("--parts", nargs="+", choices=PARTS, default=["power", "hang", "outage"],
                        help="the parts to run (all but silence)")
    parser.add_argument("--shapes", nargs="+", choices=SHAPES, default=list(SHAPES), help="the clusters to build (all)")
    parser.add_argument("--stack", choices=STACKS, help="run only this stack")
    parser.add_argument("--tolerance", type=positive, metavar="SECONDS",
                        help=f"set Mainstay's {TOLERANCE}, which switches leases on (as the set-up leaves it)")
    parser.add_argument("--device-timeout", type=positive, metavar="MS",
                        help="set Mainstay's quorum.device.timeout (its default)")
    parser.add_argument("--device-sync-timeout", type=positive, metavar="MS",
                        help="set Mainstay's quorum.device.sync_timeout (its default)")
    parser.add_argument("--parallel", type=positive, default=4, metavar="LABS",
                        help="the labs that run at the same time (%(default)s)")
    return parser.parse_args()


def device_options(options: argparse.Namespace) -> str:
    timeouts = {"timeout": options.device_timeout, "sync_timeout": options.device_sync_timeout}
    return " ".join(f"{name}={value}" for name, value in timeouts.items() if value is not None)


def choose_stacks(options: argparse.Namespace) -> list[Stack]:
    stacks: list[Stack] = []
    if options.stack != Mainstay.name:
        stacks.append(Pacemaker())
    if options.stack != Pacemaker.name:
        stacks.append(Mainstay(scenario.find_package(options.package), options.tolerance, device_options(options)))
    return stacks


def main() -> None:
    options = parse_options()
    run = Run(options.labs, options.repeat, options.keep)
    run.play(choose_stacks(options), options.parts, options.shapes, options.parallel)
    results = tables.describe(run)
    print(*results, sep="\n\n", flush=True)
    expect(not run.failures, "\n".join(run.failures))
    evidence.publish("figures", *results)
    evidence.count(run.measurements, "measurements")


if __name__ == "__main__":
    scenario.run(main)
