"""Administrators create, change, combine and delete scratch resources."""
from ..admin.calls import STATE_FOLDER
from ..admin.facts import InStatus, Says, Stored, Succeeds, element, no, option, pair, setting
from ..admin.scratch import AGENT, ScratchJob, agent_gets, as_json, crash, given, given_running, primitive
from ..admin.steps import Step
from ..admin.ways import Ways, apply, configure, define, delete, pcs, put, redefine, task, typed
from ..shell import Shell
from ..world import World

RESTART = "pcs resource restart try-a"


class CreateAndDelete(ScratchJob):
    kind = "create-and-delete"
    weight = 1
    steps = [
        given(),
        Step(pcs(f"resource create try-a {AGENT} --wait"),
             define(primitive("a")),
             put("resources/try-a", **as_json("a")),
             """cibadmin -C -o resources -X '<primitive id="try-a" class="ocf" provider="lab" type="Scratch"/>'""",
             then=[element("try-a")], calls="start a"),
        Step(pcs("resource safe-disable try-a --wait"), "crm --wait resource stop try-a", calls="stop a"),
        Step("crm configure rename try-a try-b", then=[element("try-b"), no(element("try-a"))]),
        Step(pcs("resource enable try-b --wait"), "crm --wait resource start try-b", calls="start b"),
        Step(pcs("resource delete try-b", waits=True),
             "crm configure delete --force try-b",
             "crm_resource --delete -r try-b -t primitive",
             delete("resources/try-b"),
             task(edits=[{"kind": "resource", "name": "try-b", "definition": None}]),
             then=[no(element("try-b"))], calls="stop b")]


class FailedStart(ScratchJob):
    """A command that waits must not report success for a resource that cannot start."""

    kind = "failed-start"
    steps = [
        given(),
        Step(pcs(f"resource create try-f {AGENT} colour=broken --wait"),
             apply(primitive("f", "params colour=broken")),
             put("resources/try-f", **as_json("f", parameters={"colour": "broken"})),
             refusal="try-f", then=[element("try-f")], calls="stop f, stop f other")]
    undo = Step("crm_resource --delete -r try-f -t primitive", then=[no(element("try-f"))])


class ChangeParameters(ScratchJob):
    kind = "change-parameters"
    steps = [
        given(primitive("a", "params colour=red level=1"), primitive("b"), "order try-order Mandatory: try-a try-b",
              calls="start a, start b"),
        Step(pcs("resource update try-a level=2"),
             "crm configure set try-a.level 2",
             redefine(primitive("a", "params colour=red level=2")),
             put("resources/try-a", **as_json("a", parameters={"colour": "red", "level": "2"})),
             then=[agent_gets("a", "level", "2")], calls="reload a"),
        Step(pcs("resource update try-a colour=blue level=3 --wait"),
             redefine(primitive("a", "params colour=blue level=3")),
             put("resources/try-a", **as_json("a", parameters={"colour": "blue", "level": "3"})),
             then=[setting("try-a", "colour", "blue"), setting("try-a", "level", "3"),
                   agent_gets("a", "colour", "red", "stop"), agent_gets("a", "colour", "blue")],
             calls="restart a, restart b")]


class ChangeOperations(ScratchJob):
    kind = "change-operations"
    steps = [
        given(primitive("a", "op stop timeout=60s on-fail=block"), calls="start a"),
        Step(pcs("resource update try-a op monitor interval=3s timeout=70s"),
             "crm configure set try-a.monitor.timeout 70s",
             then=[agent_gets("a", "CRM_meta_timeout", "70000")]),
        Step("pcs resource update try-a op stop timeout=120s 2>&1",
             then=[Stored("op[@name='stop'][@timeout='120s']"), Says("on-fail")]),
        Step("crm resource trace try-a monitor", then=[agent_gets("a", "trace_ra", "1")]),
        Step("crm resource untrace try-a monitor", then=[no(setting("try-a", "trace_ra"))]),
        Step("crm configure default-timeouts try-a", then=[Stored("op[@name='start'][@timeout='50s']")])]


