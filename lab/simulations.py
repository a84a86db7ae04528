#!/usr/bin/env python3
"""Plays the campaign of one simulator with new seeds. It needs no hosts.

A campaign ends after the first batch with a violation, because the count starts again after a fix.
"""
import argparse
import json
import math
import os
import random
import re
import subprocess
from collections import Counter
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from labkit import ROOT, LabError, evidence, excuses, expect, markdown, scenario

# Short runs try more clusters in the same time. The first two profiles find most violations, so they come first.
# A quarter of the runs have bursts of faults.
CLUSTER_BATCHES = {
    "--profile=combined": 600,
    "--profile=combined --bursts=50": 600,
    "--profile=remote --time=2m": 800,
    "--profile=remote --time=2m --bursts=50": 400,
    "--profile=self-fencing --time=4m": 800,
    "--profile=self-fencing --time=4m --bursts=50": 400,
    "--profile=storm": 2600,
    "--profile=storm --bursts=50": 600,
    "--profile=failover --time=3m": 1120,
    "--profile=endurance --time=12h": 80,
}
RING_BATCHES = {
    "--profile=storm": 3000,
    "--profile=storm --transport=knet": 1500,
    "--profile=accelerated": 500,
    "--profile=accelerated --transport=knet": 500,
    "--profile=half-dead": 100,
    "--profile=endurance --transport=knet": 4,
    "--profile=endurance": 500,
}
PREDICTION_BATCHES = {"": 2000, "--profile=utilization": 300}
VERDICTS = ("TrueSafe", "TrueAlarm", "FalseAlarm", "NeedlessDoubt", "JustifiedDoubt", "IncompleteAlarm", "FalseSafe")

# Only from this seed on do some clusters use the real ring.
LOWEST_SEED = 2**32


@dataclass(frozen=True)
class Simulator:
    program: Path
    scale: float
    seed: int
    excused: Counter[str] = field(default_factory=Counter)      # The excuses of all batches so far, by name.

    def scaled(self, count: int) -> int:
        return math.ceil(count * self.scale)

    def run(self, *arguments: str) -> str:
        print("$ mainstay-sim", *arguments, flush=True)
        done = subprocess.run([str(self.program), *arguments], stdout=subprocess.PIPE, text=True, check=False)
        expect(done.returncode == 0, f"the simulator has ended with code {done.returncode}:\n{done.stdout}")
        return done.stdout

    def play(self, subject: str, count: int, options: str = "") -> str:
        return self.run(subject, f"--seed={self.seed}", f"--count={self.scaled(count)}", *options.split())

    def report(self, subject: str, count: int, options: str) -> dict[str, Any]:
        report: dict[str, Any] = json.loads(self.play(subject, count, f"{options} --json"))
        self.expect_complete(report["runs"], count)
        self.excused.update(report["excuses"])
        return report

    def count_excuses(self, output: str) -> None:
        """Reads the line of excuses from one of the simulators that print no JSON."""
        line = re.search(r"^excuses: \d+(.*)$", output, re.M)
        if line is None:
            raise LabError(f"the simulator has not counted its excuses:\n{output}")
        self.excused.update({name: int(number) for name, number in re.findall(r"([a-z-]+) (\d+)", line[1])})

    def expect_complete(self, done: int, count: int) -> None:
        """A simulator that is interrupted reports success for the runs that it has finished."""
        expect(done >= self.scaled(count), f"the simulator has finished only {done} of {self.scaled(count)}")

    def publish(self, *paragraphs: str) -> None:
        print(*paragraphs, sep="\n\n")
        evidence.publish("results", *paragraphs, f"Each batch began with the seed {self.seed}.")


def number_of(label: str, output: str) -> int:
    """Reads a count from one of the simulators that print no JSON."""
    found = re.findall(rf"(\d+) {label}\b", output)
    if not found:
        raise LabError(f"the simulator has not counted its {label}:\n{output}")
    return int(found[-1])


def clusters(simulator: Simulator) -> None:
    rows = []
    for options, count in CLUSTER_BATCHES.items():
        report = simulator.report("cluster", count, options)
        rows.append((f"`{options}`", report["runs"], report["runsOnRealRing"], report["failovers"],
                     len(report["violations"])))
        evidence.count(report["runs"], "simulated clusters")
        evidence.count(report["failovers"], "failovers")
    simulator.publish(markdown.table(["`mainstay sim`", "runs", "on the real ring", "failovers", "violations"], rows))


def interruptions(simulator: Simulator) -> None:
    sample = math.ceil(1 / simulator.scale)
    report = json.loads(simulator.run("interruptions", f"--seed={simulator.seed}", f"--sample={sample}", "--json"))
    expect(report["runs"] == report["cases"], f"the simulator has finished only {report['runs']} of {report['cases']}")
    simulator.excused.update(report["excuses"])
    evidence.count(report["runs"], "interrupted operations")
    rows = [(f"`{operation}`", runs) for operation, runs in report["operation"].items()]
    simulator.publish(markdown.table(["operation", "cases"], rows), f"{len(report['violations'])} cases broke a rule.")


