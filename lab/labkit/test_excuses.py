"""The manual lists each excuse of the lab's judges, and campaigns hand their counts to the evidence."""
import json
import os
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import simulations

from . import ROOT, LabError, evidence, excuses
from .excuses import Excuse, KnownFault


def rows(page: str) -> list[str]:
    return [line for line in (ROOT / page).read_text(encoding="utf-8").splitlines() if line.startswith("| `")]


def row_of(excuse: Excuse) -> str:
    entry = excuse.value
    basis = f"[`{entry.basis.row}`](../known-faults.md)" if isinstance(entry.basis, KnownFault) else entry.basis
    return f"| `{excuse.label}` | `{entry.campaign}` | {entry.rule} | {entry.case} | {basis} |"


class CatalogueTests(unittest.TestCase):
    maxDiff = None

    def test_the_manual_has_a_row_for_each_excuse_and_for_no_other(self) -> None:
        documented = [row for row in rows("docs/internals/excuses.md") if ".py" in row.split("|")[2]]
        self.assertEqual([row_of(excuse) for excuse in Excuse], documented)

    def test_no_name_is_used_twice_in_the_manual(self) -> None:
        names = [row.split("`")[1] for row in rows("docs/internals/excuses.md")]
        self.assertEqual(sorted(set(names)), sorted(names))

    def test_each_cited_row_is_a_known_fault(self) -> None:
        known = {row.split("`")[1] for row in rows("docs/known-faults.md")}
        cited = {excuse.value.basis.row for excuse in Excuse if isinstance(excuse.value.basis, KnownFault)}
        self.assertEqual(set(), cited - known)


class ReportTests(unittest.TestCase):
    def test_the_evidence_keeps_each_count_and_their_sum(self) -> None:
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        with mock.patch.dict(os.environ, {evidence.VARIABLE: str(folder)}):
            excuses.publish({"partial-cut": 2, "fragile-host": 1, "boot-order": 0})
        self.assertEqual({"label": "excused cases", "number": 3},
                         json.loads((folder / evidence.COUNTS_FILE).read_text()))
        self.assertEqual("| excuse | uses |\n|---|---|\n| `fragile-host` | 1 |\n| `partial-cut` | 2 |",
                         (folder / "results.md").read_text().strip())

    def test_the_batches_of_a_simulator_add_up(self) -> None:
        simulator = simulations.Simulator(Path(), scale=1, seed=1)
        for line in ("excuses: 3 (accepted-loss 1, restored-backup 2)", "excuses: 0", "excuses: 4 (accepted-loss 4)"):
            simulator.count_excuses(f"{line}\n9 runs, 0 violations\n")
        self.assertEqual("excuses: 7 (accepted-loss 5, restored-backup 2)", excuses.summary(simulator.excused))

    def test_a_simulator_must_count_its_excuses(self) -> None:
        with self.assertRaisesRegex(LabError, "has not counted"):
            simulations.Simulator(Path(), scale=1, seed=1).count_excuses("9 runs, 0 violations\n")
