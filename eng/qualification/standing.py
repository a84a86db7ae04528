"""Decides whether the last result of a part counts for the commit that is checked out."""
from dataclasses import dataclass
from enum import Enum
from functools import cache

from selection.areas import areas_of, read_areas

from .checkout import Build, Checkout
from .parts import Kind, Part
from .results import Result, Results


class State(Enum):
    PASSED = "passed"
    PASSED_EARLIER = "passed on earlier sources"
    FAILED = "FAILED"
    FAILED_EARLIER = "FAILED on earlier sources"
    OUTDATED = "outdated"
    OTHER_PACKAGES = "passed with other packages"
    UNKNOWN_COMMIT = "passed on a commit that this clone lacks"
    MISSING = "not run"

    @property
    def counts(self) -> bool:
        return self in (State.PASSED, State.PASSED_EARLIER)

    @property
    def has_failed(self) -> bool:
        return self in (State.FAILED, State.FAILED_EARLIER)


@dataclass(frozen=True)
class Standing:
    state: State
    result: Result | None = None
    changed_file: str | None = None     # One of the files that have outdated the result.


class Standings:
    def __init__(self, checkout: Checkout, results: Results, build: Build | None) -> None:
        self._results = results
        self._build = build
        self._areas = read_areas(checkout.root)
        self._changes_since = cache(checkout.changes_since)

    def of(self, part: Part) -> Standing:
        result = self._results.read(part.name)
        if result is None:
            return Standing(State.MISSING)

        # The packages can be older than the tests. A test that changed between the two must not outdate its own result.
        changes = self._changes_since(result.tests_commit)
        is_earlier = changes is None or bool(changes.of_product)
        if not result.has_passed:
            return Standing(State.FAILED_EARLIER if is_earlier else State.FAILED, result)
        if changes is None:
            return Standing(State.UNKNOWN_COMMIT, result)

        outdating = changes.of_product if part.kind is Kind.GATE else self._selecting(part, changes.for_surveys)
        if outdating:
            return Standing(State.OUTDATED, result, outdating[0])
        if part.runs_for_each_build and self._build and self._build.checksum != result.packages:
            return Standing(State.OTHER_PACKAGES, result)
        return Standing(State.PASSED_EARLIER if is_earlier else State.PASSED, result)

    def _selecting(self, survey: Part, paths: list[str]) -> list[str]:
        areas = [area for area in self._areas if area.needs_survey(survey.name)]
        return [path for path in paths if areas_of(areas, [path])]
