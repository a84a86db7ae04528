"""The list of acceptance parts."""
from dataclasses import dataclass
from enum import Enum
from pathlib import Path

from . import Refusal

DEFAULT_JOBS = 3
LIST = "eng/acceptance/parts.txt"


class Kind(Enum):
    GATE = "gate"
    SURVEY = "survey"

    @property
    def plural(self) -> str:
        return f"{self.value}s"


class Load(Enum):
    ALONE = "alone"
    SHARED = "shared"


@dataclass(frozen=True)
class Part:
    name: str
    kind: Kind
    minutes: int
    load: Load
    subject: str
    description: str

    @property
    def limit_seconds(self) -> int:
        """A part that takes longer hangs. The limit leaves room for a slow machine, and for first downloads."""
        return 60 * (3 * self.minutes + 20)

    @property
    def runs_for_each_build(self) -> bool:
        """Any build can give a broken file, so the published files themselves must have been checked and installed."""
        return self.kind is Kind.GATE and self.subject == "packages"


def read_parts(root: Path) -> list[Part]:
    parts = []
    for number, line in enumerate((root / LIST).read_text().splitlines(), start=1):
        if not line or line.startswith("#"):
            continue
        try:
            name, kind, minutes, load, subject, description = (cell.strip() for cell in line.split("|"))
            parts.append(Part(name, Kind(kind), int(minutes), Load(load), subject, description))
        except ValueError as error:
            raise Refusal(f"{LIST}, line {number}: {error}: write the columns that the file's head names") from error
    return parts


def select(parts: list[Part], words: list[str]) -> list[Part]:
    """A word names one part or a kind, or else the parts that begin with it and a hyphen. No word means all."""
    chosen: list[Part] = []
    for word in words:
        found = [part for part in parts if word in (part.name, part.kind.plural)]
        found = found or [part for part in parts if part.name.startswith(f"{word}-")]
        if not found:
            raise Refusal(f"no part is named '{word}': see {LIST}")
        chosen += found
    return list(dict.fromkeys(chosen)) or parts


def expected_minutes(parts: list[Part]) -> int:
    """The length of a run that starts the parts in their order."""
    lanes = [0] * DEFAULT_JOBS
    for part in parts:
        lanes.sort()
        if part.load is Load.ALONE:
            lanes = [max(lanes) + part.minutes] * DEFAULT_JOBS
        else:
            lanes[0] += part.minutes
    return max(lanes)


def has_room(part: Part, running: list[Part], jobs: int) -> bool:
    if not running:
        return True
    return len(running) < jobs and all(other.load is Load.SHARED for other in [part, *running])
