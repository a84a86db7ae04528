"""Takes all agents through their life together, on whichever stack runs in the hosts."""
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from xml.etree.ElementTree import Element, fromstring, tostring

import configuration
from catalog import FENCE_AGENTS, RESOURCE_AGENTS, SUBJECTS, Shape, Subject
from equipment import NODES, control_devices
from labkit import Lab, LabError, poll
from recording import CLUSTER, Call, Phase, read_call, read_outcome

LIMIT_SECONDS = 300
QUIET_SECONDS = 3

# The daemon is stopped first, so that it neither replaces its children nor cleans up.
CRASH = """crash() {
    pid=$(head -n 1 "$1")
    kill -STOP $pid
    kill -KILL $(ps -o pid= --ppid $pid) $pid
    tail --pid $pid --sleep-interval 0.05 --follow /dev/null
}"""

# A phase is over when this function names no agent that it still waits for.
Awaited = Callable[[], list[str]]


def fault_between_calls(subject: Subject) -> str:
    """A monitor that runs during the fault can report another code than the next one. recorder.sh holds this lock."""
    _, provider, name = subject.agent.split(":")
    return f"{{ flock 9; {subject.fault}; }} 9</usr/lib/ocf/real/{provider}/{name}"


class Life:
    def __init__(self, lab: Lab) -> None:
        self.lab = lab
        self.parameters = {subject.agent: subject.parameters for subject in SUBJECTS}
        self.calls: dict[Path, Call] = {}
        self.earlier: set[Path] = set()
        self.power_events = len(self.read_power_events())

    def phases(self) -> Iterator[Phase]:
        self.lab.run("n2", "cibadmin --upgrade --force")
        self.modify(configuration.properties())
        self.modify(configuration.operation_defaults())
        self.create()
        yield self.finish("create", self.not_running_on("n1"))
        yield self.finish("monitor", self.without_call(SUBJECTS, lambda call: call.is_recurring))

        self.change(lambda subject: subject.reloadable)
        yield self.finish("reloadable", self.not_running_on("n1"))
        self.change(lambda subject: subject.fixed)
        yield self.finish("fixed", self.not_running_on("n1"))

        self.lab.run("n1", "\n".join([CRASH, *map(fault_between_calls, RESOURCE_AGENTS)]), limit=LIMIT_SECONDS)
        control_devices(self.lab, "stop")
        yield self.finish("fail", self.without_call(RESOURCE_AGENTS, lambda call: call.action == "start"),
                          self.not_recovered)
        control_devices(self.lab, "start")

        self.replace(configuration.constraints(banned="n1"))
        yield self.finish("move", self.not_running_on("n2"))
        self.lab.run("n2", "crm_resource --cleanup")
        yield self.finish("clean up", self.not_running_on("n2"))

        yield from self.fence()

        self.replace(Element("constraints"))
        self.lab.run("n2", "cibadmin --delete --xml-text '<fencing-topology/>'")
        # With fencing enabled and no device left, the scheduler stops nothing, not even a deleted resource.
        self.lab.run("n2", "crm_attribute --name stonith-enabled --update false")
        self.replace(Element("resources"))
        yield self.finish("delete", self.without_call(RESOURCE_AGENTS, lambda call: call.action == "stop"))

    def create(self) -> None:
        """Adds the resources and their constraints in one step, so that nothing starts on the wrong node."""
        section = self.query("cibadmin --query --scope configuration")
        for part in [configuration.resources(self.parameters), configuration.constraints(banned="n2")]:
            section.findall(part.tag)[0].extend(part)
        self.replace(section)

    def change(self, changes: Callable[[Subject], dict[str, str]]) -> None:
        for subject in SUBJECTS:
            self.parameters[subject.agent] = {**self.parameters[subject.agent], **changes(subject)}
        self.replace(configuration.resources(self.parameters))

    def fence(self) -> Iterator[Phase]:
        # The cluster fences a lost node through two devices, as it does for a host with two power supplies.
        self.modify(configuration.topology(FENCE_AGENTS[1:3]))
        self.lab.cut("n1", "n2")
        self.lab.freeze("n1")
        yield self.finish("lose a node", self.without_call(FENCE_AGENTS[1:3], lambda call: call.action == "on"))
        for device in FENCE_AGENTS:
            self.modify(configuration.topology([device]))
            result = self.lab.try_run("n2", "stonith_admin --reboot n1 --timeout 180", limit=600)
            phase = self.finish(f"fence with {device.resource}")
            phase.outcome[device.agent]["exit status of stonith_admin"] = str(result.code)
            yield phase

    def replace(self, section: Element) -> None:
        self.lab.run("n2", f"cibadmin --replace --scope {section.tag} --xml-pipe",
                     stdin=tostring(section, encoding="unicode"))

    def modify(self, section: Element) -> None:
        self.lab.run("n2", "cibadmin --modify --allow-create --scope configuration --xml-pipe",
                     stdin=tostring(section, encoding="unicode"))

    def query(self, command: str) -> Element:
        return fromstring(self.lab.run("n2", command))

    def outcome(self) -> dict[str, dict[str, str]]:
        return read_outcome(self.query("cibadmin --query"), self.query("crm_mon --output-as xml --inactive"))

    def new_calls(self) -> list[Call]:
        """The calls that began in this phase, in the order of their beginning on each node."""
        for node in NODES:
            for path in sorted(self.lab.path_on_disk(node, "/var/log/agent-calls").glob("*.process")):
                known = self.calls.get(path)
                if (known is None or known.status is None) and path.read_text().count("\n") == 6:
                    self.calls[path] = read_call(node, path)
        return [self.calls[path] for path in sorted(self.calls.keys() - self.earlier)]

    def read_power_events(self) -> list[str]:
        return [event.text for event in self.lab.events() if event.text.startswith("power")]

    def not_running_on(self, node: str, subjects: list[Subject] = SUBJECTS) -> Awaited:
        def awaited() -> list[str]:
            outcome = self.outcome()
            return [subject.agent for subject in subjects if outcome[subject.agent].get(f"role on {node}")
                    != ("Promoted" if subject.shape is Shape.PROMOTABLE else "Started")]
        return awaited

    def not_recovered(self) -> list[str]:
        """A resource runs again after its fault. A fence device fails to start, because its server stays down."""
        waiting = self.not_running_on("n1", RESOURCE_AGENTS)()
        outcome = self.outcome()
        return waiting + [device.agent for device in FENCE_AGENTS if "role on n1" in outcome[device.agent]]

    def without_call(self, subjects: list[Subject], wanted: Callable[[Call], bool]) -> Awaited:
        def awaited() -> list[str]:
            called = {call.agent for call in self.new_calls() if call.status is not None and wanted(call)}
            return [subject.agent for subject in subjects if subject.agent not in called]
        return awaited

    def wait(self, awaited: Awaited) -> None:
        if not poll(lambda: not awaited(), LIMIT_SECONDS, QUIET_SECONDS):
            raise LabError(f"still waiting after {LIMIT_SECONDS} s for {', '.join(awaited())}")

    def settle(self) -> None:
        """Returns when the cluster has nothing left to do, and no agent has been called for a while."""
        def actions() -> list[Call]:
            return [call for call in self.new_calls() if not call.is_recurring]

        def is_busy() -> list[str]:
            self.lab.run("n2", f"crm_resource --wait --timeout {LIMIT_SECONDS}s")
            before = actions()
            time.sleep(QUIET_SECONDS)
            return [] if actions() == before else ["the cluster to settle"]
        self.wait(is_busy)

    def finish(self, name: str, *conditions: Awaited) -> Phase:
        self.settle()
        for awaited in conditions:
            if awaited():
                self.wait(awaited)
                self.settle()
        outcome = self.outcome()
        events = self.read_power_events()
        outcome[CLUSTER]["power"] = ", ".join(events[self.power_events:])
        self.power_events = len(events)
        calls = self.new_calls()
        self.earlier = set(self.calls)
        return Phase(name, calls, outcome)
