"""Checks the order of the parts, and the repository's own list, results and pages."""
import re
import unittest
from pathlib import Path

from .checkout import BLOCK, Checkout
from .pages import SUBJECTS, Pages
from .parts import Kind, Load, Part, expected_minutes, has_room, read_parts, select
from .results import Results

ROOT = Path(__file__).resolve().parents[2]
MOST_MINUTES_OF_GATES = 190


class OrderTests(unittest.TestCase):
    alone = Part("alone", Kind.GATE, 5, Load.ALONE, "faults", "")
    shared = Part("shared", Kind.GATE, 10, Load.SHARED, "faults", "")

    def test_a_part_that_runs_alone_has_no_company(self) -> None:
        self.assertFalse(has_room(self.alone, [self.shared], jobs=3))
        self.assertFalse(has_room(self.shared, [self.alone], jobs=3))
        self.assertTrue(has_room(self.alone, [], jobs=3))

    def test_shared_parts_fill_the_jobs(self) -> None:
        self.assertTrue(has_room(self.shared, [self.shared], jobs=2))
        self.assertFalse(has_room(self.shared, [self.shared] * 2, jobs=2))

    def test_the_expected_time_is_that_of_the_longest_lane(self) -> None:
        self.assertEqual(15, expected_minutes([self.shared] * 3 + [self.alone]))
        self.assertEqual(25, expected_minutes([self.shared] * 4 + [self.alone]))
        self.assertEqual(25, expected_minutes([self.shared, self.alone, self.shared]))


class RepositoryTests(unittest.TestCase):
    def setUp(self) -> None:
        self.parts = read_parts(ROOT)
        self.gates = select(self.parts, ["gates"])

    def test_the_gates_take_about_three_hours(self) -> None:
        self.assertLessEqual(expected_minutes(self.gates), MOST_MINUTES_OF_GATES)

    def test_each_test_suite_is_a_gate(self) -> None:
        suites = re.findall(r"^    (\w+),$", (ROOT / "tests/Mainstay.Testing/SuiteAttribute.cs").read_text(), re.M)
        self.assertIn("Long", suites)
        suites += ["browser", "lab"]
        self.assertLessEqual({f"suite-{suite.lower()}" for suite in suites}, {gate.name for gate in self.gates})

    def test_the_summary_has_a_row_for_each_part(self) -> None:
        self.assertEqual(set(SUBJECTS), {part.subject for part in self.parts})

    def test_each_result_belongs_to_a_part(self) -> None:
        results = {path.stem for path in (ROOT / "evidence").iterdir()}
        self.assertEqual(set(), results - {part.name for part in self.parts})

    def test_the_manual_shows_the_last_results(self) -> None:
        # Any commit can change the verdict, so only a qualification has to write it.
        pages = Pages(self.parts, Results(ROOT / "evidence"), verdict="")
        for page in Checkout(ROOT).pages():
            text = page.read_text(encoding="utf-8")
            blocks = list(BLOCK.finditer(text))
            self.assertEqual(text.count(":begin -->\n"), len(blocks), f"a block of {page} has no end")
            for block in blocks:
                if block["name"] != "verdict":
                    self.assertEqual(pages.fill(block[0]), block[0], f"{page} is stale: run eng/qualify.py --pages")
