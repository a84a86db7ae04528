"""Jobs on resources that exist for one round only. Their agent keeps a journal, so each call can be judged."""
import itertools
import shlex
import shutil
from collections.abc import Sequence
from pathlib import Path
from typing import ClassVar

from labkit import LabError

from ..shell import Shell
from ..world import World
from .calls import PREFIX, STATE_FOLDER
from .facts import Fact, Succeeds, element
from .job import Job, delete_all
from .steps import Step
from .ways import configure

AGENT = "ocf:lab:Scratch"
ALERT_PROGRAM = "/usr/local/bin/scratch-alert"
_PROGRAMS = ("/usr/lib/ocf/resource.d/lab/Scratch", "/usr/sbin/fence_scratch", ALERT_PROGRAM)

# The stickiness of all resources is higher than this preference, so a resource that has moved stays.
_PLACES = (f"location try-home /^{PREFIX}/ 10: {{node}}",
           f"location try-away /^{PREFIX}/ resource-discovery=never"
           " rule -inf: #uname ne {node} and #uname ne {other}")

# `crm configure assist` chooses the names of its objects itself.
_OF_THE_ASSISTANTS = "//template[@type='Scratch']|//primitive[@type='Dummy']|//rsc_colocation[resource_set]"

# Each tool keeps defaults in a set of its own, and `pcs resource defaults update` refuses to choose among several.
_SETS_OF_DEFAULTS = f"(//rsc_defaults|//op_defaults)/*[not(nvpair[not(starts-with(@name, '{PREFIX}'))])]"


class ScratchJob(Job):
    """Its resources start on `node`, and can also run on `other`. It has no licence to interrupt a real service."""

    weight = 0.5
    claimed: ClassVar[tuple[str, ...]] = ("scratch", "standby:{node}", "standby:{other}")

    @classmethod
    def subjects(cls, world: World) -> list[dict[str, str]]:
        return [{"node": node, "other": other} for node, other in itertools.permutations(world.healthy_nodes, 2)]

    def play(self, world: World, shell: Shell) -> None:
        self.values["folder"] = shlex.quote(str(world.folder))
        for host in (set(world.layout.workers) - world.harmed) | {self.via, self.node, self.other}:
            _install(world, host)
        super().play(world, shell)

    def repair(self, world: World, shell: Shell) -> None:
        super().repair(world, shell)
        for host in (self.node, self.other):
            if running := sorted(state.name for state in _files(world, host, f"{PREFIX}?")):
                raise LabError(f"{host} still runs the deleted {', '.join(running)}")

    def tidy_up(self, world: World, shell: Shell) -> None:
        mentions = " or ".join(f"contains(@{name}, '{PREFIX}')" for name in ("id", "name", "devices"))
        shell.run(self.via, delete_all(f"/cib/configuration//*[{mentions}]", _OF_THE_ASSISTANTS, _SETS_OF_DEFAULTS))
        super().tidy_up(world, shell)


def primitive(name: str, settings: str = "") -> str:
    return f"primitive {PREFIX}{name} {AGENT} {settings} op monitor interval=2s timeout=60s"


def as_json(name: str, **members: object) -> dict[str, object]:
    """Returns the definition of `primitive` for the API."""
    monitor = {"name": "monitor", "interval": "2s", "timeout": "60s"}
    return {"id": PREFIX + name, "agent": AGENT, "operations": [monitor], **members}


def given(*definitions: str, then: Sequence[Fact] = (), calls: str = "") -> Step:
    """Defines the resources of a job, and where they may run."""
    facts = [element("try-home"), element("try-away"), *then]
    return Step(configure(*_PLACES, *definitions), then=facts, calls=calls)


def given_running(*names: str) -> Step:
    return given(*map(primitive, names), calls=", ".join(f"start {name}" for name in names))


def agent_gets(name: str, parameter: str, value: str, action: str = "monitor") -> Succeeds:
    return Succeeds(f"grep -q \"OCF_RESKEY_{parameter}='{value}'\" {STATE_FOLDER}/{PREFIX}{name}.{action}")


def crash(name: str) -> str:
    return f"rm {STATE_FOLDER}/{PREFIX}{name}"


def _files(world: World, host: str, pattern: str) -> list[Path]:
    """The agent keeps a file for each running resource, such as try-a, and for each action, such as try-a.stop."""
    try:
        return list(world.lab.path_in(host, STATE_FOLDER).glob(pattern))
    except OSError as error:
        raise LabError(f"{host} does not show {STATE_FOLDER}: {error}") from error


def _install(world: World, host: str) -> None:
    try:
        for program in _PROGRAMS:
            target = world.lab.path_in(host, program)
            target.parent.mkdir(exist_ok=True)
            shutil.copy(Path(__file__).parent / target.name, target)
        # What an earlier job has left must not pass for an effect of this one.
        for file in _files(world, host, f"{PREFIX}*"):
            file.unlink()
    except OSError as error:
        raise LabError(f"{host} did not take the scratch agents: {error}") from error
