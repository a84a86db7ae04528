"""Shows that a harm which passes is counted once under its own excuse, and that an ordinary failover counts none."""
import io
import tempfile
import unittest
from collections.abc import Sequence
from contextlib import redirect_stdout
from dataclasses import replace
from pathlib import Path
from random import Random
from unittest import mock

import nemesis
from labkit.excuses import Excuse

from .campaign import Campaign
from .counts import Counts
from .event import Event, Harm, Impact, Licence
from .kinds.admin_services import EditParameter, Standby
from .kinds.daemons import HangManager, KillManager
from .layout import Origin
from .rounds import Round
from .script import Play, Rest, Step
from .situation import Situation
from .test_chaos import CONTEST, THREE, TWO, allows, ended, fails, runs, situation, world_with
from .test_rounds import Order
from .timeline import Gap, Instance, Recording, Role
from .world import World

WORLD = world_with("")
KILL = KillManager("n1").impact(WORLD)


def judged(now: Situation, *instances: Instance, resets: Sequence[str] = (),
           gaps: tuple[Gap, ...] = ()) -> dict[str, int]:
    """Returns the excuses of a round without violations. Judging it a second time must add none."""
    lab = mock.Mock()
    lab.events.return_value = [f"20.{index} fence reboot {host}" for index, host in enumerate(resets)]
    world = replace(world_with("ip db", *instances, gaps=gaps), lab=lab, layout=now.layout)
    counts = Counts()
    campaign = Campaign(world, counts, seed=1, settle_seconds=0)
    for _ in range(2):
        if violations := [*campaign._judge_resets(now), *campaign._judge_timelines(now)]:
            raise AssertionError(violations)
    return counts.group("excuses")


def played(*events: Event, world: World | None = None) -> dict[str, int]:
    """Returns the excuses of a round with two rests, on a cluster in which every look finds nothing."""
    cluster = mock.MagicMock(world=world or world_with("ip", runs("ip", "n3")), powerless=set())
    cluster.look_whole.return_value = iter(())
    cluster.look_under_faults.return_value = iter(())
    cluster.revive.return_value = False
    counts = Counts()
    steps: list[Step] = [*map(Play, events), Rest(), Rest()]
    current = Round(cluster, counts, 0)
    with mock.patch(f"{Round.__module__}.WORD_SECONDS", 0), mock.patch("time.sleep"):
        for step in steps:
            current.take(step)
        current.repair()
    return counts.group("excuses")


