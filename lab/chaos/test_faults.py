"""What the faults allow, alone and together."""
import unittest
from dataclasses import replace
from pathlib import Path
from random import Random

from labkit import Lab

from .event import Event
from .kinds.daemons import HangManager, KillManager, KillNodeAgent, KillRing
from .kinds.network import Cut, LargePackets
from .kinds.pauses import CarrierLoss
from .kinds.power import FenceFails, PowerOff
from .kinds.sickness import ClockBack, DiskFull, DiskHang
from .layout import Fencing, Layout
from .situation import Situation, Traces
from .timeline import Service
from .world import World

THREE = Layout(("n1", "n2", "n3"))
TWO = Layout(("n1", "n2"))


def world_of(layout: Layout) -> World:
    return World(Lab(), layout, Path(), Path(), services={"db": Service(name="db", is_clone=True, is_promotable=True)})


def after(layout: Layout, *events: Event) -> Situation:
    return Situation(layout, tuple((0, event.impact(world_of(layout))) for event in events))


class FaultTests(unittest.TestCase):
    def test_a_grey_failure_alone_excuses_no_interruption(self) -> None:
        hosts = THREE.nodes
        for fault in (CarrierLoss(hosts, 1), DiskHang(hosts), DiskFull(hosts), ClockBack(("n1",), (-90,)),
                      LargePackets("n1"), KillNodeAgent("n1")):
            with self.subTest(fault.kind):
                situation = after(THREE, fault)
                self.assertEqual((set(), []), (situation.harmed, situation.licences))
                self.assertTrue(situation.must_recover)

    def test_a_hung_disk_may_cost_its_node_when_another_node_reboots(self) -> None:
        situation = after(THREE, DiskHang(("n1",)), PowerOff("n2"))
        self.assertEqual({"n1", "n2"}, replace(situation, traces=Traces(resets=((1.0, "n2"),))).harmed)

    def test_a_hung_disk_may_cost_its_node_when_another_ring_daemon_restarts(self) -> None:
        self.assertEqual({"n1", "n2"}, after(THREE, DiskHang(("n1",)), KillRing("n2")).harmed)

    def test_only_a_disk_that_refuses_may_cost_its_node_at_a_new_membership(self) -> None:
        self.assertEqual({"n1", "n2"}, after(THREE, DiskFull(("n1",)), PowerOff("n2")).harmed)
        self.assertEqual({"n2"}, after(THREE, DiskHang(("n1",)), PowerOff("n2")).harmed)

    def test_changes_need_a_majority_of_sound_disks(self) -> None:
        disk = DiskHang(("n1",))
        self.assertTrue(after(THREE, disk).must_take_changes)
        self.assertTrue(after(THREE, disk, PowerOff("n1")).must_take_changes)
        self.assertFalse(after(THREE, disk, PowerOff("n2")).must_take_changes)
        self.assertFalse(after(TWO, disk).must_take_changes)

    def test_a_lost_manager_excuses_a_reset_only_with_a_further_cause(self) -> None:
        self.assertEqual(set(), after(THREE, KillManager("n1")).harmed)
        self.assertEqual({"n1"}, after(THREE, DiskHang(("n1",)), KillManager("n1")).harmed)
        self.assertEqual({"n1"}, after(Layout(THREE.nodes, Fencing.WATCHDOG), HangManager("n1")).harmed)

    def test_of_two_nodes_the_one_that_is_cut_off_can_win_only_if_it_reaches_the_device(self) -> None:
        self.assertFalse(after(TWO, Cut("n1")).must_recover)
        self.assertTrue(after(Layout(TWO.nodes, fence_over_network=True), Cut("n1")).must_recover)

    def test_a_watchdog_must_stand_in_for_a_failing_device(self) -> None:
        self.assertFalse(after(THREE, FenceFails("n1")).must_recover)
        self.assertTrue(after(Layout(THREE.nodes, Fencing.BOTH), FenceFails("n1")).must_recover)

    def test_a_drawn_pause_is_always_tolerated(self) -> None:
        world = world_of(THREE)
        world.tolerated_pause = 1
        pauses = [CarrierLoss.draw(world, Random(seed)) for seed in range(30)]
        self.assertEqual(0.5, max(pause.seconds for pause in pauses if pause))
        world.tolerated_pause = 0.3
        self.assertIsNone(CarrierLoss.draw(world, Random(0)))
