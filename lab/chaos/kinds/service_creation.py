"""The creation of the services that Pacemaker could not run."""
from dataclasses import dataclass
from random import Random

from .. import services
from ..event import Company, Event, Family, Impact, Licence
from ..shell import Shell
from ..world import World


@dataclass
class CreateServices(Event):
    kind = "create-services"
    family = Family.WORK
    company = Company.NONE
    reason = "It completes the set-up after a takeover, and is never drawn."

    name: str

    @classmethod
    def draw(cls, world: World, chance: Random) -> None:
        """It follows a takeover, and is never drawn."""

    def impact(self, world: World) -> Impact:
        # A client asks in vain until its service has started.
        used = [service for service in services.define(world, self.name).services if service.request]
        return Impact(licences=tuple(Licence(service.name) for service in used))

    def play(self, world: World, shell: Shell) -> None:
        definition = services.define(world, self.name)
        shell.run(world.layout.nodes[0], definition.script)
        services.register(world, definition)
