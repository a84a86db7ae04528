"""The areas of the repository, with the slow tests and the surveys of each."""
import configparser
from collections.abc import Iterable
from dataclasses import dataclass
from fnmatch import fnmatchcase
from pathlib import Path

from . import SelectionError

TABLE = "tests/areas.txt"
KEYS = ("paths", "tests", "surveys", "programs")


@dataclass(frozen=True)
class Area:
    name: str
    paths: tuple[str, ...]      # Patterns of files and folders.
    tests: tuple[str, ...]      # Patterns of the names in tests/parts.txt.
    surveys: tuple[str, ...]    # Patterns of the names in eng/acceptance/parts.txt.
    programs: tuple[str, ...]   # The programs that CI compiles to machine code for this area.

    def holds(self, path: str) -> bool:
        return any(is_below(path, pattern) for pattern in self.paths)

    def needs_survey(self, name: str) -> bool:
        return any(fnmatchcase(name, pattern) for pattern in self.surveys)


def is_below(path: str, pattern: str) -> bool:
    return fnmatchcase(path, pattern) or fnmatchcase(path, f"{pattern}/*")


def read_areas(root: Path) -> list[Area]:
    table = configparser.ConfigParser(interpolation=None)
    try:
        table.read_string((root / TABLE).read_text(encoding="utf-8"), source=TABLE)
    except configparser.Error as error:
        raise SelectionError(f"{error}: correct that line") from error

    areas = []
    for name in table.sections():
        if unknown := sorted(set(table[name]) - set(KEYS)):
            raise SelectionError(f"{TABLE}: the area {name} has the key '{unknown[0]}': use {', '.join(KEYS)}")
        paths, tests, surveys, programs = (tuple(table[name].get(key, "").split()) for key in KEYS)
        areas.append(Area(name, paths, tests, surveys, programs))
    return areas


def areas_of(areas: list[Area], paths: Iterable[str]) -> list[Area]:
    """The areas that hold one of the paths. A path may lie in several."""
    changed = list(paths)
    return [area for area in areas if any(area.holds(path) for path in changed)]


def innermost_with_tests(areas: list[Area], path: str) -> Area | None:
    """Only one area chooses the slow tests of a file: the one with the longest pattern that holds it."""
    candidates = [area for area in areas if area.tests]
    matches = [(len(pattern), area) for area in candidates for pattern in area.paths if is_below(path, pattern)]
    if not matches:
        return None
    return max(matches, key=lambda match: match[0])[1]
