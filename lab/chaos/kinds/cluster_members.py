"""Adding, removing, replacing and reinstalling nodes and remote nodes. A host that leaves becomes the spare."""
from collections.abc import Sequence
from dataclasses import dataclass, replace
from random import Random
from typing import Self

from labkit import packaged

from ..event import Company, Harm, Impact
from ..hostwork import commands, effects, facts, steps
from ..hostwork.absence import bring_back, switch_off
from ..hostwork.terminal import Terminal
from ..hostwork.work import CHANGES_VOTERS, NodeWork, await_effect, level_files
from ..layout import Fencing
from ..layouts import can_fence_itself
from ..world import World


def _trust_watchdog(world: World, terminal: Terminal, host: str) -> None:
    """A cluster that began without self-fencing has watchdogs whose driver Mainstay does not know."""
    if world.layout.fencing is Fencing.BOTH:
        terminal.on(host).run(commands.TRUST_WATCHDOGS, nodes=host)


def _is_listed(world: World, via: str, node: str) -> bool:
    return node in facts.settings(world.lab, via, "name")


def _has_entry(world: World, via: str, node: str) -> bool:
    return facts.is_in_cib(world.lab, via, f"//nodes/node[@uname='{node}']")


def _has_connection(world: World, via: str, remote: str) -> bool:
    return facts.is_in_cib(world.lab, via, f"//primitive[@id='{remote}']")


def _go_on_adding(world: World, terminal: Terminal, node: str) -> None:
    level_files(terminal)
    if _is_listed(world, terminal.host, node):
        terminal.run(commands.ENABLE, nodes=node)
        terminal.run(commands.START, nodes=node)
    else:
        terminal.on(node).run(commands.DESTROY, nodes="")
        terminal.run(commands.ADD_NODE, node=steps.with_addresses(world.layout, node))


def _go_on_removing(world: World, terminal: Terminal, node: str) -> None:
    level_files(terminal)
    if _is_listed(world, terminal.host, node):
        terminal.run(commands.REMOVE_NODE, node=node)
        return
    terminal.on(node).run(commands.DESTROY, nodes="")
    if _has_entry(world, terminal.host, node):
        terminal.run(commands.CLEAR_NODE, node=node)


def _forget(world: World, terminal: Terminal, host: str) -> None:
    if facts.is_in_cib(world.lab, terminal.host, f"//fencing-level[@target='{host}']"):
        terminal.run_script(f"pcs stonith level clear target {host}")
    terminal.run(commands.FORGET_HOST, host=host)


def _left(world: World, via: str, node: str) -> str:
    if _has_entry(world, via, node):
        return f"the CIB still has {node}"
    return effects.cleared(world, node) or effects.membership(world)


@dataclass
class AddNode(NodeWork):
    kind = "add-node"
    company = Company.SERVICE_FAULTS
    reason = CHANGES_VOTERS
    command = commands.ADD_NODE

    @classmethod
    def candidates(cls, world: World) -> Sequence[str]:
        return [world.layout.spare] if world.layout.spare and not world.layout.arbiter else []

    def impact(self, world: World) -> Impact:
        return Impact()

    def prepare(self, world: World, terminal: Terminal) -> None:
        packaged.invite(world.lab, [self.node], by=self.via)
        _trust_watchdog(world, terminal, self.node)

    def work(self, world: World, terminal: Terminal) -> None:
        terminal.run(self.command, node=steps.with_addresses(world.layout, self.node))

    def go_on(self, world: World, terminal: Terminal) -> None:
        _go_on_adding(world, terminal, self.node)

    def note(self, world: World, terminal: Terminal) -> None:
        steps.add_levels(world, self.via, self.node)
        steps.extend_device(world, self.via)
        world.layout = replace(world.layout, nodes=(*world.layout.nodes, self.node), spare=None)
        steps.note_timeouts(world)

    def missing(self, world: World) -> str:
        return effects.membership(world) or effects.trust(world)


