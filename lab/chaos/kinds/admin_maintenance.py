"""Administrators take services out of the cluster's hands. Faults then meet them, and the repair gives them back."""
import time
from dataclasses import dataclass, field
from random import Random
from typing import Self

from labkit import poll
from labkit.excuses import Excuse

from ..admin.facts import no, node_setting, option, pair, setting
from ..admin.job import delete_all
from ..admin.steps import Administrator, Step
from ..admin.subjects import ServiceJob, companions
from ..admin.ways import delete, pcs, put
from ..event import Company, Event, FalseWord, Harm, Impact, Mismatch
from ..hostwork import commands, effects, facts
from ..hostwork.terminal import Terminal
from ..hostwork.work import NodeWork, await_effect, require
from ..shell import Shell
from ..targets import has_two_votes
from ..world import World

_SETTINGS = ("is-managed", "maintenance", "maintenance-mode")


class OfWholeCluster(Event):
    """A cluster in maintenance fences nobody. After a split of two nodes, both would therefore take changes."""

    def rests_writer(self, world: World) -> bool:
        return has_two_votes(world)

    def precaution(self, world: World) -> Excuse | None:
        return Excuse.NO_WRITER_IN_MAINTENANCE if has_two_votes(world) else None


def _maintain(begin: Step) -> list[Step]:
    """A service that the cluster has to leave alone keeps running although it is disabled."""
    disabled = setting("{resource}", "target-role", "Stopped")
    return [begin,
            Step("crm_resource -r {resource} --meta -p target-role -v Stopped", then=[disabled]),
            Step("crm_resource -r {resource} --meta -d target-role", then=[*begin.stored, no(disabled)])]


@dataclass
class Maintenance(ServiceJob):
    """It licenses no interruption. After a fault the services may stay down until its end, but never run twice."""

    company = Company.FAULTS
    reason = "The cluster would not follow the work of other administrators."

    # If a fault moved the service out of the maintenance, the second step would stop it.
    may_overlap = False

    _has_met_nothing: bool = field(init=False, default=False, compare=False)

    @classmethod
    def subjects(cls, world: World) -> list[dict[str, str]]:
        # What depends on a disabled service would stop, because it is not in maintenance itself.
        needed = {name for service in world.services.values() for name in service.needs}
        return [{"resource": name, "node": host} for name in world.services if name not in needed
                for host in world.hosts_of(name)]

    def claims(self, world: World) -> set[str]:
        """Faults may hit the very service."""
        return {"maintenance"}

    def impact(self, world: World) -> Impact:
        # The partners can neither stop nor move without the service.
        return Impact(unmanaged=tuple(service.name for service in companions(world, self.resource)))

    def check(self, world: World, undisturbed: bool) -> str:
        self._has_met_nothing = undisturbed
        return super().check(world, undisturbed)

    def repair(self, world: World, shell: Shell) -> None:
        administrator = Administrator(world, shell, self.values)
        administrator.await_earlier_writes()
        shell.run(self.via, delete_all(f"//{pair('target-role')}"))
        if self._has_met_nothing and self.undo:
            self._has_met_nothing = False
            try:
                administrator.complete(self.undo, self._way(self.undo))
            except Mismatch as mismatch:
                self.tidy_up(world, shell)
                raise FalseWord(str(mismatch)) from None
        super().repair(world, shell)

    def tidy_up(self, world: World, shell: Shell) -> None:
        shell.run(self.via, delete_all(*(f"//{pair(name)}" for name in _SETTINGS)))


class WideMaintenance(Maintenance):
    """Any service may need the node, if a fault takes its own."""

    def impact(self, world: World) -> Impact:
        return Impact(unmanaged=tuple(world.services), holds_members=True)


class ClusterMaintenance(OfWholeCluster, WideMaintenance):
    kind = "cluster-maintenance"
    steps = _maintain(Step(pcs("property set maintenance-mode=true"),
                           "crm maintenance on",
                           put("properties/maintenance-mode", value="true"),
                           then=[option("crm_config", "maintenance-mode", "true")]))
    undo = Step(pcs("property set maintenance-mode=false"),
                "crm maintenance off",
                delete("properties/maintenance-mode"),
                then=[no(option("crm_config", "maintenance-mode", "true"))])


