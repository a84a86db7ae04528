"""Shows that the judges of the two answers catch false claims, and let true ones pass."""
import json
import tempfile
import unittest
from dataclasses import replace
from pathlib import Path
from typing import Any
from unittest import mock

from labkit import Lab, Result

from . import survival
from .counts import Counts
from .drawing import Menu, RoundDrawer
from .event import Harm, Impact, all_kinds
from .examiner import Examiner, Occasion, Phase
from .findings import Rule
from .kinds.admin_maintenance import Maintenance
from .kinds.power import LoseHost
from .layout import Layout
from .rounds import Round
from .script import Play, Survival, cluster_line, parse
from .services.model import Address, Daemon, FileSystem
from .situation import Situation
from .timeline import Gap, Instance, Recording, Role
from .verdicts import Evidence, Report, doubts_in_calm, false_verdicts, is_in_doubt
from .watching.clients import fetch_page
from .world import World

LAYOUT = Layout(("n1", "n2", "n3"))
CALM = Situation(LAYOUT)
PAGE = fetch_page("10.0.0.1", 80)
SERVICES = {service.name: service for service in (
    FileSystem(name="fs", parent="web", directory="/srv"),
    Daemon(name="server", parent="web", needs=("fs",), process="nginx", request=PAGE),
    Address(name="ip", ip="10.0.0.2", agent="IPaddr2"),
    Daemon(name="app", needs=("ip",), process="app", request=PAGE))}
ASKED = 1000
NOW = 2000


def runs(*names: str, host: str = "n1", since: float = 0) -> tuple[Instance, ...]:
    return tuple(Instance(name, host, Role.STARTED, since, NOW) for name in names)


ALL_RUN = runs(*SERVICES)


def world_with(*gaps: Gap, instances: tuple[Instance, ...] = ALL_RUN) -> World:
    return World(Lab("/nowhere"), LAYOUT, Path(), Path(), services=dict(SERVICES), observer=Recording(instances, gaps))


def conclusion(answer: str, *facts: tuple[str, float]) -> dict[str, Any]:
    return {"answer": answer, "reason": {"text": "Because."},
            "facts": [{"source": source, "ageMs": 1000 * age} for source, age in facts]}


def service(name: str, answer: str = "yes", survives: str = "yes", age: float = 30) -> dict[str, Any]:
    return {"name": name, "resources": [name], "survives": conclusion(survives),
            "runs": conclusion(answer, ("manager", 0), ("agent", age), ("inspection", 900))}


def health(*services: dict[str, Any], whole: str = "unknown", consequence: str = "") -> str:
    emergency = {"cause": {"text": "n1 is lost."}, "consequence": {"text": consequence}} if consequence else None
    return json.dumps(
        {"runs": conclusion(whole), "survives": conclusion(whole), "services": services, "emergency": emergency})


def report_of(text: str, node: str = "n2") -> Report:
    report = Report.parse(node, ASKED, ASKED + 1, text)
    assert report is not None
    return report


def lies(text: str, world: World, situation: Situation = CALM, node: str = "n2") -> list[str]:
    return [each.detail for each in false_verdicts(report_of(text, node), Evidence.of(world, NOW), situation)]


def outage(seconds: float, name: str = "server") -> World:
    """The client has failed for so long when the node is asked, and goes on failing."""
    return world_with(Gap(name, ASKED - seconds))


ALL_YES = health(service("web"), service("ip"), service("app"), whole="yes")


