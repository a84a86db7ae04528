"""Tests of the nemesis's judgement. Run them with: python3 -m unittest discover -s lab"""
import tempfile
import unittest
from pathlib import Path

from .counts import Counts
from .faults import Fault, Harm, Layout
from .judge import Judge, Reset, Verdict, parse_reset

THREE = Layout(("n1", "n2", "n3"), None, has_fence_device=False, has_watchdog=True)
PAIR = Layout(("n1", "n2"), "n3", has_fence_device=False, has_watchdog=True)


def verdicts(layout: Layout, faults: list[Fault], *reset_hosts: str) -> list[Verdict]:
    judge = Judge(layout)
    for fault in faults:
        judge.note(fault, 10)
    return [judge.judge(Reset(20 + index, host, "watchdog resets")) for index, host in enumerate(reset_hosts)]


def fails(*hosts: str) -> Fault:
    return Fault(Harm.FAILS, hosts)


class JudgeTests(unittest.TestCase):
    def test_a_reset_without_a_fault_is_a_violation(self) -> None:
        self.assertEqual([Verdict.HEALTHY], verdicts(THREE, [Fault(Harm.NONE, ("n1",))], "n1"))

    def test_only_the_victim_may_be_reset_while_the_others_have_quorum(self) -> None:
        self.assertEqual([Verdict.VICTIM, Verdict.HEALTHY, Verdict.NO_QUORUM],
                         verdicts(THREE, [fails("n1")], "n1", "n2", "n3"))

    def test_the_survivor_of_two_has_quorum_only_with_the_arbiter(self) -> None:
        self.assertEqual([Verdict.HEALTHY], verdicts(PAIR, [fails("n1")], "n2"))
        self.assertEqual([Verdict.HEALTHY], verdicts(PAIR, [fails("n3")], "n2"))
        self.assertEqual([Verdict.NO_QUORUM], verdicts(PAIR, [fails("n1"), fails("n3")], "n2"))

    def test_one_of_two_contestants_must_survive(self) -> None:
        contest = Fault(Harm.CONTEST, ("n1", "n2"))
        self.assertEqual([Verdict.VICTIM, Verdict.HEALTHY], verdicts(PAIR, [contest], "n2", "n1"))
        self.assertEqual([Verdict.UNKNOWN], verdicts(PAIR, [contest, fails("n1")], "n2"))

    def test_an_orderly_stop_is_no_reason_for_a_reset(self) -> None:
        stop = Fault(Harm.LEAVES, ("n1",))
        self.assertEqual([Verdict.HEALTHY], verdicts(THREE, [stop], "n1"))
        self.assertEqual([Verdict.NO_QUORUM], verdicts(THREE, [stop, fails("n2")], "n3"))

    def test_a_partly_connected_network_is_not_judged(self) -> None:
        self.assertEqual([Verdict.UNKNOWN], verdicts(THREE, [Fault(Harm.UNKNOWN, ("n1",))], "n2"))

    def test_a_fault_excuses_nothing_before_it_or_after_the_recovery(self) -> None:
        for time in (5, 35):
            judge = Judge(THREE)
            judge.note(fails("n1"), 10)
            judge.recovered(30)
            self.assertEqual(Verdict.HEALTHY, judge.judge(Reset(time, "n1", "fence reboot")))

    def test_each_reset_in_the_event_log_is_read_once(self) -> None:
        for event in ("watchdog resets n12", "self-reboot n12", "sysrq b n12", "fence reboot n12 (slow 8)"):
            reset = parse_reset("1.5 " + event)
            self.assertEqual((1.5, "n12"), reset and (reset.time, reset.host))
        for event in ("fence reboot n12 done", "fence status n1 (ok)", "poweroff n1", "watchdog of n1 armed, 5 s"):
            self.assertIsNone(parse_reset("1.5 " + event))


class CountsTests(unittest.TestCase):
    def test_the_counts_of_runs_add_up(self) -> None:
        run = Counts()
        run.add("seconds/3:device", 90)
        run.add("faults/cut", 2)
        run.add("violations/twice")
        total = Counts()
        with tempfile.TemporaryDirectory() as folder:
            run.save(Path(folder, "counts.json"))
            total.add_file(Path(folder, "counts.json"))
            total.add_file(Path(folder, "counts.json"))
        self.assertEqual(2, total.violations())
        self.assertIn("minutes: 3.0 (3:device 3.0)\n", total.report())
        self.assertIn("faults: 4 (cut 4)\n", total.report())
