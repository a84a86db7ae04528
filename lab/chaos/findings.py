"""The rules of the nemesis."""
from dataclasses import dataclass
from enum import Enum


class Rule(Enum):
    TWICE = "twice"
    LOST = "lost"
    STUCK = "stuck"
    HEALTHY_RESET = "healthy-reset"
    NEEDLESS_INTERRUPTION = "needless-interruption"
    FALSE_WORD = "false-word"
    FALSE_PREVIEW = "false-preview"
    FALSE_VERDICT = "false-verdict"
    GROWTH = "growth"


@dataclass(frozen=True)
class Violation:
    rule: Rule
    detail: str

    def __str__(self) -> str:
        return f"{self.rule.value.upper()}: {' '.join(self.detail.split())[:600]}"
