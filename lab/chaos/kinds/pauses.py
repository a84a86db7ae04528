"""Silences that are shorter than the tolerated pause. They must interrupt no service."""
from dataclasses import dataclass
from random import Random
from typing import ClassVar, Self

from ..event import Company, Event, Impact
from ..shell import Shell
from ..targets import forget_stalls, one_or_all
from ..world import World

# A busy machine may end the pause this much too late.
MARGIN_SECONDS = 0.5


@dataclass
class Pause(Event):
    # The monitors of a remote node and of a fence device do not wait longer if the ring does.
    longest_seconds: ClassVar[float] = 3

    hosts: tuple[str, ...]
    seconds: float

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        # With a failover goal, the connection to an arbiter survives only half of the tolerated pause.
        share = chance.choice([0.1, 0.3, 0.45 if world.layout.arbiter else 0.7])
        seconds = min(share * world.tolerated_pause, world.tolerated_pause - MARGIN_SECONDS, cls.longest_seconds)
        return cls(one_or_all(world, chance), round(seconds, 2)) if seconds > 0 else None

    def claims(self, world: World) -> set[str]:
        # Two pauses could add up, and a reload could shorten the tolerated one.
        return {"ring"}

    def impact(self, world: World) -> Impact:
        return Impact(unreachable=self.hosts)


class CarrierLoss(Pause):
    kind = "carrier-loss"
    weight = 3

    def play(self, world: World, shell: Shell) -> None:
        shell.lab("blink", ",".join(self.hosts), "carrier", self.seconds)


class AddressLoss(Pause):
    kind = "address-loss"
    weight = 1.5
    company = Company.NONE
    reason = "The route vanishes too, so IPaddr2 would rightly fail a start that another event has caused."

    def play(self, world: World, shell: Shell) -> None:
        shell.lab("blink", ",".join(self.hosts), "address", self.seconds)


class Stall(Pause):
    kind = "stall"
    # The watchdog's timer runs on.
    longest_seconds = 2

    def play(self, world: World, shell: Shell) -> None:
        shell.lab("freeze", ",".join(self.hosts), self.seconds)

    def repair(self, world: World, shell: Shell) -> None:
        for host in self.hosts:
            forget_stalls(world, shell, host)