@dataclass
class JoinNode(AddNode):
    """The administrator works on the new host."""

    kind = "join-node"
    weight = 0.5
    command = commands.ADD_THIS_NODE

    def work(self, world: World, terminal: Terminal) -> None:
        interfaces = " ".join(f"--interface eth{link}" for link in range(world.layout.links))
        node = steps.with_addresses(world.layout, self.node)
        replace(terminal, host=self.node).run(self.command, member=self.via, node=node, interfaces=interfaces)


@dataclass
class RemoveNode(NodeWork):
    kind = "remove-node"
    weight = 0.5
    company = Company.SERVICE_FAULTS
    reason = CHANGES_VOTERS
    command = commands.REMOVE_NODE

    @classmethod
    def candidates(cls, world: World) -> Sequence[str]:
        layout = world.layout
        remaining = len(layout.nodes) - 1
        loses_watchdogs = layout.has_watchdog and not can_fence_itself(remaining, has_arbiter=False)
        # The first node stays, because the nemesis keeps its acknowledged changes in that node's attributes.
        return [] if layout.spare or layout.arbiter or remaining < 2 or loses_watchdogs else layout.nodes[1:]

    def go_on(self, world: World, terminal: Terminal) -> None:
        _go_on_removing(world, terminal, self.node)

    def note(self, world: World, terminal: Terminal) -> None:
        nodes = tuple(node for node in world.layout.nodes if node != self.node)
        world.layout = replace(world.layout, nodes=nodes, spare=self.node)
        steps.note_timeouts(world)
        _forget(world, terminal, self.node)

    def missing(self, world: World) -> str:
        return _left(world, self.via, self.node)


@dataclass
class RemoveDeadNode(RemoveNode):
    kind = "remove-dead-node"
    weight = 0.3
    harm = Harm.FAILS
    interruptible = False
    command = commands.REMOVE_DEAD_NODE

    def prepare(self, world: World, terminal: Terminal) -> None:
        switch_off(world, terminal, self.node)

    def note(self, world: World, terminal: Terminal) -> None:
        bring_back(world, terminal, self.node)
        terminal.on(self.node).run(commands.DESTROY, nodes="")
        super().note(world, terminal)


@dataclass
class ClearNode(NodeWork):
    """The CIB has the entry of a node that corosync.conf no longer lists."""

    kind = "clear-node"
    weight = 0.2
    company = Company.SERVICE_FAULTS
    reason = "A new coordinator would try to fence the former node, which has no host."
    command = commands.CLEAR_NODE

    @classmethod
    def candidates(cls, world: World) -> Sequence[str]:
        return ["former"]

    def impact(self, world: World) -> Impact:
        return Impact()

    def prepare(self, world: World, terminal: Terminal) -> None:
        terminal.run_script(f"""cibadmin --create --scope nodes --xml-text '<node id="99" uname="{self.node}"/>'""")

    def go_on(self, world: World, terminal: Terminal) -> None:
        if self.missing(world):
            self.work(world, terminal)

    def missing(self, world: World) -> str:
        return f"the CIB still has {self.node}" if _has_entry(world, self.via, self.node) else ""


