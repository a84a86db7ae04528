"""Fails if a slow test belongs to no part, or if a part names a test that does not exist.

It asks the test programs for their tests, so Mainstay.slnx and eng/Extras.slnx must be built.
"""
import json
import re
import subprocess
import sys
from dataclasses import dataclass
from fnmatch import fnmatchcase
from pathlib import Path

from .parts import SCRIPT_METHOD, TABLE, Part, read_parts

SCRIPTS = "tests/Mainstay.Lab.Tests/Hosts/Scripts"
EXPLICIT = re.compile(r"\bExplicit = true\)\].*?\bpublic [\w ]+ (\w+)\(", re.DOTALL)

# All tests of these projects belong to one suite. In other projects, the attribute [Suite] marks the slow tests.
OWN_PROJECTS = {
    "Mainstay.Conformance.Tests": "recorded",
    "Mainstay.Browser.Tests": "browser",
    "Mainstay.Lab.Tests": "lab",
}


@dataclass(frozen=True)
class SlowTest:
    suite: str
    project: str
    method: str


def list_slow_tests(root: Path) -> list[SlowTest]:
    tests = []
    for folder in sorted(root.glob("tests/*.Tests")):
        project = folder.name
        program = root / "artifacts/build/bin" / project / "debug" / project
        listing = json.loads(subprocess.check_output([program, "--list-tests", "json"]))
        for test in listing["tests"]:
            marked = [trait["value"].lower() for trait in test.get("traits", []) if trait["key"] == "Suite"]
            suites = [OWN_PROJECTS[project]] if project in OWN_PROJECTS else marked
            method = "{namespace}.{typeName}.{methodName}".format(**test["type"])
            tests += [SlowTest(suite, project, method) for suite in suites]
    return list(dict.fromkeys(tests))


def find_explicit_tests(root: Path) -> list[tuple[str, str]]:
    """The class and method of each test that runs only when it is asked for."""
    files = sorted(root.glob("tests/**/*.cs"))
    return [(file.stem, method) for file in files for method in EXPLICIT.findall(file.read_text(encoding="utf-8"))]


def find_problems(parts: list[Part], tests: list[SlowTest], scripts: list[str]) -> list[str]:
    problems = []
    for test in tests:
        owners = [part for part in parts if _covers(part, test) and part.holds(test.method)]
        if not test.method.endswith(f".{SCRIPT_METHOD}"):
            problems += _unless_one_owner(test.method, owners)
    for script in scripts:
        problems += _unless_one_owner(script, [part for part in parts if script in part.scripts])

    for part in parts:
        methods = [test.method for test in tests if _covers(part, test)]
        unknown = [pattern for pattern in part.methods if not any(fnmatchcase(method, pattern) for method in methods)]
        unknown += [script for script in part.scripts if script not in scripts]
        problems += [f"the part {part.name} names {name}, which does not exist: remove it" for name in unknown]
        # The suite "models" has searches of eng/spin.sh instead of test methods.
        if not methods and part.suite != "models":
            problems.append(f"the part {part.name} has no test: remove it, or correct its kind and project")
    return problems


def _covers(part: Part, test: SlowTest) -> bool:
    return part.suite == test.suite and part.project in (None, test.project)


def _unless_one_owner(name: str, owners: list[Part]) -> list[str]:
    if not owners:
        return [f"{name} belongs to no part: add it to one"]
    if len(owners) > 1:
        return [f"{name} belongs to {' and '.join(part.name for part in owners)}: leave it in one"]
    return []


def main() -> int:
    root = Path(__file__).resolve().parents[2]
    # No suite runs an explicit test. test_tables.py checks that a part of eng/acceptance.sh does.
    explicit = {method for _, method in find_explicit_tests(root)}
    tests = [test for test in list_slow_tests(root) if test.method.rpartition(".")[2] not in explicit]
    scripts = sorted(script.name for script in (root / SCRIPTS).glob("*.txt"))
    problems = find_problems(read_parts(root), tests, scripts)
    for problem in problems:
        print(f"{TABLE}: {problem}")
    print(f"checked {len(tests)} slow test methods and {len(scripts)} scripts")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