def rings(simulator: Simulator) -> None:
    reports = {options: simulator.report("ring", count, options) for options, count in RING_BATCHES.items()}
    rows = []
    for options, report in reports.items():
        of_datagrams = sum(count for fault, count in report["faults"].items() if fault.startswith("Datagram"))
        others = sum(report["faults"].values()) - of_datagrams
        rows.append((f"`{options}`", report["runs"], f"{report['nodeHours']:,.1f}", others, of_datagrams,
                     len(report["violations"])))
        evidence.count(report["runs"], "simulated rings")
    headings = ["`mainstay ring-sim`", "runs", "node-hours", "faults of nodes and paths", "faults of datagrams",
                "violations"]
    half_dead = reports["--profile=half-dead"]
    simulator.publish(
        markdown.table(headings, rows),
        f"A half-dead node stalled the healthy members for at most {half_dead['standstillPermille'] / 10} % of a run. "
        f"The longest stall took {half_dead['longestStandstillSeconds']:.1f} s.")


def decoders(simulator: Simulator) -> None:
    count = 50_000_000
    options = [f"--seed={simulator.seed}", f"--fuzz-decoders={simulator.scaled(count)}"]
    captures = Path(os.environ.get("MAINSTAY_SHARED", ROOT.parent / "shared"), "cases", "ring")
    if captures.is_dir():
        options.append(f"--captures={captures}")
    output = simulator.run("ring", *options)
    print(output)
    simulator.expect_complete(number_of("packets", output), count)
    evidence.count(number_of("packets", output), "damaged packets")


def quorum_devices(simulator: Simulator) -> None:
    count_runs(simulator, "quorum", 10_000)


def databases(simulator: Simulator) -> None:
    output = count_runs(simulator, "database", 25_000)
    evidence.count(number_of("failovers", output), "failovers")


def volumes(simulator: Simulator) -> None:
    """A run has five or six failovers."""
    output = count_runs(simulator, "volume", 20_000)
    evidence.count(number_of("failovers", output), "failovers")


def count_runs(simulator: Simulator, subject: str, count: int) -> str:
    output = simulator.play(subject, count)
    print(output)
    simulator.expect_complete(number_of("runs", output), count)
    evidence.count(number_of("runs", output), "simulated clusters")
    simulator.count_excuses(output)
    return output


def predictions(simulator: Simulator) -> None:
    outputs = []
    for options, count in PREDICTION_BATCHES.items():
        output = simulator.play("predictions", count, options)
        # This simulator does not count its runs, but a run has several comparisons.
        simulator.expect_complete(number_of("comparisons", output), count)
        evidence.count(number_of("comparisons", output), "predictions")
        simulator.count_excuses(output)
        outputs.append(output)
    rows = [(f"`{verdict}`", number_of(verdict, outputs[0]), number_of(verdict, outputs[1])) for verdict in VERDICTS]
    simulator.publish(markdown.table(["result", "random clusters", "clusters with capacities"], rows))


def large_cluster(simulator: Simulator) -> None:
    remotes = simulator.scaled(5000)
    output = simulator.run("large", f"--remotes={remotes}")
    print(output)
    expect("\nlose a member:" in output, "the simulator has not reached its last phase")
    simulator.count_excuses(output)
    evidence.count(remotes, "simulated remote nodes")
    evidence.publish("results", f"```\n$ mainstay-sim large --remotes={remotes}\n{output}```")


CAMPAIGNS = {
    "cluster": clusters, "ring": rings, "decoders": decoders, "quorum": quorum_devices, "database": databases,
    "predictions": predictions, "large": large_cluster, "interruptions": interruptions, "volume": volumes,
}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("campaign", choices=CAMPAIGNS)
    parser.add_argument("--scale", type=float, default=1, help="multiply the size of the campaign (1)")
    parser.add_argument("--seed", type=int, default=random.randrange(LOWEST_SEED, 2**52), help="(a random one)")
    scenario.add_programs_argument(parser)
    options = parser.parse_args()
    if options.scale <= 0:
        parser.error("--scale must be greater than 0")
    program = options.bin / "mainstay-sim"
    expect(program.exists(), f"{program} does not exist; run eng/native.sh, or name another folder with --bin")
    simulator = Simulator(program, options.scale, options.seed)
    campaign = CAMPAIGNS[options.campaign]
    campaign(simulator)
    # The fuzzer of the decoders has no excuses.
    if campaign is not decoders:
        excuses.report(simulator.excused)


if __name__ == "__main__":
    scenario.run(main)
