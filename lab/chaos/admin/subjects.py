"""The real services as the subjects of jobs."""
from ..shell import Shell
from ..timeline import Service
from ..world import World
from .job import Job


class ServiceJob(Job):
    @classmethod
    def subjects(cls, world: World) -> list[dict[str, str]]:
        return [{"resource": name} for name in primitives(world)]

    def claims(self, world: World) -> set[str]:
        return {*self.claimed, *(f"resource:{service.top}" for service in companions(world, self.resource))}

    def play(self, world: World, shell: Shell) -> None:
        self.values["top"] = world.members(self.resource)[0].top
        super().play(world, shell)


def tops(world: World) -> list[str]:
    return sorted({service.top for service in world.services.values()})


def primitives(world: World) -> list[str]:
    """Leaves out the containers of bundles, which have no definition of their own."""
    return [name for name in world.services if "-podman-" not in name]


def companions(world: World, resource: str) -> list[Service]:
    """Returns the members of a resource, and the services that must share their host."""
    names = {name for service in world.members(resource) for name in (service.name, *service.partners)}
    return [world.services[name] for name in sorted(names)]
