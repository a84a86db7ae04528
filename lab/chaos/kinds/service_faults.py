"""Events that kill or damage one real service."""
import time
from dataclasses import dataclass, field, replace
from random import Random
from typing import Self

from labkit import LabError
from labkit.checks import poll

from ..event import Company, Event, Harm, Impact, Licence, Mismatch
from ..findings import Rule
from ..services.model import Address, Daemon, FileSystem, Redis
from ..shell import Refused, Shell
from ..timeline import Instance, Role, Service
from ..watching import daemons
from ..world import World

_COMMAND_SECONDS = 20

# For this long after a service has appeared, its start may still be under way.
_STARTING_SECONDS = 20

# This covers a monitor's interval, and the timeouts of a monitor, a demotion, a stop and their notifications.
_HANG_SECONDS = 300


@dataclass
class _ServiceEvent(Event):
    """If the service does not run on the host, as in a shortened script, the event follows it to another one."""

    service: str
    host: str | None = None
    _target: Instance | None = field(init=False, default=None)

    @classmethod
    def fits(cls, service: Service) -> bool:
        raise NotImplementedError

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        places = [(service.name, host) for service in list(world.services.values()) if cls.fits(service)
                  for host in world.hosts_of(service.name) if host not in world.harmed]
        return cls(*chance.choice(places)) if places else None

    def claims(self, world: World) -> set[str]:
        return {f"resource:{service.top}" for service in self._with_partners(world)}

    def impact(self, world: World) -> Impact:
        running = [each for each in world.observer.instances() if each.end is None and each.service == self.service]
        running.sort(key=lambda each: (each.host != self.host, each.role is not Role.PROMOTED))
        self._target = running[0] if running else None
        return self._impact_on(world, self._target.host) if self._target else Impact()

    def play(self, world: World, shell: Shell) -> None:
        if self._target is None:
            raise Refused(f"{self.service} runs nowhere")
        if not self.fits(world.services[self.service]):
            raise Refused(f"{self.kind} does not apply to {self.service}")
        shell.run(self._target.host, self._script(world, self._target.host), _COMMAND_SECONDS)

    def _impact_on(self, world: World, host: str) -> Impact:
        raise NotImplementedError

    def _script(self, world: World, host: str) -> str:
        raise NotImplementedError

    def _with_partners(self, world: World) -> list[Service]:
        names = (self.service, *world.services[self.service].partners)
        return [world.services[name] for name in names if name in world.services]

    def _has_ended(self, world: World) -> bool:
        assert self._target is not None
        return all(replace(each, last_seen=self._target.last_seen) != self._target
                   for each in world.observer.instances() if each.end is None)

    def _daemon(self, world: World) -> Daemon:
        daemon = world.services[self.service]
        assert isinstance(daemon, Daemon)
        return daemon

    def _pid(self, world: World, host: str) -> int:
        init = daemons.init_of(world.lab, host)
        if init is None:
            raise Refused(f"{host} has no power")
        try:
            found = daemons.DaemonTable(f"{daemons.root_of(init)}/proc").look({self._daemon(world).process})
        except OSError as failure:
            raise Refused(f"{host} has lost power") from failure
        if not found:
            raise Refused(f"{self.service} no longer runs on {host}")
        return found[0].pid


@dataclass
class _Damage(_ServiceEvent):
    """Ends an instance. The cluster must start it again, and may interrupt only the services that need it."""

    is_service_fault = True

    def play(self, world: World, shell: Shell) -> None:
        super().play(world, shell)
        # Until the observer has missed the instance, the cluster would seem to have recovered.
        if not poll(lambda: self._has_ended(world), _COMMAND_SECONDS, pause=0.1):
            raise LabError(f"{self.kind} has not ended {self.service}")

    def _impact_on(self, world: World, host: str) -> Impact:
        names = {service.name for service in self._with_partners(world)}
        recently = time.time() - _STARTING_SECONDS
        if any(each.service in names and (each.end or each.first_seen) > recently
               for each in world.observer.instances()):
            return self._impact_of_failed_start(world, host)
        return Impact(licences=(Licence(self.service, host),))

    def _impact_of_failed_start(self, world: World, host: str) -> Impact:
        """A failed start bans the service from the host, and its partners leave with it."""
        return Impact(licences=tuple(Licence(service.name, host) for service in self._with_partners(world)))


