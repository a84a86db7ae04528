"""One round: its events are played, judged while they are in place, and repaired."""
import time
from collections.abc import Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import replace
from functools import partial

from labkit import LabError
from labkit.excuses import Excuse

from . import causes, survival
from .acts import Act, lapses, returns
from .cluster import HEALTH_PAUSE_SECONDS, Cluster, lasting
from .counts import Counts
from .event import Change, Event, FalseWord, Family, Harm, Impact, Mismatch
from .examiner import Occasion, Phase
from .excusing import excused
from .findings import Rule, Violation
from .hostwork.steps import REMOTE_DETECTION_SECONDS
from .kinds.power import LoseHost
from .script import Play, Sleep, Step, Survival
from .service_rules import false_preview, missing_services
from .shell import Interrupted, Shell
from .situation import Situation, Traces

REVIVE_SECONDS = 10

# A cluster at rest has this long to correct its health report, or to show the effect of a command.
WORD_SECONDS = 45


@contextmanager
def _host_errors() -> Iterator[None]:
    """Events read the files of hosts, which vanish when another event resets the host. That must not end the run."""
    try:
        yield
    except OSError as failure:
        raise LabError(str(failure)) from failure


class Round:
    def __init__(self, cluster: Cluster, counts: Counts, settle_seconds: float) -> None:
        self.situation = Situation(cluster.world.layout)
        self.violations: list[Violation] = []
        self.refusals: list[str] = []
        self.remarks: list[str] = []
        self._cluster = cluster
        self._world = cluster.world
        self._counts = counts
        self._settle_seconds = settle_seconds
        self._first_reform_seconds = self._world.reform_seconds
        self._acts: list[Act] = []
        self._pool = ThreadPoolExecutor(16)
        self._playing: list[Future[None]] = []
        self._next_revival = 0.0
        self._repair_begin: float | None = None
        self._arbiter_returns: list[tuple[float, str]] = []
        self._excused: set[tuple[Excuse, object]] = set()

    def take(self, step: Step) -> None:
        if isinstance(step, Play):
            self._begin(step)
        elif isinstance(step, Sleep):
            self._sleep(step.seconds)
        elif isinstance(step, Survival):
            self._test_survival(step.service)
        else:
            self._rest()

    def repair(self) -> bool:
        """Ends the round. Returns whether the cluster is whole again."""
        self._await_events()
        self._pool.shutdown()
        self._note_traces()
        self._repair_begin = time.time()
        if self._world.layout.remote:
            self._let_pass(Excuse.LONG_REMOTE_TIMEOUT)
        for act in self._acts:
            self._judge_outcome(act)
        faults = [act for act in reversed(self._acts) if act.event.family is Family.FAULT]
        work = [act for act in reversed(self._acts) if act.event.family is not Family.FAULT]
        self.violations += lasting(lambda: self._try_repairs(faults, revives=False), self._limit)
        self.violations += lasting(lambda: self._try_repairs(work, revives=True), self._limit)
        self._await_remote_monitor()
        self._world.harmed = frozenset()
        self._cluster.writer.resume()
        self._next_revival = 0
        troubles = lasting(self._look_whole, self._limit)
        self.violations += troubles
        self._note_traces()
        self._note_left_out()
        if troubles:
            self._judge_health_without_services(Situation(self._world.layout))
        return not troubles

    @property
    def _reform_seconds(self) -> float:
        return max(self._first_reform_seconds, self._world.reform_seconds)

    @property
    def _limit(self) -> float:
        # A takeover by watchdog and a hold-out last a multiple of the time that the ring needs to form again.
        return self._settle_seconds + self._world.fencing_factor * self._reform_seconds

    @property
    def _occasion(self) -> Occasion:
        is_faulty = any(act.event.family is Family.FAULT or act.impact.unmanaged or act.impact.harm is Harm.FAILS
                        for act in list(self._acts))
        return Occasion(Phase.FAULTS if is_faulty else Phase.WORK, self.situation)

    def _note_traces(self) -> None:
        if not self._acts:
            return
        resets = tuple((reset.time, reset.host) for reset in self._cluster.resets_since(self._acts[0].begin))
        back = (*returns(self._acts, list(self._cluster.writer.answers)), *self._arbiter_returns)
        traces = Traces(resets, back, lapses=lapses(self._acts), repair_begin=self._repair_begin)
        self.situation = replace(self.situation, traces=traces)

    def _note_left_out(self) -> None:
        """A watchdog resets its host before the ring has logged the loss, if the ring does not form in time."""
        if cuts := [act.begin for act in self._acts if act.impact.harm is Harm.UNKNOWN]:
            silenced = {reset.host for reset in self._cluster.resets_since(cuts[0]) if "watchdog" in reset.cause}
            left_out = frozenset({*silenced, *self._cluster.lost_quorum_since(cuts[0])})
            self.situation = replace(self.situation, traces=replace(self.situation.traces, left_out=left_out))

    def _note_arbiter(self) -> None:
        """The arbiter takes no changes, so its return needs a question of its own."""
        arbiter = self._world.layout.arbiter
        blows = [act for act in self._acts if arbiter in act.impact.victims]
        if arbiter and blows and all(act.event.heals_itself and act.has_succeeded for act in blows):
            if self._cluster.has_arbiter():
                self._arbiter_returns.append((time.time(), arbiter))

    def _let_pass(self, excuse: Excuse, subject: object = None) -> None:
        """A round looks at the same things repeatedly, but counts an excuse once for each subject."""
        if (excuse, subject) not in self._excused:
            self._excused.add((excuse, subject))
            self._counts.add_excuse(excuse)

    def _sleep(self, seconds: float) -> None:
        """The time before the first event is meant to spare the processors, so the writer rests too."""
        if self._acts:
            time.sleep(seconds)
            return
        self._cluster.writer.pause()
        time.sleep(seconds)
        self._cluster.writer.resume()

    def _begin(self, step: Play) -> None:
        if step.event.rests_writer(self._world):
            self._cluster.writer.pause()
        self._note_arbiter()
        for earlier in self._acts:
            earlier.settled = None
        impact = step.event.impact(self._world)
        preview = None if self._acts else self._ask_preview(step.event)
        act = Act(step.event, impact, time.time(), preview=preview)
        self._acts.append(act)
        if precaution := step.event.precaution(self._world):
            self._counts.add_excuse(precaution)
        if any(each.event.rests_writer(self._world) for each in self._acts):
            self._cluster.writer.pause()
        else:
            self._cluster.writer.resume()
        self.situation = self.situation.after(impact, act.begin)
        self._world.harmed = frozenset(self.situation.harmed)
        shell = Shell(self._world.lab, self._cluster.transcript, step.interruption)
        self._playing.append(self._pool.submit(self._play, act, shell))
        if not step.in_background:
            self._playing[-1].result()

    def _ask_preview(self, event: Event) -> set[Change] | None:
        try:
            return event.preview(self._world, self._cluster.shell)
        except (LabError, FalseWord) as failure:
            if causes.is_valid_refusal(event, failure):
                self._counts.add_excuse(Excuse.REFUSED_WORK)
            else:
                self.violations.append(Violation(Rule.FALSE_PREVIEW, f"{event.kind} got no preview: {failure}"))
            return None

    def _play(self, act: Act, shell: Shell) -> None:
        try:
            with _host_errors():
                act.event.play(self._world, shell)
        except (LabError, FalseWord) as failure:
            act.failure = failure
        act.end = time.time()
        self._cluster.examiner.ask(self._occasion)

    def _await_events(self) -> None:
        for playing in self._playing:
            playing.result()

    def _is_undisturbed(self, act: Act) -> bool:
        return all(other.impact == Impact() for other in self._acts if other is not act)

    def _judge_outcome(self, act: Act) -> None:
        kind = act.event.kind
        if isinstance(act.failure, Interrupted):
            self._counts.add(f"interrupted/{kind}")
        elif isinstance(act.failure, LabError):
            self._judge_refusal(act, act.failure)
        else:
            self._counts.add(f"{act.event.family.value}/{kind}")
            if act.failure:
                self.violations.append(Violation(Rule.FALSE_WORD, f"{kind}: {act.failure}"))

    def _judge_refusal(self, act: Act, failure: LabError) -> None:
        kind = act.event.kind
        others = [other for other in self._acts if other is not act and other.begin <= act.end]
        is_explained = causes.is_explained(self._world, self.situation.at(act.end), act, others)
        if isinstance(failure, Mismatch) and not is_explained:
            self.violations.append(Violation(failure.rule, f"{kind}: {failure}"))
            return
        self._counts.add(f"refused/{kind}")
        self.refusals.append(f"{kind}: {failure}")
        if isinstance(failure, Mismatch):
            self._counts.add_excuse(Excuse.MISMATCH_BESIDE_EVENT)
        elif act.event.family is Family.FAULT:
            return
        elif is_explained:
            self._counts.add_excuse(Excuse.REFUSED_WORK)
        else:
            self.violations.append(Violation(Rule.STUCK, f"no event explains the refusal of {kind}: {failure}"))

    def _await_rest(self) -> list[Violation]:
        self._await_events()
        self._await_detection()
        return lasting(self._look_under_faults, self._limit)

    def _test_survival(self, service: str) -> None:
        if troubles := self._await_rest():
            self.violations += troubles
            return
        marks = survival.Marks(self._world, self._cluster.shell)
        promises = survival.promises(self._world, self._cluster.examiner.hear(self._occasion))
        host = next((promise.host for promise in promises if promise.client.name == service), None)
        if host is None:
            self._counts.add("survivals/not promised")
            return
        phase = self._occasion.phase
        self._begin(Play(LoseHost(host)))
        if self._acts[-1].failure:
            return
        for promise in [promise for promise in promises if promise.host == host]:
            self.remarks.append(f"tested: {promise}")
            self._counts.add(f"survivals/tested {phase.value}")
            missing = lasting(partial(self._look_for_recovery, promise), self._limit)
            self.violations += missing or marks.losses(promise)

    def _look_for_recovery(self, promise: survival.Promise) -> Iterator[Violation]:
        self._cluster.examiner.ask_if_due(self._occasion)
        return survival.missing_recovery(self._world, promise)

    def _rest(self) -> None:
        troubles = self._await_rest()
        self._cluster.examiner.hear_out(self._occasion)
        for missing, excuse in excused(self.situation, self._missing_services).items():
            self._let_pass(excuse, missing)
        if troubles:
            self.violations += troubles
            self._judge_health_without_services(self.situation)
            return
        if self.situation.must_recover:
            self._counts.add("judged/recoveries before the repair")
        for act in self._acts:
            if act.failure is None and not act.is_checked:
                act.is_checked = True
                self._judge_effect(act)
                self._judge_preview(act)
        if self.situation.must_come_to_rest and self._world.healthy_nodes:
            for act in self._acts:
                act.settled = act.settled or time.time()
        if self._known_trouble():
            self._counts.add("judged/health under faults")
            self.violations += lasting(self._look_for_alarm, WORD_SECONDS, HEALTH_PAUSE_SECONDS)

    def _look_under_faults(self) -> Iterator[Violation]:
        self._note_traces()
        self._cluster.examiner.ask_if_due(self._occasion)
        return self._cluster.look_under_faults(self.situation)

    def _missing_services(self, situation: Situation) -> Iterator[Violation]:
        return missing_services(self._world, situation) if situation.must_recover else iter(())

    def _await_detection(self) -> None:
        """A cluster that has not yet noticed a failure would seem to be at rest."""
        seconds = self._reform_seconds if self.situation.must_recover else 2 * self._reform_seconds
        for act in self._acts:
            if act.impact.harm not in (Harm.NONE, Harm.LEAVES):
                time.sleep(max(0, act.begin + seconds - time.time()))

    def _await_remote_monitor(self) -> None:
        """A remote node seems online until its monitor fails. Its fencing must not fall into the next round."""
        for act in self._acts:
            if act.impact.harm is Harm.FAILS and self._world.layout.remote in act.impact.victims:
                time.sleep(max(0, act.end + REMOTE_DETECTION_SECONDS - time.time()))

    def _judge_effect(self, act: Act) -> None:
        undisturbed = self._is_undisturbed(act)
        can_ask = self.situation.must_take_changes and self._world.healthy_nodes
        if type(act.event).check is Event.check or not (undisturbed or can_ask):
            return

        def look() -> Iterator[Violation]:
            try:
                with _host_errors():
                    missing = act.event.check(self._world, undisturbed)
            except (LabError, FalseWord) as failure:
                missing = f"its check fails: {failure}"
            if missing:
                yield Violation(Rule.FALSE_WORD, f"{act.event.kind} reported success, but {missing}")

        self._counts.add("judged/effects")
        self.violations += lasting(look, WORD_SECONDS)

    def _judge_preview(self, act: Act) -> None:
        if act.preview is None:
            return
        observer = self._world.observer
        observed = {instance.service for instance in observer.instances()} | set(self._world.services)
        preview = {change for change in act.preview if change.service in observed}

        def look() -> Iterator[Violation]:
            return false_preview(act.event.kind, preview, observer.instances(), act.begin)

        if self._is_undisturbed(act):
            self._counts.add("judged/previews")
            self.violations += lasting(look, WORD_SECONDS)
        elif next(look(), None):
            self._counts.add_excuse(Excuse.PREVIEW_BESIDE_EVENT)

    def _known_trouble(self) -> str:
        if powerless := self._cluster.powerless & set(self._world.layout.workers):
            return f"{min(powerless)} has no power"
        # Another event may have ended the trouble, for example by a reboot.
        alarming = [act for act in self._acts if act.impact.alarms and not act.failure and self._is_undisturbed(act)]
        return f"{alarming[0].event.kind} is in place" if alarming else ""

    def _look_for_alarm(self) -> Iterator[Violation]:
        if trouble := self._known_trouble():
            yield from self._cluster.look_at_health(trouble)

    def _judge_health_without_services(self, situation: Situation) -> None:
        if missing := next(missing_services(self._world, situation), None):
            self.violations += self._cluster.look_at_health(missing.detail)

    def _try_repairs(self, acts: list[Act], revives: bool) -> Iterator[Violation]:
        """Tries all open repairs, also after one has failed. It may need the quorum that a later one brings back."""
        failures: list[Violation] = []
        for act in acts:
            if act.repaired is not None:
                continue
            if revives and (repaired := [other for other in self._acts if other.repaired is not None]):
                self._revive(repaired)
            failures += self._try_repair(act)
        return iter(failures)

    def _try_repair(self, act: Act) -> list[Violation]:
        kind = act.event.kind
        try:
            with _host_errors():
                act.event.repair(self._world, self._cluster.shell)
        except FalseWord as failure:
            self.violations.append(Violation(Rule.FALSE_WORD, f"the repair of {kind}: {failure}"))
        except LabError as failure:
            return [Violation(Rule.STUCK, f"the repair of {kind} fails: {failure}")]
        act.repaired = time.time()
        return []

    def _look_whole(self) -> Iterator[Violation]:
        self._revive(self._acts)
        return self._cluster.look_whole()

    def _revive(self, acts: list[Act]) -> None:
        if time.monotonic() >= self._next_revival:
            must_wait = self._cluster.revive(host for act in acts for host in act.impact.victims)
            if must_wait:
                self._let_pass(Excuse.BOOT_ORDER)
            self._next_revival = time.monotonic() + REVIVE_SECONDS
