"""The results of the parts. Each is a tracked file in the folder `evidence`."""
import json
import os
from dataclasses import asdict, dataclass, field
from enum import Enum
from pathlib import Path

from . import Refusal


class State(Enum):
    PASSED = "passed"
    KEPT = "kept from other sources"
    FAILED = "FAILED"
    OUTDATED = "run only on other sources"
    MISSING = "not run"

    @property
    def counts(self) -> bool:
        return self in (State.PASSED, State.KEPT)


@dataclass
class Result:
    has_passed: bool
    sources: str
    commit: str                 # The commit from which the packages were built.
    packages: str               # The checksum of that build.
    tests_commit: str
    date: str
    seconds: int
    hardware: str
    counts: dict[str, int]
    blocks: dict[str, str]
    failures: list[str]         # The cause of each earlier failure on these sources.
    kept_for: dict[str, str] = field(default_factory=dict)      # Later sources, and why they cannot affect the part.


@dataclass(frozen=True)
class Results:
    folder: Path
    sources: str

    def read(self, part: str) -> Result | None:
        path = self.folder / f"{part}.json"
        if not path.exists():
            return None
        try:
            return Result(**json.loads(path.read_text(encoding="utf-8")))
        except (TypeError, ValueError) as error:
            raise Refusal(f"{path} is no result ({error}): restore it from git, or delete it") from error

    def write(self, part: str, result: Result) -> None:
        self.folder.mkdir(exist_ok=True)
        draft = self.folder / f"{part}.new"
        with draft.open("w", encoding="utf-8") as file:
            print(json.dumps(asdict(result), indent=2, ensure_ascii=False), file=file, flush=True)
            os.fsync(file.fileno())
        draft.replace(self.folder / f"{part}.json")

    def state(self, part: str) -> State:
        result = self.read(part)
        if result is None:
            return State.MISSING
        if result.sources == self.sources:
            return State.PASSED if result.has_passed else State.FAILED
        return State.KEPT if self.sources in result.kept_for else State.OUTDATED

    def valid(self, part: str) -> Result | None:
        return self.read(part) if self.state(part).counts else None

    def keep(self, parts: list[str], reason: str) -> None:
        """Lets results of earlier sources count for the present ones."""
        kept = {}
        for part in parts:
            result = self.read(part)
            if result is None or not result.has_passed or result.sources == self.sources:
                raise Refusal(f"{part} has no good result of other sources, so nothing was kept: leave it out")
            result.kept_for[self.sources] = reason
            kept[part] = result
        for part, result in kept.items():
            self.write(part, result)
