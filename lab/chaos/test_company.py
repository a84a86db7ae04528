"""Which events meet, and what the judges demand of a maintenance that meets a fault."""
import unittest
from dataclasses import replace
from random import Random
from unittest import mock

from .drawing import Menu, RoundDrawer
from .event import Company, Event, Family, Harm, Impact, Licence, all_kinds
from .hostwork import facts
from .hostwork.terminal import Terminal, Tool
from .kinds.admin_edits import ReplaceConfiguration
from .kinds.admin_maintenance import ClusterMaintenance, StopInMaintenance, Unmanage
from .kinds.admin_services import Standby
from .kinds.cluster_fencing import SurviveAlone
from .kinds.cluster_members import RemoveNode
from .kinds.power import PowerOff
from .kinds.service_faults import KillService
from .kinds.sickness import ClockBack
from .layout import Fencing
from .resets import Reset, Verdict, judge_resets
from .script import Play
from .service_rules import missing_services
from .services.model import Daemon
from .shell import Shell
from .situation import Traces
from .test_chaos import PAIR, THREE, TWO, allows, details, ended, fails, needless, runs, situation, world_with

WORLD = world_with("ip web app", runs("ip", "n1"), runs("web", "n1"))
WIDE = ClusterMaintenance("n2", "n1", resource="web").impact(WORLD)


def rounds_after(first: type[Event]) -> list[list[Play]]:
    world = replace(WORLD, layout=replace(THREE, fencing=Fencing.DEVICE),
                    services={"web": Daemon(name="web", process="web")})
    menu = Menu([first, Standby, PowerOff, KillService])
    drawn = [[step for step in RoundDrawer(world, menu, str(seed)).steps() if isinstance(step, Play)]
             for seed in range(300)]
    assert not any(isinstance(play.event, first) for plays in drawn for play in plays[1:])
    return [plays for plays in drawn if isinstance(plays[0].event, first)]


class CompanyTests(unittest.TestCase):
    def test_few_kinds_meet_nothing(self) -> None:
        self.assertEqual(
            ["address-loss", "cluster-stop-all", "config-restore", "create-services", "restore", "sole-survivor",
             "takeover"], [name for name, kind in all_kinds().items() if kind.company is Company.NONE])

    def test_a_kind_must_say_why_it_avoids_others(self) -> None:
        with self.assertRaisesRegex(TypeError, "must say why"):
            type("Shy", (Event,), {"kind": "shy", "company": Company.NONE})

    def test_a_maintenance_is_in_place_when_its_faults_come(self) -> None:
        rounds = rounds_after(ClusterMaintenance)
        self.assertEqual({"poweroff", "kill-services"}, {play.event.kind for plays in rounds for play in plays[1:]})
        self.assertEqual({False}, {plays[0].in_background for plays in rounds})
        self.assertEqual({1, 2, 3}, {len(plays) for plays in rounds})

    def test_a_service_fails_while_the_nodes_change(self) -> None:
        rounds = [plays for plays in rounds_after(RemoveNode) if len(plays) > 1]
        self.assertEqual({("kill-services", True)},
                         {(play.event.kind, plays[0].in_background) for plays in rounds for play in plays[1:]})

    def test_an_old_configuration_does_not_meet_the_failover_of_a_primary(self) -> None:
        job = ReplaceConfiguration("n1", resource="ip")
        self.assertTrue(job.meets(WORLD, PowerOff("n2")))
        self.assertFalse(job.meets(world_with("db"), PowerOff("n2")))
        self.assertTrue(job.meets(world_with("db"), ClockBack(("n2",), (-90,))))


class MaintenanceTests(unittest.TestCase):
    def test_only_an_unmanaged_service_may_stay_down_and_only_after_a_fault(self) -> None:
        world = world_with("ip app")
        unmanage = Unmanage("n2", "n1", resource="ip").impact(world)
        self.assertEqual(2, len(list(missing_services(world, situation(unmanage)))))
        self.assertEqual(["app is Started nowhere"], details(missing_services(world, situation(unmanage, fails("n1")))))

    def test_a_maintenance_licenses_no_interruption(self) -> None:
        self.assertEqual(["ip ended on n1"], needless(situation(WIDE, fails("n2")), ended("ip", "n1")))

    def test_a_stopped_node_may_be_fenced_only_when_the_maintenance_ends(self) -> None:
        now = replace(situation(WIDE, Impact(Harm.LEAVES, ("n1",))), traces=Traces(repair_begin=30))
        for time, verdict in ((29, Verdict.HEALTHY), (31, Verdict.VICTIM)):
            self.assertEqual([verdict], judge_resets(now, [Reset(time, "n1", "fence reboot")]))

    def test_a_remote_node_may_be_lost_only_with_a_member(self) -> None:
        layout = replace(THREE, remote="n4")
        self.assertEqual({"n1", "n4"}, situation(WIDE, fails("n1"), layout=layout).harmed)
        self.assertEqual(set(), situation(WIDE, allows(Licence("ip")), layout=layout).harmed)

    def test_the_writer_rests_only_where_a_split_would_fork(self) -> None:
        job = ClusterMaintenance("n1", "n1", resource="web")
        self.assertEqual([True, False], [job.rests_writer(replace(WORLD, layout=layout)) for layout in (TWO, PAIR)])

    def test_the_active_node_is_stopped_and_only_a_device_takes_its_services(self) -> None:
        event = StopInMaintenance.draw(WORLD, Random(1))
        self.assertEqual(("n1", Family.WORK), event and (event.node, event.family))
        stop = StopInMaintenance("n2", Tool.PCS, "n1")
        self.assertFalse(situation(stop.impact(WORLD)).must_recover)
        self.assertTrue(situation(stop.impact(replace(WORLD, layout=TWO)), layout=TWO).must_recover)


class SurvivorTests(unittest.TestCase):
    def test_one_command_must_do_without_the_peer_and_the_arbiter(self) -> None:
        world = replace(world_with("ip", runs("ip", "n1")), layout=PAIR)
        self.assertIsNotNone(SurviveAlone.draw(world, Random(1)))
        shell = mock.Mock(Shell)
        self.enterContext(mock.patch.object(facts, "content", return_value=b"model: net"))
        self.enterContext(mock.patch.object(facts, "holds_watchdog", return_value=True))
        SurviveAlone("n1", Tool.RING).work(world, Terminal(shell, "n1", Tool.RING))
        self.assertEqual(["quorum unblock", "node attribute"],
                         [" ".join(call.args[1].split()[1:3]) for call in shell.run.call_args_list])