@dataclass
class ReplaceNode(NodeWork):
    kind = "replace-node"
    weight = 0.5
    company = Company.SERVICE_FAULTS
    reason = CHANGES_VOTERS
    command = commands.REPLACE_NODE
    new: str

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        node = chance.choice(world.layout.nodes[1:])
        return cls.drawn(world, chance, node, world.layout.spare, not_on=[node]) if world.layout.spare else None

    def prepare(self, world: World, terminal: Terminal) -> None:
        packaged.invite(world.lab, [self.new], by=self.via)
        _trust_watchdog(world, terminal, self.new)

    def work(self, world: World, terminal: Terminal) -> None:
        terminal.run(self.command, old=self.node, node=steps.with_addresses(world.layout, self.new))

    def go_on(self, world: World, terminal: Terminal) -> None:
        level_files(terminal)
        if _is_listed(world, self.via, self.node):
            self.work(world, terminal)
            return
        _go_on_removing(world, terminal, self.node)
        terminal.run(commands.RENAME_IN_CIB, old=self.node, node=self.new)
        _go_on_adding(world, terminal, self.new)

    def note(self, world: World, terminal: Terminal) -> None:
        steps.extend_device(world, self.via)
        nodes = tuple(self.new if node == self.node else node for node in world.layout.nodes)
        world.layout = replace(world.layout, nodes=nodes, spare=self.node)
        _forget(world, terminal, self.node)

    def missing(self, world: World) -> str:
        has_levels = facts.is_in_cib(world.lab, self.via, f"//fencing-level[@target='{self.new}']")
        if world.layout.fencing is Fencing.LEVELS and not has_levels:
            return f"{self.new} has not inherited the fencing levels"
        return _left(world, self.via, self.node)


@dataclass
class ReinstallHost(NodeWork):
    """The host loses the package and all files of the cluster, but keeps its services."""

    kind = "reinstall-host"
    weight = 0.3
    company = Company.SERVICE_FAULTS
    reason = CHANGES_VOTERS
    command = commands.REJOIN

    def prepare(self, world: World, terminal: Terminal) -> None:
        terminal.on(self.node).run_script("dpkg --force-depends --purge mainstay; rm -rf /etc/corosync /etc/pacemaker")
        await_effect(lambda: effects.cleared(world, self.node))
        steps.install(world, [self.node], world.package)
        packaged.invite(world.lab, [self.node], by=self.via)
        _trust_watchdog(world, terminal, self.node)

    def missing(self, world: World) -> str:
        return effects.membership(world)


@dataclass
class AddRemote(NodeWork):
    kind = "add-remote"
    company = Company.SERVICE_FAULTS
    reason = "The judges cannot know whether the host is a node while the work is half done."
    command = commands.ADD_REMOTE

    @classmethod
    def candidates(cls, world: World) -> Sequence[str]:
        layout = world.layout
        # `fencing setup` covers no remote node.
        return [layout.spare] if layout.spare and not layout.remote and not layout.guided else []

    def impact(self, world: World) -> Impact:
        return Impact()

    def prepare(self, world: World, terminal: Terminal) -> None:
        packaged.authenticate(world.lab, [self.node], by=self.via)
        _trust_watchdog(world, terminal, self.node)

    def go_on(self, world: World, terminal: Terminal) -> None:
        if not _has_connection(world, self.via, self.node):
            terminal.on(self.node).run(commands.DESTROY, nodes="")
            self.work(world, terminal)

    def note(self, world: World, terminal: Terminal) -> None:
        steps.add_levels(world, self.via, self.node)
        world.layout = replace(world.layout, remote=self.node, spare=None)

    def missing(self, world: World) -> str:
        if not world.lab.try_run(self.node, "ss -Htn state established sport = :3121").output:
            return f"no member is connected to {self.node}"
        return effects.same_file(world, facts.REMOTE_KEY) or effects.membership(world)


@dataclass
class RemoveRemote(NodeWork):
    kind = "remove-remote"
    weight = 0.3
    company = Company.SERVICE_FAULTS
    reason = "The judges cannot know whether the host is a node while the work is half done."
    command = commands.REMOVE_REMOTE

    @classmethod
    def candidates(cls, world: World) -> Sequence[str]:
        return [world.layout.remote] if world.layout.remote and not world.layout.spare else []

    def go_on(self, world: World, terminal: Terminal) -> None:
        if _has_connection(world, self.via, self.node):
            self.work(world, terminal)

    def note(self, world: World, terminal: Terminal) -> None:
        world.layout = replace(world.layout, remote=None, spare=self.node)
        _forget(world, terminal, self.node)

    def missing(self, world: World) -> str:
        if _has_connection(world, self.via, self.node):
            return f"the CIB still has {self.node}"
        return effects.cleared(world, self.node)