class NodeMaintenance(WideMaintenance):
    kind = "node-maintenance"
    steps = _maintain(
        Step(pcs("node maintenance {node}"), "crm node maintenance {node}", then=[node_setting("maintenance")]))
    undo = Step(pcs("node unmaintenance {node}"),
                "crm node ready {node}",
                then=[no(node_setting("maintenance", "on")), no(node_setting("maintenance", "true"))])


class ResourceMaintenance(Maintenance):
    kind = "resource-maintenance"
    steps = _maintain(Step(pcs("resource meta {resource} maintenance=true"),
                           "crm resource maintenance {resource} on",
                           "crm maintenance on {resource}",
                           then=[setting("{resource}", "maintenance", "true")]))
    undo = Step(pcs("resource meta {resource} maintenance="),
                "crm resource maintenance {resource} off",
                "crm maintenance off {resource}",
                then=[no(setting("{resource}", "maintenance", "true"))])


class Unmanage(Maintenance):
    kind = "unmanage"
    steps = _maintain(Step(pcs("resource unmanage {resource}"),
                           "crm resource unmanage {resource}",
                           then=[setting("{resource}", "is-managed", "false")]))
    undo = Step(pcs("resource manage {resource}"),
                "crm resource manage {resource}",
                then=[no(setting("{resource}", "is-managed", "false"))])


@dataclass
class StopInMaintenance(OfWholeCluster, NodeWork):
    """The administrator stops a node with its services running, and ends the maintenance without it.

    Only a fence device can take those services away. Without one, the cluster must wait until the node is started
    again, or with `confirm` until the administrator has switched it off and says so.
    """

    kind = "stop-in-maintenance"
    company = Company.FAULTS
    reason = "The cluster would not follow the work of other administrators."
    may_overlap = False
    interruptible = False
    harm = Harm.FAILS
    command = commands.STOP
    confirm: bool = False

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        active = sorted({host for name in world.services for host in world.hosts_of(name)} & set(world.layout.nodes))
        if not active:
            return None
        node = chance.choice(active)
        return cls.drawn(world, chance, node, chance.random() < 0.5 and not world.layout.has_fence_device,
                         not_on=[node])

    def impact(self, world: World) -> Impact:
        waits = not world.layout.has_fence_device and not self.confirm
        return Impact(Harm.FAILS, (self.node,), blocks_recovery=waits, holds_members=True, alarms=waits)

    def prepare(self, world: World, terminal: Terminal) -> None:
        terminal.run(commands.SET_MAINTENANCE, value="true")
        terminal.run_script("crm_resource --wait")

    def work(self, world: World, terminal: Terminal) -> None:
        boot = world.lab.process_of(self.node)
        begin = time.time()
        terminal.on(self.node).run(self.command, nodes="")
        require(effects.stopped(world, [self.node]))
        if any(each.host == self.node and (each.end or 0) > begin
               for each in world.observer.instances()):
            require(f"the stop has ended a service on {self.node}, although the cluster is in maintenance")
        terminal.run(commands.SET_MAINTENANCE, value="false")
        # A cluster that still counted on the closed watchdog would start the services again within this time.
        poll(lambda: world.lab.process_of(self.node) != boot, world.fencing_seconds, pause=1)
        if self.confirm:
            terminal.shell.lab("poweroff", self.node)
            terminal.run(commands.CONFIRM, node=self.node)
            await_effect(lambda: effects.served_without(world, [self.node]))

    def missing(self, world: World) -> str:
        return effects.served_without(world, [])

    def repair(self, world: World, shell: Shell) -> None:
        if world.lab.process_of(self.node) and not facts.daemons(world.lab, self.node):
            shell.run(self.node, "mainstay cluster start")
        shell.run(self.via, delete_all(f"//{pair('maintenance-mode')}"))
