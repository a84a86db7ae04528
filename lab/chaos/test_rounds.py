"""Tests of scripts, of drawing, and of how a round judges what its events report."""
import unittest
from dataclasses import dataclass
from pathlib import Path
from random import Random
from typing import Self
from unittest import mock

from labkit import Lab

from .counts import Counts
from .drawing import Menu, RoundDrawer
from .event import Change, Event, Family, Harm, Impact, Verb, all_kinds
from .findings import Rule
from .layout import Fencing, Layout
from .rounds import Round
from .script import Play, Rest, Script, Sleep, Step, cluster_line, failed_rounds, parse
from .shell import Interrupted, Interruption, Refused, Shell
from .timeline import Service
from .world import World

LAYOUT = Layout(("n1", "n2", "n3"), Fencing.LEVELS, remote="n4", fence_over_network=True, token=5000)


@dataclass
class Order(Event):
    """A command whose arguments say how it ends."""

    family = Family.WORK
    interruptible = True
    node: str
    ending: str = "done"
    harm: Harm = Harm.NONE

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        return cls(chance.choice(world.layout.nodes))

    def claims(self, world: World) -> set[str]:
        return {self.node}

    def impact(self, world: World) -> Impact:
        return Impact() if self.harm is Harm.NONE else Impact(self.harm, (self.node,))

    def preview(self, world: World, shell: Shell) -> set[Change] | None:
        return {Change(Verb.STOP, "ip", self.node)} if self.ending == "other than previewed" else set()

    def play(self, world: World, shell: Shell) -> None:
        if self.ending == "refused":
            raise Refused("no quorum")
        if self.ending == "interrupted":
            raise Interrupted("SIGINT")
        if self.ending == "file is gone":
            raise FileNotFoundError

    def check(self, world: World, undisturbed: bool) -> str:
        return "" if self.ending in ("done", "other than previewed") else "nothing has changed"


# A name that is set afterwards keeps the kind out of the registry.
Order.kind = "order"
KINDS = {"order": Order}


def make_world() -> World:
    return World(Lab("/nowhere"), LAYOUT, Path(), Path(), services={"ip": Service(name="ip")})


def broken_rules(*events: Event) -> list[Rule]:
    """Plays a round on a cluster in which every look finds nothing."""
    cluster = mock.MagicMock(world=make_world(), powerless=set())
    cluster.look_whole.return_value = iter(())
    cluster.look_under_faults.return_value = iter(())
    current = Round(cluster, Counts(), 0)
    with mock.patch(f"{Round.__module__}.WORD_SECONDS", 0):
        for event in events:
            current.take(Play(event))
        current.take(Rest())
        current.repair()
    return [violation.rule for violation in current.violations]


def draw(seed: int) -> list[Step]:
    return list(RoundDrawer(make_world(), Menu([Order]), str(seed)).steps())


