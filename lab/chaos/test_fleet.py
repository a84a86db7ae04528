"""Tests the run of many clusters with a program in the place of the nemesis."""
import io
import tempfile
import unittest
from contextlib import redirect_stdout
from pathlib import Path
from unittest import mock

from labkit import Lab

from .fleet import Fleet

# Each seed is its own exit code. The seeds 0 and 1 meet at a pipe, so they end only if they run side by side.
ONE_CLUSTER = """
seed=${1#--seed=} results=$LAB_DIR-nemesis pipe=${LAB_DIR%/*}/pipe
[ "$seed" != 2 ] || exit 2
[ "$seed" != 0 ] || mkfifo "$pipe"
mkdir "$results"
touch "$results/script.txt"
if [ "$seed" = 0 ]; then cat "$pipe"; else echo >"$pipe"; fi
printf '{"clusters": 1, "violations/lost": %s}' "$seed" >"$results/counts.json"
exit "$seed"
"""


class FleetTests(unittest.TestCase):
    def test_runs_overlap_and_neither_a_violation_nor_a_broken_run_is_lost(self) -> None:
        with tempfile.TemporaryDirectory() as folder:
            fleet = Fleet(Lab(Path(folder, "lab")), ["timeout", "60", "sh", "-c", ONE_CLUSTER, "sh"])
            with mock.patch(f"{Fleet.__module__}.POLL_SECONDS", 0.01), redirect_stdout(io.StringIO()):
                fleet.run(range(3), jobs=2)
            self.assertTrue(Path(folder, "lab-nemesis", "1", "script.txt").exists())
        self.assertEqual((2, 1, [2]), (fleet.counts.numbers["clusters"], fleet.counts.violations(), fleet.unfinished))
