"""Turns single looks and requests into instances and gaps."""
import threading
from collections.abc import Callable, Hashable
from dataclasses import dataclass
from typing import NamedTuple

from ..timeline import Gap, Instance, Role


class Sighting(NamedTuple):
    service: str
    role: Role
    identity: Hashable      # It differs after a restart.


@dataclass
class _Life:
    first_seen: float
    last_seen: float

    def as_instance(self, host: str, sighting: Sighting, end: float | None = None) -> Instance:
        return Instance(sighting.service, host, sighting.role, self.first_seen, self.last_seen, end)


class History:
    """Any thread may call it. It tells `log` the time and a description of each change."""

    def __init__(self, log: Callable[[float, str], None]) -> None:
        self._log = log
        self._lock = threading.Lock()
        self._lives: dict[str, dict[Sighting, _Life]] = {}
        self._ended: list[Instance] = []
        self._answering: dict[str, str] = {}
        self._silent_since: dict[str, float] = {}
        self._closed_gaps: list[Gap] = []

    def note_look(self, host: str, found: set[Sighting], begin: float, end: float, only: str | None = None) -> None:
        """Notes all that a host runs, or all that it runs of one service.

        An instance counts from the end of its first look to the begin of its last one. A slow look therefore cannot
        make two instances overlap.
        """
        with self._lock:
            lives = self._lives.setdefault(host, {})
            for sighting in lives.keys() - found:
                if only in (None, sighting.service):
                    self._ended.append(lives.pop(sighting).as_instance(host, sighting, end))
                    self._log(end, f"{sighting.service} is no longer {sighting.role.value.lower()} on {host}")
            for sighting in found:
                if sighting in lives:
                    lives[sighting].last_seen = max(lives[sighting].last_seen, begin)
                else:
                    lives[sighting] = _Life(end, end)
                    self._log(end, f"{sighting.service} is {sighting.role.value.lower()} on {host}")

    def note_answer(self, service: str, host: str, moment: float) -> None:
        with self._lock:
            self._close_gap(service, moment)
            if self._answering.get(service) != host:
                self._answering[service] = host
                self._log(moment, f"the client of {service} is answered by {host}")

    def note_failure(self, service: str, reason: str, moment: float) -> None:
        with self._lock:
            if service not in self._silent_since:
                self._silent_since[service] = moment
                self._answering.pop(service, None)
                self._log(moment, f"the client of {service} gets no answer: {reason}")

    def note_client_end(self, service: str, moment: float) -> None:
        with self._lock:
            self._close_gap(service, moment)

    def instances(self) -> list[Instance]:
        with self._lock:
            return self._ended + [life.as_instance(host, sighting)
                                  for host, lives in self._lives.items() for sighting, life in lives.items()]

    def gaps(self) -> list[Gap]:
        with self._lock:
            return self._closed_gaps + [Gap(service, begin) for service, begin in self._silent_since.items()]

    def _close_gap(self, service: str, moment: float) -> None:
        if service in self._silent_since:
            self._closed_gaps.append(Gap(service, self._silent_since.pop(service), moment))
