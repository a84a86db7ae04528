#!/usr/bin/env python3
"""Measures what the administrator of a large running cluster waits for, and how much memory the cluster needs.

Each run builds a new lab. It measures the cluster with 10 resources, and then with the full number. The agent is a few
lines of shell that note where a resource runs. The times come from those notes, and not from the cluster's status.
The script prints each run as a JSON object, and ends with a table of the medians. It needs root.
"""
import argparse
import json
import os
import shutil
import statistics
import sys
import time
from collections.abc import Callable
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2] / "lab"))
from figures import daemon_memory_mib, kernel_seconds, processor_seconds, spread  # noqa: E402
from labkit import Hardware, Lab, evidence, packaged, peer, scenario, wait_for  # noqa: E402
from labkit.status import await_idle  # noqa: E402

FEW_RESOURCES = 10
COMMAND_REPEATS = 7
AGENT_PATH = "/usr/lib/ocf/resource.d/scale/Tiny"
AGENT = """#!/bin/sh
state=/run/tiny-$OCF_RESOURCE_INSTANCE note=%s/$OCF_RESOURCE_INSTANCE
case $1 in
start) : >$state; read host </run/lab/node; echo $host >$note ;;
stop) [ ! -e $state ] || rm -f $state $note ;;
monitor) [ -e $state ] || exit 7 ;;
meta-data) echo '<resource-agent name="Tiny"><version>1.1</version><parameters/><actions/></resource-agent>' ;;
esac
exit 0
"""

# Each row names a measurement, and the one with which it is compared.
ROWS = [
    ("all started, s", "all_started", "agents_alone"),
    ("actions that failed or timed out in that start", "failures", None),
    ("processor time of the agents in that start, s", "cpu_agents", None),
    ("processor time of all managers, s", "cpu_managers", "cpu_agents"),
    ("processor time of all ring daemons, s", "cpu_rings", "cpu_agents"),
    ("managers and ring daemons together, s", "cpu_daemons", "cpu_agents"),
    ("floor: the part of that time that is spent in the kernel, s", "cpu_kernel", "cpu_agents"),
    ("processor time of all node agents and their children, s", "cpu_node_agents", "cpu_agents"),
    ("one configuration write, s", "write", "few_write"),
    ("one resource disabled until it stops, s", "disable", "few_disable"),
    ("`crm_resource --locate`, s", "locate", "few_locate"),
    ("`crm_mon -1`, s", "status", "few_status"),
    ("standby of one node, s", "standby", None),
    ("power cut of one node, s", "power_off", None),
    ("memory (PSS) of the median node, MiB", "median_memory", None),
    ("memory (PSS) of the largest node, MiB", "largest_memory", None),
]


