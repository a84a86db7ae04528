"""Sick disks, look-ups and clocks. They hit the cluster's own programs, not the services, and survive a reboot."""
from dataclasses import dataclass, replace
from random import Random
from typing import ClassVar, Self

from labkit import sick
from labkit.sick import Sickness

from ..event import Event, Impact
from ..shell import Shell
from ..targets import Lingering, OfRemote, one_or_all, replicated_services
from ..world import World

HOUR = 3600
DAY = 24 * HOUR


@dataclass
class SickHosts(Lingering):
    weight = 0.5
    sickness: ClassVar[Sickness]

    hosts: tuple[str, ...]

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        return cls(one_or_all(world, chance))

    def begin(self, world: World, shell: Shell) -> None:
        for host in self.hosts:
            sick.begin(world.lab, host, self.sickness)

    def end(self, world: World, shell: Shell) -> None:
        for host in self.hosts:
            sick.end(world.lab, host, self.sickness)


class BadDisk(SickHosts):
    def claims(self, world: World) -> set[str]:
        return {"disks"}

    def impact(self, world: World) -> Impact:
        return Impact(bad_disks=self.hosts, further_licences=replicated_services(world))


class DiskHang(BadDisk):
    kind = "disk-hang"
    sickness = Sickness.DISK_HANG
    weight = 1
    # systemd would have replaced a manager that stands still for so long.
    least_seconds = 20

    def impact(self, world: World) -> Impact:
        return replace(super().impact(world), hung_disks=self.hosts)


class DiskSlow(BadDisk):
    kind = "disk-slow"
    sickness = Sickness.FSYNC_SLOW


class DiskUnreadable(BadDisk):
    kind = "disk-unreadable"
    sickness = Sickness.READ_EIO


class RefusingDisk(BadDisk):
    """A ring daemon that cannot store a new membership leaves the ring."""

    def impact(self, world: World) -> Impact:
        return replace(super().impact(world), victims=self.hosts, fragile=self.hosts, alarms=True)


class DiskError(RefusingDisk):
    kind = "disk-eio"
    sickness = Sickness.FSYNC_EIO


class DiskFull(RefusingDisk):
    kind = "disk-full"
    sickness = Sickness.DISK_FULL


class DiskWithoutInodes(RefusingDisk):
    kind = "disk-no-inodes"
    sickness = Sickness.DISK_NO_INODES


class DiskReadOnly(RefusingDisk):
    kind = "disk-read-only"
    sickness = Sickness.DISK_READ_ONLY


class ArbiterDiskFull(SickHosts):
    """The arbiter goes on without its file of votes."""

    kind = "disk-full-arbiter"
    sickness = Sickness.DISK_FULL

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        return cls((world.layout.arbiter,)) if world.layout.arbiter else None


class DnsHang(SickHosts):
    kind = "dns-hang"
    sickness = Sickness.DNS_HANG

    def impact(self, world: World) -> Impact:
        # A member needs the remote node's name only when it has to connect again.
        return Impact(fragile=OfRemote.targets(world))


class NssHang(SickHosts):
    kind = "nss-hang"
    sickness = Sickness.NSS_HANG


@dataclass
class WrongClocks(Event):
    """The clock of each host steps by its number of seconds, and steps again at the repair."""

    hosts: tuple[str, ...]
    seconds: tuple[int, ...]

    def claims(self, world: World) -> set[str]:
        # Work with a deadline claims this too, because a wrong clock moves the deadline.
        return {"clock"}

    def play(self, world: World, shell: Shell) -> None:
        for host, seconds in zip(self.hosts, self.seconds, strict=True):
            sick.set_clock(world.lab, host, seconds)

    def repair(self, world: World, shell: Shell) -> None:
        for host in self.hosts:
            sick.set_clock(world.lab, host, 0)


class ClockStep(WrongClocks):
    steps: ClassVar[tuple[int, ...]]

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        layout = world.layout
        hosts = layout.hosts if chance.random() < 0.25 else (chance.choice(layout.workers),)
        return cls(hosts, (chance.choice(cls.steps),) * len(hosts))


class ClockBack(ClockStep):
    kind = "clock-back"
    weight = 3
    steps = (-90, -HOUR, -8 * HOUR)


class ClockAhead(ClockStep):
    kind = "clock-ahead"
    steps = (90, HOUR, 40 * DAY)


class ClockSkew(WrongClocks):
    """No two hosts agree on the time."""

    kind = "clock-skew"

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        hosts = world.layout.hosts
        return cls(hosts, tuple(chance.sample(range(-300, 301, 30), len(hosts))))

    def impact(self, world: World) -> Impact:
        return Impact(alarms=True)
