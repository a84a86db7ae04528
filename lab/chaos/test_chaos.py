"""Shows that each rule of the nemesis can fail. Run the tests with: python3 -m unittest discover -s lab"""
import json
import tempfile
import unittest
from collections.abc import Iterable
from dataclasses import replace
from pathlib import Path
from unittest import mock

from labkit import Lab, Result

from .counts import Counts
from .event import Change, Harm, Impact, Licence, Verb
from .findings import Rule, Violation
from .layout import Fencing, Layout
from .reports import Health, Status, false_alarms, false_comfort, false_status
from .resets import Reset, Verdict, judge_resets, parse_reset
from .service_rules import PastRound, doubles, false_preview, missing_services, needless_interruptions
from .situation import Situation, Traces
from .timeline import Gap, Instance, Recording, Role, Service
from .world import World
from .writer import Writer

THREE = Layout(("n1", "n2", "n3"), Fencing.WATCHDOG)
PAIR = Layout(("n1", "n2"), Fencing.WATCHDOG, arbiter="n3")
TWO = Layout(("n1", "n2"))
CONTEST = Impact(Harm.CONTEST, ("n1", "n2"))
SERVICES = {service.name: service for service in (
    Service(name="ip", parent="site"),
    Service(name="web", parent="site", needs=("ip",)),
    Service(name="db", is_clone=True, is_promotable=True),
    Service(name="app", needs=("db",)))}


def situation(*impacts: Impact, layout: Layout = THREE) -> Situation:
    """The events begin at the time 10."""
    return Situation(layout, tuple((10, impact) for impact in impacts))


def fails(*hosts: str) -> Impact:
    return Impact(Harm.FAILS, hosts)


def allows(*licences: Licence) -> Impact:
    return Impact(licences=licences)


def runs(service: str, host: str, since: float = 0, role: Role = Role.STARTED) -> Instance:
    return Instance(service, host, role, since, 100)


def ended(service: str, host: str, end: float = 20, role: Role = Role.STARTED) -> Instance:
    return Instance(service, host, role, 0, end - 0.1, end)


def world_with(names: str, *instances: Instance, gaps: tuple[Gap, ...] = ()) -> World:
    services = {name: SERVICES[name] for name in names.split()}
    return World(Lab("/nowhere"), THREE, Path(), Path(), services=services, observer=Recording(instances, gaps))


def details(violations: Iterable[Violation]) -> list[str]:
    """Leaves out the times, which depend on the time zone."""
    return [violation.detail.split(" at ")[0].split(" after ")[0] for violation in violations]


def verdicts(layout: Layout, impacts: list[Impact], *reset_hosts: str) -> list[Verdict]:
    resets = [Reset(20 + index, host, "watchdog resets") for index, host in enumerate(reset_hosts)]
    return judge_resets(situation(*impacts, layout=layout), resets)


def needless(given: Situation, *instances: Instance, gaps: tuple[Gap, ...] = ()) -> list[str]:
    return details(needless_interruptions(given, SERVICES, instances, gaps))


