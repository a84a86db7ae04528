"""Checks the models in docs/internals/models. Each assertion must hold, and each mutant must break one."""
import argparse
import shutil
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from fnmatch import fnmatchcase
from pathlib import Path

from . import ModelError
from .cases import FOLDER, Case, Kind, find_models, parse_cases
from .search import search

ROOT = Path(__file__).resolve().parents[2]


def select(patterns: list[str], *, is_large: bool) -> list[Case]:
    cases = [case for model in find_models(ROOT) for case in parse_cases(model, model.read_text(encoding="utf-8"))]
    cases = [case for case in cases if (case.kind is Kind.LARGE) == is_large]
    selected: list[Case] = []
    for pattern in patterns or ["*"]:
        matching = [case for case in cases if pattern == case.model.stem or fnmatchcase(case.title, pattern)]
        if not matching:
            raise ModelError(f"no search is named '{pattern}': the first comment of each model in {FOLDER} lists them")
        selected += matching
    return list(dict.fromkeys(selected))


def check(case: Case) -> bool:
    started = time.monotonic()
    folder = ROOT / "artifacts/models" / case.title
    verdict = search(case, folder)
    seconds = time.monotonic() - started
    line = f"{case.kind.value} {case.title}: {verdict.text} ({verdict.states:,} states, {seconds:.0f} s)"
    print(f"passed {line}\n" if verdict.is_passed else f"FAILED {line}, see {folder}\n", end="", flush=True)
    return verdict.is_passed


def main() -> int:
    parser = argparse.ArgumentParser(prog="eng/spin.sh", description=__doc__)
    parser.add_argument("searches", nargs="*", metavar="SEARCH", help="a model, or a pattern such as 'terms/two-*'")
    parser.add_argument("--large", action="store_true", help="run the searches that are too long for CI instead")
    parser.add_argument("--jobs", type=int, help="searches side by side; the default is 2, and 1 with --large")
    options = parser.parse_args()
    try:
        if missing := [program for program in ("spin", "gcc") if shutil.which(program) is None]:
            raise ModelError(f"{missing[0]} is missing: apt-get install spin gcc libc6-dev")
        cases = select(options.searches, is_large=options.large)
        with ThreadPoolExecutor(max_workers=options.jobs or (1 if options.large else 2)) as pool:
            results = list(pool.map(check, cases))
    except ModelError as error:
        print(f"eng/spin.sh: {error}", file=sys.stderr)
        return 1

    # eng/acceptance.sh reads this summary like those of the other suites.
    print("Summary of the searches:")
    print(f"  failed: {results.count(False)}\n  succeeded: {results.count(True)}\n  skipped: 0")
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
