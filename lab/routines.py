#!/usr/bin/env python3
"""Plays rolling work and drills under faults, or a rolling upgrade under a client. LAB_DIR names the lab."""
import argparse
import sys
import time
from pathlib import Path
from typing import Callable

from chaos.hosts import lab, shell
from foresight.cluster import CaseFailure
from upkeep.cases import ON_THREE_NODES, WITH_ARBITER, forget_runs
from upkeep.cluster import HOSTS, ROLLING, expect_whole, make_n3_the_arbiter, set_up
from upkeep.upgrade import upgrade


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


def print_evidence() -> None:
    for host in HOSTS:
        result = shell(host, f"{ROLLING} status 2>&1 | head; crm_mon -1; journalctl -n 30 -u 'mainstay-*'")
        print(f"-- {host}\n{result.output}{result.errors}")
    print(lab("events").output)


def main() -> int:
    names = [case.__name__ for case in ON_THREE_NODES + WITH_ARBITER]
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--package", type=Path, required=True, help="the Debian package")
    choice = parser.add_mutually_exclusive_group()
    choice.add_argument("--upgrade-from", type=Path, help="play the upgrade from this earlier package")
    choice.add_argument("--only", nargs="+", choices=names, help="play only these cases")
    arguments = parser.parse_args()
    for package in (arguments.package, arguments.upgrade_from):
        if package is not None and not package.is_file():
            parser.error(f"the package {package} does not exist")

    # A short watchdog would reset healthy hosts on a busy machine.
    booted = lab("up", "3", "--init", "systemd", "--watchdog", "20")
    if not booted.succeeded:
        sys.exit(f"the lab did not start: {booted.errors}")
    try:
        set_up((arguments.upgrade_from or arguments.package).resolve())
        if arguments.upgrade_from:
            print(f"passed upgrade: {upgrade(arguments.package.resolve())}")
        else:
            play_named(arguments.only or names)
    except CaseFailure as failure:
        # A failed case leaves the cluster in an unknown state, so no further case is played.
        print_evidence()
        print(f"FAILED: {failure}")
        return 1
    finally:
        lab("down")
    return 0


if __name__ == "__main__":
    sys.exit(main())
