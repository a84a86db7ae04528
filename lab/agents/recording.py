"""What one run has seen: the calls of the agents, and the state of the cluster after each phase."""
import json
from dataclasses import asdict, dataclass
from pathlib import Path
from xml.etree.ElementTree import Element

from catalog import SUBJECTS

CLUSTER = "cluster"

# These attributes of a recorded operation do not depend on the time or on the order of unrelated actions.
RESULT_ATTRIBUTES = ["operation", "rc-code", "op-status", "exit-reason", "op-digest", "op-force-restart",
                     "op-restart-digest", "op-secure-params", "op-secure-digest", "migrate_source", "migrate_target"]


@dataclass(frozen=True)
class Call:
    agent: str
    node: str
    action: str
    # The exit status is None while the agent runs, and after it was killed.
    status: int | None
    environment: dict[str, str]
    process: dict[str, str]
    standard_input: dict[str, str]

    @property
    def interval(self) -> int:
        return int(self.environment.get("OCF_RESKEY_CRM_meta_interval", "0"))

    @property
    def is_recurring(self) -> bool:
        return self.action == "monitor" and (self.interval > 0 or self.agent.startswith("stonith:"))


@dataclass(frozen=True)
class Phase:
    name: str
    calls: list[Call]
    # The facts about each agent's resource, and under CLUSTER those that belong to no resource.
    outcome: dict[str, dict[str, str]]


def save(phases: list[Phase], path: Path) -> None:
    path.write_text(json.dumps([asdict(phase) for phase in phases], indent=1))


def load(path: Path) -> list[Phase]:
    return [Phase(phase["name"], [Call(**call) for call in phase["calls"]], phase["outcome"])
            for phase in json.loads(path.read_text())]


def pairs(lines: list[str]) -> dict[str, str]:
    """Reads NAME=VALUE lines. A name that occurs twice keeps both values, so that the comparison sees it."""
    values: dict[str, str] = {}
    for line in filter(None, lines):
        name, _, value = line.partition("=")
        values[name] = f"{values[name]}\n{value}" if name in values else value
    return values


def read_call(node: str, stem: Path) -> Call:
    """Reads the files that recorder.sh has written for one call."""
    def part(suffix: str) -> str:
        path = stem.with_suffix(suffix)
        return path.read_text() if path.exists() else ""

    path, arguments, directory, umask, open_files, user = part(".process").splitlines()
    program = Path(path)
    standard_input = pairs(part(".input").splitlines())
    environment = pairs(part(".environment").split("\0"))
    # The hosts inherit the folder of their lab, which is another one for each stack.
    environment.pop("LAB_DIR", None)
    is_fence_agent = program.name.startswith("fence_")
    return Call(
        agent=f"stonith:{program.name}" if is_fence_agent else f"ocf:{program.parent.name}:{program.name}",
        node=node,
        action=standard_input.get("action", arguments),
        status=int(part(".status")) if part(".status") else None,
        environment=environment,
        process={"arguments": arguments, "directory": directory, "umask": umask, "open files": open_files,
                 "user": user},
        standard_input=standard_input)


def read_outcome(cib: Element, status: Element) -> dict[str, dict[str, str]]:
    """Collects roles from the XML of crm_mon, and results and node attributes from the CIB."""
    outcome: dict[str, dict[str, str]] = {subject.agent: {} for subject in SUBJECTS}
    outcome[CLUSTER] = {}
    agents = {subject.resource: subject.agent for subject in SUBJECTS}
    for resource in status.iterfind("resources//resource"):
        facts = outcome[agents[resource.attrib["id"].partition(":")[0]]]
        for node in resource.iterfind("node"):
            failed = " (failed)" if resource.get("failed") == "true" else ""
            facts[f"role on {node.get('name')}"] = resource.attrib["role"] + failed
    for state in cib.iterfind("status/node_state"):
        name = state.get("uname")
        for history in state.iterfind("lrm/lrm_resources/lrm_resource"):
            facts = outcome[agents[history.attrib["id"]]]
            for result in history:
                entry = result.attrib["id"].removeprefix(history.attrib["id"] + "_")
                for attribute in RESULT_ATTRIBUTES:
                    if result.get(attribute):
                        facts[f"{attribute} of {entry} on {name}"] = result.attrib[attribute]
        for pair in state.iterfind("transient_attributes//nvpair"):
            key = pair.attrib["name"]
            owner = key.partition("#")[0].removeprefix("fail-count-").removeprefix("master-")
            if not key.startswith("last-failure-"):
                outcome[agents.get(owner, CLUSTER)][f"attribute {key} on {name}"] = pair.get("value", "")
    for node in cib.iterfind("configuration/nodes/node"):
        for pair in node.iterfind("*/nvpair"):
            outcome[CLUSTER][f"setting {pair.get('name')} on {node.get('uname')}"] = pair.get("value", "")
    return outcome
