"""Runs the steps, each with a log of its own, and none beyond the limit of the whole run."""
import os
import re
import signal
import subprocess
import time
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from .reports import TestResult, read_reports

FAILURE_LINES = 60
GRACE_SECONDS = 15

# A step's command or environment may contain this word, which stands for the folder of its test reports.
REPORTS = "{reports}"


@dataclass(frozen=True)
class StepResult:
    name: str
    has_passed: bool
    started: int        # In seconds since the start of the run. Steps in the background overlap the others.
    seconds: int
    tests: list[TestResult]


class Steps:
    def __init__(self, root: Path, folder: Path, limit_seconds: float) -> None:
        self.results: list[StepResult] = []
        self._root = root
        self._folder = folder
        self._limit_seconds = limit_seconds
        self._start = time.monotonic()
        self._running: set[subprocess.Popen[bytes]] = set()
        self._is_stopped = False

    def elapsed(self) -> int:
        return round(time.monotonic() - self._start)

    def run(
            self, name: str, command: Sequence[str], environment: Mapping[str, str] | None = None,
            shown_lines: int = 0) -> bool:
        """Runs one step, and prints its time with the end of its log. Several threads may call this."""
        started = self.elapsed()
        folder = self._folder / re.sub(r"\W+", "-", name).strip("-")
        folder.mkdir(parents=True)
        log = folder / "log"
        variables = {key: value.replace(REPORTS, str(folder)) for key, value in (environment or {}).items()}
        words = [word.replace(REPORTS, str(folder)) for word in command]
        has_passed = self._execute(words, variables, log)
        result = StepResult(name, has_passed, started, self.elapsed() - started, read_reports(folder))
        self.results.append(result)
        self._print(result, log, shown_lines if has_passed else FAILURE_LINES)
        return has_passed

    def stop(self) -> None:
        """Ends the running steps, and lets no other begin."""
        self._is_stopped = True
        for process in list(self._running):
            _end(process)

    def _execute(self, command: Sequence[str], variables: dict[str, str], log: Path) -> bool:
        remaining = self._limit_seconds - self.elapsed()
        with log.open("a") as output:
            if self._is_stopped or remaining <= 0:
                print("The step has not begun, because the run is stopped or out of time.", file=output)
                return False
            try:
                process = subprocess.Popen(
                    command, cwd=self._root, env=os.environ | variables, process_group=0,
                    stdin=subprocess.DEVNULL, stdout=output, stderr=subprocess.STDOUT)
            except OSError as error:
                print(f"The step cannot start {command[0]} ({error.strerror}): install it.", file=output)
                return False
            self._running.add(process)
            try:
                return process.wait(remaining) == 0
            except subprocess.TimeoutExpired:
                print("The step was ended, because the run has reached its time limit.", file=output, flush=True)
                return False
            finally:
                _end(process)
                self._running.discard(process)

    def _print(self, result: StepResult, log: Path, count: int) -> None:
        verdict = "" if result.has_passed else f", FAILED (log: {log.relative_to(self._root)})"
        tests = f", {len(result.tests)} tests" if result.tests else ""
        lines = [line for line in log.read_text(errors="replace").splitlines() if line.strip()]
        shown = lines[-count:] if count else []
        heading = f"== {result.name}: {result.seconds} s{tests}{verdict}"
        print("\n".join([heading, *(f"   {line[:240]}" for line in shown)]), flush=True)


def _end(process: subprocess.Popen[bytes]) -> None:
    """Leaves a finished step's processes alone, because later steps use its compiler server."""
    if process.poll() is not None:
        return
    with suppress(ProcessLookupError, subprocess.TimeoutExpired):
        os.killpg(process.pid, signal.SIGTERM)
        process.wait(GRACE_SECONDS)
    with suppress(ProcessLookupError):
        os.killpg(process.pid, signal.SIGKILL)
    process.wait()