class ResetTests(unittest.TestCase):
    def test_a_reset_without_a_fault_is_a_violation(self) -> None:
        self.assertEqual([Verdict.HEALTHY], verdicts(THREE, [Impact(Harm.NONE, ("n1",))], "n1"))

    def test_only_the_victim_may_be_reset_while_the_others_have_quorum(self) -> None:
        self.assertEqual([Verdict.VICTIM, Verdict.HEALTHY, Verdict.NO_QUORUM],
                         verdicts(THREE, [fails("n1")], "n1", "n2", "n3"))

    def test_a_remote_node_may_be_reset_only_if_no_member_can_replace_a_failed_one(self) -> None:
        layout = replace(TWO, remote="n3")
        first, second = (Impact(licences=(Licence(host=node),)) for node in layout.nodes)
        self.assertEqual([Verdict.VICTIM], verdicts(layout, [first, fails("n2")], "n3"))
        self.assertEqual([Verdict.HEALTHY], verdicts(layout, [fails("n2")], "n3"))
        self.assertEqual([Verdict.HEALTHY], verdicts(layout, [first, second], "n3"))

    def test_the_survivor_of_two_has_quorum_only_with_the_arbiter(self) -> None:
        self.assertEqual([Verdict.HEALTHY], verdicts(PAIR, [fails("n1")], "n2"))
        self.assertEqual([Verdict.HEALTHY], verdicts(PAIR, [fails("n3")], "n2"))
        self.assertEqual([Verdict.NO_QUORUM], verdicts(PAIR, [fails("n1"), fails("n3")], "n2"))

    def test_the_survivor_of_two_with_a_fence_device_needs_no_arbiter(self) -> None:
        self.assertEqual([Verdict.HEALTHY], verdicts(TWO, [fails("n1")], "n2"))

    def test_one_of_two_contestants_must_survive(self) -> None:
        self.assertEqual([Verdict.VICTIM, Verdict.HEALTHY], verdicts(PAIR, [CONTEST], "n2", "n1"))
        self.assertEqual([Verdict.VICTIM, Verdict.HEALTHY], verdicts(TWO, [CONTEST], "n2", "n1"))
        self.assertEqual([Verdict.UNKNOWN], verdicts(PAIR, [CONTEST, fails("n1")], "n2"))

    def test_an_orderly_stop_is_no_reason_for_a_reset(self) -> None:
        stop = Impact(Harm.LEAVES, ("n1",))
        self.assertEqual([Verdict.HEALTHY], verdicts(THREE, [stop], "n1"))
        self.assertEqual([Verdict.NO_QUORUM], verdicts(THREE, [stop, fails("n2")], "n3"))

    def test_a_partly_connected_network_may_cost_only_the_ends_of_the_cut(self) -> None:
        cut = [Impact(Harm.UNKNOWN, ("n1", "n2"))]
        self.assertEqual([Verdict.UNKNOWN, Verdict.HEALTHY], verdicts(THREE, cut, "n2", "n3"))

    def test_a_fault_excuses_nothing_before_it(self) -> None:
        self.assertEqual([Verdict.HEALTHY], judge_resets(situation(fails("n1")), [Reset(5, "n1", "fence reboot")]))

    def test_each_reset_in_the_event_log_is_read_once(self) -> None:
        for event in ("watchdog resets n12", "self-reboot n12", "sysrq b n12", "fence reboot n12 (slow 8)"):
            reset = parse_reset("1.5 " + event)
            self.assertEqual((1.5, "n12"), reset and (reset.time, reset.host))
        for event in ("fence reboot n12 done", "fence status n1 (ok)", "poweroff n1", "watchdog of n1 armed, 5 s"):
            self.assertIsNone(parse_reset("1.5 " + event))


class TwiceTests(unittest.TestCase):
    def test_an_overlap_is_a_violation_and_a_move_is_none(self) -> None:
        self.assertEqual(["ip was Started on n1 and n2"],
                         details(doubles(SERVICES, [ended("ip", "n1"), runs("ip", "n2", since=19)])))
        self.assertEqual([], details(doubles(SERVICES, [ended("ip", "n1"), runs("ip", "n2", since=19.9)])))

    def test_a_clone_has_many_copies_but_one_primary(self) -> None:
        copies = [runs("db", host, role=role) for host in ("n1", "n2") for role in Role]
        self.assertEqual(["db was Promoted on n1 and n2"], details(doubles(SERVICES, copies)))


