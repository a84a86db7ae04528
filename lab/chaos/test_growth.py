"""Tests of the rule "growth". They need no lab."""
import subprocess
import sys
import tempfile
import unittest
from collections.abc import Iterable
from pathlib import Path

from .growth import (DESCRIPTORS, FILE_SIZE, FILES, MEMORY, THREADS, Quantity, Sample, Subject, Verdict, count_verdicts,
                     judge, measure_files, measure_process)
from .watching.daemons import Process

LEAKING_PROGRAM = """
import sys, threading
kept = []
for line in sys.stdin:
    kept += [b"x" * (2 << 20), open("/dev/null")]
    threading.Thread(target=threading.Event().wait, daemon=True).start()
    print(flush=True)
"""


def samples_of(values: Iterable[int]) -> list[Sample]:
    return [Sample(30 * number, value) for number, value in enumerate(values)]


def verdict_on(values: Iterable[int], quantity: Quantity = DESCRIPTORS, bound: int | None = None) -> Verdict:
    return judge(Subject("daemon", quantity, bound), samples_of(values))[0]


class GrowthTests(unittest.TestCase):
    def test_planted_leaks_of_a_real_process_are_found(self) -> None:
        samples = []
        with subprocess.Popen([sys.executable, "-c", LEAKING_PROGRAM], bufsize=0,
                              stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
            assert process.stdin and process.stdout
            for _ in range(18):
                process.stdin.write(b"\n")
                process.stdout.readline()
                samples.append(measure_process(f"/proc/{process.pid}"))
        for quantity in (MEMORY, DESCRIPTORS, THREADS):
            self.assertIs(Verdict.GROWS, verdict_on((sample[quantity] for sample in samples), quantity), quantity)

    def test_garbage_neither_hides_nor_imitates_a_leak(self) -> None:
        self.assertIs(Verdict.GROWS, verdict_on(30 + step + 50 * (step % 3) for step in range(40)))
        self.assertIs(Verdict.BOUNDED, verdict_on(30 + 50 * (step % 3) for step in range(40)))

    def test_warming_up_is_no_leak(self) -> None:
        self.assertIs(Verdict.BOUNDED, verdict_on(round(100 - 80 * 0.85 ** step) for step in range(40)))

    def test_one_step_is_no_leak(self) -> None:
        self.assertIs(Verdict.BOUNDED, verdict_on([30] * 15 + [90] * 25))

    def test_a_short_life_proves_nothing(self) -> None:
        self.assertIs(Verdict.UNKNOWN, verdict_on([30] * 9))
        self.assertIs(Verdict.UNKNOWN, verdict_on(range(0, 900, 100)))

    def test_a_small_or_late_rise_proves_nothing(self) -> None:
        self.assertIs(Verdict.UNKNOWN, verdict_on(30 + step // 8 for step in range(40)))
        self.assertIs(Verdict.UNKNOWN, verdict_on([30] * 28 + [90] * 12))

    def test_the_longest_life_speaks_for_a_daemon_unless_another_one_grows(self) -> None:
        def verdicts_on(*lives: Iterable[int]) -> dict[Verdict, int]:
            return count_verdicts({
                Subject("daemon", DESCRIPTORS, process=Process(pid, 0, "daemon", True)): samples_of(values)
                for pid, values in enumerate(lives)})

        self.assertEqual({Verdict.BOUNDED: 1}, verdicts_on([30] * 40, [30] * 3))
        self.assertEqual({Verdict.GROWS: 1}, verdicts_on(range(20), [30] * 40))
        self.assertEqual({Verdict.UNKNOWN: 1}, verdicts_on([30] * 28 + [90] * 12, [30] * 20))

    def test_files_may_grow_up_to_their_documented_bound(self) -> None:
        self.assertIs(Verdict.BOUNDED, verdict_on([*range(0, 1000, 25), 1001, 1000], FILES, bound=1000))
        self.assertIs(Verdict.UNKNOWN, verdict_on([1000, 1001], FILES, bound=1000))
        self.assertIs(Verdict.GROWS, verdict_on([1000, 1001, 1002], FILES, bound=1000))

    def test_stray_files_do_not_hide_among_the_revisions(self) -> None:
        with tempfile.TemporaryDirectory() as root:
            folder = Path(root, "var/lib/mainstay/cib")
            folder.mkdir(parents=True)
            for name in ("revision-1.cib", "revision-2.cib", "revision-3.cib.tmp"):
                (folder / name).write_bytes(bytes(4096))
            measured = dict(measure_files("n1", root))
        self.assertEqual({Subject("/var/lib/mainstay/cib/revision-*.cib on n1", FILES, 1000): 2,
                          Subject("/var/lib/mainstay on n1", FILES): 1,
                          Subject("/var/lib/mainstay on n1", FILE_SIZE): 4}, measured)
