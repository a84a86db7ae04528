"""Changes of the configuration that a running cluster must take without a reset."""
import random
from dataclasses import dataclass

from .faults import Layout


@dataclass(frozen=True)
class Timeouts:
    """The ring's timeouts in milliseconds."""

    token: int
    consensus: int

    @property
    def seconds_to_reform(self) -> float:
        return (self.token + self.consensus) / 1000


@dataclass(frozen=True)
class Settings:
    timeouts: Timeouts
    self_fencing: bool


@dataclass(frozen=True)
class Reload:
    kind: str
    command: str
    outcome: Settings


def choose(layout: Layout, settings: Settings, tokens: list[int], chance: random.Random) -> Reload:
    # Self-fencing may be switched off only while a fence device remains.
    if layout.has_watchdog and layout.has_fence_device and chance.random() < 0.5:
        return _switch_self_fencing(settings)
    # The ring adds 650 ms to the token timeout for each node after the second, and consensus must exceed the sum.
    increase = 650 * (len(layout.nodes) - 2)
    choices = [Timeouts(token, (token + increase) * tenths // 10) for token in tokens for tenths in (12, 15)]
    return _change_timeouts(settings, chance.choice([choice for choice in choices if choice != settings.timeouts]))


def _switch_self_fencing(settings: Settings) -> Reload:
    outcome = Settings(settings.timeouts, not settings.self_fencing)
    if outcome.self_fencing:
        return Reload("watchdog-on", "pcs property set stonith-watchdog-timeout=-1", outcome)
    return Reload("watchdog-off", "pcs property set stonith-watchdog-timeout=0 --force", outcome)


def _change_timeouts(settings: Settings, new: Timeouts) -> Reload:
    old = settings.timeouts
    subject = "consensus" if new.token == old.token else "token"
    direction = "up" if (new.token, new.consensus) > (old.token, old.consensus) else "down"
    command = f"pcs cluster config update totem token={new.token} consensus={new.consensus}"
    return Reload(f"{subject}-{direction}", command, Settings(new, settings.self_fencing))