class RoundTests(unittest.TestCase):
    def test_a_success_must_have_its_effect(self) -> None:
        self.assertEqual([], broken_rules(Order("n1")))
        self.assertEqual([Rule.FALSE_WORD], broken_rules(Order("n1", "without effect")))

    def test_an_interrupted_command_has_promised_nothing(self) -> None:
        self.assertEqual([], broken_rules(Order("n1", "interrupted")))

    def test_only_an_earlier_disturbance_excuses_a_refusal(self) -> None:
        self.assertEqual([], broken_rules(Order("n2", harm=Harm.LEAVES), Order("n1", "refused")))
        self.assertEqual([Rule.STUCK], broken_rules(Order("n1", "refused"), Order("n2", harm=Harm.LEAVES)))

    def test_a_file_that_vanishes_counts_as_a_refusal(self) -> None:
        self.assertEqual([], broken_rules(Order("n1", harm=Harm.LEAVES), Order("n1", "file is gone")))
        self.assertEqual([Rule.STUCK], broken_rules(Order("n1", "file is gone")))

    def test_a_repair_may_need_that_of_an_earlier_event(self) -> None:
        repaired: list[str] = []

        def repair(order: Order, *_: object) -> None:
            if order.node == "n2" and not repaired:
                raise Refused("no quorum")
            repaired.append(order.node)

        with mock.patch.object(Order, "repair", repair), mock.patch("time.sleep"):
            self.assertEqual([], broken_rules(Order("n1"), Order("n2")))
        self.assertEqual(["n1", "n2"], repaired)

    def test_the_victim_of_repaired_work_is_revived_for_the_next_repair(self) -> None:
        revived: list[str] = []
        cluster = mock.MagicMock(world=make_world(), revive=revived.extend, look_whole=lambda: iter(()))

        def repair(order: Order, *_: object) -> None:
            if order.harm is Harm.NONE and order.node not in revived:
                raise Refused("the daemons do not run")

        current = Round(cluster, Counts(), 0)
        current.take(Play(Order("n1")))
        current.take(Play(Order("n1", harm=Harm.FAILS)))
        with mock.patch.object(Order, "repair", repair):
            current.repair()
        self.assertEqual([], current.violations)

    def test_a_round_outlasts_the_monitor_of_a_failed_remote_node(self) -> None:
        with mock.patch("time.time", return_value=0), mock.patch("time.sleep") as sleep:
            broken_rules(Order("n4", harm=Harm.FAILS))
        self.assertGreater(sleep.call_args.args[0], 15)

    def test_a_preview_holds_unless_another_event_interferes(self) -> None:
        wrong = Order("n1", "other than previewed")
        self.assertEqual([Rule.FALSE_PREVIEW], broken_rules(wrong, Order("n2")))
        self.assertEqual([], broken_rules(wrong, Order("n2", harm=Harm.LEAVES)))


class ScriptTests(unittest.TestCase):
    def test_a_printed_script_is_read_back(self) -> None:
        steps: list[Step] = [
            Play(Order("n1", "it's #1 & more", Harm.FAILS), True, Interruption("INT", 0.25)), Sleep(0.3), Rest()]
        lines = [cluster_line(LAYOUT), "# round 1", *map(str, steps), "repair", "", "order node=n2"]
        self.assertEqual(Script(LAYOUT, [steps, [Play(Order("n2"))]]), parse("\n".join(lines), KINDS))

    def test_a_script_is_shortened_to_its_failed_rounds(self) -> None:
        text = "cluster nodes=n1,n2\n\norder node=n1\nrepair\n# ok\n\norder node=n2\nrepair\n# FAILED after 9 s\n"
        self.assertEqual([[Play(Order("n2"))]], parse(failed_rounds(text), KINDS).rounds)

    def test_an_error_names_its_line_and_its_cause(self) -> None:
        for line, error in (("dance", "no kind of event"), ("order", "node is missing"), ("sleep", "seconds"),
                            ("order host=n1", "one of: node"), ("order node=n1 harm=much", "none of: none"),
                            ("order node=n1 !INT", "no interruption")):
            with self.subTest(line), self.assertRaisesRegex(ValueError, f"line 2: .*{error}"):
                parse(f"cluster nodes=n1,n2\n{line}", KINDS)

    def test_the_kept_scripts_can_be_read(self) -> None:
        paths = list(Path(__file__).with_name("scripts").glob("*.txt"))
        self.assertTrue(paths)
        for path in paths:
            with self.subTest(path.name):
                self.assertTrue(parse(path.read_text(), all_kinds()).rounds)


class DrawingTests(unittest.TestCase):
    def test_a_seed_always_draws_the_same_round(self) -> None:
        self.assertEqual(draw(1), draw(1))
        self.assertGreater(len({str(draw(seed)) for seed in range(20)}), 5)

    def test_idle_time_changes_no_event(self) -> None:
        steps = RoundDrawer(make_world(), Menu([Order], idle_seconds=10), "1").steps()
        self.assertEqual([Sleep(10), *draw(1)], list(steps))

    def test_no_two_events_of_a_round_have_the_same_claim(self) -> None:
        for seed in range(50):
            events = [str(step.event) for step in draw(seed) if isinstance(step, Play)]
            self.assertEqual(len(set(events)), len(events))

    def test_some_work_overlaps_and_some_is_interrupted(self) -> None:
        plays = [step for seed in range(50) for step in draw(seed) if isinstance(step, Play)]
        self.assertEqual({True, False}, {play.in_background for play in plays})
        self.assertEqual({True, False}, {play.interruption is None for play in plays})
