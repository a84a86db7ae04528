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

# This run ends only when the fleet's totals show its round. It then creates the stop file.
COUNTED_CLUSTER = """
results=$LAB_DIR-nemesis folder=${LAB_DIR%/*}
mkdir "$results"
echo '{"rounds": 1}' >"$results/draft"
mv "$results/draft" "$results/counts.json"
until grep -qs rounds "$folder/lab-nemesis/counts.json"; do :; done
touch "$folder/stop"
"""


class FleetTests(unittest.TestCase):
    def test_the_totals_count_running_clusters_and_a_stop_starts_no_further_one(self) -> None:
        with tempfile.TemporaryDirectory() as folder:
            fleet = Fleet(Lab(Path(folder, "lab")), ["timeout", "60", "sh", "-c", COUNTED_CLUSTER, "sh"])
            with mock.patch(f"{Fleet.__module__}.POLL_SECONDS", 0.01), redirect_stdout(io.StringIO()):
                fleet.run(range(3), jobs=1, must_stop=Path(folder, "stop").exists)
            self.assertIn('"rounds": 1,', Path(folder, "lab-nemesis", "counts.json").read_text())
        self.assertEqual([], fleet.unfinished)

    def test_runs_overlap_and_neither_a_violation_nor_a_broken_run_is_lost(self) -> None:
        with tempfile.TemporaryDirectory() as folder:
            fleet = Fleet(Lab(Path(folder, "lab")), ["timeout", "60", "sh", "-c", ONE_CLUSTER, "sh"])
            with mock.patch(f"{Fleet.__module__}.POLL_SECONDS", 0.01), redirect_stdout(io.StringIO()):
                fleet.run(range(3), jobs=2, must_stop=lambda: False)
            self.assertTrue(Path(folder, "lab-nemesis", "1", "script.txt").exists())
        self.assertEqual((2, 1, [2]), (fleet.counts.numbers["clusters"], fleet.counts.violations(), fleet.unfinished))
