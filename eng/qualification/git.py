"""Reads commits and files from git."""
import io
import subprocess
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path


@dataclass(frozen=True)
class Difference:
    """One file in two commits. Where the file is missing, its mode and the name of its blob are all zeros."""

    path: str
    old_mode: str
    new_mode: str
    old_blob: str
    new_blob: str

    @property
    def blobs(self) -> list[str]:
        return [blob for blob in (self.old_blob, self.new_blob) if blob.strip("0")]


@dataclass(frozen=True)
class Git:
    root: Path

    def run(self, *arguments: str) -> str:
        return _decode(subprocess.check_output(["git", *arguments], cwd=self.root)).rstrip()

    def has_commit(self, commit: str) -> bool:
        command = ["git", "rev-parse", "--verify", "--quiet", "--end-of-options", f"{commit}^{{commit}}"]
        return subprocess.run(command, cwd=self.root, stdout=subprocess.DEVNULL).returncode == 0

    def differences(self, old_commit: str, new_commit: str) -> list[Difference]:
        fields = self.run("diff-tree", "-r", "-z", "--no-renames", old_commit, new_commit).split("\0")
        differences = []
        for facts, path in zip(fields[0::2], fields[1::2]):
            old_mode, new_mode, old_blob, new_blob, _ = facts.removeprefix(":").split()
            differences.append(Difference(path, old_mode, new_mode, old_blob, new_blob))
        return differences

    def read_blobs(self, blobs: Iterable[str]) -> dict[str, str]:
        names = sorted(set(blobs))
        request = "".join(f"{name}\n" for name in names).encode()
        answer = io.BytesIO(subprocess.check_output(["git", "cat-file", "--batch"], cwd=self.root, input=request))
        texts = {}
        for name in names:
            _, _, size = answer.readline().split()
            texts[name] = _decode(answer.read(int(size)))
            answer.readline()
        return texts


def _decode(content: bytes) -> str:
    """Different bytes give different texts, also in a file that is not UTF-8."""
    return content.decode("utf-8", errors="surrogateescape")
