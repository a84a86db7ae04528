"""The end of the output, and the file result.json."""
import json
from collections import Counter
from dataclasses import dataclass
from pathlib import Path

from .reports import Outcome, TestResult
from .steps import StepResult

SLOWEST_COUNT = 10
DETAILED_FAILURES = 4
MESSAGE_LINES = 45


@dataclass(frozen=True)
class Summary:
    steps: list[StepResult]
    seconds: int
    left_out: list[str]     # The parts that the changes need, and that have not run.

    def count(self, outcome: Outcome) -> int:
        """A failed step counts as one failure, unless a failed test accounts for it."""
        counts = Counter(test.outcome for step in self.steps for test in step.tests)
        counts[Outcome.FAILED] += sum(not step.has_passed and not _failures(step) for step in self.steps)
        return counts[outcome]

    def write(self, path: Path) -> None:
        result: dict[str, object] = {outcome.value: self.count(outcome) for outcome in Outcome}
        result["seconds"] = self.seconds
        result["steps"] = [
            {"name": step.name, "seconds": step.seconds, "has_passed": step.has_passed} for step in self._in_order()]
        result["left_out"] = self.left_out
        path.write_text(json.dumps(result, indent=2) + "\n")

    def text(self) -> str:
        """Readers of a long log look at its end, so the failures come last."""
        totals = ", ".join(f"{self.count(outcome)} {outcome.value}" for outcome in Outcome)
        sections = [self._slowest_tests(), self._skipped(), self._times(), self._not_run(), self._failed(), [totals]]
        return "\n\n".join("\n".join(lines) for lines in sections if lines)

    def _in_order(self) -> list[StepResult]:
        return sorted(self.steps, key=lambda step: step.started)

    def _slowest_tests(self) -> list[str]:
        tests = sorted((test for step in self.steps for test in step.tests), key=lambda test: -test.seconds)
        lines = [f"{test.seconds:6.0f} s  {test.name[:170]}" for test in tests[:SLOWEST_COUNT]]
        return ["== slowest tests", *lines] if lines else []

    def _skipped(self) -> list[str]:
        skipped = [test for step in self.steps for test in step.tests if test.outcome is Outcome.SKIPPED]
        lines = [f"{test.name[:170]}: {test.message or 'it runs only when it is asked for'}" for test in skipped]
        return ["== skipped tests", *lines] if lines else []

    def _times(self) -> list[str]:
        lines = [f"{step.started:6} s {step.seconds:6} s  {step.name}" for step in self._in_order()]
        minutes, seconds = divmod(self.seconds, 60)
        return ["== times", "   start   length  step", *lines, f"The whole run took {minutes} min {seconds} s."]

    def _not_run(self) -> list[str]:
        if not self.left_out:
            return []
        return [
            "== not run",
            "The changes also need these parts, which this run has left out. Run them with:",
            f"    eng/test.sh {' '.join(self.left_out)}"]

    def _failed(self) -> list[str]:
        failures = [test for step in self.steps for test in _failures(step)]
        lines = []
        for test in failures[:DETAILED_FAILURES]:
            lines.append(test.name)
            lines += [f"    {line[:240]}" for line in test.message.splitlines()[:MESSAGE_LINES]]
        lines += [f"failed test: {test.name[:200]}" for test in failures]
        lines += [f"failed step: {step.name}" for step in self.steps if not step.has_passed]
        return ["== failures", *lines] if lines else []


def _failures(step: StepResult) -> list[TestResult]:
    return [test for test in step.tests if test.outcome is Outcome.FAILED]
