"""Administrators take changes back, and work from files that have become old."""
from ..admin.facts import Stored, Succeeds, element, no, setting
from ..admin.job import Overwriting
from ..admin.scratch import ScratchJob, agent_gets, given, given_running, primitive
from ..admin.steps import Step
from ..admin.ways import Way, pcs, task, typed
from ..api import post
from ..event import Company

BLUE = setting("try-a", "colour", "blue")
PAINTED = primitive("a", "params colour=blue")
NO_TRIAL = Succeeds("! cibadmin --query --scope crm_config | grep mainstay-trial")
TASK_ID = r'"id": ?"(?P<task>[^"]+)"'

# Even a busy cluster must finish the restart before the rollback, or it would rightly leave a call out.
TRIAL_SECONDS = 15

# The end of its input would make the command roll back at once.
SILENCE = "exec sleep 60 2>&-"


class HistoryJob(ScratchJob):
    company = Company.FAULTS
    reason = "The changes of other administrators could share a revision with its own."
    minds_failures = True
    pauses_writer = True


class Undo(HistoryJob):
    kind = "undo"
    weight = 1
    # After a fault, the newest revision can be that of an agent.
    _NOTE_REVISION = Step("mainstay history --limit 1", captures=r"(?m)^(?P<revision>\d+\.\d+) .*\n.* try-")
    _PREVIEW = "mainstay undo {revision} --dry-run --output-format json || [ $? = 2 ]"
    _UNDO = (Way("mainstay", "mainstay undo {revision} --yes", _PREVIEW, waits=True), *task(undo="{revision}"))
    steps = [
        given_running("a"),
        Step("pcs resource update try-a colour=blue", calls="restart a"),
        _NOTE_REVISION,
        Step("pcs resource meta try-a later=1", on="{other}"),
        Step(_UNDO, then=[no(BLUE), setting("try-a", "later", "1")], calls="restart a"),
        Step(f"crm configure {primitive('b')}", calls="start b"),
        _NOTE_REVISION,
        Step(_UNDO, then=[no(element("try-b"))], calls="stop b")]


class RestoreCheckpoint(Overwriting, HistoryJob):
    kind = "restore-checkpoint"
    weight = 0.3
    steps = [
        given_running("a"),
        Step("pcs resource update try-a colour=blue", calls="restart a"),
        Step("pcs config checkpoint | tail -n 2", captures=r"checkpoint (?P<checkpoint>\d+)"),
        Step(pcs("config checkpoint restore {checkpoint}"), then=[no(BLUE), element("try-a")], calls="restart a")]


def _on_trial(seconds: int, answer: str) -> str:
    return f"mainstay apply /tmp/trial.crm --confirm-within {seconds} < <({answer})"


class Trial(HistoryJob):
    interruptible = False
    claimed = (*HistoryJob.claimed, "clock")
    # A fault can leave the trial open, and the next one would be refused.
    undo = Step("while cibadmin --query --scope crm_config | grep mainstay-trial; do sleep 2; done")


class CommitConfirm(Trial):
    kind = "commit-confirm"
    steps = [
        given_running("a"),
        Step(f"echo {PAINTED} >/tmp/trial.crm"),
        Step(_on_trial(TRIAL_SECONDS, SILENCE), refusal="rolled back",
             then=[no(BLUE), NO_TRIAL], calls="restart a, restart a"),
        Step(_on_trial(60, "echo keep"), then=[BLUE, agent_gets("a", "colour", "blue"), NO_TRIAL], calls="restart a")]


class AbandonTrial(Trial):
    """The command is killed, so the managers have to roll its change back."""

    kind = "abandon-trial"
    weight = 0.3
    steps = [
        given_running("a"),
        Step(typed(f"echo {PAINTED} >/tmp/trial.crm",
                   _on_trial(TRIAL_SECONDS, SILENCE) + " &",
                   "until crm_resource -r try-a -g colour | grep blue; do sleep 0.2; done",
                   "kill -KILL $!"),
             then=[NO_TRIAL], calls="restart a, restart a")]


class CommitConfirmByApi(Trial):
    kind = "commit-confirm-by-api"
    needs_node_agents = True
    _BEGIN = Step(post("/tasks", version="*", text=PAINTED, takeBackAfter=120), captures=TASK_ID, calls="restart a")
    steps = [
        given_running("a"),
        Step(post("/tasks", version="*", text=PAINTED, takeBackAfter=TRIAL_SECONDS),
             then=[NO_TRIAL], calls="restart a, restart a"),
        _BEGIN,
        Step("POST /tasks/{task}/take-back", then=[NO_TRIAL], calls="restart a"),
        Step("GET /tasks/{task}?wait=30", captures='"state":"taken-back"', then=[no(BLUE)]),
        _BEGIN,
        Step("POST /tasks/{task}/keep", then=[BLUE, NO_TRIAL])]


class ApplyOldExport(Overwriting, ScratchJob):
    """The file brings its definitions back, but ends no maintenance, no ban and no stop."""

    kind = "apply-old-export"
    weight = 1
    company = Company.FAULTS
    reason = "Its file would delete what other administrators have added."
    minds_failures = True
    _PRESENT = [setting("try-b", "target-role", "Stopped"), setting("try-c", "maintenance", "true"),
                setting("try-d", "is-managed", "false"), Stored("rsc_location[@rsc='try-a']")]
    steps = [
        given_running("a", "b", "c", "d"),
        Step("mainstay export >/tmp/export.crm", "mainstay export --mask-secrets >/tmp/export.crm"),
        Step("mainstay apply --prune /tmp/export.crm", captures="No change"),
        Step(typed("pcs resource update try-a colour=blue",
                   "pcs resource ban try-a {other}",
                   "pcs resource disable try-b",
                   "crm resource maintenance try-c on",
                   "pcs resource unmanage try-d",
                   f"crm configure {primitive('e')}"),
             then=_PRESENT, calls="restart a, stop b, start e", atomic=False),
        Step("mainstay apply /tmp/export.crm", then=[*_PRESENT, no(BLUE), element("try-e")], calls="restart a"),
        Step("mainstay apply --prune /tmp/export.crm", then=[*_PRESENT, no(element("try-e"))], calls="stop e")]


class PushOldDraft(ScratchJob):
    """A second administrator changes the resource between the first one's copy and push."""

    kind = "push-old-draft"
    steps = [
        given(primitive("a", "params colour=red"), calls="start a"),
        Step(typed("pcs cluster cib | tee /tmp/old.xml >/tmp/new.xml",
                   "pcs -f /tmp/new.xml resource update try-a colour=blue")),
        Step("pcs resource update try-a level=2", on="{other}", calls="reload a"),
        Step("pcs cluster cib-push /tmp/new.xml diff-against=/tmp/old.xml --wait",
             "crm_diff --no-version -o /tmp/old.xml -n /tmp/new.xml | cibadmin --patch --xml-pipe",
             then=[BLUE, setting("try-a", "level", "2")], calls="restart a")]
