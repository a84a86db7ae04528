"""Tests the steps and the summary with real processes."""
import contextlib
import io
import json
import tempfile
import unittest
from pathlib import Path

from .reports import Outcome
from .steps import REPORTS, Steps
from .summary import Summary

REPORT = """<assemblies><assembly><collection>
<test name="Good" result="Pass" time="7.5"><output>queued-ms=5000</output></test>
<test name="Skipped" result="Skip" time="0"><reason>no old glibc</reason></test>
<test name="Bad" result="Fail" time="1"><failure><message>two copies run</message></failure></test>
</collection></assembly></assemblies>"""


class StepTests(unittest.TestCase):
    def setUp(self) -> None:
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.output = self.enterContext(contextlib.redirect_stdout(io.StringIO()))
        self.steps = Steps(self.root, self.root / "ci", limit_seconds=600)

    def summary(self, *left_out: str) -> Summary:
        return Summary(self.steps.results, 61, list(left_out))

    def report(self, text: str, exit_code: int) -> None:
        command = ["sh", "-c", f'echo "$TEXT" >"$FOLDER/report.xml"; exit {exit_code}']
        self.steps.run("suite lab", command, {"FOLDER": REPORTS, "TEXT": text})

    def test_each_failure_counts_once_and_is_named_before_the_last_line(self) -> None:
        self.report(REPORT, exit_code=1)
        self.steps.run("lint", ["sh", "-c", "echo line too long; exit 1"])
        self.steps.run("missing", ["no-such-program"])

        text = self.summary().text()

        self.assertEqual("1 passed, 3 failed, 1 skipped", text.splitlines()[-1])
        for expected in ("failed test: Bad", "two copies run", "failed step: lint", "failed step: missing"):
            self.assertIn(expected, text)
        self.assertIn("Skipped: no old glibc", text)
        self.assertIn("line too long", self.output.getvalue())
        self.assertEqual(2.5, self.steps.results[0].tests[0].seconds)

    def test_a_report_that_is_cut_short_is_a_failure(self) -> None:
        self.report(REPORT[:80], exit_code=0)

        self.assertEqual(1, self.summary().count(Outcome.FAILED))

    def test_a_step_that_hangs_ends_at_the_limit_and_no_other_begins(self) -> None:
        self.steps = Steps(self.root, self.root / "ci", limit_seconds=1)

        self.assertFalse(self.steps.run("hangs", ["tail", "-f", "/dev/null"]))
        self.assertFalse(self.steps.run("later", ["touch", "begun"]))

        self.assertFalse((self.root / "begun").exists())
        self.assertIn("time limit", self.output.getvalue())

    def test_the_result_keeps_each_step_and_what_was_left_out(self) -> None:
        self.steps.run("build", ["true"])
        summary = self.summary("lab-takeover", "long-ring")

        summary.write(self.root / "result.json")

        result = json.loads((self.root / "result.json").read_text())
        seconds = self.steps.results[0].seconds
        self.assertEqual([{"name": "build", "seconds": seconds, "has_passed": True}], result["steps"])
        self.assertEqual(["lab-takeover", "long-ring"], result["left_out"])
        self.assertIn("eng/test.sh lab-takeover long-ring", summary.text())
