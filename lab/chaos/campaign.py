"""The rounds on one cluster, their verdicts, and what is kept of them."""
import itertools
import shutil
import time
from collections.abc import Iterable, Iterator

from labkit import LabError
from labkit.excuses import Excuse
from labkit.logs import keep_logs

from .cluster import HEALTH_PAUSE_SECONDS, Cluster, lasting
from .counts import Counts
from .database_rules import lost_rows
from .excusing import excused
from .findings import Rule, Violation
from .growth import Growth
from .resets import Verdict, healthy_resets, judge_resets, parse_reset
from .rounds import WORD_SECONDS, Round
from .script import END_OF_ROUND, FAILED, Step, cluster_line
from .service_rules import PastRound, doubles, needless_interruptions
from .shell import clock
from .situation import Situation
from .starvation import StrainMeter
from .timeline import Gap, Instance
from .world import World
from .writer import Writer

SLOW_REPAIR_SECONDS = 150


class Campaign:
    def __init__(self, world: World, counts: Counts, seed: int, settle_seconds: float) -> None:
        self._world = world
        self._counts = counts
        self._settle_seconds = settle_seconds
        self._writer = Writer(world, seed)
        self._cluster = Cluster(world, self._writer, seed)
        self._growth = Growth(world)
        self._meter = StrainMeter()
        layout = world.layout
        self._name = f"{len(layout.nodes)}{'+arbiter' if layout.arbiter else ''}:{layout.fencing.value}"
        # This also keeps the services that have been deleted.
        self._services = dict(world.services)
        self._judged: set[Instance | Gap] = set()
        self._last_round = PastRound(Situation(layout), instances=(), end=0)
        self._lab_events_judged = 0
        self._false_alarms: set[Violation] = set()

    def run(self, rounds: Iterable[Iterable[Step]]) -> None:
        self._write(cluster_line(self._world.layout))
        if troubles := lasting(self._cluster.look_whole, max(self._settle_seconds, 180)):
            raise LabError(f"the new cluster does not settle: {'; '.join(map(str, troubles))}")
        self._forget_the_past()
        self._meter.start()
        self._growth.start()
        self._writer.start()
        try:
            for steps in rounds:
                if not self._play_round(steps) and not self._start_over():
                    self._comment("The cluster does not recover even after a reboot of all hosts, so the run ends.")
                    break
        finally:
            self._writer.stop()
            self._growth.stop()
        for verdict, number in self._growth.verdicts().items():
            self._counts.add(f"growth/{verdict.value}", number)
        self._report([Violation(Rule.GROWTH, finding) for finding in self._growth.findings()], "growth")

    def _play_round(self, steps: Iterable[Step]) -> bool:
        """Returns whether the cluster is whole after the round."""
        begin = time.time()
        # A cluster that is stopped before its first round does not count.
        self._counts.numbers["clusters"] = 1
        self._counts.add("rounds")
        number = self._counts.numbers["rounds"]
        self._write(f"\n# round {number} at {clock(begin)}")
        current = Round(self._cluster, self._counts, self._settle_seconds)
        for step in steps:
            self._write(str(step))
            current.take(step)
            self._services.update(self._world.services)
        if current.violations:
            self._keep_evidence(f"round{number}-before-repair")
        self._write(END_OF_ROUND)
        repair_begin = time.monotonic()
        is_whole = current.repair()
        repair_seconds = time.monotonic() - repair_begin

        violations = list(current.violations)
        if is_whole:
            violations += self._judge_whole_cluster()
        violations += self._judge_resets(current.situation)
        violations += self._judge_timelines(current.situation)
        violations += self._cluster.examiner.judge(self._counts)
        for remark in current.remarks:
            self._comment(remark)
        for refusal in current.refusals:
            self._comment(f"refused: {' '.join(refusal.split())[:300]}")
        self._sum_up(FAILED if violations else "ok", time.time() - begin)
        self._report(violations, f"round{number}")
        if not violations and repair_seconds > SLOW_REPAIR_SECONDS:
            self._keep_evidence(f"round{number}-slow")
        return is_whole

    def _judge_whole_cluster(self) -> list[Violation]:
        losses = [*self._writer.losses(), *lost_rows(self._world)]
        self._cluster.clean_up()
        alarms = lasting(self._new_false_alarms, WORD_SECONDS, HEALTH_PAUSE_SECONDS)
        self._false_alarms.update(alarms)
        for _ in self._cluster.excused_findings:
            self._counts.add_excuse(Excuse.MEASURED_FINDING)
        self._counts.add("judged/whole clusters")
        self._growth.sample_files()
        return losses + alarms

    def _new_false_alarms(self) -> Iterator[Violation]:
        alarms = itertools.chain(self._cluster.look_at_health(), self._cluster.look_at_verdicts())
        return (alarm for alarm in alarms if alarm not in self._false_alarms)

    def _judge_resets(self, situation: Situation) -> Iterator[Violation]:
        events = self._world.lab.events()[self._lab_events_judged:]
        self._lab_events_judged += len(events)
        resets = [reset for event in events if (reset := parse_reset(str(event)))]
        for excuse in excused(situation, lambda then: healthy_resets(then, resets)).values():
            self._counts.add_excuse(excuse)
        for reset, verdict in zip(resets, judge_resets(situation, resets)):
            self._counts.add(f"resets/{verdict.value}")
            if verdict is Verdict.HEALTHY:
                yield Violation(Rule.HEALTHY_RESET, f"{reset.cause} {reset.host} at {clock(reset.time)}")

    def _judge_timelines(self, situation: Situation) -> list[Violation]:
        self._services.update(self._world.services)
        instances, gaps = self._take_timelines()
        self._counts.add("judged/ends of instances", sum(instance.end is not None for instance in instances))
        self._counts.add("judged/gaps of clients", len(gaps))
        new_gaps = [gap for gap in gaps if not self._last_round.explains(gap, self._services)]
        needless = needless_interruptions(situation, self._services, instances, new_gaps)
        self._count_excused_interruptions(situation, instances, gaps, new_gaps)
        self._last_round = PastRound(situation, instances, time.time())
        return [*doubles(self._services, instances), *needless]

    def _count_excused_interruptions(
            self, situation: Situation, instances: list[Instance], gaps: list[Gap], new_gaps: list[Gap]) -> None:
        """A gap counts once it has ended, by the events of the round that explains it."""
        ended = [gap for gap in gaps if gap.end is not None]
        own = [gap for gap in ended if gap in new_gaps]
        late = [gap for gap in ended if gap not in new_gaps]
        used = excused(situation, lambda then: needless_interruptions(then, self._services, instances, own))
        for excuse in [*used.values(), *self._last_round.excuses_of(late, self._services)]:
            self._counts.add_excuse(excuse)

    def _take_timelines(self) -> tuple[list[Instance], list[Gap]]:
        """Returns what still lasts, and what has ended since the last call."""
        instances = [instance for instance in self._world.observer.instances()
                     if instance not in self._judged and instance.service in self._services]
        gaps = [gap for gap in self._world.observer.gaps() if gap not in self._judged]
        self._judged.update(instance for instance in instances if instance.end is not None)
        self._judged.update(gap for gap in gaps if gap.end is not None)
        return instances, gaps

    def _forget_the_past(self) -> None:
        self._take_timelines()
        self._lab_events_judged = len(self._world.lab.events())

    def _start_over(self) -> bool:
        self._comment("All hosts are rebooted.")
        for command in ("heal", "fencemode all ok", "poweroff all", "poweron all"):
            self._world.lab.try_command(*command.split())
        troubles = lasting(self._cluster.look_whole, self._settle_seconds + self._world.fencing_seconds)
        self._forget_the_past()
        return not troubles

    def _sum_up(self, verdict: str, seconds: float) -> None:
        strain = self._meter.take()
        self._counts.add("stalled rounds", int(strain.has_stalled))
        self._counts.add(f"seconds/{self._name}", round(seconds))
        self._counts.numbers["changes"] = self._writer.count
        self._comment(f"{verdict} after {seconds:.0f} s, {strain}")

    def _report(self, violations: list[Violation], name: str) -> None:
        for violation in dict.fromkeys(violations):
            self._counts.add(f"violations/{violation.rule.value}")
            self._comment(str(violation))
        self._counts.save(self._world.folder / "counts.json")
        if violations:
            self._keep_evidence(name)

    def _keep_evidence(self, name: str) -> None:
        folder = self._world.folder / name
        keep_logs(self._world.lab, folder)
        health = self._world.folder / "health.json"
        if health.exists():
            shutil.copy(health, folder)
        observer = self._world.observer
        spans = [(each.first_seen, each.end, f"{each.service} {each.role.value} on {each.host}")
                 for each in observer.instances()]
        spans += [(gap.begin, gap.end, f"{gap.service} gives no answer") for gap in observer.gaps()]
        spans.sort(key=lambda span: span[0])
        lines = [f"{clock(begin)} to {clock(end) if end else 'now':12} {text}\n" for begin, end, text in spans]
        (folder / "timeline.txt").write_text("".join(lines))

    def _comment(self, text: str) -> None:
        self._write(f"# {text}")

    def _write(self, line: str) -> None:
        """The output of a run is its script."""
        print(line, flush=True)
        with (self._world.folder / "script.txt").open("a") as script:
            print(line, file=script)