@dataclass
class KillService(_Damage):
    """A daemon crashes with all its workers. For a bundle, that may be the whole container."""

    kind = "kill-services"
    weight = 3

    @classmethod
    def fits(cls, service: Service) -> bool:
        return isinstance(service, Daemon)

    def _script(self, world: World, host: str) -> str:
        return f"kill -KILL -- -{self._pid(world, host)}"


@dataclass
class EndService(_Damage):
    """Somebody stops a daemon in order, behind the cluster's back."""

    kind = "end-service"
    weight = 0.6

    @classmethod
    def fits(cls, service: Service) -> bool:
        return isinstance(service, Daemon) and service.process != daemons.CONTAINER

    def _script(self, world: World, host: str) -> str:
        unit = self._daemon(world).unit
        return f"systemctl stop {unit}" if unit else f"kill -TERM {self._pid(world, host)}"


@dataclass
class DeleteAddress(_Damage):
    kind = "delete-service-address"
    weight = 0.8

    @classmethod
    def fits(cls, service: Service) -> bool:
        return isinstance(service, Address)

    def _script(self, world: World, host: str) -> str:
        address = world.services[self.service]
        assert isinstance(address, Address)
        return f"ip address delete {address.ip}/{world.lab.prefix_length} dev eth0"

    def _has_ended(self, world: World) -> bool:
        # The agent may add the address again before the observer has missed it.
        address = world.services[self.service]
        assert isinstance(address, Address) and self._target is not None
        shown = world.lab.try_run(self._target.host, "ip -brief address").output
        return super()._has_ended(world) or f" {address.ip}/" in shown


@dataclass
class Unmount(_Damage):
    kind = "unmount-service"
    weight = 0.4

    @classmethod
    def fits(cls, service: Service) -> bool:
        return isinstance(service, FileSystem)

    def _script(self, world: World, host: str) -> str:
        file_system = world.services[self.service]
        assert isinstance(file_system, FileSystem)
        return f"umount --lazy {file_system.directory}"


@dataclass
class BreakService(_Damage):
    """A daemon crashes, and a mistake in its configuration keeps it from starting again on that host."""

    kind = "break-service"
    is_service_fault = False
    weight = 0.6

    @classmethod
    def fits(cls, service: Service) -> bool:
        return isinstance(service, Daemon) and service.configuration is not None

    def claims(self, world: World) -> set[str]:
        # A cleanup would end the alarm that this event demands.
        return super().claims(world) | {"failures"}

    def _impact_on(self, world: World, host: str) -> Impact:
        return replace(self._impact_of_failed_start(world, host), alarms=True)

    def _script(self, world: World, host: str) -> str:
        return f"echo 'mistake on;' >>{self._daemon(world).configuration}; kill -KILL -- -{self._pid(world, host)}"

    def repair(self, world: World, shell: Shell) -> None:
        if self._target is None or not self.fits(world.services[self.service]):
            return
        # The host may be off or frozen, so the file is mended in place on its disk.
        file = world.lab.path_on_disk(self._target.host, str(self._daemon(world).configuration))
        with file.open("r+b") as configuration:
            configuration.truncate(len(configuration.read().partition(b"mistake on;")[0]))


@dataclass
class HangService(_ServiceEvent):
    """Redis stands still. Its monitor and its stop time out, so its host must be fenced."""

    kind = "hang-service"
    weight = 0.1
    company = Company.FAULTS
    reason = "The work of administrators would only wait for the minutes that its stop takes."

    @classmethod
    def fits(cls, service: Service) -> bool:
        return isinstance(service, Redis)

    def _impact_on(self, world: World, host: str) -> Impact:
        return Impact(Harm.FAILS, (host,))

    def _script(self, world: World, host: str) -> str:
        return f"kill -STOP {self._pid(world, host)}"

    def play(self, world: World, shell: Shell) -> None:
        super().play(world, shell)
        if not poll(lambda: self._has_ended(world), _HANG_SECONDS + world.fencing_seconds, pause=1):
            raise Mismatch(Rule.FALSE_WORD, f"the cluster has left {self.service} hanging", may_come_later=True)

    def repair(self, world: World, shell: Shell) -> None:
        if self._target and not self._has_ended(world):
            shell.run(self._target.host, f"kill -CONT {self._pid(world, self._target.host)}", _COMMAND_SECONDS)
