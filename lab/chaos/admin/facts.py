"""What must be true after a step. The texts of a fact can have the same placeholders as its commands."""
from collections.abc import Iterable
from dataclasses import dataclass
from functools import cached_property
from xml.etree import ElementTree

from ..timeline import Service
from ..world import World
from .ways import fill


@dataclass
class Scene:
    """One look at the cluster."""

    world: World
    host: str                   # The node whose CIB counts.
    values: dict[str, str]
    since: float = 0            # When the step began.
    output: str = ""            # What the step printed.

    @cached_property
    def cib(self) -> ElementTree.Element:
        answer = self.world.lab.execute(self.host, "cibadmin", "--query", limit=30)
        return ElementTree.fromstring(answer.require(f"the query of the CIB on {self.host}"))

    @property
    def services(self) -> list[Service]:
        """The services that the job is about."""
        resource = self.values["resource"]
        return self.world.members(resource) if resource else list(self.world.services.values())

    def fill(self, text: str) -> str:
        return fill(text, self.values)

    def missing(self, facts: Iterable["Fact"]) -> str:
        return "; ".join(filter(None, (fact.missing(self) for fact in facts)))


class Fact:
    def missing(self, scene: Scene) -> str:
        """Says how the scene contradicts the fact, or returns an empty text."""
        raise NotImplementedError


@dataclass(frozen=True)
class Stored(Fact):
    """The configuration has such an element. This holds as soon as the command returns, and in spite of faults."""

    path: str
    exists: bool = True

    def missing(self, scene: Scene) -> str:
        return _look_up(scene, f"configuration//{self.path}", self.exists)


@dataclass(frozen=True)
class InStatus(Fact):
    path: str
    exists: bool = True

    def missing(self, scene: Scene) -> str:
        return _look_up(scene, f"status//{self.path}", self.exists)


@dataclass(frozen=True)
class Succeeds(Fact):
    script: str
    host: str = "{node}"

    def missing(self, scene: Scene) -> str:
        host, script = scene.fill(self.host), scene.fill(self.script)
        result = scene.world.lab.try_run(host, script)
        return "" if result.succeeded else f"'{script}' fails on {host}: {result.text}"


@dataclass(frozen=True)
class Says(Fact):
    words: str

    def missing(self, scene: Scene) -> str:
        return "" if self.words in scene.output else f"it did not say '{self.words}': {scene.output}"


class RunsOnNode(Fact):
    def missing(self, scene: Scene) -> str:
        for service in scene.services:
            hosts = scene.world.hosts_of(service.name, service.leading_role)
            if hosts != [scene.values["node"]]:
                return f"{service.name} is {service.leading_role.value} on {', '.join(hosts) or 'no host'}"
        return ""


class HasLeftNode(Fact):
    def missing(self, scene: Scene) -> str:
        node = scene.values["node"]
        names = [service.name for service in scene.services if node in scene.world.hosts_of(service.name)]
        return f"{node} still runs {', '.join(names)}" if names else ""


class IsStopped(Fact):
    def missing(self, scene: Scene) -> str:
        names = [service.name for service in scene.services if scene.world.hosts_of(service.name)]
        return f"{', '.join(names)} did not stop" if names else ""


class HasRestarted(Fact):
    def missing(self, scene: Scene) -> str:
        starts = [each.service for each in scene.world.observer.instances() if each.first_seen >= scene.since]
        for service in scene.services:
            if starts.count(service.name) != 1:
                return f"{service.name} was started {starts.count(service.name)} times"
        return ""


@dataclass(frozen=True)
class WasResetOnce(Fact):
    host: str

    def missing(self, scene: Scene) -> str:
        host = scene.fill(self.host)
        events = [event for event in scene.world.lab.events() if event.time >= scene.since]
        count = sum(event.text.startswith(f"fence reboot {host} (") for event in events)
        return "" if count == 1 else f"{host} was reset {count} times"


def no(fact: Stored) -> Stored:
    return Stored(fact.path, exists=False)


def element(name: str) -> Stored:
    return Stored(f"*[@id='{name}']")


def pair(name: str, value: str = "") -> str:
    return f"nvpair[@name='{name}']" + (f"[@value='{value}']" if value else "")


def setting(owner: str, name: str, value: str = "") -> Stored:
    """A parameter, meta attribute or utilization of an object or of one of its members."""
    return Stored(f"*[@id='{owner}']//{pair(name, value)}")


def node_setting(name: str, value: str = "") -> Stored:
    return Stored(f"node[@uname='{{node}}']//{pair(name, value)}")


def option(section: str, name: str, value: str = "") -> Stored:
    return Stored(f"{section}//{pair(name, value)}")


def _look_up(scene: Scene, path: str, exists: bool) -> str:
    path = scene.fill(path)
    if (scene.cib.find(path) is not None) == exists:
        return ""
    return f"the CIB of {scene.host} {'lacks' if exists else 'has'} {path}"
