"""Administrators edit the real services and their cluster in ways that must interrupt nothing."""
from ..admin.facts import InStatus, Stored, Succeeds, element, no, node_setting, option, setting
from ..admin.job import Job, Overwriting
from ..admin.steps import Step
from ..admin.subjects import ServiceJob, primitives
from ..admin.ways import configure, define, delete, pcs, put, typed
from ..event import Company
from ..world import World


class EditMeta(ServiceJob):
    kind = "edit-meta"
    steps = [Step(pcs("resource meta {resource} owner=ann"),
                  "crm resource meta {resource} set owner ann",
                  "crm_resource -r {resource} --meta -p owner -v ann",
                  then=[setting("{resource}", "owner", "ann")])]
    undo = Step(pcs("resource update {resource} meta owner="),
                "crm resource meta {resource} delete owner",
                "crm_resource -r {resource} --meta -d owner",
                then=[no(setting("{resource}", "owner"))])

    @classmethod
    def subjects(cls, world: World) -> list[dict[str, str]]:
        # For the child of a clone, crm_resource edits the clone, and pcs edits the child.
        services = [world.services[name] for name in primitives(world)]
        return [{"resource": service.top if service.is_clone else service.name} for service in services]


class Describe(ServiceJob):
    kind = "describe"
    weight = 0.3
    steps = [Step(pcs("resource description {resource} 'a <b> & c'"),
                  pcs("cib element description {resource} 'a <b> & c'"),
                  then=[Stored("primitive[@id='{resource}'][@description='a <b> & c']")])]
    undo = Step(pcs("resource description {resource} ''"),
                then=[no(Stored("primitive[@id='{resource}'][@description]"))])


class EditUtilization(ServiceJob):
    kind = "edit-utilization"
    weight = 0.3
    steps = [Step(pcs("resource utilization {resource} cpu=2"),
                  "crm resource utilization {resource} set cpu 2",
                  "crm_resource -r {resource} --utilization -p cpu -v 2",
                  then=[setting("{resource}", "cpu", "2")])]
    undo = Step(pcs("resource utilization {resource} cpu="),
                "crm resource utilization {resource} delete cpu",
                then=[no(setting("{resource}", "cpu"))])


class AddMonitor(ServiceJob):
    kind = "add-monitor"
    steps = [Step(pcs("resource op add {resource} monitor interval=47s timeout=60s --force"),
                  "crm configure monitor {resource} 47s:60s",
                  then=[Stored("primitive[@id='{resource}']//op[@interval='47s']"),
                        InStatus("lrm_resource[@id='{resource}']/lrm_rsc_op[@interval='47000']")])]
    undo = Step(pcs("resource op delete {resource} monitor interval=47s timeout=60s"),
                then=[no(Stored("primitive[@id='{resource}']//op[@interval='47s']"))])

    @classmethod
    def subjects(cls, world: World) -> list[dict[str, str]]:
        # A monitor of its own would replace the one that a resource has from its template.
        return [subject for subject in super().subjects(world) if not subject["resource"].startswith("shop-")]


class EditTemplate(Job):
    kind = "edit-template"
    weight = 0.5
    steps = [Step("crm configure filter 'sed s/timeout=20s/timeout=25s/' shop-address",
                  "EDITOR='sed -i s/timeout=20s/timeout=25s/' crm configure edit shop-address",
                  "crm configure show shop-address | sed s/timeout=20s/timeout=25s/ | mainstay apply -",
                  then=[Stored("template[@id='shop-address']//op[@timeout='25s']")])]
    undo = Step("crm configure filter 'sed s/timeout=25s/timeout=20s/' shop-address",
                then=[Stored("template[@id='shop-address']//op[@timeout='20s']")])

    @classmethod
    def subjects(cls, world: World) -> list[dict[str, str]]:
        return [{}] if world.members("shop") else []


class Cleanup(Job):
    """The job `forget-failure` checks the effect of these commands."""

    kind = "cleanup"
    claimed = ("scratch", "failures")
    steps = [Step(pcs("resource cleanup"), "crm resource cleanup", "crm_resource --cleanup", pcs("stonith cleanup"))]


class Refresh(ServiceJob):
    """The job `work-by-hand` checks the effect of these commands."""

    kind = "refresh"
    weight = 2
    claimed = ("scratch",)
    steps = [Step(pcs("resource refresh {resource}"),
                  "crm resource refresh {resource}",
                  "crm_resource -r {resource} --refresh")]


class RefreshUndiscovered(ServiceJob):
    """No probe finds the service again after the refresh. The cluster must still know that it runs."""

    kind = "refresh-undiscovered"
    claimed = ("scratch",)
    _BLIND = element("{resource}-blind")
    steps = [Step(pcs("constraint location add {resource}-blind {resource} {node} score=0 resource-discovery=never"),
                  define("location {resource}-blind {resource} resource-discovery=never 0: {node}"),
                  then=[_BLIND]),
             Step(pcs("resource refresh {resource}"),
                  "crm resource refresh {resource}",
                  "crm_resource -r {resource} --refresh -N {node}",
                  then=[_BLIND])]
    undo = Step("pcs constraint location delete {resource}-blind", then=[no(_BLIND)])

    @classmethod
    def subjects(cls, world: World) -> list[dict[str, str]]:
        leaders = [service for service in world.services.values() if not service.needs and not service.is_clone]
        return [{"resource": service.top, "node": host} for service in leaders for host in world.hosts_of(service.name)]


