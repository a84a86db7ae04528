#!/usr/bin/env python3
"""Qualifies a release: builds all packages once, runs the gates and the due surveys on them, and fills the manual.

The command can be stopped at any time. The next one goes on with the parts that have no result that counts.
Its exit code is 0 only if all selected parts have passed. docs/internals/releasing.md has the details.
"""
import argparse
import fcntl
import math
import signal
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from qualification import Refusal
from qualification.checkout import Build, Checkout
from qualification.pages import Pages, describe_verdict
from qualification.parts import DEFAULT_JOBS, Part, expected_minutes, read_parts, select
from qualification.results import Results
from qualification.runner import Runner, build_packages
from qualification.signals import STOP_SIGNALS
from qualification.standing import Standing, Standings, State
from selection import SelectionError


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("parts", nargs="*", metavar="PART",
                        help="'gates', 'surveys', names in eng/acceptance/parts.txt, or their starts")
    parser.add_argument("--jobs", type=int, default=DEFAULT_JOBS, help="shared parts side by side (%(default)s)")
    parser.add_argument("--minutes", type=float, default=math.inf, help="start only parts that should end in that time")
    parser.add_argument("--refresh", action="store_true", help="also run surveys whose earlier results still count")
    parser.add_argument("--rebuild", action="store_true", help="build the packages again if they lack later changes")
    modes = parser.add_mutually_exclusive_group()
    modes.add_argument("--status", action="store_true", help="only print the state of each part")
    modes.add_argument("--pages", action="store_true", help="only fill the manual")
    modes.add_argument("--again", metavar="CAUSE", help="run the named parts although they have failed, and note why")
    options = parser.parse_args()
    if options.again is not None and not (options.parts and options.again.strip()):
        parser.error("--again needs a sentence, and the names of the parts")
    if (options.status or options.pages) and (options.refresh or options.rebuild):
        parser.error("--status and --pages run nothing, so leave out --refresh and --rebuild")
    return options


@contextmanager
def locked(checkout: Checkout) -> Iterator[None]:
    checkout.work.mkdir(parents=True, exist_ok=True)
    with (checkout.work / "lock").open("w") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError as error:
            raise Refusal("another qualification runs in this checkout: wait for it, or stop it") from error
        yield


def find_due(parts: list[Part], standings: Standings, options: argparse.Namespace) -> dict[Part, Standing]:
    settled = {State.PASSED}
    if not options.refresh:
        settled.add(State.PASSED_EARLIER)
    if not options.again:
        settled.add(State.FAILED)
    return {part: standing for part in parts if (standing := standings.of(part)).state not in settled}


def run(checkout: Checkout, parts: list[Part], results: Results, options: argparse.Namespace) -> None:
    deadline = time.monotonic() + 60 * options.minutes
    build = checkout.find_build()
    due = find_due(parts, Standings(checkout, results, build), options)
    if not (due or options.rebuild):
        return
    if build is None or (options.rebuild and checkout.files_changed_since(build)):
        build = build_packages(checkout)
        due = find_due(parts, Standings(checkout, results, build), options)
    failures = {
        part.name: [*standing.result.failures, options.again]
        for part, standing in due.items() if standing.result and standing.state is State.FAILED}
    Runner(checkout, build, results, failures).run(list(due), options.jobs, deadline)


def describe_packages(checkout: Checkout, build: Build | None) -> None:
    if build is None:
        print("This checkout has no packages of the present sources.")
        return
    print(f"The packages of commit {build.commit[:8]} are in {build.package.parent}.")
    if changed := checkout.files_changed_since(build):
        print(f"They lack the later changes of {len(changed)} files, such as {changed[0]}. --rebuild adds them.")


def interrupt(_number: int, _frame: object) -> None:
    """Ends the run. Further signals must not cut the cleanup short, or parts would go on unseen."""
    for number in STOP_SIGNALS:
        signal.signal(number, signal.SIG_IGN)
    raise KeyboardInterrupt


def describe(part: Part, standing: Standing) -> str:
    origin = f"{standing.result.version} {standing.result.date}" if standing.result else ""
    cause = f" by {standing.changed_file}" if standing.changed_file else ""
    return f"{part.name:30} {part.kind.value:6} {origin:16} {standing.state.value}{cause}"


def report(standings: dict[Part, Standing], lists_all: bool) -> bool:
    for part, standing in standings.items():
        if lists_all or standing.state.has_failed:
            print(describe(part, standing))
    states = [standing.state for standing in standings.values()]
    if State.UNKNOWN_COMMIT in states:
        print("Some results do not count, because this clone lacks their commits: fetch those, or run the parts again.")
    rest = [part for part, standing in standings.items() if not standing.state.counts]
    if rest:
        print(f"The parts that have not passed should take {expected_minutes(rest)} min.")
    failed = sum(state.has_failed for state in states)
    print(f"{len(states) - len(rest)} passed, {failed} failed, {len(rest) - failed} not run")
    return not rest


def main() -> int:
    options = parse_arguments()
    checkout = Checkout(Path(__file__).resolve().parents[1])
    results = Results(checkout.root / "evidence")
    all_parts = read_parts(checkout.root)
    parts = select(all_parts, options.parts)
    if not (options.status or options.pages):
        checkout.require_committed()
        with locked(checkout):
            run(checkout, parts, results, options)

    build = checkout.find_build()
    standings = Standings(checkout, results, build)
    if not options.status:
        verdict = describe_verdict(checkout.version(), {part: standings.of(part) for part in all_parts})
        Pages(all_parts, results, verdict).write(checkout)
    describe_packages(checkout, build)
    return 0 if report({part: standings.of(part) for part in parts}, lists_all=options.status) else 1


if __name__ == "__main__":
    for stop_signal in STOP_SIGNALS:
        # nohup has asked for a signal to stay ignored.
        if signal.getsignal(stop_signal) is not signal.SIG_IGN:
            signal.signal(stop_signal, interrupt)
    try:
        sys.exit(main())
    except (Refusal, SelectionError) as refusal:
        sys.exit(f"eng/qualify.py: {refusal}")
    except KeyboardInterrupt:
        sys.exit("eng/qualify.py: the run is stopped, and the same command resumes it")
