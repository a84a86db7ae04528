#!/usr/bin/env python3
"""Measures a cluster of three members with many remote nodes, each of which runs five resources.

Each stack drives its own remote daemon. All daemons run on a fourth lab host, with a port and a /run of their own.
The agent is a few lines of shell that note what it does, and the times come from those notes. The script prints each
run as a JSON object, and ends with a table of the medians. It needs root.
"""
import argparse
import json
import os
import shutil
import statistics
import subprocess
import sys
import time
import xml.etree.ElementTree as ElementTree
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2] / "lab"))
from figures import daemon_memory_mib, spread  # noqa: E402
from labkit import ROOT, Hardware, Lab, evidence, packaged, peer, scenario, wait_for  # noqa: E402
from labkit.status import await_idle  # noqa: E402

MEMBERS = ["n1", "n2", "n3"]
CARRIER = "n4"
RESOURCES_PER_NODE = 5
FIRST_PORT = 4000

AGENT = """#!/bin/sh
node=$OCF_RESKEY_CRM_meta_on_node state=/run/tiny-$OCF_RESOURCE_INSTANCE note=%s/$OCF_RESOURCE_INSTANCE
case $1 in
start) : >$state; echo $node >$note.runs ;;
stop) [ ! -e $state ] || rm -f $state $note.runs ;;
monitor) [ -e $state ] || exit 7; [ "${OCF_RESKEY_CRM_meta_interval:-0}" = 0 ] && : >$note.found ;;
meta-data) echo '<resource-agent name="Tiny"><version>1.1</version><parameters/><actions/></resource-agent>' ;;
esac
exit 0
"""

# The daemon is dead by the time that this agent is called, and its private /run has gone with it.
FENCE_AGENT = """#!/bin/sh
case $(cat) in
*action=metadata*) echo '<resource-agent name="fence_gone"><parameters><parameter name="port"/></parameters>
<actions><action name="reboot"/><action name="off"/><action name="monitor"/></actions></resource-agent>' ;;
esac
"""

# Pacemaker's daemons would share their sockets without the file in /etc/libqb. Now and then one of them fails an
# assertion at its start, so this script is repeated until all daemons listen.
START_DAEMONS = """mkdir -p /etc/libqb /var/tmp/pids; : >/etc/libqb/force-filesystem-sockets
for i in $(seq 0 %(last)d); do
    [ -e /var/tmp/pids/$i ] && kill -0 "$(cat /var/tmp/pids/$i)" 2>/dev/null && continue
    PCMK_remote_port=$((%(port)d + i)) PCMK_logfile=none setsid unshare -m sh -c \
        "mount -t tmpfs none /run; mkdir /run/crm; echo \\$\\$ >/var/tmp/pids/$i; exec %(daemon)s" \
        </dev/null >/var/log/remote-$i.log 2>&1 &
    until [ -s /var/tmp/pids/$i ]; do sleep 0.01; done
done
ss -Hltn | wc -l"""

# Reads the processor clocks of processes, as clock_getcpuclockid(3) names them. They include threads that have ended.
# The clock ticks of /proc/PID/stat would round most of the time away.
PROCESSOR_TIME = "import sys, time; print(sum(time.clock_gettime(~int(pid) << 3 | 2) for pid in sys.argv[1:]))"

ROWS = [
    ("all resources started, s", "all_started"),
    ("a remote node lost until its resources run elsewhere, s", "remote_lost"),
    ("a member fenced until its remote nodes are probed again, s", "member_lost"),
    ("idle processor time of the three members, % of one core", "members_idle"),
    ("idle processor time of all remote daemons, % of one core", "daemons_idle"),
    ("memory (PSS) of the three members, MiB", "members_memory"),
    ("memory (PSS) of all remote daemons, MiB", "daemons_memory"),
    ("memory (RSS) of one remote daemon, MiB", "daemon_rss"),
    ("actions that failed in the start", "failures"),
]