class RefreshAll(Job):
    """A probe takes the present parameters for those of the start, so it would hide another event's edit."""

    kind = "refresh-all"
    claimed = ("*",)
    steps = [Step(pcs("resource refresh --force"), "crm resource refresh", "crm_resource --refresh")]


class EditProperty(Job):
    kind = "edit-property"
    steps = [Step(pcs("property set cluster-recheck-interval=5s"),
                  define("property cluster-recheck-interval=5s"),
                  *(configure("property cluster-recheck-interval=5s", ending=word) for word in ("up", "cd", "quit")),
                  "crm_attribute -n cluster-recheck-interval -v 5s",
                  put("properties/cluster-recheck-interval", value="5s"),
                  then=[option("crm_config", "cluster-recheck-interval", "5s")])]
    undo = Step(pcs("property unset cluster-recheck-interval"),
                "crm_attribute -n cluster-recheck-interval -D",
                delete("properties/cluster-recheck-interval"),
                then=[no(option("crm_config", "cluster-recheck-interval"))])


class EditCapacity(Job):
    kind = "edit-capacity"
    weight = 0.3
    steps = [Step(pcs("node utilization {node} cpu=8"),
                  "crm node utilization {node} set cpu 8",
                  "crm_attribute -N {node} --utilization -n cpu -v 8",
                  then=[node_setting("cpu", "8")])]
    undo = Step(pcs("node utilization {node} cpu="),
                "crm node utilization {node} delete cpu",
                then=[no(node_setting("cpu"))])

    @classmethod
    def subjects(cls, world: World) -> list[dict[str, str]]:
        return [{"node": node} for node in world.layout.nodes]


class EditFenceDevice(Job):
    """The device restarts, and must still fence when a fault follows."""

    kind = "edit-fence-device"
    claimed = ("fencing",)
    steps = [Step(pcs("stonith update {device} pcmk_list_timeout=70s"),
                  "crm resource param {device} set pcmk_list_timeout 70s",
                  then=[setting("{device}", "pcmk_list_timeout", "70s")])]
    undo = Step(pcs("stonith update {device} pcmk_list_timeout="),
                then=[no(setting("{device}", "pcmk_list_timeout"))])

    @classmethod
    def subjects(cls, world: World) -> list[dict[str, str]]:
        return [{}] if world.layout.has_fence_device else []


class EditBundle(Job):
    kind = "edit-bundle"
    weight = 0.5
    steps = [Step(pcs("resource bundle update box meta team=web"), then=[setting("box", "team", "web")])]
    undo = Step(pcs("resource bundle update box meta team="), then=[no(setting("box", "team"))])

    @classmethod
    def subjects(cls, world: World) -> list[dict[str, str]]:
        return [{}] if world.members("box") else []


class ReplaceConfiguration(Overwriting, ServiceJob):
    kind = "replace-configuration"
    company = Company.FAULTS
    reason = "Its commands overwrite the changes of other administrators by design."
    pauses_writer = True
    _DRAFT = ("pcs cluster cib >/tmp/draft.xml", "pcs -f /tmp/draft.xml tag create drafted {resource}")
    _SHADOW = ("crm_shadow --batch --force --create draft", "CIB_shadow=draft crm configure tag drafted {resource}")
    _TEXT = ("crm configure show >/tmp/draft.crm", "echo tag drafted {resource} >>/tmp/draft.crm")
    steps = [Step(typed(*_DRAFT, "pcs cluster cib-push /tmp/draft.xml --config"),
                  typed(*_DRAFT, "cibadmin --replace --scope configuration --xml-file /tmp/draft.xml"),
                  typed(*_DRAFT, "pcs -f /tmp/draft.xml cluster cib --config >/tmp/edited.xml",
                        "EDITOR='cp /tmp/edited.xml' pcs cluster edit --config"),
                  typed(*_SHADOW, "crm_shadow --force --commit draft"),
                  typed(*_SHADOW, "crm cib commit draft"),
                  typed(*_TEXT, "crm configure load push /tmp/draft.crm"),
                  then=[element("drafted")])]
    undo = Step("pcs tag delete drafted", then=[no(element("drafted"))])


class UpgradeSchema(Job):
    """A running cluster has the newest schema already, but scripts from Pacemaker's days still ask for it."""

    kind = "upgrade-schema"
    weight = 0.2
    steps = [Step("pcs cluster cib-upgrade", "crm configure upgrade force", "cibadmin --upgrade --force",
                  then=[Succeeds("cibadmin --query | grep validate-with=.pacemaker-4", "{via}")])]
