"""Shows that each excuse needs the cause that it claims."""
import unittest
from dataclasses import replace
from unittest import mock

from labkit import LabError

from .acts import Act, lapses, returns
from .causes import is_explained
from .event import Event, Harm, Impact, Licence, Mismatch
from .findings import Rule
from .hostwork.terminal import Tool
from .kinds.admin_edits import EditMeta
from .kinds.admin_services import EditParameter, Standby
from .kinds.cluster_ring import SetFailoverGoal
from .kinds.daemons import KillManager, KillNodeAgent
from .kinds.network import Cut
from .kinds.power import PowerOff
from .kinds.service_faults import KillService
from .kinds.sickness import DiskFull
from .layout import Layout
from .resets import Reset, Verdict, judge_resets
from .service_rules import missing_services, needless_interruptions
from .shell import Refused
from .situation import Situation, Traces
from .test_chaos import (CONTEST, PAIR, THREE, TWO, allows, details, ended, fails, needless, runs, situation, verdicts,
                         world_with)
from .timeline import Gap, Role, Service
from .writer import Answer

WORLD = world_with("ip web app")
FIVE = Layout(("n1", "n2", "n3", "n4", "n5"))
KILL = KillManager("n1").impact(WORLD)
LEAVES = Impact(Harm.LEAVES, ("n1",))


def act(event: Event, impact: Impact | None = None, failure: LabError | None = None) -> Act:
    return Act(event, impact or event.impact(WORLD), 10, 11, failure=failure)


class MajorityTests(unittest.TestCase):
    APART = Situation(THREE, ((10, fails("n1")), (18, fails("n2"))))

    def test_a_node_that_is_back_counts_again(self) -> None:
        back = replace(self.APART, traces=Traces(returns=((15, "n1"),)))
        self.assertEqual([], needless(self.APART, ended("ip", "n3")))
        self.assertEqual(["ip ended on n3"], needless(back, ended("ip", "n3")))
        self.assertEqual([Verdict.HEALTHY], judge_resets(back, [Reset(20, "n3", "watchdog resets")]))
        self.assertTrue(back.must_recover)

    def test_a_late_return_or_a_further_reset_costs_the_majority(self) -> None:
        for traces in (Traces(returns=((19, "n1"),)), Traces(resets=((16, "n1"),), returns=((15, "n1"),))):
            self.assertEqual([], needless(replace(self.APART, traces=traces), ended("ip", "n3")))

    def test_only_a_change_after_a_passing_fault_proves_a_return(self) -> None:
        answers = [Answer("n1", 10.5, 12), Answer("n2", 13, 14), Answer("n1", 15, 16)]
        self.assertEqual([(16, "n1")], list(returns([act(PowerOff("n1"))], answers)))
        self.assertEqual([], list(returns([act(DiskFull(("n1",)))], answers)))
        self.assertEqual([], list(returns([act(PowerOff("n1"), failure=Refused())], answers)))


class LapseTests(unittest.TestCase):
    def test_a_lapsed_licence_covers_only_what_began_before(self) -> None:
        now = replace(situation(allows(Licence("ip"))), traces=Traces(lapses=((30, 0),)))
        self.assertEqual([], needless(now, ended("ip", "n1"), gaps=(Gap("ip", 29, 35),)))
        self.assertEqual(["ip ended on n1", "the client of ip got no answer for 4.0 s"],
                         needless(now, ended("ip", "n1", 31), gaps=(Gap("ip", 31, 35),)))

    def test_work_keeps_its_licence_as_long_as_it_may_need_it(self) -> None:
        standby, edit, kill = (replace(each, settled=20, repaired=40) for each in (
            act(Standby("n1", "n1")), act(EditParameter("n1", resource="ip")),
            act(KillService("app"), allows(Licence("app")))))
        self.assertEqual(((22, 0),), lapses([standby]))
        self.assertEqual(((42, 0),), lapses([edit]))
        self.assertEqual(((42, 0), (22, 1)), lapses([standby, kill]))
        self.assertEqual((), lapses([standby, act(PowerOff("n2"))]))


