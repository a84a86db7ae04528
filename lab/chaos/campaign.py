"""Rounds of faults on one cluster, and their verdicts."""
import itertools
import os
import random
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass

from labkit import Lab, LabError, Result

from . import faults, reloads
from .cluster import Cluster
from .counts import Counts
from .judge import Judge, Verdict, parse_reset

WRITE_SECONDS = 2


@dataclass(frozen=True)
class Plan:
    name: str
    seed: int
    minutes: float
    settle_seconds: float
    fault_kinds: list[str]
    most_faults: int
    tokens: list[int]
    reload_share: float


class Writer:
    """Changes the configuration through random nodes, and remembers what was acknowledged."""

    def __init__(self, lab: Lab, nodes: tuple[str, ...], seed: int) -> None:
        self.acknowledged: list[str] = []
        self._lab = lab
        self._nodes = nodes
        self._chance = random.Random(seed)

    def run(self) -> None:
        for number in itertools.count():
            name = f"w{number}"
            command = f"timeout 8 crm_attribute -N n1 -l forever -n {name} -v 1"
            if self._lab.try_run(self._chance.choice(self._nodes), command, 10).succeeded:
                self.acknowledged.append(name)
            time.sleep(WRITE_SECONDS)


class Campaign:
    def __init__(self, cluster: Cluster, plan: Plan) -> None:
        self.counts = Counts()
        self._cluster = cluster
        self._lab = cluster.lab
        self._layout = cluster.layout
        self._plan = plan
        self._chance = random.Random(plan.seed)
        self._judge = Judge(self._layout)
        self._events_judged = 0
        self._writer = Writer(self._lab, self._layout.nodes, plan.seed)
        token = plan.tokens[0]
        self._settings = reloads.Settings(reloads.Timeouts(token, token * 12 // 10), self._layout.has_watchdog)
        self._lost: set[str] = set()
        self._doubles_reported = 0

    def run(self) -> None:
        trouble = self._cluster.settle(self._plan.settle_seconds)
        if trouble:
            raise LabError(f"the new cluster does not settle: {trouble}")
        threading.Thread(target=self._writer.run, daemon=True).start()
        begin = time.monotonic()
        while time.monotonic() - begin < 60 * self._plan.minutes:
            self.counts.add("rounds")
            can_go_on = self._play_round(self.counts.numbers["rounds"])
            self.counts.numbers[f"seconds/{self._plan.name}"] = round(time.monotonic() - begin)
            self.counts.numbers["changes"] = len(self._writer.acknowledged)
            self.counts.save(self._cluster.folder / "counts.json")
            if not can_go_on:
                print("The cluster does not recover even after a reboot of all hosts, so the run ends.")
                return

    def _play_round(self, number: int) -> bool:
        """Returns whether the cluster is whole after the round."""
        steps, reform_seconds = self._disturb()
        repaired = time.monotonic()
        # A takeover by watchdog waits for a multiple of the time that the ring needs to form again.
        limit = self._plan.settle_seconds + 4 * reform_seconds
        trouble = self._cluster.settle(limit)
        settled = time.monotonic()
        findings = self._judge_resets() + self._new_doubles()
        if trouble:
            findings.append(self._violation("stuck", trouble))
        else:
            self._judge.recovered(time.time())
            findings += self._new_losses()
        print(f"{time.strftime('%T')} round {number}: {' '.join(steps)}: {'; '.join(findings) or 'ok'}, "
              f"settled in {settled - repaired:.0f} s, load {os.getloadavg()[0]:.0f}", flush=True)
        if findings:
            self._cluster.keep_journals(number)
        return not trouble or self._start_over(limit)

    def _disturb(self) -> tuple[list[str], float]:
        """Applies and repairs the faults of a round. Returns them, and the longest time the ring may need to form."""
        reform_seconds = self._settings.timeouts.seconds_to_reform
        if self._chance.random() >= self._plan.reload_share:
            return self._apply_faults(reform_seconds), reform_seconds

        reload = reloads.choose(self._layout, self._settings, self._plan.tokens, self._chance)
        reform_seconds = max(reform_seconds, reload.outcome.timeouts.seconds_to_reform)
        with ThreadPoolExecutor() as pool:
            pending = pool.submit(self._lab.try_run, self._chance.choice(self._layout.nodes), reload.command, 180)
            # Most faults follow the reload. Some hit the cluster while the reload is under way.
            if self._chance.random() < 0.75:
                pending.result()
            time.sleep(self._chance.choice([0, 0.2, 1, 5]))
            steps = self._apply_faults(reform_seconds)
        return [self._note_reload(reload, pending.result()), *steps], reform_seconds

    def _note_reload(self, reload: reloads.Reload, result: Result) -> str:
        step = f"{reload.kind}({reload.outcome.timeouts.token}/{reload.outcome.timeouts.consensus})"
        if not result.succeeded:
            self.counts.add(f"refused/{reload.kind}")
            return f"{step}[refused: {' '.join(result.errors.split())[:120]}]"
        self.counts.add(f"reloads/{reload.kind}")
        self._settings = reload.outcome
        return step

    def _apply_faults(self, reform_seconds: float) -> list[str]:
        steps = []
        for _ in range(self._chance.randint(1, self._plan.most_faults)):
            steps.append(self._apply_fault())
            time.sleep(self._chance.choice([0, 0.3, 1, 3, 6]))
        time.sleep(self._chance.choice([2, 15, 25 + reform_seconds]))
        self._cluster.repair()
        return steps

    def _apply_fault(self) -> str:
        kind = self._chance.choice(self._plan.fault_kinds)
        fault = faults.candidates(self._layout, self._chance)[kind]
        self._judge.note(fault, time.time())
        results = [self._lab.try_command(*command.split()) for command in fault.lab_commands]
        if fault.script:
            results.append(self._lab.try_run(fault.victims[0], fault.script, 15))
        step = f"{kind}({','.join(fault.victims)})"
        if all(result.succeeded for result in results):
            self.counts.add(f"faults/{kind}")
            return step
        # An earlier fault of the round may have switched the victim off.
        self.counts.add(f"refused/{kind}")
        return step + "[refused]"

    def _start_over(self, limit: float) -> bool:
        self._judge.note(faults.Fault(faults.Harm.FAILS, self._layout.hosts), time.time())
        self._lab.try_command("reboot", "all")
        trouble = self._cluster.settle(limit)
        self._judge_resets()
        self._judge.recovered(time.time())
        return not trouble

    def _violation(self, rule: str, detail: str) -> str:
        self.counts.add(f"violations/{rule}")
        return f"{rule.upper()} {detail}"

    def _judge_resets(self) -> list[str]:
        findings = []
        events = self._lab.events()[self._events_judged:]
        self._events_judged += len(events)
        for line in map(str, events):
            reset = parse_reset(line)
            if reset is None:
                continue
            verdict = self._judge.judge(reset)
            self.counts.add(f"resets/{verdict.value}")
            if verdict is Verdict.HEALTHY:
                findings.append(self._violation("healthy-reset", line))
        return findings

    def _new_doubles(self) -> list[str]:
        record = self._cluster.folder / "twice"
        doubles = record.read_text().splitlines() if record.exists() else []
        new = doubles[self._doubles_reported:]
        self._doubles_reported = len(doubles)
        return [self._violation("twice", line) for line in new]

    def _new_losses(self) -> list[str]:
        expected = set(self._writer.acknowledged) - self._lost
        missing = self._cluster.missing_attributes(expected)
        if missing:
            # One node may acknowledge a change a moment before another node has applied it.
            time.sleep(5)
            missing = self._cluster.missing_attributes(missing)
        self._lost |= missing
        return [self._violation("lost", name) for name in sorted(missing)]
