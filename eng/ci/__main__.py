"""Everything that a commit must pass. It needs root on Debian, and installs what the tests need.

The run builds with all analyzers, checks formatting and scripts, and runs the README's demo and test command.
It then builds a package with native daemons, and runs the slow tests that tests/areas.txt chooses for the changes.
Its last line is "N passed, N failed, N skipped". artifacts/ci has the logs, and result.json with the time of each step.
"""
import argparse
import shutil
import signal
import sys
from pathlib import Path

from selection import SelectionError
from selection.areas import read_areas
from selection.baseline import Baseline, History, Source, default_record
from selection.parts import read_parts
from selection.plan import make_plan

from .reports import Outcome
from .run import Run
from .steps import Steps
from .summary import Summary

# No plan is that long, so a step that still runs then has hung.
LIMIT_SECONDS = 75 * 60


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        prog=".ci/run", description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--since", metavar="COMMIT", help="test the changes since this commit, which has passed")
    parser.add_argument("--no-fill", action="store_true", help="do not fill the remaining time with other slow tests")
    parser.add_argument("--plan", action="store_true", help="only print what would run on two slow processors")
    return parser.parse_args()


def describe(baseline: Baseline, changed: list[str]) -> str:
    if baseline.commit is None:
        return "All files count as changed, because this clone has no commit that is known to have passed."
    reason = f"That commit is the baseline, because {baseline.source.value}."
    return f"Changed files since {baseline.commit[:8]}: {len(changed)}. {reason}"


def main() -> int:
    options = parse_arguments()
    root = Path(__file__).resolve().parents[2]
    history = History(root, default_record())
    head = history.head()
    was_committed = history.is_committed()
    baseline = history.find_baseline(options.since)
    changed = history.changed_files(baseline)
    plan = make_plan(read_parts(root), read_areas(root), changed, baseline.owed)
    seed = None if options.no_fill else head
    print(describe(baseline, changed))
    print(plan.describe(), flush=True)
    if options.plan:
        print(plan.choose(plan.preparation_seconds, seed).describe())
        return 0

    folder = root / "artifacts/ci"
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    steps = Steps(root, folder, LIMIT_SECONDS)
    left_out = Run(root, steps, plan).execute(seed)
    summary = Summary(steps.results, steps.elapsed(), [part.name for part in left_out])
    summary.write(folder / "result.json")
    has_passed = summary.count(Outcome.FAILED) == 0

    # The commit of --since may not have passed, and a later run must not build on that.
    if has_passed and was_committed and baseline.source is not Source.OPTION:
        try:
            history.record_pass(head, summary.left_out)
        except OSError as error:
            print(f"The next run will not know that this commit has passed: {error}")
    print(f"\n{summary.text()}")
    return 0 if has_passed else 1


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    signal.signal(signal.SIGHUP, signal.default_int_handler)
    try:
        sys.exit(main())
    except SelectionError as refusal:
        sys.exit(f".ci/run: {refusal}")
    except KeyboardInterrupt:
        sys.exit(".ci/run: the run is stopped")
