"""Tests the promise that a service would survive the loss of its node, with its data."""
import time
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from .database_rules import databases, lost_rows
from .findings import Rule, Violation
from .services.model import RealService
from .shell import Shell
from .timeline import Service
from .verdicts import Answer, Client, Report, clients_of
from .world import World

_COMMAND_SECONDS = 10


@dataclass(frozen=True)
class Promise:
    """A node has said that all services of a client would survive the loss of the host on which they run."""

    report: Report
    client: Client
    host: str

    def __str__(self) -> str:
        return f"{self.report} that {self.client.name} would survive the loss of {self.host}"


def promises(world: World, reports: Sequence[Report]) -> list[Promise]:
    """Returns one promise for each client that has got one."""
    found = []
    for client in clients_of(world):
        hosts = _hosts_of(world, client.chain)
        givers = [report for report in reports if all(_survives(report, service) for service in client.chain)]
        if givers and len(hosts) == 1:
            found.append(Promise(givers[0], client, hosts.pop()))
    return found


class Marks:
    """Data that the services have stored before the promise. A database has the rows of its client instead."""

    def __init__(self, world: World, shell: Shell) -> None:
        self._world = world
        self._shell = shell
        self._mark = str(time.time_ns())
        self._stored = {service.name for service in list(world.services.values()) if self._store(service)}

    def losses(self, promise: Promise) -> Iterator[Violation]:
        for service in promise.client.chain:
            if service.name in self._stored and not self._is_present(service):
                yield Violation(Rule.FALSE_VERDICT, f"{promise}, but {service.name} lacks what it had stored")
            if service in databases(self._world):
                yield from (Violation(loss.rule, f"{promise}, but {loss.detail}") for loss in lost_rows(self._world))

    def _store(self, service: Service) -> bool:
        storage = service.storage if isinstance(service, RealService) else None
        hosts = self._world.hosts_of(service.name, service.leading_role)
        if storage is None or len(hosts) != 1:
            return False
        return self._shell.try_run(hosts[0], storage.write.format(mark=self._mark), _COMMAND_SECONDS).succeeded

    def _is_present(self, service: Service) -> bool:
        assert isinstance(service, RealService) and service.storage
        return any(self._mark in self._shell.try_run(host, service.storage.read, _COMMAND_SECONDS).output
                   for host in self._world.hosts_of(service.name, service.leading_role))


def missing_recovery(world: World, promise: Promise) -> Iterator[Violation]:
    """No excuse applies, because the cluster knew its situation when it gave the promise."""
    for service in promise.client.chain:
        if not set(world.hosts_of(service.name, service.leading_role)) - {promise.host}:
            yield Violation(Rule.FALSE_VERDICT, f"{promise}, but no other host has taken {service.name} over")
            return
    if any(gap.service == promise.client.name and gap.end is None for gap in world.observer.gaps()):
        yield Violation(Rule.FALSE_VERDICT, f"{promise}, but its client gets no answer")


def _hosts_of(world: World, services: Sequence[Service]) -> set[str]:
    return {host for service in services for host in world.hosts_of(service.name, service.leading_role)}


def _survives(report: Report, service: Service) -> bool:
    claim = report.claim_on(service)
    return claim is not None and claim.survives is Answer.YES
