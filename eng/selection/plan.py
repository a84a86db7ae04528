"""Decides which slow parts a run of CI has time for. It reads no clock and no file."""
import hashlib
import sys
from collections.abc import Collection
from dataclasses import dataclass, replace
from itertools import zip_longest

from . import SelectionError
from .areas import TABLE, Area, innermost_with_tests
from .parts import Batch, Part, expected_seconds, find_parts, in_batches

# Every run has the parts of this area.
FIXED_AREA = "always"

# All times are those of two processors of a Xeon at 2 GHz.
# This one is the time of a run before its first slow part, on a machine that still lacks the Debian packages.
PREPARATION_SECONDS = 20 * 60

# These programs stay assemblies unless an area asks for machine code, which takes this much longer.
OPTIONAL_PROGRAMS = {"Web": 130, "Simulator": 70}

# A plan leaves two of the 35 minutes for estimates that are too low.
ONE_AREA_SECONDS = 33 * 60
FURTHER_AREA_SECONDS = 5 * 60
MOST_SECONDS = 55 * 60

# A batch that takes three times this estimate still ends before the run takes it for hung.
BATCH_SECONDS = 8 * 60


@dataclass(frozen=True)
class Stage:
    parts: list[Part]       # The most important one comes first.
    until: int              # No part begins that should end after this second of the run.

    def next_batch(self, settled: Collection[Part], elapsed: int) -> Batch | None:
        waiting = [part for part in self.parts if part not in settled]
        batches = in_batches(_fitting([], waiting, self.until - elapsed))
        if not batches:
            return None
        parts = _fitting([], list(batches[0].parts), BATCH_SECONDS)
        return replace(batches[0], parts=tuple(parts) or batches[0].parts[:1])


@dataclass(frozen=True)
class Choice:
    selected: list[Part]    # The fixed parts, and those of the changed areas that fit.
    fill: list[Part]
    left_out: list[Part]    # The parts of the changed areas that do not fit.

    def describe(self) -> str:
        minutes = expected_seconds(self.selected + self.fill) / 60
        lines = [
            f"Slow parts, fixed or chosen by the changes: {_names(self.selected)}",
            f"Slow parts that fill the remaining time: {_names(self.fill)}",
            f"They should take {minutes:.0f} min."]
        if self.left_out:
            lines.append(f"These do not fit, so run them yourself: eng/test.sh {_names(self.left_out)}")
        return "\n".join(lines)


@dataclass(frozen=True)
class Plan:
    parts: list[Part]
    fixed: Area
    changed: list[Area]
    edited: list[Part]      # The parts whose own tests have changed.
    owed: list[Part]        # The parts that the last run has left out.

    @property
    def limit_seconds(self) -> int:
        further_areas = max(0, len(self.changed) - 1)
        return min(ONE_AREA_SECONDS + further_areas * FURTHER_AREA_SECONDS, MOST_SECONDS)

    @property
    def assemblies(self) -> list[str]:
        """The programs that are not compiled to machine code."""
        native = {program for area in self.changed for program in area.programs}
        return [program for program in OPTIONAL_PROGRAMS if program not in native]

    @property
    def preparation_seconds(self) -> int:
        further = [seconds for program, seconds in OPTIONAL_PROGRAMS.items() if program not in self.assemblies]
        return PREPARATION_SECONDS + sum(further)

    def describe(self) -> str:
        areas = " ".join(area.name for area in self.changed) or "none"
        assemblies = " ".join(self.assemblies) or "none"
        return f"Changed areas with slow tests: {areas}\nPrograms that run from their assemblies: {assemblies}"

    def choose(self, elapsed: int, seed: str | None) -> Choice:
        """Chooses the parts after a preparation that took `elapsed` seconds. Without a seed, nothing fills the rest."""
        selected = find_parts(self.parts, self.fixed.tests)
        # A slow machine still runs the tests of the change, as long as the whole run stays within the largest limit.
        room = self.limit_seconds - min(elapsed, self.preparation_seconds)
        room = min(room, MOST_SECONDS - elapsed)
        wanted = [part for part in self._wanted() if part not in selected]
        selected += _fitting(selected, wanted, room)
        left_out = [part for part in wanted if part not in selected]

        others = [] if seed is None else _shuffled([part for part in self.parts if part not in selected], seed)
        fill = _fitting(selected, others, ONE_AREA_SECONDS - elapsed)
        return Choice(selected, fill, left_out)

    def stages(self, choice: Choice) -> list[Stage]:
        """The order of importance. If the estimates are too low, the last stages lose their parts first."""
        fixed = find_parts(self.parts, self.fixed.tests)
        wanted = [part for part in choice.selected if part not in fixed]
        return [Stage(fixed, sys.maxsize), Stage(wanted, MOST_SECONDS), Stage(choice.fill, ONE_AREA_SECONDS)]

    def _wanted(self) -> list[Part]:
        """Each area names its most important parts first, so the areas take turns."""
        lists = [find_parts(self.parts, area.tests) for area in self.changed]
        in_turns = [part for turn in zip_longest(*lists) for part in turn if part is not None]
        return list(dict.fromkeys([*self.edited, *in_turns, *self.owed]))


def make_plan(parts: list[Part], areas: list[Area], changed_files: list[str], owed: Collection[str] = ()) -> Plan:
    fixed = next((area for area in areas if area.name == FIXED_AREA), None)
    if fixed is None:
        raise SelectionError(f"{TABLE} has no area '{FIXED_AREA}': add it, with the parts that every run needs")
    changed = {innermost_with_tests(areas, path) for path in changed_files}
    edited = [part for part in parts if any(part.has_source(path) for path in changed_files)]
    owed_parts = [part for part in parts if part.name in owed]
    return Plan(parts, fixed, [area for area in areas if area in changed], edited, owed_parts)


def _names(parts: list[Part]) -> str:
    return " ".join(part.name for part in parts) or "none"


def _fitting(chosen: list[Part], candidates: list[Part], room: int) -> list[Part]:
    added: list[Part] = []
    for part in candidates:
        if expected_seconds([*chosen, *added, part]) <= room:
            added.append(part)
    return added


def _shuffled(parts: list[Part], seed: str) -> list[Part]:
    return sorted(parts, key=lambda part: hashlib.sha256(f"{seed} {part.name}".encode()).digest())