class RunsTests(unittest.TestCase):
    def test_a_yes_may_lag_behind_by_the_age_of_its_facts(self) -> None:
        self.assertEqual([], lies(health(service("web")), outage(29)))
        self.assertRegex(lies(health(service("web")), outage(40))[0], "n2 said .* web runs, by facts of at most 30")

    def test_a_great_age_excuses_nothing(self) -> None:
        self.assertEqual(1, len(lies(health(service("web", age=86400)), outage(200))))

    def test_a_yes_may_come_before_the_first_answer_to_the_client(self) -> None:
        self.assertEqual([], lies(health(service("web")), world_with(Gap("server", 0, ASKED + 3))))
        self.assertEqual(1, len(lies(health(service("web")), world_with(Gap("server", 0, ASKED + 10)))))

    def test_a_yes_may_be_true_of_a_life_that_no_request_has_met(self) -> None:
        def restarted(since: float) -> World:
            life = Instance("server", "n1", Role.STARTED, since, since + 1, since + 1)
            return world_with(Gap("server", 0), instances=(*runs("fs"), life))

        self.assertEqual([], lies(health(service("web")), restarted(ASKED - 1)))
        self.assertEqual(1, len(lies(health(service("web")), restarted(ASKED - 60))))

    def test_a_yes_may_be_true_of_a_start_just_before_a_cut(self) -> None:
        def count(started: float, cut: float, host: str = "n1") -> int:
            world = world_with(Gap("server", 0), instances=runs("fs", "server", since=started))
            return len(lies(health(service("web", age=2)), world, CALM.after(Impact(Harm.FAILS, (host,)), cut)))

        self.assertEqual(0, count(started=ASKED - 1, cut=ASKED - 0.5))
        self.assertEqual(1, count(started=ASKED - 60, cut=ASKED - 0.5))
        self.assertEqual(1, count(started=ASKED - 11, cut=ASKED - 10))
        self.assertEqual(1, count(started=ASKED - 1, cut=ASKED - 0.5, host="n3"))

    def test_unknown_and_no_are_true_of_an_outage(self) -> None:
        for answer in ("unknown", "no"):
            self.assertEqual([], lies(health(service("web", answer)), outage(500)))

    def test_a_client_may_fail_because_of_another_service_that_it_needs(self) -> None:
        self.assertEqual([], lies(health(service("app"), service("ip", "no")), outage(500, "app")))
        self.assertEqual(1, len(lies(health(service("app"), service("ip")), outage(500, "app"))))

    def test_a_yes_for_the_cluster_covers_a_service_that_the_report_omits(self) -> None:
        self.assertIn("all services run", lies(health(service("ip"), whole="yes"), outage(500))[0])

    def test_the_cluster_is_no_better_than_its_services(self) -> None:
        self.assertEqual(1, len(lies(health(service("web", survives="no"), whole="yes"), world_with())))
        disabled = {**service("web", "no", "no"), "isSwitchedOff": True}
        self.assertEqual([], lies(health(disabled, whole="yes"), outage(500)))

    def test_a_no_is_false_while_the_clients_are_served(self) -> None:
        self.assertIn("web does not run, but", lies(health(service("web", "no")), world_with())[0])
        self.assertIn("ip does not run, but", lies(health(service("ip", "no")), world_with())[0])
        self.assertEqual([], lies(health(service("web", "unknown")), world_with()))

    def test_a_no_may_be_true_beside_a_gap_or_a_start(self) -> None:
        text = health(service("web", "no"))
        self.assertEqual([], lies(text, world_with(Gap("server", 0, ASKED - 10))))
        self.assertEqual([], lies(text, world_with(Gap("server", ASKED + 2))))
        self.assertEqual([], lies(text, world_with(instances=runs("server") + runs("fs", since=ASKED - 5))))

    def test_an_emergency_must_not_deny_an_outage(self) -> None:
        denial = health(service("web", "unknown", age=0), consequence="No service is known to be down, but ...")
        self.assertIn("no service is down", lies(denial, outage(30))[0])
        self.assertEqual([], lies(denial, outage(10)))
        self.assertEqual([], lies(health(service("web", "unknown"), consequence="web waits."), outage(500)))

    def test_only_who_cannot_see_a_cut_is_excused_by_it(self) -> None:
        text = health(service("web"))
        lossy = CALM.after(Impact(unreachable=("n1",)), 0)
        lost = CALM.after(Impact(Harm.FAILS, ("n1",), unreachable=("n1",)), 0)
        self.assertEqual([], lies(text, outage(500), lossy))
        self.assertEqual([], lies(text, outage(500), lost, node="n1"))
        self.assertEqual(1, len(lies(text, outage(500), lost, node="n2")))
        self.assertEqual(1, len(lies(text, world_with(Gap("server", 0), instances=runs("fs")), lossy)))

    def test_a_young_outage_under_a_yes_leaves_a_doubt(self) -> None:
        cases = (("yes", outage(1), True), ("no", outage(1), False), ("yes", world_with(), False))
        for answer, world, expected in cases:
            report = report_of(health(service("web", answer)))
            self.assertEqual(expected, is_in_doubt(report, Evidence.of(world, NOW), CALM))

    def test_the_earlier_release_and_a_silent_node_claim_nothing(self) -> None:
        for text in ("", "[]", '{"verdict": "ok", "findings": []}'):
            self.assertIsNone(Report.parse("n1", 0, 1, text))

    def test_a_whole_cluster_must_say_yes_to_both(self) -> None:
        def doubts(web: dict[str, Any], whole: str = "unknown") -> int:
            report = report_of(health(web, service("ip"), service("app"), whole=whole))
            return len(list(doubts_in_calm(report, world_with(), may_survive_less=False)))

        self.assertEqual(0, doubts(service("web"), "yes"))
        self.assertEqual(2, doubts(service("web")))
        self.assertEqual(2, doubts(service("web", "unknown")))
        self.assertEqual(1, doubts(service("web", "unknown", "unknown")))
        self.assertEqual(2, doubts(service("web", survives="unknown")))
        self.assertEqual(1, doubts(service("another"), "yes"))


