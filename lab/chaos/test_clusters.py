"""Tests of the clusters that are drawn, and of the work on hosts. They need no lab."""
import tempfile
import unittest
from dataclasses import replace
from pathlib import Path
from random import Random
from unittest import mock

from labkit import Event as LabEvent
from labkit import Lab, LabError

from . import building, layouts, life
from .event import FalseWord, Harm, Impact, Licence, all_kinds
from .hostwork import facts, steps, work
from .hostwork.terminal import Command, Tool
from .hostwork.work import HostWork
from .kinds.cluster_members import RemoveNode
from .kinds.cluster_ring import AddLink, RotateKey
from .kinds.cluster_rolling import RollingRestart
from .kinds.cluster_upgrades import UpgradeInPlace
from .layout import Fencing, Layout, Origin, Wishes
from .shell import Interrupted, Shell
from .situation import Situation
from .timeline import Instance, Recording, Role, Service
from .world import World

THREE = Layout(("n1", "n2", "n3"))
DRAWN = [layouts.draw(Random(seed), Wishes(origins=tuple(Origin))) for seed in range(100)]


def world_of(layout: Layout) -> World:
    folder = Path(tempfile.gettempdir(), "no-lab")
    instances = (Instance("a", "n1", Role.STARTED, 0, 1), Instance("b", "n2", Role.STARTED, 0, 1))
    return World(Lab(folder), layout, folder, Path("mainstay.deb"),
                 services={name: Service(name=name) for name in "ab"}, observer=Recording(instances))


class LayoutTests(unittest.TestCase):
    def test_every_kind_of_cluster_is_drawn(self) -> None:
        self.assertEqual({2, 3, 5}, {len(layout.nodes) for layout in DRAWN})
        self.assertEqual(set(Fencing), {layout.fencing for layout in DRAWN})
        self.assertEqual(set(Origin), {layout.origin for layout in DRAWN})
        self.assertEqual({(1, 4), (1, 6), (2, 4), (2, 6)}, {(layout.links, layout.ip_version) for layout in DRAWN})
        for part in ("arbiter", "remote", "spare", "fence_over_network", "guided"):
            self.assertEqual({False, True}, {bool(getattr(layout, part)) for layout in DRAWN}, part)

    def test_the_hosts_are_those_of_the_lab(self) -> None:
        for layout in DRAWN:
            self.assertEqual(tuple(f"n{index + 1}" for index in range(building.hardware(layout).hosts)), layout.hosts)

    def test_watchdogs_need_three_votes(self) -> None:
        self.assertEqual("n3", layouts.draw(Random(1), Wishes(nodes=2, fencing=Fencing.WATCHDOG)).arbiter)
        with self.assertRaisesRegex(LabError, "watchdogs need three votes"):
            layouts.draw(Random(1), Wishes(nodes=2, arbiter=False, fencing=Fencing.WATCHDOG))

    def test_a_guided_cluster_has_only_what_the_three_commands_make(self) -> None:
        wished = [life.draw_layout(seed, Wishes(guided=True, origins=tuple(Origin))) for seed in range(50)]
        self.assertTrue(all(layout.guided and layout.services[:2] == ("web", "protected") for layout in wished))
        for layout in (*wished, *(each for each in DRAWN if each.guided)):
            self.assertFalse(layout.remote or layout.fencing is Fencing.LEVELS or layout.origin is Origin.PACEMAKER)
        self.assertFalse(any(layouts.draw(Random(seed), Wishes(guided=False)).guided for seed in range(50)))

    def test_each_origin_leads_to_the_package_under_test(self) -> None:
        firsts = {(layout.origin, event.kind) for layout in DRAWN for event in building.opening(world_of(layout))[:1]}
        self.assertEqual({(Origin.PACEMAKER, "takeover"), (Origin.EARLIER, "rolling-upgrade"),
                          (Origin.EARLIER, "upgrade-in-place"), (Origin.MIXED, "upgrade-in-place")}, firsts)


class WorkTests(unittest.TestCase):
    def test_every_kind_fits_some_cluster(self) -> None:
        for name, kind in all_kinds().items():
            if issubclass(kind, HostWork):
                self.assertTrue(any(kind.draw(world_of(layout), Random(repr(layout))) for layout in DRAWN), name)

    def test_an_upgrade_and_a_new_link_may_interrupt_nothing(self) -> None:
        for event in (UpgradeInPlace(THREE.nodes), AddLink("n1", Tool.PCS)):
            alone = Situation(THREE).after(event.impact(world_of(THREE)), 0)
            self.assertEqual((set(), []), (alone.harmed, alone.licences))

    def test_a_failback_licenses_only_the_services_of_its_node(self) -> None:
        impact = RollingRestart("n3", Tool.PCS, ("n1",), failback=True).impact(world_of(THREE))
        self.assertEqual(Impact(Harm.NONE, licences=(Licence(host="n1"), Licence("a", role=Role.STARTED))), impact)

    def test_no_node_is_removed_that_the_watchdogs_need(self) -> None:
        self.assertEqual(("n2", "n3"), RemoveNode.candidates(world_of(THREE)))
        self.assertEqual([], RemoveNode.candidates(world_of(replace(THREE, fencing=Fencing.WATCHDOG))))

    def test_a_tool_is_drawn_only_if_it_has_the_command(self) -> None:
        self.assertEqual([Tool.MAINSTAY, Tool.PCS], Command("cluster sync", has_api=False).tools)

    def test_interrupted_work_is_finished_and_must_then_have_its_effect(self) -> None:
        world = world_of(THREE)
        shell = mock.Mock(Shell)
        shell.administer.side_effect = Interrupted()
        event = RotateKey("n1", Tool.PCS)
        with mock.patch.object(facts, "content", return_value=b"old"), mock.patch.object(work, "EFFECT_SECONDS", 0):
            self.assertRaises(Interrupted, event.play, world, shell)
            self.assertRaisesRegex(FalseWord, "the key is new", event.repair, world, shell)
        self.assertEqual([("n1", "sync"), ("n1", "reload"), ("n2", "reload"), ("n3", "reload"), ("n1", "authkey")],
                         [(call.args[0], call.args[1].split()[2]) for call in shell.run.call_args_list])

    def test_the_weaker_promise_counts_while_the_files_differ(self) -> None:
        world = world_of(THREE)
        files = {"n1": b"totem {\n  token: 10000\n}", "n2": b"", "n3": b""}
        with mock.patch.object(facts, "content", side_effect=lambda lab, host, path: files[host]):
            steps.note_timeouts(world)
        self.assertEqual((3, 23.43), (world.tolerated_pause, world.reform_seconds))

    def test_each_real_reset_counts_once(self) -> None:
        lines = ["fence reboot n1 (ok)", "fence reboot n1 (fail)", "fence reboot n1 (ok) device 2", "poweroff n1",
                 "fence reboot n1 done", "watchdog resets n1", "watchdog resets n10"]
        lab = mock.Mock(Lab)
        lab.events.return_value = [LabEvent(time, line) for time, line in enumerate(lines)]
        self.assertEqual(2, facts.resets_since(lab, "n1", 1))
