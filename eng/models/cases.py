"""Reads the searches that the header of a model asks for, from lines like ' * mutant | NAME | -DSWITCH'."""
import re
from dataclasses import dataclass
from enum import Enum
from pathlib import Path

from . import ModelError

FOLDER = "docs/internals/models"
ROW = re.compile(r"^ \* (\w+) +\|(.*)$", re.MULTILINE)
SWITCH = re.compile(r"-D([A-Z][A-Z0-9_]*)(=\w+)?")


class Kind(Enum):
    HOLDS = "holds"     # All assertions hold.
    LARGE = "large"     # The same, but the search is too long for CI.
    MUTANT = "mutant"   # A rule is taken out, so an assertion must fail.
    LIMIT = "limit"     # The product has a documented limit here, so an assertion must fail.

    @property
    def needs_counterexample(self) -> bool:
        return self in (Kind.MUTANT, Kind.LIMIT)


@dataclass(frozen=True)
class Case:
    model: Path
    kind: Kind
    name: str
    switches: tuple[str, ...]

    @property
    def title(self) -> str:
        return f"{self.model.stem}/{self.name}"


def find_models(root: Path) -> list[Path]:
    return sorted((root / FOLDER).glob("*.pml"))


def parse_cases(model: Path, text: str) -> list[Case]:
    header, _, body = text.partition("*/")
    cases = [_parse_row(model, kind, rest, body) for kind, rest in ROW.findall(header)]
    if len({case.name for case in cases}) < len(cases):
        raise ModelError(f"{model.name}: two searches have the same name: rename one")
    for kind in (Kind.HOLDS, Kind.MUTANT):
        if all(case.kind is not kind for case in cases):
            raise ModelError(f"{model.name}: its first comment needs a line ' * {kind.value} | NAME | SWITCHES'")
    return cases


def _parse_row(model: Path, kind: str, rest: str, body: str) -> Case:
    name, bar, switches = (cell.strip() for cell in rest.partition("|"))
    kinds = [known.value for known in Kind]
    if kind not in kinds or not bar or not re.fullmatch(r"[a-z0-9-]+", name):
        raise ModelError(f"{model.name}: cannot read '{kind} |{rest}': write KIND | NAME | SWITCHES, "
                         f"with one of the kinds {', '.join(kinds)}")
    for word in switches.split():
        switch = SWITCH.fullmatch(word)
        if switch is None or not re.search(rf"\b{switch[1]}\b", body):
            raise ModelError(f"{model.name}: the search {name} has '{word}': write -DMACRO with a macro of the model")
    return Case(model, Kind(kind), name, tuple(switches.split()))
