"""The last result of each part. Each is a tracked file in the folder `evidence`."""
import json
import os
from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import TypedDict

from . import Refusal


class Step(TypedDict):
    name: str
    seconds: int
    has_passed: bool


@dataclass
class Result:
    has_passed: bool
    version: str
    commit: str                 # The commit from which the packages were built.
    packages: str               # The checksum of that build.
    tests_commit: str           # The commit that was checked out. It has the same product as the packages.
    date: str
    seconds: int
    hardware: str
    counts: dict[str, int]
    blocks: dict[str, str]
    failures: list[str]         # The cause of each earlier failure of the same product.
    steps: list[Step] = field(default_factory=list)


@dataclass(frozen=True)
class Results:
    folder: Path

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