class ExaminerTests(unittest.TestCase):
    def examiner(self, world: World, **answers: str) -> Examiner:
        lab = mock.Mock()
        lab.process_of = lambda node: 1 if node in answers else None
        lab.execute = lambda node, *_, **__: Result(0, answers[node], "")
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.world = replace(world, lab=lab, folder=folder, versions=dict.fromkeys(LAYOUT.nodes, "0.5.0"))
        return Examiner(self.world)

    def test_the_false_claim_of_a_minority_is_found_and_counted(self) -> None:
        examiner = self.examiner(outage(500), n1=health(service("web"), service("app", "unknown", "unknown")),
                                 n2=health(service("web", "no", "no")), n3="{}")
        counts = Counts()
        with mock.patch("time.time", return_value=ASKED):
            examiner.hear(Occasion(Phase.FAULTS, CALM))
        with mock.patch("time.time", return_value=NOW):
            violations = examiner.judge(counts)
            self.assertEqual([], examiner.judge(counts))
        self.assertEqual([(Rule.FALSE_VERDICT, "n1")], [(each.rule, each.detail[:2]) for each in violations])
        self.assertEqual(1, len(list(self.world.folder.glob("false-verdict-*-n1.json"))))
        self.assertIn("verdicts under faults: 2 judged in 2 reports; unknown: runs 33.3 % of 3, survives 33.3 % of 3",
                      counts.report())

    def test_an_outage_is_kept_until_its_denial_is_false(self) -> None:
        examiner = self.examiner(outage(0), n1=health(service("web")))
        clock = mock.Mock(return_value=ASKED)

        def sleep(seconds: float) -> None:
            clock.return_value += seconds

        with mock.patch("time.time", clock), mock.patch("time.sleep", sleep):
            examiner.hear_out(Occasion(Phase.FAULTS, CALM))
            self.assertEqual([Rule.FALSE_VERDICT], [each.rule for each in examiner.judge(Counts())])

    def test_a_node_of_a_whole_cluster_must_have_the_answers(self) -> None:
        examiner = self.examiner(world_with(), n1=ALL_YES, n2=ALL_YES, n3='{"verdict": "ok"}')
        self.assertEqual(["the cluster is whole, but n3 gives no answers"],
                         [each.detail for each in examiner.look_in_calm(may_survive_less=False)])