class VerdictTests(unittest.TestCase):
    def test_an_ordinary_failover_counts_no_excuse(self) -> None:
        self.assertEqual({}, judged(situation(fails("n1")), ended("ip", "n1"), resets=["n1"]))

    def test_an_excuse_counts_only_if_harm_comes(self) -> None:
        self.assertEqual({}, judged(situation(KILL, Impact(Harm.UNKNOWN, ("n2",))), runs("ip", "n1")))

    def test_a_killed_manager_is_fenced_beside_a_second_fault(self) -> None:
        now = situation(KILL, Impact(unreachable=("n2",)))
        self.assertEqual({"fragile-host": 1}, judged(now, resets=["n1"]))
        self.assertEqual({"fragile-host": 1}, judged(now, ended("ip", "n1")))

    def test_a_fragile_host_that_has_failed_needs_no_excuse(self) -> None:
        self.assertEqual({}, judged(situation(KILL, fails("n1")), resets=["n1"]))

    def test_a_partial_cut_counts_what_nothing_else_explains(self) -> None:
        now = situation(fails("n1"), Impact(Harm.UNKNOWN, ("n2",)))
        self.assertEqual({"partial-cut": 2}, judged(now, ended("ip", "n2"), ended("db", "n1"), resets=["n2", "n1"]))

    def test_the_loser_of_two_nodes_is_counted(self) -> None:
        self.assertEqual({"either-of-two": 1}, judged(situation(CONTEST, layout=TWO), resets=["n2"]))

    def test_the_known_faults_of_a_manager_have_their_own_names(self) -> None:
        demoted = ended("db", "n1", role=Role.PROMOTED)
        for now in (situation(KILL, KillManager("n2").impact(WORLD), layout=TWO),
                    situation(KILL, layout=replace(THREE, origin=Origin.MIXED))):
            self.assertEqual({"demoted-at-manager-restart": 1}, judged(now, demoted))
        self.assertRaisesRegex(AssertionError, "db was demoted", judged, situation(KILL), demoted)
        self.assertEqual({"hang-meets-watchdog": 1}, judged(situation(HangManager("n1").impact(WORLD)), resets=["n1"]))

    def test_a_licence_and_a_lost_majority_are_counted(self) -> None:
        self.assertEqual({"named-licence": 1}, judged(situation(allows(Licence("ip"))), ended("ip", "n1")))
        self.assertEqual({"no-majority": 1}, judged(situation(fails("n1", "n2")), ended("ip", "n3")))

    def test_a_gap_that_outlasts_its_round_counts_once(self) -> None:
        instances = (runs("ip", "n1"),)
        world = world_with("ip", *instances, gaps=(Gap("ip", 11),))
        counts = Counts()
        campaign = Campaign(world, counts, seed=1, settle_seconds=0)
        self.assertEqual([], campaign._judge_timelines(situation(Impact(unreachable=("n1",)))))
        world.observer = Recording(instances, (Gap("ip", 11, 14),))
        self.assertEqual([], campaign._judge_timelines(situation()))
        self.assertEqual({"unreachable-host": 1}, counts.group("excuses"))


class RoundTests(unittest.TestCase):
    def test_a_quiet_round_counts_no_excuse(self) -> None:
        self.assertEqual({}, played(Order("n1")))

    def test_a_refusal_beside_a_fault_is_counted(self) -> None:
        self.assertEqual({"refused-work": 1}, played(Order("n2", harm=Harm.LEAVES), Order("n1", "refused")))

    def test_a_preview_counts_only_if_it_was_wrong(self) -> None:
        other = Order("n2", harm=Harm.LEAVES)
        self.assertEqual({}, played(Order("n1"), other))
        self.assertEqual({"preview-beside-event": 1}, played(Order("n1", "other than previewed"), other))

    def test_a_service_that_is_down_at_two_rests_counts_once(self) -> None:
        self.assertEqual({"partial-cut": 1}, played(Order("n1", harm=Harm.UNKNOWN), world=world_with("ip")))

    def test_the_faults_of_an_earlier_release_are_avoided_only_beside_it(self) -> None:
        mixed = replace(WORLD, layout=replace(THREE, origin=Origin.MIXED))
        edit = EditParameter("n1", resource="ip")
        self.assertEqual((False, None), (edit.rests_writer(WORLD), edit.precaution(WORLD)))
        self.assertEqual((True, Excuse.EARLIER_RELEASE), (edit.rests_writer(mixed), edit.precaution(mixed)))
        drawn = [Standby.draw(mixed, Random(seed)) for seed in range(30)]
        self.assertEqual(set(mixed.layout.current_nodes), {job.via for job in drawn if job})


class SumTests(unittest.TestCase):
    def test_a_sum_prints_the_excuses_of_all_runs_before_the_violations(self) -> None:
        folders = [Path(self.enterContext(tempfile.TemporaryDirectory())) for _ in range(2)]
        counts = Counts()
        counts.add_excuse(Excuse.FRAGILE_HOST)
        for folder in folders:
            counts.save(folder / "counts.json")
        with redirect_stdout(io.StringIO()) as output:
            self.assertEqual(0, nemesis.add_up(folders, must_publish=False))
        self.assertEqual("excuses: 2 (fragile-host 2)", output.getvalue().splitlines()[-2])
        self.assertRegex(output.getvalue().splitlines()[-3], "^unused excuses: boot-order, (?!.*fragile-host)")