class InterruptionTests(unittest.TestCase):
    def test_a_harmless_event_licenses_nothing(self) -> None:
        self.assertEqual(["ip ended on n1"], needless(situation(Impact(unreachable=("n1",))), ended("ip", "n1")))

    def test_a_failover_is_licensed_and_the_way_back_is_not(self) -> None:
        self.assertEqual(["ip ended on n2"], needless(situation(fails("n1")), ended("ip", "n1"), ended("ip", "n2", 40)))

    def test_an_event_licenses_nothing_before_it(self) -> None:
        self.assertEqual(["ip ended on n1"], needless(situation(fails("n1")), ended("ip", "n1", 5)))

    def test_a_late_licence_begins_with_the_repair(self) -> None:
        cut = situation(Impact(Harm.FAILS, ("n1",), late_licences=(Licence(host="n2"),)))
        repaired = replace(cut, traces=Traces(repair_begin=30))
        self.assertEqual(["ip ended on n2"], needless(repaired, ended("ip", "n2", 29)))
        self.assertEqual([], needless(repaired, ended("ip", "n2", 31)))
        self.assertEqual(["ip ended on n3"], needless(repaired, ended("ip", "n3", 31)))
        fenced = replace(cut, traces=Traces(resets=((20, "n1"),), repair_begin=30))
        self.assertEqual(["ip ended on n2"], needless(fenced, ended("ip", "n2", 31)))

    def test_a_licence_reaches_the_members_of_a_group_and_dependants_only(self) -> None:
        both = (ended("ip", "n1"), ended("web", "n1"))
        self.assertEqual([], needless(situation(allows(Licence("site"))), *both))
        self.assertEqual([], needless(situation(allows(Licence("ip"))), *both))
        self.assertEqual(["ip ended on n1"], needless(situation(allows(Licence("web"))), *both))

    def test_dependants_follow_the_primary_and_not_a_replica(self) -> None:
        instances = (runs("db", "n1", role=Role.PROMOTED), runs("db", "n2"), ended("app", "n3"))
        self.assertEqual([], needless(situation(fails("n1")), *instances))
        self.assertEqual(["app ended on n3"], needless(situation(fails("n2")), *instances))

    def test_everything_may_stop_without_quorum(self) -> None:
        self.assertEqual([], needless(situation(fails("n1"), fails("n2")), ended("ip", "n3")))

    def test_only_one_side_of_a_contest_may_lose_its_services(self) -> None:
        contest = situation(CONTEST, layout=TWO)
        self.assertEqual([], needless(contest, runs("ip", "n1"), ended("app", "n2")))
        self.assertEqual(1, len(needless(contest, ended("ip", "n1"), ended("app", "n2"))))

    def test_a_client_may_miss_answers_only_from_a_host_that_was_hit(self) -> None:
        gaps = (Gap("web", 9.9, 13),)
        self.assertEqual([], needless(situation(Impact(unreachable=("n1",))), runs("web", "n1"), gaps=gaps))
        self.assertEqual(["the client of web got no answer for 3.1 s"],
                         needless(situation(fails("n2")), runs("web", "n1"), gaps=gaps))

    def test_a_past_round_explains_only_the_licensed_gaps_that_began_in_it(self) -> None:
        past = PastRound(situation(fails("n1")), [runs("web", "n1")], end=20)
        self.assertTrue(past.explains(Gap("web", 19, 23), SERVICES))
        self.assertFalse(past.explains(Gap("web", 21, 23), SERVICES))
        unrelated = PastRound(situation(fails("n2")), [runs("web", "n1")], end=20)
        self.assertFalse(unrelated.explains(Gap("web", 19, 23), SERVICES))


class StuckTests(unittest.TestCase):
    def test_a_service_must_come_back_while_the_fault_lasts(self) -> None:
        world = world_with("ip", ended("ip", "n1"))
        self.assertEqual(["ip is Started nowhere"], details(missing_services(world, situation(fails("n1")))))

    def test_a_disabled_service_and_its_dependants_may_stay_down(self) -> None:
        disabled = situation(allows(Licence("ip", stays_down=True)))
        self.assertEqual(["app is Started nowhere"], details(missing_services(world_with("ip web app"), disabled)))

    def test_a_service_without_a_host_may_stay_down(self) -> None:
        no_host = situation(fails("n1"), allows(Licence(host="n2"), Licence(host="n3")))
        self.assertEqual([], details(missing_services(world_with("ip"), no_host)))

    def test_a_clone_needs_a_primary_and_a_copy_on_each_healthy_node(self) -> None:
        self.assertEqual(["db is Promoted nowhere", "db has no copy on n3"],
                         details(missing_services(world_with("db", runs("db", "n2")), situation(fails("n1")))))

    def test_a_running_service_must_answer(self) -> None:
        world = world_with("ip", runs("ip", "n1"), gaps=(Gap("ip", 5),))
        self.assertEqual([Rule.STUCK], [violation.rule for violation in missing_services(world, situation())])

    def test_the_survivor_of_two_must_take_changes_and_a_minority_need_not(self) -> None:
        self.assertTrue(situation(Impact(Harm.LEAVES, ("n2",)), layout=TWO).must_take_changes)
        self.assertFalse(situation(fails("n2", "n3")).must_take_changes)


