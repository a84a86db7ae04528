"""Administrators configure fence devices, levels and alerts. The scratch devices never claim to have fenced."""
from ..admin.facts import InStatus, Stored, Succeeds, WasResetOnce, element, no, setting
from ..admin.job import delete_all
from ..admin.scratch import ALERT_PROGRAM, ScratchJob, given, given_running
from ..admin.steps import Step
from ..admin.ways import define, delete, pcs, put, redefine, typed
from ..event import Company, Harm, Impact
from ..layout import Fencing
from ..world import World

# Any node may run a device, so its agent writes to the folder that all hosts share.
FILE = "{folder}/scratch-device"
FORGET_CALLS = f"rm -f {FILE}.*"


def _device(label: str, host: str = "try-host") -> str:
    return (f"primitive try-{label} stonith:fence_scratch"
            f" params pcmk_host_list={host} pcmk_reboot_retries=1 file={FILE} label={label}")


def _checked_as(label: str) -> Succeeds:
    """The cluster checks a device whenever it starts it."""
    return Succeeds(f"grep {label} {FILE}.monitor")


class FencingJob(ScratchJob):
    undo = Step(FORGET_CALLS)

    @classmethod
    def subjects(cls, world: World) -> list[dict[str, str]]:
        return super().subjects(world) if world.layout.has_fence_device else []


class FenceDevices(FencingJob):
    kind = "fence-devices"
    _IN_USE = "stonith_admin --list try-host | grep try-first"
    steps = [
        given(),
        Step(pcs(f"stonith create try-first fence_scratch pcmk_host_list=try-host file={FILE} label=first"),
             define(_device("first")),
             f"stonith_admin -R try-first -a fence_scratch -o pcmk_host_list=try-host -o file={FILE} -o label=first",
             put("fence-devices/try-first", agent="fence_scratch",
                 parameters={"pcmk_host_list": "try-host", "file": FILE, "label": "first"}),
             then=[element("try-first"), _checked_as("first")]),
        Step(pcs("stonith disable try-first"), then=[Succeeds(f"! {_IN_USE}")]),
        Step(pcs("stonith enable try-first"), then=[Succeeds(_IN_USE)]),
        Step(pcs("stonith update try-first label=changed"), then=[_checked_as("changed")]),
        Step(pcs("stonith delete try-first"),
             "stonith_admin --deregister try-first",
             delete("fence-devices/try-first"),
             then=[no(element("try-first")), Succeeds(f"! {_IN_USE}")])]


class FenceDeviceDetails(FencingJob):
    kind = "fence-device-details"
    weight = 0.2
    _MONITOR = "lrm_resource[@id='try-first']/lrm_rsc_op[@interval='47000']"
    steps = [
        given(_device("first")),
        Step(pcs("stonith description try-first rack"), then=[Stored("primitive[@description='rack']")]),
        Step(pcs("stonith meta try-first owner=ann"), then=[setting("try-first", "owner", "ann")]),
        Step(pcs("stonith op add try-first monitor interval=47s"), then=[InStatus(_MONITOR)]),
        Step(pcs("stonith op delete try-first monitor"), then=[InStatus(_MONITOR, exists=False)]),
        Step(pcs("stonith refresh try-first"))]


class EditLevels(FencingJob):
    """The level matches no node. The levels of the real nodes must go on working."""

    kind = "edit-levels"
    _LEVEL = Stored("fencing-level[@devices='try-first']")
    steps = [
        given(_device("first")),
        Step(pcs("stonith level add 1 regexp%try-.* try-first id=try-level"),
             put("fence-levels/try-level", index=1, devices=["try-first"], nodePattern="try-.*"),
             then=[_LEVEL]),
        Step(pcs("stonith level delete 1 target regexp%try-.*"),
             pcs("stonith level clear stonith try-first"),
             "stonith_admin --deregister-level '@try-.*' --index 1",
             delete("fence-levels/try-level"),
             then=[no(_LEVEL)])]


class FenceByNewLevels(ScratchJob):
    """The first level fails, and the second resets the node. A device that is in no level must not be asked."""

    kind = "fence-by-new-levels"
    company = Company.SERVICE_FAULTS
    reason = "Its levels have a device that fails, and it counts the resets of one host."
    interruptible = False
    steps = [
        given(_device("first", "{other}"), _device("second", "{other}")),
        Step(typed("pcs stonith level add 2 {other} {device}", "pcs stonith level add 1 {other} try-second"),
             typed("stonith_admin -r {other} -i 2 -v {device}", "stonith_admin -r {other} -i 1 -v try-second"),
             "crm configure fencing_topology {other}: try-second {device}",
             on="{node}", then=[Stored("fencing-level[@devices='try-second']")]),
        Step("stonith_admin --reboot {other}",
             on="{node}", then=[Succeeds(f'[ "$(uniq {FILE}.reboot)" = second ]'), WasResetOnce("{other}")]),
        Step(pcs("stonith history cleanup {other}", has_preview=False),
             on="{node}", then=[Succeeds("! pcs stonith history show {other} | grep reboot")])]
    undo = Step(typed(FORGET_CALLS, delete_all("//fencing-level")))

    @classmethod
    def subjects(cls, world: World) -> list[dict[str, str]]:
        # The cluster must have no levels of its own.
        return super().subjects(world) if world.layout.fencing is Fencing.DEVICE else []

    def impact(self, world: World) -> Impact:
        return Impact(Harm.FAILS, (self.other,))


def _alerted(label: str, recipient: str) -> Step:
    return Step(typed(f"rm -f {recipient}", "pcs resource restart try-a"),
                on="{node}", then=[Succeeds(f"grep '{label} start try-a' {recipient}")], calls="restart a")


class Alerts(ScratchJob):
    kind = "alerts"
    steps = [
        given_running("a"),
        Step(pcs(f"alert create id=try-alert path={ALERT_PROGRAM} options label=old"),
             define(f"alert try-alert {ALERT_PROGRAM} attributes label=old"),
             put("alerts/try-alert", path=ALERT_PROGRAM, parameters={"label": "old"}),
             then=[element("try-alert")]),
        Step(pcs("alert update try-alert options label=new"),
             redefine(f"alert try-alert {ALERT_PROGRAM} attributes label=new"),
             then=[setting("try-alert", "label", "new")]),
        Step(pcs("alert recipient add try-alert id=try-reader value=/tmp/alerts1"), then=[element("try-reader")]),
        _alerted("new", "/tmp/alerts1"),
        Step(pcs("alert recipient update try-reader value=/tmp/alerts2")),
        _alerted("new", "/tmp/alerts2"),
        Step(pcs("alert recipient delete try-reader"), then=[no(element("try-reader"))]),
        Step(pcs("alert delete try-alert"),
             "crm configure delete try-alert",
             delete("alerts/try-alert"),
             then=[no(element("try-alert"))])]
