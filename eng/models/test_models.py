"""Tests the reading of headers and the verdicts. These tests do not need Spin."""
import unittest
from pathlib import Path

from . import ModelError
from .cases import Kind, find_models, parse_cases
from .search import judge

MODEL = Path("sample.pml")
BODY = " */\n#if NODES > 2 && !defined(NO_WAIT)\n"


def output(errors: int, *lines: str) -> str:
    return "\n".join([*lines, f"State-vector 60 byte, depth reached 9, errors: {errors}", "  1.2e+08 states, stored"])


class HeaderTests(unittest.TestCase):
    def test_a_header_names_searches_with_their_switches(self) -> None:
        cases = parse_cases(MODEL, "/* Text.\n * holds  | plain |\n * mutant | no-wait | -DNODES=3 -DNO_WAIT\n" + BODY)

        self.assertEqual([Kind.HOLDS, Kind.MUTANT], [case.kind for case in cases])
        self.assertEqual(("sample/no-wait", ("-DNODES=3", "-DNO_WAIT")), (cases[1].title, cases[1].switches))

    def test_a_model_needs_a_mutant(self) -> None:
        with self.assertRaisesRegex(ModelError, "mutant"):
            parse_cases(MODEL, "/*\n * holds | plain |\n" + BODY)

    def test_a_mistyped_switch_or_kind_is_refused(self) -> None:
        for row in (" * holds | three | -DNODE=3\n", " * hold | three | -DNODES=3\n"):
            with self.subTest(row=row), self.assertRaises(ModelError):
                parse_cases(MODEL, "/*\n * holds | plain |\n * mutant | no-wait | -DNO_WAIT\n" + row + BODY)

    def test_the_headers_of_the_repository_can_be_read(self) -> None:
        for model in find_models(Path(__file__).resolve().parents[2]):
            self.assertNotEqual([], parse_cases(model, model.read_text(encoding="utf-8")))


class VerdictTests(unittest.TestCase):
    def test_a_complete_search_passes_unless_it_is_a_mutant(self) -> None:
        self.assertTrue(judge(Kind.HOLDS, output(0)).is_passed)
        self.assertEqual(120_000_000, judge(Kind.HOLDS, output(0)).states)
        self.assertFalse(judge(Kind.MUTANT, output(0)).is_passed)

    def test_an_incomplete_search_fails(self) -> None:
        for line in ("error: max search depth too small", "pan: reached -DMEMLIM bound"):
            with self.subTest(line=line):
                self.assertFalse(judge(Kind.HOLDS, output(0, line)).is_passed)
        self.assertFalse(judge(Kind.HOLDS, "Killed").is_passed)

    def test_a_counterexample_passes_only_where_it_is_expected(self) -> None:
        found = output(1, "pan:1: assertion violated survives (at depth 7)", "Warning: Search not completed")

        self.assertTrue(judge(Kind.MUTANT, found).is_passed)
        self.assertFalse(judge(Kind.HOLDS, found).is_passed)

    def test_a_mistake_in_the_model_is_no_counterexample(self) -> None:
        for error in ("assertion violated - invalid array index", "invalid end state", "block in d_step seq"):
            with self.subTest(error=error):
                self.assertFalse(judge(Kind.MUTANT, output(1, f"pan:1: {error} (at depth 7)")).is_passed)