class LossTests(unittest.TestCase):
    def test_only_an_acknowledged_change_can_be_lost(self) -> None:
        lab = mock.Mock(Lab)
        world = replace(world_with(""), lab=lab)
        writer = Writer(world, 1)
        for code in (0, 1):
            lab.execute.return_value = Result(code, "", "")
            writer.write("n1")
        [name] = world.acknowledged
        lab.execute.side_effect = lambda node, *_, limit: Result(0, "" if node == "n3" else f'name="{name}"', "")
        with mock.patch("time.sleep"):
            self.assertEqual([f"n3 lacks the acknowledged attributes {name}"], details(writer.losses()))


class WordTests(unittest.TestCase):
    @staticmethod
    def status(resources: str = "", online: str = "n1 n2 n3") -> Status:
        nodes = "".join(f'<node name="{node}" online="true"/>' for node in online.split())
        return Status("n1", f"<result><nodes>{nodes}</nodes><resources>{resources}</resources></result>")

    @staticmethod
    def health(verdict: str, code: str, severity: str) -> Health:
        finding = {"code": code, "severity": severity, "summary": {"text": "Look."}}
        return Health.parse(json.dumps({"verdict": verdict, "findings": [finding]}))

    def test_the_status_of_a_service_can_be_wrong_in_both_directions(self) -> None:
        started = self.status('<group><resource id="ip" role="Started"><node name="n2"/></resource></group>')
        running = world_with("ip", runs("ip", "n2"))
        self.assertEqual([], details(false_status(running, started, set())))
        self.assertEqual(["the status of n1 shows ip Started on ['n2'], but it is so on []"],
                         details(false_status(world_with("ip"), started, set())))
        self.assertEqual(["the status of n1 shows ip Started on [], but it is so on ['n2']"],
                         details(false_status(running, self.status(), set())))

    def test_only_a_database_counts_as_promoted_during_its_promotion(self) -> None:
        for agent, hosts in ("MariaDB", ["n2"]), ("Stateful", []):
            attributes = f'id="db" role="Promoting" resource_agent="ocf:mainstay:{agent}"'
            status = self.status(f'<resource {attributes}><node name="n2"/></resource>')
            self.assertEqual(hosts, status.hosts_of("db", Role.PROMOTED))

    def test_the_status_of_a_node_can_be_wrong_in_both_directions(self) -> None:
        self.assertEqual(
            ["the status of n1 shows n2 online, but it has no power", "the status of n1 shows the healthy n3 offline"],
            details(false_status(world_with(""), self.status(online="n1 n2"), {"n2"})))

    def test_health_can_be_wrong_in_both_directions(self) -> None:
        calm = self.health("ok", "fencing-unproven", "notice")
        alarmed = self.health("warning", "node-offline", "warning")
        self.assertEqual([], [*false_alarms(world_with(""), calm), *false_comfort(alarmed, "n2 has no power")])
        self.assertEqual(["the cluster is whole, but health reports node-offline: Look."],
                         details(false_alarms(world_with(""), alarmed)))
        self.assertEqual(["health says OK, although n2 has no power"], details(false_comfort(calm, "n2 has no power")))

    def test_a_preview_must_name_all_changes_and_no_others(self) -> None:
        preview = {Change(Verb.STOP, "ip", "n1"), Change(Verb.START, "ip", "n2")}
        before = [ended("web", "n1", 5), runs("app", "n1"), ended("ip", "n1")]
        self.assertEqual([], details(false_preview("move", preview, [*before, runs("ip", "n2", 21)], 10)))
        self.assertEqual(["move: only in the preview: start ip on n2; only in reality: start ip on n3"],
                         details(false_preview("move", preview, [*before, runs("ip", "n3", 21)], 10)))


class CountsTests(unittest.TestCase):
    def test_the_counts_of_runs_add_up(self) -> None:
        run = Counts()
        run.add("seconds/3:device", 90)
        run.add("faults/cut", 2)
        for name in ("clusters", "work/standby", "refused/standby", "violations/twice"):
            run.add(name)
        total = Counts()
        with tempfile.TemporaryDirectory() as folder:
            run.save(Path(folder, "counts.json"))
            total.add_file(Path(folder, "counts.json"))
            total.add_file(Path(folder, "counts.json"))
        self.assertEqual(2, total.violations())
        for line in ("clusters: 2", "hours: 0.05", "minutes: 3.0 (3:device 3.0)", "events: 6", "faults: 4 (cut 4)"):
            self.assertIn(line, total.report().splitlines())
