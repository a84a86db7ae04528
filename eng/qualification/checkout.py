"""The sources that are qualified, and the packages that are built from them."""
import hashlib
import re
import subprocess
from dataclasses import dataclass
from pathlib import Path

from . import Refusal

# These paths decide what the packages do. Tests and the manual can change without a new build.
PRODUCT = (
    "src", "packaging", "eng/package", "eng/package.sh", "eng/native.sh", "eng/sysroot.sh", "global.json",
    "Directory.Build.props", "Directory.Build.targets", "Directory.Packages.props")

# The qualification writes this part of a page.
BLOCK = re.compile(r"^<!-- (?P<part>[\w.-]+)/(?P<name>[\w.-]+):begin -->$.*?^<!-- \1/\2:end -->$", re.M | re.S)


@dataclass(frozen=True)
class Build:
    sources: str
    commit: str
    checksum: str       # The SHA-256 of the file SHA256SUMS.
    package: Path       # The Debian package for x86-64. The others lie beside it.


@dataclass(frozen=True)
class Checkout:
    root: Path

    @property
    def work(self) -> Path:
        return self.root / "artifacts/qualification"

    def commit(self) -> str:
        return self._git("rev-parse", "HEAD")

    def sources(self) -> str:
        """The digest of the product's committed sources."""
        return hashlib.sha256(self._git("ls-tree", "-r", "HEAD", "--", *PRODUCT).encode()).hexdigest()

    def pages(self) -> list[Path]:
        return [self.root / name for name in self._git("ls-files", "*.md").splitlines()]

    def require_committed(self) -> None:
        changes = self._git("status", "--porcelain", "--", ".", ":!evidence", ":!*.md")
        changes = changes or self._git("status", "--porcelain", "--", "docs/tutorials")
        if changes:
            raise Refusal(f"a result must name a commit, so commit these changes first:\n{changes}")

    def find_build(self) -> Build | None:
        """Returns the packages of the present sources, after checking that nobody has changed them."""
        folder = self.package_folder()
        if not folder.exists():
            return None
        if subprocess.run(["sha256sum", "--check", "--quiet", "SHA256SUMS"], cwd=folder).returncode != 0:
            raise Refusal(f"the packages in {folder} have changed since their build: delete that folder")
        checksum = hashlib.sha256((folder / "SHA256SUMS").read_bytes()).hexdigest()
        commit = (folder / "COMMIT").read_text().strip()
        return Build(self.sources(), commit, checksum, next(folder.glob("*_amd64.deb")))

    def pages_changed_since(self, build: Build) -> list[str]:
        """The pages of which the packages hold an older version. They leave out the generated blocks."""
        changed = self._git("diff", "--name-only", "--diff-filter=d", build.commit, "--", "docs/*.md", "CHANGELOG.md")
        return [name for name in changed.splitlines() if self._differs_outside_blocks(name, build.commit)]

    def package_folder(self) -> Path:
        return self.work / f"packages-{self.sources()[:12]}"

    def _differs_outside_blocks(self, page: str, commit: str) -> bool:
        if not self._git("ls-tree", commit, "--", page):
            return True
        packaged = self._git("show", f"{commit}:{page}")
        present = (self.root / page).read_text(encoding="utf-8").rstrip()
        return BLOCK.sub("", packaged) != BLOCK.sub("", present)

    def _git(self, *arguments: str) -> str:
        return subprocess.check_output(["git", *arguments], cwd=self.root, text=True).rstrip()
