"""Finds the commit with which a run compares the checkout, and the files that have changed since."""
import os
import subprocess
from collections.abc import Sequence
from dataclasses import dataclass
from enum import Enum
from pathlib import Path

from . import SelectionError

# A fresh clone does not know where a push began. The commits of one push are usually made within this time.
RECENT_HOURS = 4


class Source(Enum):
    OPTION = "the option --since names it"
    RECORD = "it is the last commit that has passed on this machine"
    UPSTREAM = "the upstream branch has it"
    AGE = f"no commit is known to have passed, and it is {RECENT_HOURS} hours or more older than HEAD"


@dataclass(frozen=True)
class Baseline:
    commit: str | None      # None if the history does not reach back far enough. Then every file counts as changed.
    source: Source
    owed: tuple[str, ...] = ()      # The parts for which that commit's run had no time.


def default_record() -> Path:
    """The list of passed commits lies outside the checkout, so that the next clone finds it."""
    state = os.environ.get("XDG_STATE_HOME") or Path.home() / ".local/state"
    return Path(state) / "mainstay-ci/passed"


@dataclass(frozen=True)
class History:
    root: Path
    record: Path

    def head(self) -> str:
        return self._git("rev-parse", "HEAD")

    def find_baseline(self, since: str | None) -> Baseline:
        if since is not None:
            return Baseline(self._resolve(since), Source.OPTION)
        recorded = self._read_record()
        upstream = self._upstream_before_changes()
        for commit in self._git("rev-list", "--topo-order", "HEAD").split():
            if commit in recorded:
                return Baseline(commit, Source.RECORD, recorded[commit])
            if commit == upstream:
                return Baseline(commit, Source.UPSTREAM)
        return Baseline(self._commit_before_recent_ones(), Source.AGE)

    def changed_files(self, baseline: Baseline) -> list[str]:
        """Includes uncommitted files, and both names of a renamed one."""
        if baseline.commit is None:
            tracked = self._git("ls-files", "-z")
        else:
            tracked = self._git("diff", "-z", "--name-only", "--no-renames", baseline.commit)
        untracked = self._git("ls-files", "-z", "--others", "--exclude-standard")
        return sorted(name for name in f"{tracked}\0{untracked}".split("\0") if name)

    def is_committed(self) -> bool:
        return not self._git("status", "--porcelain")

    def record_pass(self, commit: str, left_out: Sequence[str] = ()) -> None:
        self.record.parent.mkdir(parents=True, exist_ok=True)
        with self.record.open("a") as file:
            print(commit, *left_out, file=file)

    def _read_record(self) -> dict[str, tuple[str, ...]]:
        """Each line has a commit, and the parts that its run has left out."""
        lines = self.record.read_text().splitlines() if self.record.exists() else []
        return {words[0]: tuple(words[1:]) for words in map(str.split, lines) if words}

    def _resolve(self, name: str) -> str:
        commit = self._try_git("rev-parse", "--verify", "--quiet", "--end-of-options", f"{name}^{{commit}}")
        if commit is None:
            raise SelectionError(f"--since names '{name}', which is no commit of this clone: fetch it, or name another")
        return commit

    def _upstream_before_changes(self) -> str | None:
        """In a fresh clone the upstream branch is the commit under test, which says nothing about its tests."""
        commit = self._try_git("merge-base", "HEAD", "@{upstream}")
        return None if commit == self.head() else commit

    def _commit_before_recent_ones(self) -> str | None:
        head_time = int(self._git("log", "-1", "--format=%ct"))
        limit = head_time - RECENT_HOURS * 3600
        return self._git("rev-list", "-1", "--first-parent", f"--min-age={limit}", "HEAD") or None

    def _try_git(self, *arguments: str) -> str | None:
        result = subprocess.run(["git", *arguments], cwd=self.root, capture_output=True, text=True)
        return result.stdout.strip() if result.returncode == 0 else None

    def _git(self, *arguments: str) -> str:
        result = subprocess.run(["git", *arguments], cwd=self.root, capture_output=True, text=True)
        if result.returncode != 0:
            raise SelectionError(f"git {arguments[0]} failed in {self.root} ({result.stderr.strip()}): use a git clone")
        return result.stdout.rstrip("\n")
