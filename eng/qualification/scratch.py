"""A git repository in a temporary folder, for the tests."""
import subprocess
from collections.abc import Mapping
from pathlib import Path

from .git import Git


class Scratch:
    def __init__(self, root: Path) -> None:
        self.root = root
        self.git("init")

    def commit(self, files: Mapping[str, str]) -> str:
        for name, text in files.items():
            (self.root / name).parent.mkdir(parents=True, exist_ok=True)
            (self.root / name).write_text(text)
        self.git("add", "--all")
        self.git("-c", "user.name=test", "-c", "user.email=test@example.org", "commit", "--message", "Change")
        return Git(self.root).run("rev-parse", "HEAD")

    def git(self, *arguments: str) -> None:
        subprocess.run(["git", *arguments], cwd=self.root, check=True, capture_output=True)