class Run:
    """The measurements on one lab."""

    def __init__(self, lab: Lab, resources: int, limit: int) -> None:
        self.results: dict[str, float] = {}
        self._lab = lab
        self._resources = resources
        self._limit = limit
        self._notes = lab.folder.with_name(lab.folder.name + "-notes")

    def install_agent(self) -> None:
        shutil.rmtree(self._notes, ignore_errors=True)
        self._notes.mkdir(parents=True)
        (self._notes / "Tiny").write_text(AGENT % self._notes)
        self._lab.command("exec", "all", "install", "-D", self._notes / "Tiny", AGENT_PATH)

    def measure_agents_alone(self) -> None:
        """Each host probes every resource, and starts and monitors its share of them, without a cluster."""
        share = self._resources // len(self._lab.hosts)
        call = f"OCF_RESOURCE_INSTANCE=alone$i {AGENT_PATH}"
        script = (f"for i in $(seq {self._resources}); do {call} monitor; done; "
                  f"for i in $(seq {share}); do {call} start; {call} monitor; done")
        began = time.monotonic()
        self._lab.command("exec", "all", "sh", "-c", script)
        self.results["agents_alone"] = time.monotonic() - began

    def measure_cluster(self) -> None:
        # Pacemaker would throttle itself by the load of the whole machine.
        self._lab.run("n1", "crm_attribute -n load-threshold -v 10000%")
        self._lab.run("n1", "crm_attribute -t rsc_defaults -n resource-stickiness -v 100")
        self._start_resources("few", FEW_RESOURCES)
        self._measure_commands("few_", "few7")

        before = processor_seconds(self._lab)
        kernel_before = kernel_seconds(self._lab)
        self.results["all_started"] = self._start_resources("r", self._resources)
        for part, seconds in processor_seconds(self._lab).items():
            self.results["cpu_" + part.value] = seconds - before[part]
        self.results["cpu_daemons"] = self.results["cpu_managers"] + self.results["cpu_rings"]
        self.results["cpu_kernel"] = kernel_seconds(self._lab) - kernel_before

        # A manager returns the memory of a burst after some quiet seconds.
        time.sleep(6)
        memory = [daemon_memory_mib(self._lab, host) for host in self._lab.hosts]
        self.results["median_memory"] = statistics.median(memory)
        self.results["largest_memory"] = max(memory)
        self.results["failures"] = self._lab.run("n1", "cibadmin -Q -o status").count('_last_failure_0"')
        self._measure_commands("", "r7")

        resting, lost = self._lab.hosts[-2:]
        standby = f"crm_attribute -N {resting} -l forever -n standby -v on"
        self.results["standby"] = self._time_move(resting, lambda: self._lab.run("n1", standby))
        self.results["power_off"] = self._time_move(lost, lambda: self._lab.power_off(lost))

    def _start_resources(self, prefix: str, count: int) -> float:
        primitives = "".join(
            f'<primitive id="{prefix}{number}" class="ocf" provider="scale" type="Tiny"><operations>'
            f'<op id="{prefix}{number}-m" name="monitor" interval="60s" timeout="120s"/></operations></primitive>'
            for number in range(count))
        file = self._notes / "all.xml"
        file.write_text(f'<resources><primitive id="fence" class="stonith" type="fence_lab"/>{primitives}</resources>')

        began = time.monotonic()
        self._lab.run("n1", f"cibadmin -R -o resources -x {file}")
        wait_for("all resources to start", lambda: len(self._notes_of(prefix)) == count, self._limit)
        seconds = time.monotonic() - began
        await_idle(self._lab, self._limit)
        time.sleep(3)
        return seconds

    def _measure_commands(self, prefix: str, resource: str) -> None:
        self.results[prefix + "status"] = self._time_command("crm_mon -1")
        self.results[prefix + "locate"] = self._time_command(f"crm_resource -r {resource} --locate")
        self.results[prefix + "write"] = self._time_command(f"crm_attribute -t rsc_defaults -n note -v {prefix}$i")
        await_idle(self._lab, self._limit)
        self.results[prefix + "disable"] = statistics.median(self._time_disable(resource) for _ in range(3))

    def _time_command(self, command: str) -> float:
        """The median time of a command in n1, by that host's clock."""
        script = (f"for i in $(seq {COMMAND_REPEATS}); do began=$EPOCHREALTIME; {command} >/dev/null || exit; "
                  "echo $began $EPOCHREALTIME; done")
        spans = (line.split() for line in self._lab.run("n1", script).splitlines())
        return statistics.median(float(ended) - float(began) for began, ended in spans)

    def _time_disable(self, resource: str) -> float:
        time.sleep(0.5)
        command = f"crm_resource -r {resource} --meta -p target-role -v Stopped >/dev/null"
        shell = self._lab.start("n1", "bash", "-c", f"echo $EPOCHREALTIME; {command}", capture=True)
        wait_for(f"{resource} to stop", lambda: not (self._notes / resource).exists(), self._limit, pause=0.002)
        ended = time.time()
        began = float(shell.communicate()[0])
        self._lab.run("n1", f"crm_resource -r {resource} --meta -d target-role")
        await_idle(self._lab, self._limit)
        return ended - began

    def _time_move(self, host: str, cause: Callable[[], object]) -> float:
        leaving = [note for note in self._notes_of("r") if _read(note) == host]
        began = time.monotonic()
        cause()
        wait_for(f"all resources to leave {host}", lambda: all(_read(note) not in ("", host) for note in leaving),
                 self._limit, pause=0.02)
        seconds = time.monotonic() - began
        await_idle(self._lab, self._limit)
        return seconds

    def _notes_of(self, prefix: str) -> list[Path]:
        return [self._notes / name for name in os.listdir(self._notes) if name.startswith(prefix)]


def _read(note: Path) -> str:
    try:
        return note.read_text().strip()
    except FileNotFoundError:
        return ""


def measure(stack: str, options: argparse.Namespace) -> dict[str, float]:
    hardware = Hardware(options.hosts, boot_seconds=60)
    with scenario.running(options.lab, hardware, options.keep) as lab:
        run = Run(lab, options.resources, options.limit)
        run.install_agent()
        run.measure_agents_alone()
        if stack == "pacemaker":
            peer.start_cluster(lab, lab.hosts)
        else:
            packaged.start_cluster(lab, lab.hosts, scenario.find_package(options.package))
        run.measure_cluster()
        return run.results


def table(title: str, runs: list[dict[str, float]]) -> str:
    lines = [f"| {title} | measured | compared with | ratio |", "|---" * 4 + "|"]
    for label, name, base in ROWS:
        digits = 0 if name.endswith(("memory", "failures")) else 3
        cells = [label, spread([run[name] for run in runs], digits), "", ""]
        if base is not None:
            cells[2] = spread([run[base] for run in runs])
            cells[3] = f"{statistics.median(run[name] / run[base] for run in runs):.2f}"
        lines.append(f"| {' | '.join(cells)} |")
    return "\n".join(lines)


def main() -> None:
    parser = scenario.make_parser(__doc__, lab="/srv/lab-scale")
    scenario.add_package_argument(parser)
    parser.add_argument("--hosts", type=int, default=16)
    parser.add_argument("--resources", type=int, default=500)
    parser.add_argument("--stacks", nargs="+", choices=["mainstay", "pacemaker"], default=["mainstay"])
    parser.add_argument("--repeat", type=int, default=5)
    parser.add_argument("--limit", type=int, default=600, help="seconds that one step may take (%(default)s)")
    options = parser.parse_args()
    results = [f"The figures are the medians and ranges of {options.repeat} runs "
               f"with {options.hosts} hosts and {options.resources} resources."]
    for stack in options.stacks:
        runs = []
        for _ in range(options.repeat):
            runs.append(measure(stack, options))
            print(json.dumps({name: round(value, 3) for name, value in runs[-1].items()}), flush=True)
        results.append(table(stack.capitalize(), runs))
    print(*results, sep="\n\n")
    evidence.publish("figures", *results)
    evidence.count(options.repeat, f"starts of {options.resources} resources on {options.hosts} hosts")


if __name__ == "__main__":
    scenario.run(main)