class Templates(ScratchJob):
    kind = "templates"
    _TEMPLATE = f"rsc_template try-template {AGENT} params colour=%s level=%s op monitor interval=2s timeout=60s"
    steps = [
        given(),
        Step(define(_TEMPLATE % ("red", 1),
                    "primitive try-a @try-template", "primitive try-b @try-template params colour=green"),
             then=[element("try-template"), element("try-b"), agent_gets("a", "colour", "red")],
             calls="start a, start b"),
        Step(redefine(_TEMPLATE % ("blue", 1)), then=[agent_gets("a", "colour", "blue")], calls="restart a"),
        Step(redefine(_TEMPLATE % ("blue", 2)), then=[agent_gets("b", "level", "2")], calls="reload a, reload b"),
        Step(pcs("resource update try-b colour="),
             put("resources/try-b", template="try-template"),
             then=[agent_gets("b", "colour", "blue")], calls="restart b"),
        Step(put("templates/try-spare", agent=AGENT), then=[element("try-spare")]),
        Step(delete("templates/try-spare"), then=[no(element("try-spare"))])]


class Assistants(ScratchJob):
    kind = "assistants"
    weight = 0.2
    steps = [
        given_running("a", "b"),
        Step("crm configure assist template try-a try-b", then=[Stored("primitive[@id='try-b'][@template]")]),
        Step("crm configure assist weak-bond try-a try-b", then=[Stored("rsc_colocation//*[@id='try-b']")])]


class AddressFromScript(ScratchJob):
    kind = "address-from-script"
    weight = 0.2
    steps = [
        given(),
        Step("crm script run virtual-ip id=try-ip ip={address}", then=[Succeeds("ip address | grep -F {address}/")]),
        Step(pcs("resource delete try-ip"), then=[Succeeds("! ip address | grep -F {address}/")])]

    def play(self, world: World, shell: Shell) -> None:
        self.values["address"] = world.lab.address(140)
        super().play(world, shell)


class Groups(ScratchJob):
    kind = "groups"
    _THIRD = Stored("group[@id='try-group']/primitive[@id='try-c']")
    steps = [
        given_running("a", "b", "c"),
        Step(pcs("resource group add try-group try-a try-b"),
             define("group try-group try-a try-b"),
             put("groups/try-group", members=[as_json("a"), as_json("b")]),
             then=[Stored("group/primitive[@id='try-a']"), Stored("group/primitive[@id='try-b']")]),
        Step(pcs("resource group add try-group try-c --after=try-a"),
             "crm configure modgroup try-group add try-c after try-a",
             redefine("group try-group try-a try-c try-b"),
             then=[_THIRD]),
        Step(pcs("resource restart try-c", waits=True), calls="restart c, restart b"),
        Step(pcs("resource group delete try-group try-c"),
             "crm configure modgroup try-group remove try-c",
             put("groups/try-group?keepMembers=true", members=[as_json("a"), as_json("b")]),
             then=[no(_THIRD), element("try-c")]),
        Step(pcs("resource ungroup try-group"),
             delete("groups/try-group?keepMembers=true"),
             then=[no(element("try-group")), element("try-b")]),
        Step(RESTART, calls="restart a")]


class Clones(ScratchJob):
    kind = "clones"
    steps = [
        given_running("a"),
        Step(pcs("resource clone try-a try-clone"),
             define("clone try-clone try-a"),
             put("clones/try-clone", resource=as_json("a")),
             then=[element("try-clone")], calls="start a other"),
        Step(pcs("resource restart try-clone {other}", waits=True), calls="restart a other"),
        Step(pcs("constraint location try-clone avoids {other}"), calls="stop a other"),
        Step(pcs("resource unclone try-a"),
             delete("clones/try-clone?keepMembers=true"),
             then=[no(element("try-clone")), element("try-a")])]


