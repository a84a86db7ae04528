"""The parts into which the slow tests are divided, and the time that a set of them takes."""
import os
import subprocess
from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass
from fnmatch import fnmatchcase
from pathlib import Path, PurePosixPath

from . import SelectionError

TABLE = "tests/parts.txt"

# The kinds of parts, with their suite of eng/test.sh and the number of their tests that run side by side.
# Mainstay.Lab.Tests/LabLoad.cs sets the numbers of the labs.
KINDS = {
    "recorded": ("recorded", 1),
    "host": ("host", 1),
    "long": ("long", 1),
    "models": ("models", 1),
    "browser": ("browser", 1),
    "busy": ("lab", 3),
    "quiet": ("lab", 6),
    "alone": ("lab", 1),
}
SUITES = tuple(dict.fromkeys(suite for suite, _ in KINDS.values()))

# These tests play the files in Mainstay.Lab.Tests/Hosts/Scripts.
SCRIPT_METHOD = "What_an_administrator_types_has_its_effect"


@dataclass(frozen=True)
class Part:
    name: str
    kind: str
    seconds: int                # The sum of its tests' times.
    longest: int                # The time of its longest test.
    project: str | None         # None means all projects of its suite.
    methods: tuple[str, ...]    # Patterns of full method names, as xUnit takes them.
    scripts: tuple[str, ...]

    @property
    def suite(self) -> str:
        return KINDS[self.kind][0]

    def holds(self, method: str) -> bool:
        is_whole = not (self.methods or self.scripts)
        return is_whole or any(fnmatchcase(method, pattern) for pattern in self.methods)

    def has_source(self, path: str) -> bool:
        """Whether the file is one of the scripts or classes that the part names."""
        file = PurePosixPath(path)
        if not file.is_relative_to(f"tests/{self.project}"):
            return False
        test_class = file.name.partition(".")[0]
        return file.name in self.scripts or any(pattern.startswith(f"*.{test_class}.") for pattern in self.methods)


@dataclass(frozen=True)
class Batch:
    """Parts that one call of eng/test.sh runs together, so that their labs run side by side."""
    suite: str
    project: str | None
    parts: tuple[Part, ...]

    @property
    def title(self) -> str:
        return f"suite {self.suite}, {self.project}" if self.project else f"suite {self.suite}"

    def command(self, *, builds: bool) -> list[str]:
        methods = [method for part in self.parts for method in part.methods]
        players = {"ReferenceHostTests" if name.startswith("real-") else "HostScriptTests" for name in self._scripts()}
        methods += [f"*.{player}.{SCRIPT_METHOD}" for player in sorted(players)]
        command = ["bash", "eng/test.sh"]
        if not builds:
            command.append("--no-build")
        if self.project:
            command += ["--project", self.project]
        command.append(self.suite)
        if all(part.methods or part.scripts for part in self.parts):
            command += ["--filter-method", *methods]
        return command

    def environment(self) -> dict[str, str]:
        return {"MAINSTAY_SCRIPTS": " ".join(self._scripts())} if self._scripts() else {}

    def run(self, root: Path, *, builds: bool) -> bool:
        environment = os.environ | self.environment()
        return subprocess.run(self.command(builds=builds), cwd=root, env=environment).returncode == 0

    def _scripts(self) -> list[str]:
        return [script for part in self.parts for script in part.scripts]


def read_parts(root: Path) -> list[Part]:
    text = (root / TABLE).read_text(encoding="utf-8")
    parts: list[Part] = []
    for row in text.replace("\\\n", " ").splitlines():
        if not row.strip() or row.startswith("#"):
            continue
        part = _parse_row(row)
        if any(known.name == part.name for known in parts) or part.name in SUITES:
            raise SelectionError(f"{TABLE}: the name {part.name} is taken by a suite or another part: rename it")
        parts.append(part)
    return parts


def _parse_row(row: str) -> Part:
    try:
        name, kind, seconds, longest, project, tests = (cell.strip() for cell in row.split("|"))
        times = int(seconds), int(longest)
    except ValueError as error:
        raise SelectionError(f"{TABLE}: cannot read '{row}': give it the six cells that the heading names") from error
    if kind not in KINDS:
        raise SelectionError(f"{TABLE}: the part {name} has the kind '{kind}': use one of {', '.join(KINDS)}")
    words = [] if tests == "*" else tests.split()
    scripts = tuple(word for word in words if word.endswith(".txt"))
    methods = tuple(_method_pattern(word) for word in words if word not in scripts)
    return Part(name, kind, *times, None if project == "*" else f"Mainstay.{project}.Tests", methods, scripts)


def _method_pattern(word: str) -> str:
    """The table has CLASS or CLASS.START, where START is the beginning of a method's name."""
    return f"*.{word}*" if "." in word else f"*.{word}.*"


def find_parts(parts: list[Part], patterns: Iterable[str]) -> list[Part]:
    """The parts that match the patterns, in the order of the patterns."""
    found: list[Part] = []
    for pattern in patterns:
        matching = [part for part in parts if fnmatchcase(part.name, pattern)]
        if not matching:
            raise SelectionError(f"no suite or part is named '{pattern}': {TABLE} lists the parts")
        found += matching
    return list(dict.fromkeys(found))


def in_batches(parts: Iterable[Part]) -> list[Batch]:
    grouped: dict[tuple[str, str | None], list[Part]] = defaultdict(list)
    for part in sorted(parts, key=lambda part: SUITES.index(part.suite)):
        grouped[part.suite, part.project].append(part)
    return [Batch(suite, project, tuple(members)) for (suite, project), members in grouped.items()]


def expected_seconds(parts: Iterable[Part]) -> int:
    """Kinds run one after the other. Labs of one kind share their lanes, and the last one to start runs on alone."""
    by_kind: dict[str, list[Part]] = defaultdict(list)
    for part in parts:
        by_kind[part.kind].append(part)

    total = 0.0
    for kind, members in by_kind.items():
        lanes = KINDS[kind][1]
        work = sum(part.seconds for part in members)
        longest = max(part.longest for part in members)
        total += longest + (work - longest) / lanes
    return round(total)
