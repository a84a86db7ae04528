"""Tests how a run finds the commit to compare with, in real repositories."""
import os
import subprocess
import tempfile
import unittest
from pathlib import Path

from . import SelectionError
from .baseline import Baseline, History, Source


def git(root: Path, *arguments: str, hour: int = 0) -> str:
    date = f"2027-01-01T{hour:02}:00:00Z"
    identity = ["-c", "user.name=Test", "-c", "user.email=test@example.invalid"]
    environment = os.environ | {"GIT_AUTHOR_DATE": date, "GIT_COMMITTER_DATE": date}
    return subprocess.check_output(["git", *identity, *arguments], cwd=root, env=environment, text=True).strip()


def commit(root: Path, name: str, hour: int) -> str:
    (root / name).write_text(name)
    git(root, "add", "--all")
    git(root, "commit", "--quiet", "--message", name, hour=hour)
    return git(root, "rev-parse", "HEAD")


class BaselineTests(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.origin = self.folder / "origin"
        git(self.folder, "init", "--quiet", "origin")
        self.commits = [commit(self.origin, name, hour) for name, hour in [("a", 0), ("b", 1), ("c", 10), ("d", 12)]]
        self.history = self.clone("clone")
        self.root = self.history.root

    def clone(self, name: str, *options: str) -> History:
        git(self.folder, "clone", "--quiet", *options, f"file://{self.origin}", name)
        return History(self.folder / name, self.folder / "state/passed")

    def changes(self, since: str | None = None) -> list[str]:
        return self.history.changed_files(self.history.find_baseline(since))

    def test_a_fresh_clone_on_a_fresh_machine_takes_the_recent_commits_for_new(self) -> None:
        self.assertEqual(Baseline(self.commits[1], Source.AGE), self.history.find_baseline(None))
        self.assertEqual(["c", "d"], self.changes())

    def test_the_next_clone_finds_the_last_commit_that_has_passed(self) -> None:
        for passed in (self.commits[2], self.commits[0], "f" * 40):
            self.history.record_pass(passed)

        self.assertEqual(Baseline(self.commits[2], Source.RECORD), self.clone("next").find_baseline(None))

    def test_the_parts_that_the_last_run_has_left_out_are_remembered(self) -> None:
        self.history.record_pass(self.commits[1], ["paid"])
        self.history.record_pass(self.commits[2], ["lab-web", "long-cli"])

        self.assertEqual(("lab-web", "long-cli"), self.history.find_baseline(None).owed)

    def test_an_old_pass_counts_although_more_commits_follow_it_than_are_recent(self) -> None:
        self.history.record_pass(self.commits[0])

        self.assertEqual(["b", "c", "d"], self.changes())

    def test_local_commits_are_compared_with_the_upstream_branch(self) -> None:
        self.history.record_pass(self.commits[0])
        commit(self.root, "e", 13)

        self.assertEqual(Baseline(self.commits[3], Source.UPSTREAM), self.history.find_baseline(None))

    def test_uncommitted_files_count_and_so_do_both_names_of_a_renamed_one(self) -> None:
        git(self.root, "mv", "a", "renamed")
        (self.root / "b").write_text("edited")
        (self.root / "new ü").write_text("")

        self.assertEqual(["a", "b", "new ü", "renamed"], self.changes("HEAD"))
        self.assertFalse(self.history.is_committed())

    def test_a_stray_file_does_not_hide_the_commits_of_a_fresh_clone(self) -> None:
        (self.root / "log").write_text("")

        self.assertEqual(["c", "d", "log"], self.changes())

    def test_without_history_every_file_counts(self) -> None:
        self.history = self.clone("shallow", "--depth=1")

        self.assertEqual(["a", "b", "c", "d"], self.changes())

    def test_the_option_wins_and_must_name_a_commit(self) -> None:
        self.history.record_pass(self.commits[3])

        self.assertEqual(["d"], self.changes("HEAD~1"))
        with self.assertRaisesRegex(SelectionError, "'nothing', which is no commit"):
            self.changes("nothing")
