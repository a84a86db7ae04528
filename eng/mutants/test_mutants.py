"""Tests the patches and the verdicts, and that the table fits the code and the model. These tests build nothing."""
import unittest
from pathlib import Path

from models.cases import FOLDER, Kind, parse_cases

from . import MutantError
from .leases import MUTANTS
from .patches import Edit, patch, patch_files
from .scratch import Outcome

ROOT = Path(__file__).resolve().parents[2]


def outcome(exit_code: int | None, *, failed: int = 0, succeeded: int = 0, skipped: int = 0) -> Outcome:
    return Outcome(exit_code, f"  failed: {failed}\n  succeeded: {succeeded}\n  skipped: {skipped}\n")


class TableTests(unittest.TestCase):
    def test_each_expression_occurs_once_in_its_file(self) -> None:
        patched = patch_files(ROOT, MUTANTS)

        for mutant in MUTANTS:
            with self.subTest(mutant=mutant.name):
                switches = sum(text.count(f'== "{mutant.name}"') for text in patched.values())
                self.assertEqual(len(mutant.edits), switches)
                self.assertNotEqual(bool(mutant.edits), bool(mutant.simulated))

    def test_the_table_has_the_mutants_of_the_model(self) -> None:
        model = ROOT / FOLDER / "leases.pml"
        cases = parse_cases(model, model.read_text(encoding="utf-8"))

        self.assertEqual({case.name for case in cases if case.kind is Kind.MUTANT}, {mutant.rule for mutant in MUTANTS})

    def test_each_named_test_exists(self) -> None:
        for mutant in MUTANTS:
            name, _, method = mutant.test.method.partition(".")
            files = (ROOT / "tests" / mutant.test.project).rglob(f"{name}*.cs")
            text = "".join(file.read_text(encoding="utf-8") for file in files)
            with self.subTest(mutant=mutant.name):
                self.assertTrue(f" void {method}(" in text, f"{mutant.test.method} is gone")
                self.assertTrue(not mutant.simulated or f"ManagerMutation.{mutant.simulated}" in text)


class PatchTests(unittest.TestCase):
    def test_a_patch_keeps_the_expression_beside_its_replacement(self) -> None:
        patched = patch("x = a[0]; y = a[0];", [("m", Edit("A.cs", "y = [[a[0]]];", "1"))])

        switch = 'System.Environment.GetEnvironmentVariable("MAINSTAY_MUTANT")'
        self.assertEqual(f'x = a[0]; y = ({switch} == "m" ? (1) : (a[0]));', patched)

    def test_an_expression_that_is_missing_repeated_or_unmarked_is_refused(self) -> None:
        for code in ("[[c]]", "[[a]]", "b"):
            with self.subTest(code=code), self.assertRaises(MutantError):
                patch("a + a + b", [("m", Edit("A.cs", code, "0"))])

    def test_mutants_that_overlap_are_refused(self) -> None:
        with self.assertRaisesRegex(MutantError, "overlaps"):
            patch("a + b", [("sum", Edit("A.cs", "[[a + b]]", "0")), ("term", Edit("A.cs", "[[b]]", "0"))])


class VerdictTests(unittest.TestCase):
    def test_only_a_failed_test_catches_a_mutant(self) -> None:
        self.assertTrue(outcome(2, failed=1).has_failed_test)
        for other in (outcome(0, succeeded=1), outcome(8), outcome(134, failed=1), outcome(None), Outcome(2, "Killed")):
            with self.subTest(outcome=other):
                self.assertFalse(other.has_failed_test)

    def test_a_run_passes_only_if_its_tests_have_run(self) -> None:
        self.assertTrue(outcome(0, succeeded=1).has_passed)
        self.assertFalse(outcome(0).has_passed)
        self.assertFalse(outcome(0, succeeded=1, skipped=1).has_passed)
