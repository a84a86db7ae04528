"""Administrators move, stop and restart the real services."""
from labkit.excuses import Excuse

from ..admin.facts import (HasLeftNode, HasRestarted, InStatus, IsStopped, RunsOnNode, Stored, no, node_setting, pair,
                           setting)
from ..admin.job import Job, delete_all
from ..admin.steps import Step
from ..admin.subjects import ServiceJob, companions, primitives, tops
from ..admin.ways import apply, client, define, delete, pcs, put
from ..event import Impact, Licence
from ..layout import Origin
from ..services.model import Address
from ..timeline import Role
from ..world import World

# For the child of a clone, crm writes the role into the clone.
DISABLED = setting("{top}", "target-role", "Stopped")
PLACED = Stored("rsc_location[@rsc='{resource}'][@node]")
BANNED = Stored("rsc_location[@rsc='{resource}'][@node='{node}'][@score='-INFINITY']")
PINNED = Stored("rsc_location[@rsc='{resource}'][@node='{node}'][@score='INFINITY']")

ENABLE = Step(pcs("resource enable {resource}"),
              "crm resource start {resource}",
              "crm_resource -r {resource} --meta -d target-role",
              then=[no(DISABLED)])
CLEAR = Step(pcs("resource clear {resource}"),
             "crm resource clear {resource}",
             "crm_resource -r {resource} --clear",
             then=[no(PLACED)])
# A move that has failed or was interrupted can leave its constraint.
DROP_CONSTRAINT = Step(delete_all(f"//{PLACED.path}"), then=[no(PLACED)])


class Sparing(Job):
    """The job avoids a fault of release 0.4.0."""

    def precaution(self, world: World) -> Excuse | None:
        return Excuse.EARLIER_RELEASE if world.layout.origin is Origin.MIXED else None


class Restarting(Sparing, ServiceJob):
    def rests_writer(self, world: World) -> bool:
        return self.precaution(world) is not None


class Standby(Sparing):
    kind = "standby"
    weight = 4.0
    claimed = ("node:{node}", "standby:{node}")
    steps = [Step(pcs("node standby {node}"),
                  client("node standby {node}"),
                  "crm node standby {node}",
                  "crm_standby -N {node} -v on",
                  put("nodes/{node}/attributes/standby", value="on"),
                  then=[node_setting("standby", "on"), HasLeftNode()])]
    undo = Step(pcs("node unstandby {node}"),
                "crm node online {node}",
                "crm_standby -N {node} -D",
                delete("nodes/{node}/attributes/standby"),
                then=[no(node_setting("standby", "on"))])

    @classmethod
    def subjects(cls, world: World) -> list[dict[str, str]]:
        return [{"node": host} for host in world.layout.workers]

    @classmethod
    def terminals(cls, world: World) -> list[str]:
        return [node for node in world.healthy_nodes if node in world.layout.current_nodes]

    def impact(self, world: World) -> Impact:
        return Impact(licences=(Licence(host=self.node),))


class StandbyUntilReboot(Standby):
    kind = "standby-until-reboot"
    weight = 0.5
    steps = [Step("crm node standby {node} reboot",
                  "crm_standby -N {node} -l reboot -v on",
                  then=[InStatus(pair("standby", "on")), HasLeftNode()])]
    undo = Step("crm_standby -N {node} -l reboot -D", "crm node online {node}")


class Move(ServiceJob):
    kind = "move"
    weight = 3
    steps = [Step(pcs("resource move {resource} {node}"),
                  client("resource move {resource} {node}"),
                  then=[no(PLACED), RunsOnNode()], atomic=False)]
    undo = DROP_CONSTRAINT

    @classmethod
    def subjects(cls, world: World) -> list[dict[str, str]]:
        leaders = [service for service in world.services.values() if not service.needs and not service.is_clone]
        return [{"resource": service.top, "node": host} for service in leaders for host in world.possible_hosts(service)
                if host not in (*world.harmed, *world.hosts_of(service.name))]

    def impact(self, world: World) -> Impact:
        # A fault can take the service to any host, from which the constraint then fetches it.
        return Impact(licences=tuple(Licence(service.name, host, service.leading_role)
                                     for service in companions(world, self.resource)
                                     for host in world.layout.workers if host != self.node))


class Pin(Move):
    kind = "pin"
    weight = 2
    steps = [Step(pcs("resource move-with-constraint {resource} {node}"),
                  "crm resource move {resource} {node}",
                  "crm_resource -r {resource} --move -N {node}",
                  then=[PINNED, RunsOnNode()])]
    undo = CLEAR


