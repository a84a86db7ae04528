"""Asks the nodes for their verdicts while the events go on, and judges the reports when the clients' fate is known."""
import threading
import time
from collections.abc import Iterator
from concurrent.futures import Future, ThreadPoolExecutor, wait
from dataclasses import dataclass
from enum import Enum
from functools import partial

from .counts import Counts
from .excusing import excused
from .findings import Rule, Violation
from .shell import clock
from .situation import Situation
from .verdicts import (
    NOTICE_SECONDS, OLDEST_SECONDS, Answer, Evidence, Report, doubts_in_calm, false_verdicts, is_in_doubt, users_of)
from .world import World

ANSWER_SECONDS = 60

# A frozen host gives no answer, and must not hold the round up.
PATIENCE_SECONDS = 20

# A health report asks all hosts, so a round that waits repeats its question only so often.
REPEAT_SECONDS = 15


class Phase(Enum):
    FAULTS = "under faults"     # A fault or a maintenance is in place.
    WORK = "during other work"
    CALM = "in calm"


@dataclass(frozen=True)
class Occasion:
    phase: Phase
    situation: Situation


@dataclass(frozen=True)
class _Hearing:
    occasion: Occasion
    report: Report
    text: str


class Examiner:
    """Any thread may call `ask`."""

    def __init__(self, world: World) -> None:
        self._world = world
        self._pool = ThreadPoolExecutor(16)
        self._lock = threading.Lock()
        self._questions: list[Future[None]] = []
        self._busy: set[str] = set()
        self._wanted: dict[str, Occasion] = {}
        self._hearings: list[_Hearing] = []
        self._last_question = 0.0

    def ask(self, occasion: Occasion) -> None:
        """Asks each node that has power, and returns at once. A node that is still answering is asked afterwards."""
        nodes = [node for node in self._world.layout.nodes
                 if node in self._world.versions and self._world.lab.process_of(node) is not None]
        with self._lock:
            self._last_question = time.monotonic()
            for node in nodes:
                self._wanted[node] = occasion
                if node not in self._busy:
                    self._busy.add(node)
                    self._questions.append(self._pool.submit(self._question, node))

    def ask_if_due(self, occasion: Occasion) -> None:
        if time.monotonic() - self._last_question >= REPEAT_SECONDS:
            self.ask(occasion)

    def hear(self, occasion: Occasion, patience: float = PATIENCE_SECONDS) -> list[Report]:
        """Asks, and returns the reports that arrive in time."""
        begin = time.time()
        self.ask(occasion)
        self._await_answers(patience)
        with self._lock:
            return [hearing.report for hearing in self._hearings if hearing.report.begin >= begin]

    def hear_out(self, occasion: Occasion) -> None:
        """Keeps an outage in place while a node denies it, until that is older than the facts may be."""
        deadline = time.monotonic() + OLDEST_SECONDS + 3 * NOTICE_SECONDS
        while True:
            reports = self.hear(occasion)
            evidence = Evidence.of(self._world, time.time())
            is_open = any(is_in_doubt(report, evidence, occasion.situation) for report in reports)
            if not is_open or self._has_false_report(evidence) or time.monotonic() >= deadline:
                return
            time.sleep(REPEAT_SECONDS)

    def look_in_calm(self, may_survive_less: bool) -> Iterator[Violation]:
        layout = self._world.layout
        reports = self.hear(Occasion(Phase.CALM, Situation(layout)), 2 * ANSWER_SECONDS)
        for node in layout.current_nodes:
            if node in self._world.versions and all(report.node != node for report in reports):
                yield Violation(Rule.FALSE_VERDICT, f"the cluster is whole, but {node} gives no answers")
        for report in reports:
            yield from doubts_in_calm(report, self._world, may_survive_less)

    def judge(self, counts: Counts) -> list[Violation]:
        """Judges the reports since the last call, and keeps the false ones as files."""
        self._await_answers(0)
        with self._lock:
            hearings = self._hearings
            self._hearings = []
        evidence = Evidence.of(self._world, time.time())
        violations: list[Violation] = []
        for hearing in hearings:
            self._count(hearing, evidence, counts)
            judge = partial(false_verdicts, hearing.report, evidence)
            for excuse in excused(hearing.occasion.situation, judge).values():
                counts.add_excuse(excuse)
            if found := list(judge(hearing.occasion.situation)):
                violations += found
                name = f"false-verdict-{clock(hearing.report.end).replace(':', '')}-{hearing.report.node}.json"
                (self._world.folder / name).write_text(hearing.text)
        return violations

    def _has_false_report(self, evidence: Evidence) -> bool:
        with self._lock:
            hearings = list(self._hearings)
        return any(next(false_verdicts(each.report, evidence, each.occasion.situation), None) for each in hearings)

    def _await_answers(self, patience: float) -> None:
        with self._lock:
            questions = list(self._questions)
        for question in wait(questions, patience).done:
            # A report that the nemesis cannot read must end the run, or no verdict would be judged.
            question.result()
            with self._lock:
                self._questions.remove(question)

    def _question(self, node: str) -> None:
        while occasion := self._take_wish(node):
            begin = time.time()
            answer = self._world.lab.execute(
                node, "timeout", ANSWER_SECONDS, "mainstay", "health", "--output-format", "json",
                limit=ANSWER_SECONDS + 5)
            if report := Report.parse(node, begin, time.time(), answer.output):
                self._note(_Hearing(occasion, report, answer.output))

    def _take_wish(self, node: str) -> Occasion | None:
        with self._lock:
            if node not in self._wanted:
                self._busy.discard(node)
            return self._wanted.pop(node, None)

    def _note(self, hearing: _Hearing) -> None:
        report = hearing.report
        answers = ", ".join(f"{claim.name} {claim.runs.value}/{claim.survives.value}" for claim in report.claims)
        line = (f"{clock(report.begin)} to {clock(report.end)} {report.node} {hearing.occasion.phase.value}: "
                f"{report.runs.value}/{report.survives.value} ({answers}) {report.emergency}")
        with self._lock:
            self._hearings.append(hearing)
            with (self._world.folder / "verdicts.log").open("a") as log:
                print(line.rstrip(), file=log)

    def _count(self, hearing: _Hearing, evidence: Evidence, counts: Counts) -> None:
        """Only a yes or a no about a service that has a client can be false, so only those count as judged."""
        phase = hearing.occasion.phase.value
        report = hearing.report
        claims = [claim for claim in report.claims if users_of(claim, evidence.clients)]
        answers = [(claim.runs, claim.survives) for claim in claims]
        if not report.claims:
            # A node whose manager is down lists no services.
            answers = [(Answer.UNKNOWN, Answer.UNKNOWN)] * len(evidence.clients)
        counts.add(f"reports/{phase}")
        counts.add(f"judged/verdicts {phase}", sum(runs is not Answer.UNKNOWN for runs, _ in answers))
        for runs, survives in answers:
            counts.add(f"runs {phase}/{runs.value}")
            counts.add(f"survives {phase}/{survives.value}")
