"""Breaks each rule of the leases in a copy of the C# code. The test that the table names must then fail."""
import argparse
import shutil
import sys
from fnmatch import fnmatchcase
from pathlib import Path

from . import MutantError
from .leases import MUTANTS
from .patches import Mutant, patch_files
from .scratch import Scratch

ROOT = Path(__file__).resolve().parents[2]


def select(patterns: list[str]) -> list[Mutant]:
    selected: list[Mutant] = []
    for pattern in patterns or ["*"]:
        matching = [mutant for mutant in MUTANTS if pattern == mutant.rule or fnmatchcase(mutant.name, pattern)]
        if not matching:
            raise MutantError(f"no mutant is named '{pattern}': eng/mutants/leases.py lists them")
        selected += matching
    return list(dict.fromkeys(selected))


def check_project(scratch: Scratch, project: str, mutants: list[Mutant]) -> list[bool]:
    own = [mutant for mutant in mutants if mutant.test.project == project]
    scratch.build(project)
    if not scratch.test([mutant.test for mutant in own], project).has_passed:
        raise MutantError(f"the tests do not pass without a mutant: see {scratch.log_of(project)}")
    return [check(scratch, mutant) for mutant in own]


def check(scratch: Scratch, mutant: Mutant) -> bool:
    outcome = scratch.test([mutant.test], mutant.name, mutant=mutant.name)
    is_caught = outcome.has_passed if mutant.simulated else outcome.has_failed_test
    if is_caught:
        origin = f" (ManagerMutation.{mutant.simulated})" if mutant.simulated else ""
        print(f"caught {mutant.name}{origin}: {mutant.test.method}", flush=True)
    else:
        reason = "its test passes" if outcome.has_passed else "its test has given no verdict"
        print(f"SURVIVED {mutant.name}: {reason}, see {scratch.log_of(mutant.name)}", flush=True)
    return is_caught


def main() -> int:
    parser = argparse.ArgumentParser(prog="eng/mutants.sh", description=__doc__)
    parser.add_argument("mutants", nargs="*", metavar="MUTANT", help="a name, or a pattern such as 'waives-*'")
    parser.add_argument("--folder", type=Path, default=ROOT / "artifacts/mutants",
                        help="the place of the copy and the logs; the default is artifacts/mutants")
    options = parser.parse_args()
    scratch = Scratch(options.folder.resolve())
    try:
        if shutil.which("dotnet") is None:
            raise MutantError("dotnet is missing: install the .NET SDK")
        mutants = select(options.mutants)
        scratch.copy(ROOT, patch_files(ROOT, MUTANTS))
        projects = sorted({mutant.test.project for mutant in mutants})
        results = [is_caught for project in projects for is_caught in check_project(scratch, project, mutants)]
    except MutantError as error:
        print(f"eng/mutants.sh: {error}", file=sys.stderr)
        return 1

    print(f"{results.count(True)} caught, {results.count(False)} survived")
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