class HostTests(unittest.TestCase):
    def test_a_leaving_node_may_be_fenced_only_if_nobody_remembers_its_stop(self) -> None:
        self.assertEqual([Verdict.HEALTHY], verdicts(THREE, [LEAVES, fails("n2")], "n1"))
        self.assertEqual([Verdict.VICTIM], verdicts(THREE, [LEAVES, fails("n2", "n3")], "n1"))
        self.assertEqual([Verdict.VICTIM], verdicts(TWO, [LEAVES, fails("n2")], "n1"))

    def test_the_lower_id_wins_unless_it_is_hindered(self) -> None:
        self.assertEqual([Verdict.HEALTHY], verdicts(TWO, [CONTEST], "n1"))
        self.assertEqual(["ip ended on n1"], needless(situation(CONTEST, layout=TWO), ended("ip", "n1")))
        self.assertEqual([Verdict.HEALTHY], verdicts(TWO, [CONTEST, allows(Licence("ip"))], "n1"))
        self.assertEqual([Verdict.VICTIM], verdicts(TWO, [KILL, CONTEST], "n1"))

    def test_a_node_that_cannot_reach_the_device_wins_only_after_the_repair(self) -> None:
        layout = replace(TWO, fence_over_network=True)
        now = situation(Cut("n1").impact(replace(WORLD, layout=layout)), layout=layout)
        now = replace(now, traces=Traces(repair_begin=30))
        self.assertEqual([{"n1"}, {"n1", "n2"}], [now.at(time).losers for time in (29, 31)])

    def test_a_fragile_host_needs_a_fault_of_its_own_or_of_the_ring(self) -> None:
        for layout, second, harmed in (
                (FIVE, fails("n2"), {"n1", "n2"}),
                (THREE, Impact(bad_disks=("n2", "n3")), {"n1"}),
                (THREE, Impact(bad_disks=("n2",)), set()),
                (PAIR, fails("n3"), {"n3"}),
                (THREE, KillManager("n2").impact(WORLD), set())):
            with self.subTest(second):
                self.assertEqual(harmed, situation(KILL, second, layout=layout).harmed)

    def test_a_manager_that_is_back_is_no_longer_fragile(self) -> None:
        now = Situation(FIVE, ((10, KILL), (18, fails("n2"))), traces=Traces(returns=((15, "n1"),)))
        self.assertEqual({"n2"}, now.harmed)

    def test_a_partial_cut_excuses_another_node_only_if_it_has_lost_quorum(self) -> None:
        now = situation(Impact(Harm.UNKNOWN, ("n1", "n2")))
        self.assertEqual(["app ended on n3"], needless(now, ended("ip", "n1"), ended("app", "n3")))
        self.assertEqual([], needless(replace(now, traces=Traces(left_out=frozenset({"n3"}))), ended("app", "n3")))


class DatabaseTests(unittest.TestCase):
    SERVICES = {"db": Service(name="db", is_clone=True, is_promotable=True, is_lossless=True)}
    PRIMARY = ended("db", "n1", role=Role.PROMOTED)

    def may_wait(self, *impacts: Impact) -> bool:
        world = replace(world_with("", self.PRIMARY), layout=FIVE, services=self.SERVICES)
        return "db is Promoted nowhere" not in details(missing_services(world, situation(*impacts, layout=FIVE)))

    def test_a_database_waits_only_for_its_primary_and_another_copy(self) -> None:
        self.assertTrue(self.may_wait(fails("n1"), allows(Licence("db", "n2"))))
        self.assertFalse(self.may_wait(fails("n1"), allows(Licence("app"))))
        self.assertFalse(self.may_wait(fails("n1"), allows(Licence("db", "n1"))))
        self.assertFalse(self.may_wait(fails("n2"), fails("n3")))

    def test_commits_wait_only_without_a_standby(self) -> None:
        def is_excused(now: Situation) -> bool:
            primary = runs("db", "n1", role=Role.PROMOTED)
            return not needless_interruptions(now, self.SERVICES, [primary], [Gap("db", 11, 40)])

        self.assertTrue(is_excused(situation(fails("n2"), layout=TWO)))
        self.assertTrue(is_excused(situation(fails("n2"), allows(Licence("db", "n3")))))
        self.assertFalse(is_excused(situation(fails("n2"), allows(Licence("app")))))
        self.assertFalse(is_excused(situation(fails("n3"), layout=PAIR)))


class RefusalTests(unittest.TestCase):
    @staticmethod
    def explains(other: Act, failure: LabError) -> bool:
        work = replace(act(EditMeta("n1", resource="ip"), failure=failure), begin=12, end=13)
        return is_explained(WORLD, situation(other.impact), work, [other])

    def test_the_answer_must_fit_the_other_event(self) -> None:
        lost, agent = act(PowerOff("n2")), act(KillNodeAgent("n2"))
        crash = act(KillService("app"), allows(Licence("app", "n1")))
        for other, command, answer, is_fitting in (
                (lost, "pcs", "1: the outcome is unknown", True),
                (lost, "pcs", "1: n2 is missing", True),
                (lost, "pcs timeout=5", "1: no such option", False),
                (act(PowerOff("n1")), "pcs", "1: no such option", True),
                (act(PowerOff("n1")), "pcs", "134: Unhandled exception", False),
                (agent, "pcs", "1: unable to connect", True),
                (agent, "crm_resource -r ip", "102: unable to connect", False),
                (crash, "crm_resource --wait", "124:", True),
                (crash, "pcs", "1: the partition has no quorum", False)):
            with self.subTest(other.event.kind, answer=answer):
                refusal = Refused(f"on n1, '{command}' ended with {answer}")
                self.assertEqual(is_fitting, self.explains(other, refusal))

    def test_the_loss_of_another_host_explains_a_delay_but_no_restart(self) -> None:
        restart = Mismatch(Rule.NEEDLESS_INTERRUPTION, "the cluster also did stop try-a on n1")
        self.assertTrue(self.explains(act(PowerOff("n2")), Mismatch(Rule.FALSE_WORD, "", may_come_later=True)))
        self.assertFalse(self.explains(act(PowerOff("n2")), Mismatch(Rule.LOST, "")))
        self.assertFalse(self.explains(act(PowerOff("n2")), restart))
        self.assertTrue(self.explains(act(PowerOff("n1")), restart))

    def test_a_goal_may_be_refused_only_as_out_of_reach(self) -> None:
        for answer, is_valid in (("these hosts cannot fail over in 12 s", True), ("no such option", False)):
            goal = act(SetFailoverGoal("n1", Tool.PCS, 12), failure=Refused(answer))
            self.assertEqual(is_valid, is_explained(mock.Mock(), situation(), goal, []))
