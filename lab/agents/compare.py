#!/usr/bin/python3
"""Takes Debian's real agents through their life on Pacemaker and on Mainstay, and compares the two. See README.md."""
import argparse
import os
import sys
import time
from pathlib import Path

import recording
import report
from differences import compare
from hosts import REPOSITORY, Hosts
from life import Life
from reasons import reason_for

STACKS = ["pacemaker", "mainstay"]


def record(stack: str, work: Path, programs: Path, keep: bool) -> None:
    """Runs one stack. Its recording is replaced only by that of a run that reaches its end."""
    hosts = Hosts(work, stack)
    phases: list[recording.Phase] = []
    started = time.monotonic()
    hosts.down()
    try:
        hosts.up()
        if stack == "pacemaker":
            hosts.start_pacemaker()
        else:
            hosts.start_mainstay(programs)
        for phase in Life(hosts).phases():
            print(f"{stack}: {phase.name}: {len(phase.calls)} calls, {time.monotonic() - started:.0f} s", flush=True)
            phases.append(phase)
            recording.save(phases, work / f"{stack}.unfinished.json")
        os.replace(work / f"{stack}.unfinished.json", work / f"{stack}.json")
    finally:
        if not keep:
            hosts.down()


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--work", type=Path, default=Path("/srv/lab-agents"),
                        help="folder for the labs, packages and recordings (default: %(default)s)")
    parser.add_argument("--bin", type=Path, default=REPOSITORY / "artifacts/bin", help="folder of Mainstay's programs")
    parser.add_argument("--run", nargs="*", choices=STACKS, default=STACKS,
                        help="stacks to run (default: both); for the others, the last recording is used")
    parser.add_argument("--keep", action="store_true", help="leave the labs up")
    parser.add_argument("--write", action="store_true", help="write the tables into docs/internals/conformance.md")
    options = parser.parse_args()

    work = options.work.resolve()
    work.mkdir(parents=True, exist_ok=True)
    for stack in options.run:
        record(stack, work, options.bin.resolve(), options.keep)
    for stack in STACKS:
        if not (work / f"{stack}.json").exists():
            sys.exit(f"{work} has no recording of {stack}: make one with --run {stack}")

    pacemaker, mainstay = (recording.load(work / f"{stack}.json") for stack in STACKS)
    differences = list(compare(pacemaker, mainstay))
    unexplained = [difference for difference in differences if reason_for(difference) is None]
    tables = report.tables(mainstay, differences)
    print(tables)
    print(report.listing(unexplained))
    if options.write:
        report.write(REPOSITORY / "docs/internals/conformance.md", tables)
    return 1 if unexplained else 0


if __name__ == "__main__":
    sys.exit(main())