class Prefer(Move):
    kind = "prefer"
    weight = 1
    steps = [Step(pcs("constraint location add {resource}-here {resource} {node} score=INFINITY"),
                  define("location {resource}-here {resource} inf: {node}"),
                  put("constraints/locations/{resource}-here", resource="{resource}", node="{node}", score="INFINITY"),
                  then=[PINNED, RunsOnNode()])]
    undo = Step(pcs("constraint location delete {resource}-here"),
                "crm configure delete {resource}-here",
                "cibadmin --delete -X '<rsc_location id=\"{resource}-here\"/>'",
                delete("constraints/locations/{resource}-here"),
                then=[no(PLACED)])


class MovePrimary(Move):
    kind = "move-primary"
    repair_interrupts = True
    weight = 2
    steps = [Step(pcs("resource move-with-constraint {resource} {node} --promoted"),
                  "crm_resource -r {resource} --move -N {node} --promoted",
                  then=[PINNED, RunsOnNode()])]
    undo = CLEAR

    @classmethod
    def subjects(cls, world: World) -> list[dict[str, str]]:
        return [{"resource": service.top, "node": node} for service in world.services.values() if service.is_promotable
                for node in world.healthy_nodes if node not in world.hosts_of(service.name, Role.PROMOTED)]

    def impact(self, world: World) -> Impact:
        # Until the agents have updated their scores, the end of the constraint takes the primary back.
        back = (Licence(service.name, self.node, service.leading_role) for service in companions(world, self.resource))
        return Impact(licences=(*super().impact(world).licences, *back))


class Ban(ServiceJob):
    """A ban from a host that does not run the service must change nothing."""

    kind = "ban"
    weight = 2
    steps = [Step(pcs("resource ban {resource} {node}"),
                  "crm resource ban {resource} {node}",
                  "crm_resource -r {resource} --ban -N {node}",
                  apply("location cli-ban-{resource}-on-{node} {resource} -inf: {node}"),
                  then=[BANNED, HasLeftNode()])]
    undo = CLEAR

    @classmethod
    def subjects(cls, world: World) -> list[dict[str, str]]:
        return [{"resource": service.top, "node": host} for service in world.services.values() if not service.needs
                for host in (*world.possible_hosts(service), *world.hosts_of(service.name))]

    def impact(self, world: World) -> Impact:
        return Impact(licences=tuple(Licence(service.name, self.node) for service in companions(world, self.resource)))


class Disable(ServiceJob):
    kind = "disable-service"
    weight = 2
    steps = [Step(pcs("resource disable {resource}"),
                  "crm resource stop {resource}",
                  "crm_resource -r {resource} --meta -p target-role -v Stopped",
                  then=[DISABLED, IsStopped()])]
    undo = ENABLE

    @classmethod
    def subjects(cls, world: World) -> list[dict[str, str]]:
        return [{"resource": name} for name in sorted({*tops(world), *primitives(world)})]

    def impact(self, world: World) -> Impact:
        return Impact(licences=(Licence(self.resource, stays_down=True),))


class Restart(Restarting):
    kind = "restart-service"
    weight = 2
    steps = [Step(pcs("resource restart {resource}"),
                  "crm resource restart {resource}",
                  "crm_resource -r {resource} --restart",
                  then=[no(DISABLED), HasRestarted()], atomic=False)]
    undo = Step("pcs resource enable {resource}", then=[no(DISABLED)])

    @classmethod
    def subjects(cls, world: World) -> list[dict[str, str]]:
        return [subject for subject in Disable.subjects(world) if not world.members(subject["resource"])[0].is_clone]

    def impact(self, world: World) -> Impact:
        # The service stays disabled if the command or its host is killed. Otherwise the check demands the start.
        return Impact(licences=(Licence(self.resource, stays_down=True),))


class EditParameter(Restarting):
    """The address gets the name of the interface that it has anyway."""

    kind = "edit-parameter"
    weight = 2
    repair_interrupts = True
    steps = [Step(pcs("resource update {resource} nic=eth0"),
                  "crm resource param {resource} set nic eth0",
                  "crm_resource -r {resource} -p nic -v eth0",
                  then=[setting("{resource}", "nic", "eth0"), HasRestarted()])]
    undo = Step(pcs("resource update {resource} nic="),
                "crm resource param {resource} delete nic",
                "crm_resource -r {resource} -d nic",
                then=[no(setting("{resource}", "nic"))])

    @classmethod
    def subjects(cls, world: World) -> list[dict[str, str]]:
        return [{"resource": name} for name, service in world.services.items() if isinstance(service, Address)]

    def impact(self, world: World) -> Impact:
        return Impact(licences=(Licence(self.resource),))