class Run:
    """The measurements of one stack on one lab."""

    def __init__(self, lab: Lab, options: argparse.Namespace) -> None:
        self.results: dict[str, float] = {}
        self._lab = lab
        self._options = options
        self._count: int = options.remotes
        self._notes = lab.folder.with_name(lab.folder.name + "-notes")

    def start(self, stack: str) -> None:
        shutil.rmtree(self._notes, ignore_errors=True)
        self._notes.mkdir(parents=True)
        self._install("Tiny", (AGENT % self._notes).encode(), "/usr/lib/ocf/resource.d/scale/Tiny")
        self._install("fence_gone", FENCE_AGENT.encode(), "/usr/sbin/fence_gone")
        daemon = self._start_pacemaker() if stack == "pacemaker" else self._start_mainstay()
        self._install("authkey", os.urandom(256), "/etc/pacemaker/authkey")

        # The daemons share one host, so they cannot each have a watchdog.
        self._lab.run("n1", "crm_attribute -n stonith-watchdog-timeout -v 0")
        script = START_DAEMONS % {"last": self._count - 1, "port": FIRST_PORT, "daemon": daemon}
        wait_for("the daemons to listen", lambda: int(self._lab.run(CARRIER, script)) >= self._count, 120, pause=1)

    def measure(self) -> None:
        # Pacemaker would throttle itself by the load of the whole machine.
        self._lab.run("n1", "crm_attribute -n load-threshold -v 10000%")
        self._lab.run("n1", "crm_attribute -t rsc_defaults -n resource-stickiness -v 200")
        for step in (self._measure_start, self._measure_rest, self._measure_lost_member, self._measure_lost_remote):
            step()
            print(f"so far: {json.dumps(self.results)}", file=sys.stderr, flush=True)

    def _install(self, name: str, content: bytes, path: str) -> None:
        (self._notes / name).write_bytes(content)
        self._lab.command("exec", "all", "install", "-D", self._notes / name, path)

    def _start_mainstay(self) -> str:
        package = scenario.find_package(self._options.package)
        packaged.install(self._lab, [CARRIER], package)
        packaged.start_cluster(self._lab, MEMBERS, package)
        return "mainstay-remote"

    def _start_pacemaker(self) -> str:
        unpacked: Path = self._options.packages.resolve() / "pacemaker"
        if not unpacked.is_dir():
            subprocess.run([ROOT / "lab" / "live" / "hosts" / "packages", "pacemaker", unpacked], check=True)
        self._lab.run(CARRIER, f"install {unpacked}/usr/sbin/pacemaker-remoted /usr/sbin/")
        peer.start_cluster(self._lab, MEMBERS)
        return "pacemaker-remoted"

    def _status(self) -> ElementTree.Element:
        return ElementTree.fromstring(self._lab.run("n1", "crm_mon --output-as=xml", check=False) or "<none/>")

    def _configuration(self) -> tuple[str, str]:
        """Each resource may run on its own remote node and on the next one, and is probed only there."""
        names = " ".join(f"r{number}" for number in range(self._count))
        resources = [_device("members", "fence_lab", " ".join(MEMBERS)), _device("remotes", "fence_gone", names)]
        constraints = []
        for number in range(self._count):
            resources.append(_connection(number))
            for service in _services(number):
                resources.append(
                    f'<primitive id="{service}" class="ocf" provider="scale" type="Tiny"><operations>'
                    f'<op id="{service}-m" name="monitor" interval="60s" timeout="120s"/></operations></primitive>')
                for node, score in ((number, 100), ((number + 1) % self._count, 50)):
                    constraints.append(f'<rsc_location id="{service}-{score}" rsc="{service}" node="r{node}" '
                                       f'score="{score}" resource-discovery="exclusive"/>')
        return "".join(resources), "".join(constraints)

    def _measure_start(self) -> None:
        resources, constraints = self._configuration()
        current = self._lab.run("n1", "cibadmin -Q -o configuration")
        file = self._notes / "all.xml"
        file.write_text(current.replace("<resources/>", f"<resources>{resources}</resources>")
                        .replace("<constraints/>", f"<constraints>{constraints}</constraints>"))
        began = time.monotonic()
        self._lab.run("n1", f"cibadmin -R -o configuration -x {file}")
        wait_for("all resources to start", lambda: self._count_notes(".runs") == self._count * RESOURCES_PER_NODE,
                 self._options.limit)
        self.results["all_started"] = time.monotonic() - began
        await_idle(self._lab, self._options.limit)
        self.results["failures"] = self._lab.run("n1", "cibadmin -Q -o status").count('_last_failure_0"')

    def _measure_rest(self) -> None:
        """One period of the monitors, which the members and the daemons spend on pokes and on starting agents."""
        time.sleep(5)
        groups = {"members": MEMBERS, "daemons": [CARRIER]}
        before = {name: self._processor_seconds(hosts) for name, hosts in groups.items()}
        time.sleep(self._options.idle)
        for name, hosts in groups.items():
            self.results[name + "_idle"] = 100 * (self._processor_seconds(hosts) - before[name]) / self._options.idle
            self.results[name + "_memory"] = sum(daemon_memory_mib(self._lab, host) for host in hosts)
        status = self._lab.run(CARRIER, "grep VmRSS /proc/$(cat /var/tmp/pids/0)/status")
        self.results["daemon_rss"] = int(status.split()[1]) / 1024

    def _processor_seconds(self, hosts: list[str]) -> float:
        command = f"python3 -c '{PROCESSOR_TIME}' $(pgrep '^(corosync|pacemaker|sbd|pcsd|ruby|mainstay-)')"
        return sum(float(self._lab.run(host, command)) for host in hosts)

    def _measure_lost_member(self) -> None:
        """The time runs from the end of the fencing, so it leaves out the ring's timeouts and the fence device."""
        status = self._status()
        coordinator = status.findall("summary/current_dc")[0].get("name")
        lost = next(member for member in reversed(MEMBERS) if member != coordinator)
        connections = [entry.get("id", "") for entry in status.findall("resources/resource")
                       if entry.get("resource_agent", "").endswith(":remote")
                       and entry.find(f"node[@name='{lost}']") is not None]
        for note in self._notes.glob("*.found"):
            note.unlink()

        self._lab.power_off(lost)
        expected = len(connections) * RESOURCES_PER_NODE
        wait_for("the remote nodes to be probed", lambda: self._count_notes(".found") >= expected, self._options.limit)
        ended = time.time()
        fencings = [event.time for event in self._lab.events() if event.text == f"fence reboot {lost} done"]
        self.results["member_lost"] = ended - fencings[0]
        await_idle(self._lab, self._options.limit)

    def _measure_lost_remote(self) -> None:
        """A killed daemon closes its connection, so no poke has to time out."""
        notes = [self._notes / f"{service}.runs" for service in _services(0)]
        began = time.monotonic()
        self._lab.run(CARRIER, "kill -9 $(cat /var/tmp/pids/0)")
        wait_for("the resources of r0 to move", lambda: all(note.read_text().strip() == "r1" for note in notes),
                 self._options.limit, pause=0.01)
        self.results["remote_lost"] = time.monotonic() - began

    def _count_notes(self, ending: str) -> int:
        return sum(name.endswith(ending) for name in os.listdir(self._notes))


