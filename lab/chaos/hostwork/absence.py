"""A node that stays dead while the survivors work."""
from labkit.checks import WAIT_SECONDS

from ..world import World
from . import commands, facts
from .terminal import Terminal
from .work import require


def switch_off(world: World, terminal: Terminal, node: str) -> None:
    """The node will have outdated files, so the manual forbids it to start the cluster at its next boot."""
    terminal.run(commands.DISABLE, nodes=node)
    if world.layout.has_fence_device:
        terminal.run(commands.FENCE_OFF, node=node)
        require(facts.lacking([node], "the power is off", lambda host: world.lab.process_of(host) is None))
    else:
        terminal.shell.lab("poweroff", node)
    await_absence(world, terminal.host, node, is_unclean=False)


def await_absence(world: World, via: str, node: str, is_unclean: bool) -> None:
    """Watches the status, as an administrator does before the next step."""
    shown = f'<node name="{node}".* online="false".* unclean="{str(is_unclean).lower()}"'
    world.lab.until(via, f"crm_mon --output-as=xml | grep '{shown}'", WAIT_SECONDS + world.fencing_seconds)


def bring_back(world: World, terminal: Terminal, node: str) -> None:
    terminal.shell.lab("poweron", node)
    world.lab.until(node, "ss -Hltn sport = :2224 | grep .")
