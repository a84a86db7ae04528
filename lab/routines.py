#!/usr/bin/env python3
"""Plays rolling work and drills under faults, or a rolling upgrade under a client. LAB_DIR names the lab."""
import time
from pathlib import Path
from typing import Callable

from labkit import Hardware, evidence, scenario
from scenarios.maintenance.cases import ON_THREE_NODES, WITH_ARBITER, forget_runs
from scenarios.maintenance.cluster import HOSTS, expect_whole, lab, make_n3_the_arbiter, set_up
from scenarios.maintenance.mixed import upgrade_with_failovers
from scenarios.maintenance.upgrade import upgrade


def play(cases: list[Callable[[], None]], nodes: list[str]) -> None:
    for case in cases:
        began = time.monotonic()
        print(f"\n-- {case.__name__}", flush=True)
        forget_runs()
        case()
        expect_whole(nodes)
        print(f"passed {case.__name__} in {time.monotonic() - began:.0f} s", flush=True)


def play_named(names: list[str]) -> None:
    play([case for case in ON_THREE_NODES if case.__name__ in names], HOSTS)
    with_arbiter = [case for case in WITH_ARBITER if case.__name__ in names]
    if with_arbiter:
        make_n3_the_arbiter()
        play(with_arbiter, ["n1", "n2"])


def play_upgrade(package: Path, has_failovers: bool) -> None:
    if has_failovers:
        upgrade_with_failovers(package)
        print("passed upgrade with failovers")
    else:
        print(f"passed upgrade: {upgrade(package)}")
    evidence.count(len(HOSTS), "upgraded nodes")


def main() -> None:
    names = [case.__name__ for case in ON_THREE_NODES + WITH_ARBITER]
    parser = scenario.make_parser(__doc__)
    scenario.add_package_argument(parser)
    choice = parser.add_mutually_exclusive_group()
    choice.add_argument("--upgrade-from", type=scenario.existing_path, help="play the upgrade from this package")
    choice.add_argument("--only", nargs="+", choices=names, help="play only these cases")
    parser.add_argument("--failovers", action="store_true", help="upgrade by hand, with power cuts between the nodes")
    arguments = parser.parse_args()
    if arguments.failovers and not arguments.upgrade_from:
        parser.error("--failovers needs --upgrade-from")
    package = scenario.find_package(arguments.package)

    # A short watchdog would reset healthy hosts on a busy machine.
    with scenario.running(lab, Hardware(watchdog_seconds=20), arguments.keep):
        set_up(arguments.upgrade_from or package)
        if arguments.upgrade_from:
            play_upgrade(package, arguments.failovers)
        else:
            # A failed case leaves the cluster in an unknown state, so no further case is played.
            play_named(arguments.only or names)


if __name__ == "__main__":
    scenario.run(main)