class Promotion(ScratchJob):
    kind = "promotion"
    weight = 1
    steps = [
        given_running("p"),
        Step(pcs("resource promotable try-p try-clone"),
             "crm configure ms try-clone try-p",
             apply("clone try-clone try-p meta promotable=true"),
             put("clones/try-clone", resource=as_json("p"), promotable=True),
             then=[element("try-clone")], calls="start p other"),
        Step(configure(primitive("b"), "order try-order Mandatory: try-clone:promote try-b:start")),
        Step("crm_master -r try-p -N {node} -v 100",
             "crm_attribute --promotion=try-p -N {node} -v 100",
             calls="promote p, start b"),
        Step(pcs("resource update try-p level=3"),
             "crm resource param try-p set level 3",
             calls="reload p, reload p other"),
        Step("crm resource demote try-clone", calls="stop b, demote p"),
        Step("crm resource promote try-clone", calls="promote p, start b"),
        Step(pcs("resource delete try-clone try-b", waits=True), calls="stop b, demote p, stop p, stop p other")]
    undo = Step("attrd_updater -N {node} -n master-try-p -D")


class DefineBundle(ScratchJob):
    """The bundle stays disabled. The one among the real services runs."""

    kind = "define-bundle"
    weight = 0.2
    steps = [
        given(),
        Step(pcs("resource bundle create try-box container podman image=localhost/one --disabled"),
             define("bundle try-box podman image=localhost/one meta target-role=Stopped"),
             then=[Stored("podman[@image='localhost/one']")]),
        Step(pcs("resource bundle reset try-box container image=localhost/two --disabled"),
             then=[Stored("podman[@image='localhost/two']")])]

    @classmethod
    def subjects(cls, world: World) -> list[dict[str, str]]:
        # Only then is podman ready to be probed.
        return super().subjects(world) if world.members("box") else []


class ForgetFailure(ScratchJob):
    """The resource can run on one node only, so it stays down until its failure is forgotten."""

    kind = "forget-failure"
    steps = [
        given(primitive("g", "meta migration-threshold=1"), "location try-ban try-g -inf: {other}", calls="start g"),
        Step(crash("g"), "crm_resource --fail -r try-g -N {node}", on="{node}", calls="stop g"),
        Step(pcs("resource cleanup try-g"),
             "crm resource cleanup try-g",
             "crm resource failcount try-g delete {node}",
             "crm_resource --cleanup -r try-g",
             "crm_failcount --delete -r try-g -N {node}",
             then=[InStatus(pair("fail-count-try-g#monitor_2000"), exists=False)], calls="start g")]


class WorkByHand(ScratchJob):
    """The cluster learns only by a refresh that a disabled resource was started by hand."""

    kind = "work-by-hand"
    steps = [
        given(primitive("h", "meta target-role=Stopped")),
        Step("pcs resource debug-start try-h", "crm_resource -r try-h --force-start", on="{node}", calls="start h"),
        Step("pcs resource debug-promote try-h", on="{node}", calls="promote h"),
        Step("pcs resource debug-demote try-h", on="{node}", calls="demote h"),
        Step("pcs resource debug-stop try-h", on="{node}", calls="stop h"),
        Step("pcs resource debug-monitor try-h", on="{node}", refusal="^7"),
        Step(f"mainstay agent run {AGENT} start --id try-h",
             "crm --force maintenance action try-h start",
             on="{node}", calls="start h"),
        Step(pcs("resource refresh try-h", has_preview=False),
             "crm resource refresh try-h",
             "crm_resource --refresh -r try-h",
             calls="stop h")]
    undo = Step(f"rm -f {STATE_FOLDER}/try-h", on="{node}")


