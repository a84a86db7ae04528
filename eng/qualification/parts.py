"""The list of acceptance parts."""
from dataclasses import dataclass
from enum import Enum
from pathlib import Path

from . import Refusal

DEFAULT_JOBS = 3


class Load(Enum):
    ALONE = "alone"
    SHARED = "shared"


@dataclass(frozen=True)
class Part:
    name: str
    minutes: int
    load: Load
    subject: str

    @property
    def limit_seconds(self) -> int:
        """A part that takes longer hangs. The limit leaves room for a slow machine, and for first downloads."""
        return 60 * (3 * self.minutes + 20)


def read_parts(root: Path) -> list[Part]:
    parts = []
    for line in (root / "eng/acceptance/parts.txt").read_text().splitlines():
        if line and not line.startswith("#"):
            name, minutes, load, subject, _ = (cell.strip() for cell in line.split("|"))
            parts.append(Part(name, int(minutes), Load(load), subject))
    return parts


def select(parts: list[Part], words: list[str]) -> list[Part]:
    """A word names one part, or else the parts that begin with it and a hyphen. No word means all."""
    chosen: list[Part] = []
    for word in words:
        found = [part for part in parts if part.name == word]
        found = found or [part for part in parts if part.name.startswith(f"{word}-")]
        if not found:
            raise Refusal(f"no part is named '{word}': see eng/acceptance/parts.txt")
        chosen += found
    return list(dict.fromkeys(chosen)) or parts


def expected_minutes(parts: list[Part]) -> int:
    """The length of a run that starts the parts in their order."""
    lanes = [0] * DEFAULT_JOBS
    for part in parts:
        lanes.sort()
        if part.load is Load.ALONE:
            lanes = [lanes[-1] + part.minutes] * DEFAULT_JOBS
        else:
            lanes[0] += part.minutes
    return max(lanes)