def _services(number: int) -> list[str]:
    return [f"s{number}-{index}" for index in range(RESOURCES_PER_NODE)]


def _parameters(owner: str, **values: object) -> str:
    pairs = "".join(f'<nvpair id="{owner}-{name}" name="{name}" value="{value}"/>' for name, value in values.items())
    return f'<instance_attributes id="{owner}-parameters">{pairs}</instance_attributes>'


def _device(name: str, agent: str, hosts: str) -> str:
    parameters = _parameters(name, pcmk_host_list=hosts)
    return f'<primitive id="{name}" class="stonith" type="{agent}">{parameters}</primitive>'


def _connection(number: int) -> str:
    """A connection with the operations that pcs writes."""
    name = f"r{number}"
    return (f'<primitive id="{name}" class="ocf" provider="pacemaker" type="remote">'
            f'{_parameters(name, server=CARRIER, port=FIRST_PORT + number)}<operations>'
            f'<op id="{name}-m" name="monitor" interval="60s" timeout="30s"/>'
            f'<op id="{name}-s" name="start" interval="0s" timeout="60s"/></operations></primitive>')


def measure(stack: str, options: argparse.Namespace) -> dict[str, float]:
    hardware = Hardware(len(MEMBERS) + 1, boot_seconds=3600)
    with scenario.running(options.lab, hardware, options.keep) as lab:
        run = Run(lab, options)
        run.start(stack)
        run.measure()
        return run.results


def table(runs: dict[str, list[dict[str, float]]]) -> str:
    has_both = len(runs) == 2
    columns = ["", *map(str.capitalize, runs)] + (["ratio"] if has_both else [])
    lines = [f"| {' | '.join(columns)} |", "|---" * len(columns) + "|"]
    for label, name in ROWS:
        values = {stack: [run[name] for run in results] for stack, results in runs.items()}
        cells = [label, *(spread(series, 2) for series in values.values())]
        if has_both:
            base = statistics.median(values["pacemaker"])
            cells.append(f"{statistics.median(values['mainstay']) / base:.2f}" if base else "")
        lines.append(f"| {' | '.join(cells)} |")
    return "\n".join(lines)


def main() -> None:
    parser = scenario.make_parser(__doc__, lab="/srv/lab-remotes")
    scenario.add_package_argument(parser)
    parser.add_argument("--packages", type=Path, default=ROOT / "artifacts" / "remote-daemons",
                        help="where Pacemaker's remote daemon is unpacked (%(default)s)")
    parser.add_argument("--remotes", type=int, default=100)
    parser.add_argument("--stacks", nargs="+", choices=["mainstay", "pacemaker"], default=["mainstay", "pacemaker"])
    parser.add_argument("--repeat", type=int, default=1)
    parser.add_argument("--idle", type=int, default=60, help="seconds of rest that are measured (%(default)s)")
    parser.add_argument("--limit", type=int, default=850, help="seconds that one step may take (%(default)s)")
    options = parser.parse_args()
    runs: dict[str, list[dict[str, float]]] = {stack: [] for stack in options.stacks}
    for _ in range(options.repeat):
        for stack in options.stacks:
            runs[stack].append(measure(stack, options))
            print(json.dumps({"stack": stack, **runs[stack][-1]}), flush=True)
    source = "come from a single run" if options.repeat == 1 else f"are the medians of {options.repeat} runs"
    results = [f"The figures {source} with {options.remotes} remote nodes.", table(runs)]
    print(*results, sep="\n\n")
    evidence.publish("figures", *results)
    evidence.count(options.remotes, "remote nodes")


if __name__ == "__main__":
    scenario.run(main)
