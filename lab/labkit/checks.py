"""Expectations and waits."""
import time
from collections.abc import Callable
from typing import TypeVar

Value = TypeVar("Value")

WAIT_SECONDS = 240


class LabError(RuntimeError):
    """A command has failed, a wait has passed its limit, or an expectation does not hold."""


def expect(condition: bool, problem: str) -> None:
    if not condition:
        raise LabError(problem)


def expect_text(part: str, text: str) -> None:
    expect(part in text, f"'{part}' is missing in:\n{text}")


def poll(look: Callable[[], Value | None], limit: float, pause: float = 0.2) -> Value | None:
    """Returns the first true value of the function, or None after the limit. Times are in seconds."""
    deadline = time.monotonic() + limit
    while not (value := look()):
        if time.monotonic() >= deadline:
            return None
        time.sleep(pause)
    return value


def wait_for(what: str, look: Callable[[], Value | None], limit: float = WAIT_SECONDS, pause: float = 0.1) -> Value:
    """Returns the first true value of the function, and fails after the limit."""
    value = poll(look, limit, pause)
    if value is None:
        raise LabError(f"waited {limit:g} s for {what}")
    return value
