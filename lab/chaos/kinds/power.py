"""Hosts that lose their power or stand still, and fence devices that fail."""
from random import Random
from typing import ClassVar, Self

from ..event import Event, Harm, Impact
from ..layout import Fencing
from ..shell import Shell
from ..targets import HostFault, OfArbiter, OfRemote, forget_stalls, has_two_votes
from ..world import World


class PowerOff(HostFault):
    """The host loses its power."""

    kind = "poweroff"
    weight = 2.0

    def play(self, world: World, shell: Shell) -> None:
        shell.lab("poweroff", self.host)


class PowerOffArbiter(OfArbiter, PowerOff):
    kind = "poweroff-arbiter"


class PowerOffRemote(OfRemote, PowerOff):
    kind = "poweroff-remote"


class LoseHost(HostFault):
    """The host loses its power, and stays away although a fence device boots it. A test of a survival plays it."""

    kind = "lose-host"
    weight = 0

    def play(self, world: World, shell: Shell) -> None:
        shell.lab("poweroff", self.host)
        shell.lab("cut", self.host)

    def repair(self, world: World, shell: Shell) -> None:
        shell.lab("heal")


class Reboot(HostFault):
    """The host is reset. It may be back before the others have missed it."""

    kind = "reboot"
    heals_itself = True

    def play(self, world: World, shell: Shell) -> None:
        shell.lab("reboot", self.host)


class RebootArbiter(OfArbiter, Reboot):
    kind = "reboot-arbiter"


class RebootRemote(OfRemote, Reboot):
    kind = "reboot-remote"


class AllOff(Event):
    """The whole site loses its power."""

    kind = "all-off"
    weight = 0.4

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        return cls()

    def impact(self, world: World) -> Impact:
        return Impact(Harm.FAILS, world.layout.hosts)

    def play(self, world: World, shell: Shell) -> None:
        shell.lab("poweroff", "all")


class Freeze(HostFault):
    """All processes of the host stand still. Its kernel keeps its addresses, and its watchdog runs on."""

    kind = "freeze"

    def play(self, world: World, shell: Shell) -> None:
        shell.lab("freeze", self.host)

    def repair(self, world: World, shell: Shell) -> None:
        shell.lab("thaw", self.host)
        forget_stalls(world, shell, self.host)


class FreezeRemote(OfRemote, Freeze):
    kind = "freeze-remote"


class FenceTrouble(HostFault):
    """A node is lost while the fence devices have trouble with it."""

    weight = 0.5
    mode: ClassVar[tuple[str, ...]]

    @classmethod
    def targets(cls, world: World) -> tuple[str, ...]:
        return world.layout.nodes if world.layout.has_fence_device else ()

    def claims(self, world: World) -> set[str]:
        return {"fencing"}

    def play(self, world: World, shell: Shell) -> None:
        shell.lab("fencemode", self.host, *self.mode)
        # Of two nodes, the one that is cut off would win the race against a slow or failing device.
        shell.lab("poweroff" if has_two_votes(world) else "cut", self.host)

    def repair(self, world: World, shell: Shell) -> None:
        shell.lab("fencemode", self.host, "ok")
        shell.lab("heal")


class FenceFails(FenceTrouble):
    kind = "fence-fails"
    mode = ("fail",)

    def impact(self, world: World) -> Impact:
        return Impact(Harm.FAILS, (self.host,), blocks_recovery=not world.layout.has_watchdog, alarms=True)


class FenceSlow(FenceTrouble):
    kind = "fence-slow"
    mode = ("slow", "8")


class FirstLevelFails(FenceTrouble):
    kind = "fence-level-fails"
    weight = 2.0
    mode = ("fail", "--device", "1")

    @classmethod
    def targets(cls, world: World) -> tuple[str, ...]:
        return world.layout.nodes if world.layout.fencing is Fencing.LEVELS else ()
