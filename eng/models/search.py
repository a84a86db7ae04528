"""Runs one search, and judges what the verifier has printed."""
import re
import shutil
import subprocess
from dataclasses import dataclass
from pathlib import Path

from . import ModelError
from .cases import Case, Kind

DEPTH = 1_000_000
SIGNS_OF_A_CUT = ("max search depth too small", "Search not completed", "MEMLIM bound", "out of memory")


@dataclass(frozen=True)
class Verdict:
    is_passed: bool
    text: str
    states: int


def judge(kind: Kind, output: str) -> Verdict:
    errors = re.search(r"\berrors: (\d+)", output)
    stored = re.search(r"^ *([\d.e+]+) states, stored", output, re.MULTILINE)
    if errors is None or stored is None:
        return Verdict(False, "the verifier has ended without a result", 0)
    states = int(float(stored[1]))

    if errors[1] == "0":
        if any(sign in output for sign in SIGNS_OF_A_CUT):
            return Verdict(False, "the search is incomplete: it has reached its limit of depth or memory", states)
        if kind.needs_counterexample:
            return Verdict(False, "no counterexample", states)
        return Verdict(True, "holds", states)

    # Spin also calls a wrong index an assertion. Like a deadlock, it is a mistake in the model and proves nothing.
    error = re.search(r"^pan:\d+: (.*?)(?: \(at depth \d+\))?$", output, re.MULTILINE)
    text = error[1] if error else "an unknown error"
    is_counterexample = text.startswith("assertion violated") and "invalid array index" not in text
    return Verdict(is_counterexample and kind.needs_counterexample, text, states)


def search(case: Case, folder: Path) -> Verdict:
    """Leaves the verifier's output in the folder, and the steps of a counterexample in steps.txt."""
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    model = Path(shutil.copy(case.model, folder)).name
    is_large = case.kind is Kind.LARGE
    _prepare(["spin", *case.switches, "-a", model], folder)

    # Most counterexamples are found sooner than the compiler could optimise the verifier.
    optimisation = "-O0" if case.kind.needs_counterexample else "-O1"
    megabytes = 8000 if is_large else 2000
    _prepare(["gcc", "-w", optimisation, "-DSAFETY", "-DNOFAIR", f"-DMEMLIM={megabytes}", "-o", "pan", "pan.c"], folder)
    output = _run(["./pan", "-n", f"-m{DEPTH}", "-w26" if is_large else "-w22"], folder).stdout
    (folder / "output.txt").write_text(output, encoding="utf-8")
    if (folder / f"{model}.trail").exists():
        steps = _run(["spin", *case.switches, "-t", "-T", model], folder).stdout
        (folder / "steps.txt").write_text(steps, encoding="utf-8")
    return judge(case.kind, output)


def _prepare(command: list[str], folder: Path) -> None:
    result = _run(command, folder)
    if result.returncode != 0 or "Error" in result.stdout:
        raise ModelError(f"'{' '.join(command)}' has failed in {folder}: correct the model\n{result.stdout}")


def _run(command: list[str], folder: Path) -> subprocess.CompletedProcess[str]:
    return subprocess.run(command, cwd=folder, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
