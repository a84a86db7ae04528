"""The list of acceptance parts."""
from dataclasses import dataclass
from enum import Enum
from pathlib import Path

from . import Refusal

DEFAULT_JOBS = 3


class Load(Enum):
    ALONE = "alone"
    SHARED = "shared"
    BACKGROUND = "background"   # It only computes, so it can use the processor time that the shared parts leave.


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
    background = 0
    for part in parts:
        lanes.sort()
        if part.load is Load.ALONE:
            background = max(background, *lanes) + part.minutes
            lanes = [background] * DEFAULT_JOBS
        elif part.load is Load.BACKGROUND:
            background += part.minutes
        else:
            lanes[0] += part.minutes
    return max(background, *lanes)


def next_part(waiting: list[Part], running: list[Part], jobs: int) -> Part | None:
    """The first waiting part that has room. No part overtakes one that needs the machine for itself."""
    loads = [part.load for part in running]
    if Load.ALONE in loads:
        return None
    room = {Load.SHARED: max(jobs, 1), Load.BACKGROUND: 1}
    for part in waiting:
        if part.load is Load.ALONE:
            return None if running else part
        if loads.count(part.load) < room[part.load]:
            return part
    return None