class SurvivalTests(unittest.TestCase):
    def play(self, text: str, later: World, stored: bool = True) -> list[str]:
        """Plays `survival server`. The loss of the host turns the world into the later one."""
        world = world_with()
        marks: list[str] = []

        def run(_: str, script: str, __: float) -> Result:
            marks.append(script)
            return Result(0, marks[0] if stored else "", "")

        def lose(event: LoseHost, *_: object) -> None:
            self.lost.append(event.host)
            world.observer = later.observer

        self.lost: list[str] = []
        self.counts = Counts()
        world.reform_seconds = 0
        cluster = mock.MagicMock(world=world, powerless=set(), look_under_faults=lambda _: iter(()))
        cluster.shell.try_run = run
        cluster.examiner.hear.return_value = [report_of(text)]
        current = Round(cluster, self.counts, 0)
        with mock.patch.object(LoseHost, "play", lose):
            current.take(Survival("server"))
        return [violation.detail for violation in current.violations]

    def test_a_kept_promise_passes(self) -> None:
        self.assertEqual([], self.play(ALL_YES, world_with(instances=runs(*SERVICES, host="n2"))))
        self.assertEqual(["n1"], self.lost)
        self.assertIn("tested survivals: 2", self.counts.report())

    def test_without_a_promise_no_power_is_cut(self) -> None:
        self.assertEqual([], self.play(health(service("web", survives="unknown")), world_with()))
        self.assertEqual([], self.lost)

    def test_the_service_must_run_and_answer_on_another_host(self) -> None:
        text = health(service("web"))
        self.assertIn("no other host has taken server over", self.play(text, world_with())[0])
        silent = world_with(Gap("server", 0), instances=runs("fs", "server", host="n2"))
        self.assertIn("its client gets no answer", self.play(text, silent)[0])

    def test_the_data_must_be_there(self) -> None:
        moved = world_with(instances=runs("fs", "server", host="n2"))
        self.assertIn("fs lacks what it had stored", self.play(health(service("web")), moved, stored=False)[0])

    def test_a_promise_needs_a_yes_for_all_that_the_client_uses(self) -> None:
        report = report_of(health(service("app"), service("ip", survives="no")))
        self.assertEqual([], survival.promises(world_with(), [report]))


class DrawingTests(unittest.TestCase):
    def test_a_hidden_outage_hits_the_service_in_maintenance(self) -> None:
        menu = Menu(list(all_kinds().values()), hidden_share=1)
        kinds = set()
        for seed in range(60):
            first, second, _ = RoundDrawer(world_with(), menu, str(seed)).steps()
            assert isinstance(first, Play) and isinstance(second, Play) and isinstance(first.event, Maintenance)
            self.assertEqual(first.event.resource, getattr(second.event, "service", first.event.resource))
            self.assertEqual(first.event.node, getattr(second.event, "host"))
            kinds.add(second.event.kind)
        self.assertEqual({"kill-services", "end-service", "poweroff"}, kinds)

    def test_a_survival_is_drawn_only_where_a_power_cut_may_be(self) -> None:
        def is_drawn(*names: str) -> bool:
            menu = Menu([all_kinds()[name] for name in names], most_events=1, survival_share=1)
            return any(isinstance(step, Survival) for step in RoundDrawer(world_with(), menu, "1").steps())

        self.assertTrue(is_drawn("poweroff"))
        self.assertFalse(is_drawn("reboot"))

    def test_a_survival_is_read_back(self) -> None:
        self.assertEqual([[Survival("app")]], parse(f"{cluster_line(LAYOUT)}\n{Survival('app')}", {}).rounds)
