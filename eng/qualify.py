#!/usr/bin/env python3
"""Qualifies a release: builds all packages once, runs the acceptance parts against them, and fills the manual.

The command can be stopped at any time. The next one goes on with the parts that have no result for the present sources.
Its exit code is 0 only if all selected parts have passed. docs/internals/releasing.md has the details.
"""
import argparse
import fcntl
import math
import signal
import sys
import time
from pathlib import Path

from qualification import Refusal
from qualification.checkout import Checkout
from qualification.pages import Pages
from qualification.parts import DEFAULT_JOBS, Part, expected_minutes, read_parts, select
from qualification.results import Results, State
from qualification.runner import Runner, build_once
from qualification.signals import STOP_SIGNALS


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("parts", nargs="*", metavar="PART", help="names in eng/acceptance/parts.txt, or their starts")
    parser.add_argument("--jobs", type=int, default=DEFAULT_JOBS, help="shared parts side by side (%(default)s)")
    parser.add_argument("--minutes", type=float, default=math.inf, help="start only parts that should end in that time")
    modes = parser.add_mutually_exclusive_group()
    modes.add_argument("--status", action="store_true", help="only print the state of each part")
    modes.add_argument("--pages", action="store_true", help="only fill the manual")
    modes.add_argument("--again", metavar="CAUSE", help="run the named parts although they have failed, and note why")
    modes.add_argument("--keep", metavar="REASON", help="let the named parts' results of earlier sources count")
    options = parser.parse_args()
    for sentence in (options.again, options.keep):
        if sentence is not None and not (options.parts and sentence.strip()):
            parser.error("--again and --keep need a sentence, and the names of the parts")
    return options


def run(checkout: Checkout, parts: list[Part], results: Results, options: argparse.Namespace) -> None:
    deadline = time.monotonic() + 60 * options.minutes
    due = {State.MISSING, State.OUTDATED}
    if options.again:
        due.add(State.FAILED)
    waiting = [part for part in parts if results.state(part.name) in due]
    if not waiting:
        return
    checkout.work.mkdir(parents=True, exist_ok=True)
    with (checkout.work / "lock").open("w") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError as error:
            raise Refusal("another qualification runs in this checkout: wait for it, or stop it") from error
        Runner(checkout, build_once(checkout), results, options.again or "").run(waiting, options.jobs, deadline)


def describe_packages(checkout: Checkout) -> None:
    build = checkout.find_build()
    if build is None:
        print("This checkout has no packages of the present sources.")
        return
    print(f"The packages of commit {build.commit[:8]} are in {build.package.parent}.")
    if changed := checkout.pages_changed_since(build):
        print(f"They lack the later changes of {len(changed)} pages, such as {changed[0]}.")


def interrupt(_number: int, _frame: object) -> None:
    """Ends the run. Further signals must not cut the cleanup short, or parts would go on unseen."""
    for number in STOP_SIGNALS:
        signal.signal(number, signal.SIG_IGN)
    raise KeyboardInterrupt


def report(parts: list[Part], results: Results, lists_all: bool) -> bool:
    states = {part: results.state(part.name) for part in parts}
    for part, state in states.items():
        if lists_all or state is State.FAILED:
            kept = results.read(part.name) if state is State.KEPT else None
            origin = f" (commit {kept.commit[:8]})" if kept else ""
            print(f"{part.name:34} {state.value}{origin}")
    rest = [part for part, state in states.items() if not state.counts]
    if rest:
        print(f"The parts that have not passed should take {expected_minutes(rest)} min.")
    failed = list(states.values()).count(State.FAILED)
    print(f"{len(parts) - len(rest)} passed, {failed} failed, {len(rest) - failed} not run")
    return not rest


def main() -> int:
    options = parse_arguments()
    checkout = Checkout(Path(__file__).resolve().parents[1])
    results = Results(checkout.root / "evidence", checkout.sources())
    parts = select(read_parts(checkout.root), options.parts)
    if not (options.status or options.pages):
        checkout.require_committed()
        if options.keep:
            results.keep([part.name for part in parts], options.keep)
        else:
            run(checkout, parts, results, options)
    if not options.status:
        Pages(read_parts(checkout.root), results).write(checkout)
    describe_packages(checkout)
    return 0 if report(parts, results, lists_all=options.status) else 1


if __name__ == "__main__":
    for stop_signal in STOP_SIGNALS:
        # nohup has asked for a signal to stay ignored.
        if signal.getsignal(stop_signal) is not signal.SIG_IGN:
            signal.signal(stop_signal, interrupt)
    try:
        sys.exit(main())
    except Refusal as refusal:
        sys.exit(f"eng/qualify.py: {refusal}")
    except KeyboardInterrupt:
        sys.exit("eng/qualify.py: the run is stopped, and the same command resumes it")
