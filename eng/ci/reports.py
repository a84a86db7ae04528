"""Reads xUnit's XML reports."""
import re
from dataclasses import dataclass
from enum import Enum
from pathlib import Path
from xml.etree import ElementTree


class Outcome(Enum):
    PASSED = "passed"
    FAILED = "failed"
    SKIPPED = "skipped"


# xUnit calls an explicit test that nobody has asked for "NotRun".
OUTCOMES = {"Pass": Outcome.PASSED, "Fail": Outcome.FAILED, "Skip": Outcome.SKIPPED, "NotRun": Outcome.SKIPPED}


@dataclass(frozen=True)
class TestResult:
    name: str
    outcome: Outcome
    seconds: float
    message: str        # Why the test has failed, or was skipped.


def read_reports(folder: Path) -> list[TestResult]:
    results = []
    for report in sorted(folder.glob("*.xml")):
        try:
            tests = list(ElementTree.parse(report).iter("test"))
        except ElementTree.ParseError as error:
            results.append(TestResult(str(report), Outcome.FAILED, 0, f"The report is incomplete: {error}"))
            continue
        results += [_read_test(test) for test in tests]
    return results


def _read_test(test: ElementTree.Element) -> TestResult:
    # A lab test first waits for its turn, and prints for how long.
    queued = re.search(r"queued-ms=(\d+)", test.findtext("output", ""))
    waited = int(queued[1]) / 1000 if queued else 0
    seconds = max(0.0, float(test.get("time", "0")) - waited)
    outcome = OUTCOMES[test.attrib["result"]]
    message = test.findtext("failure/message") or test.findtext("reason") or ""
    return TestResult(test.attrib["name"], outcome, seconds, message)
