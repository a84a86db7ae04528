"""Effects that several kinds of work must have. Each function returns what is missing, or an empty text."""
from collections.abc import Sequence

from ..world import World
from . import facts


def same_file(world: World, path: str) -> str:
    files = {node: facts.content(world.lab, node, path) for node in world.layout.nodes}
    first = next(iter(files.values()), b"")
    return facts.lacking(files, f"{path} equals that of the first node", lambda node: first and files[node] == first)


def in_use(world: World, key: str, value: object) -> str:
    return same_file(world, facts.CONF) or facts.lacking(
        world.layout.nodes, f"the ring uses {key}={value}",
        lambda node: facts.runtime_key(world.lab, node, key) == str(value))


def membership(world: World) -> str:
    """The files and the votes are those of the layout, and would be so after a boot."""
    lab, layout = world.lab, world.layout
    votes = len(layout.voters)
    return (facts.lacking(layout.nodes, f"corosync.conf lists {', '.join(layout.nodes)}",
                          lambda node: set(facts.settings(lab, node, "name")) == set(layout.nodes))
            or same_file(world, facts.CONF)
            or facts.lacking(layout.nodes, f"the ring has {votes} of {votes} votes",
                             lambda node: facts.has_all_votes(lab, node, votes))
            or facts.lacking(layout.hosts, "all daemons start at boot",
                             lambda host: all(facts.starts_at_boot(lab, host, unit) for unit in layout.units(host))))


def stopped(world: World, nodes: Sequence[str]) -> str:
    return facts.lacking(nodes, "the daemons have ended", lambda node: not facts.daemons(world.lab, node))


def emptied(world: World, hosts: Sequence[str]) -> str:
    left = [f"{name} still runs on {host}" for name in list(world.services) for host in world.hosts_of(name)
            if host in hosts]
    return ", ".join(left)


def cleared(world: World, host: str) -> str:
    """Nothing of the cluster is left on a host."""
    files = (facts.CONF, facts.RING_KEY, facts.REMOTE_KEY)
    programs = (facts.RING, facts.MANAGER, "mainstay-qdevice", "mainstay-remote")
    left = [path for path in files if facts.content(world.lab, host, path)]
    left += [program for program in programs if facts.process(world.lab, host, program)]
    left += [f"{unit} at boot" for unit in programs if facts.starts_at_boot(world.lab, host, unit)]
    return f"{host} still has {', '.join(left)}" if left else emptied(world, [host])


def resets(world: World, host: str, since: float, expected: range) -> str:
    count = facts.resets_since(world.lab, host, since)
    return "" if count in expected else f"{host} was reset {count} times instead of {expected.start}"


def trust(world: World) -> str:
    nodes = world.layout.nodes
    return facts.lacking(nodes, "the other nodes obey this one",
                         lambda node: world.lab.try_run(node, f"mainstay cluster run true {' '.join(nodes)}").succeeded)


def served_without(world: World, dead: Sequence[str]) -> str:
    down = [name for name, service in world.services.items()
            if not set(world.hosts_of(name, service.leading_role)) - set(dead)]
    return f"no survivor runs {', '.join(down)}" if down else ""
