"""Describes mutants, and puts all of them into the sources behind one switch, so that one build is enough."""
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path

from . import MutantError

SWITCH = "MAINSTAY_MUTANT"


@dataclass(frozen=True)
class Test:
    project: str
    method: str     # CLASS.METHOD


@dataclass(frozen=True)
class Edit:
    file: str
    code: str       # It occurs once in the file. The expression to replace stands between [[ and ]].
    broken: str


@dataclass(frozen=True)
class Mutant:
    name: str       # That of the model's mutant. A rule that the code has in several places adds /PLACE.
    test: Test
    edits: tuple[Edit, ...] = ()
    simulated: str | None = None    # The ManagerMutation that stands for the edits. Its test expects the harm.

    @property
    def rule(self) -> str:
        return self.name.partition("/")[0]


def locate(edit: Edit, text: str) -> tuple[int, int]:
    before, opening, rest = edit.code.partition("[[")
    expression, closing, after = rest.rpartition("]]")
    if not opening or not closing:
        raise MutantError(f"'{edit.code}' marks no expression: put it between [[ and ]]")
    code = before + expression + after
    if (count := text.count(code)) != 1:
        raise MutantError(f"{edit.file} has '{code}' {count} times instead of once: correct eng/mutants/leases.py")
    start = text.index(code) + len(before)
    return start, start + len(expression)


def patch(text: str, edits: Iterable[tuple[str, Edit]]) -> str:
    """Applies the edits of one file. Each comes with the name of its mutant."""
    pieces: list[str] = []
    done = 0
    for (start, end), name, broken in sorted((locate(edit, text), name, edit.broken) for name, edit in edits):
        if start < done:
            raise MutantError(f"{name} overlaps another mutant: mark a smaller expression")
        is_chosen = f'System.Environment.GetEnvironmentVariable("{SWITCH}") == "{name}"'
        pieces += [text[done:start], f"({is_chosen} ? ({broken}) : ({text[start:end]}))"]
        done = end
    return "".join([*pieces, text[done:]])


def patch_files(root: Path, mutants: Iterable[Mutant]) -> dict[str, str]:
    """Returns the new text of each file that has a mutant."""
    by_file: dict[str, list[tuple[str, Edit]]] = {}
    for mutant in mutants:
        for edit in mutant.edits:
            by_file.setdefault(edit.file, []).append((mutant.name, edit))
    return {file: patch((root / file).read_text(encoding="utf-8"), edits) for file, edits in by_file.items()}
