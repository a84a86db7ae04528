"""The real services that the cluster runs for the nemesis."""
import shlex
from dataclasses import replace
from pathlib import Path
from random import Random

from labkit import LabError

from ..layout import Layout
from ..world import World
from .sets import SETS, Definition, Site

_PREPARE = Path(__file__).resolve().parent / "prepare.sh"


def draw(layout: Layout, chance: Random) -> tuple[str, ...]:
    """Chooses sets of services. Each set fits every layout."""
    return tuple(name for name, service_set in SETS.items() if chance.random() < service_set.share)


def create(world: World) -> None:
    """Prepares every host, because any may become a node, and creates the sets that the cluster can run now."""
    for name in world.layout.services:
        if name not in SETS:
            raise LabError(f"there is no set of services named '{name}'; choose among {', '.join(SETS)}")
        words = (_PREPARE, *SETS[name].preparation(world.lab))
        world.lab.run_on(world.lab.hosts, shlex.join(map(str, words)))
    node = world.layout.nodes[0]
    if not world.layout.guided:
        world.lab.run(node, "pcs resource defaults update resource-stickiness=100")
    for name in missing_sets(world):
        if _runs_mainstay(world) or not SETS[name].needs_mainstay:
            definition = define(world, name)
            world.lab.run(node, definition.script)
            register(world, definition)


def missing_sets(world: World) -> list[str]:
    """Returns the sets of the layout that do not exist yet. Some must wait for the takeover from Pacemaker."""
    return [name for name in world.layout.services if define(world, name).services[0].name not in world.services]


def define(world: World, name: str) -> Definition:
    return SETS[name].define(Site(world.lab.address, world.lab.prefix_length, _runs_mainstay(world)))


def register(world: World, definition: Definition) -> None:
    for service in definition.services:
        partners = tuple(other.name for other in definition.services if other is not service)
        world.services[service.name] = replace(service, partners=partners)


def _runs_mainstay(world: World) -> bool:
    return all(node in world.versions for node in world.layout.nodes)