class Secrets(ScratchJob):
    kind = "secrets"
    _FILE = "/var/lib/pacemaker/lrm/secrets/try-a/password"
    steps = [
        given(primitive("a", "params password=first"), calls="start a"),
        Step("cibsecret stash try-a password",
             "crm resource secret try-a stash password",
             then=[setting("try-a", "password", "lrm://"), agent_gets("a", "password", "first", "start")],
             calls="restart a"),
        Step("cibsecret set try-a password <<<second",
             "crm resource secret try-a set password second",
             then=[agent_gets("a", "password", "second"), Succeeds(f"grep second {_FILE}", "{other}")]),
        Step("cibsecret unstash try-a password",
             "crm resource secret try-a unstash password",
             then=[setting("try-a", "password", "second"), Succeeds(f"! test -e {_FILE}", "{other}")],
             calls="restart a")]
    undo = Step(f"if [ -e {_FILE} ]; then cibsecret -C delete try-a password; fi")


def _defaults(command: str) -> Ways:
    """The commands for defaults exist under two names."""
    return (*pcs(f"resource {command}"), *typed(f"pcs stonith {command}"))


def _set_default(words: str, section: str, collection: str) -> Step:
    return Step(_defaults(f"{words} update try-one=1"),
                f"pcs resource {words} try-one=1",
                f"pcs stonith {words} try-one=1",
                define(f"{section} try-one=1"),
                f"crm_attribute -t {section} -n try-one -v 1",
                put(f"{collection}/try-one", value="1"),
                then=[option(section, "try-one", "1")])


def _delete_default(section: str, collection: str) -> Step:
    return Step(delete(f"{collection}/try-one"),
                f"crm_attribute -t {section} -n try-one -D",
                then=[no(option(section, "try-one"))])


class ResourceDefaults(ScratchJob):
    kind = "resource-defaults"
    steps = [_set_default("defaults", "rsc_defaults", "resource-defaults"),
             _delete_default("rsc_defaults", "resource-defaults")]


class OperationDefaults(ScratchJob):
    kind = "operation-defaults"
    steps = [
        _set_default("op defaults", "op_defaults", "operation-defaults"),
        given(primitive("a"), then=[agent_gets("a", "CRM_meta_try_one", "1")], calls="start a"),
        _delete_default("op_defaults", "operation-defaults")]


class DefaultsWithRules(ScratchJob):
    kind = "defaults-with-rules"
    steps = [
        given_running("a"),
        Step(_defaults(f"defaults set create id=try-set meta priority=0 rule 'resource {AGENT}'")),
        Step(_defaults("defaults set update try-set meta target-role=Stopped"), calls="stop a"),
        Step(_defaults(f"op defaults set create id=try-times score=10 meta timeout=41s rule 'resource {AGENT}'")),
        Step(_defaults("op defaults set update try-times meta timeout=42s")),
        Step(_defaults("defaults set delete try-set"),
             then=[agent_gets("a", "CRM_meta_timeout", "42000", "start")], calls="start a"),
        Step(_defaults("op defaults set delete try-times"), then=[no(element("try-times"))])]


def _signal_during_stop(signal: str, command: str) -> Ways:
    stop = f"{STATE_FOLDER}/try-a.stop"
    # Without job control, a command in the background ignores SIGINT.
    return typed("set -m", f"rm -f {stop}", f"{command} &",
                 f"until [ -e {stop} ]; do kill -0 $!; sleep 0.05; done",
                 f"kill -{signal} $!", "wait $! || true", tool=f"{command.split()[0]}-{signal}")


class Impatience(ScratchJob):
    """A signal arrives exactly while the command waits for a slow stop."""

    kind = "impatience"
    interruptible = False
    _DISABLED = setting("try-a", "target-role", "Stopped")
    steps = [
        given(primitive("a", "params stop_seconds=4"), calls="start a"),
        Step(*(_signal_during_stop(signal, command)
               for command in (RESTART, "crm resource restart try-a", "crm_resource --restart -r try-a")
               for signal in ("INT", "TERM", "HUP")),
             on="{node}", then=[no(_DISABLED)], calls="restart a"),
        Step(*(_signal_during_stop(signal, "pcs resource delete try-a 2>&1") for signal in ("INT", "TERM")),
             on="{node}", then=[_DISABLED, Says("disabled")], calls="stop a")]
