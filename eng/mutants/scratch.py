"""Keeps a patched copy of the checkout, builds it, and runs tests in it."""
import os
import re
import subprocess
from dataclasses import dataclass
from pathlib import Path

from . import MutantError
from .patches import SWITCH, Test

TEST_LIMIT_SECONDS = 600

# The exit code by which Microsoft.Testing.Platform says that the run was complete, and that a test has failed.
TESTS_FAILED = 2

# The switch reads the environment, which the analyzers forbid in a core. It also hides from the compiler what is null.
BUILD_OPTIONS = ["-m:1", "-p:RunAnalyzers=false", "-p:TreatWarningsAsErrors=false", "--disable-build-servers"]


@dataclass(frozen=True)
class Outcome:
    exit_code: int | None   # None if the run has not ended in time.
    output: str

    @property
    def has_passed(self) -> bool:
        return self.exit_code == 0 and self.count("succeeded") > 0 and self.count("skipped") == 0

    @property
    def has_failed_test(self) -> bool:
        return self.exit_code == TESTS_FAILED and self.count("failed") > 0

    def count(self, label: str) -> int:
        found = re.findall(rf"^  {label}: (\d+)$", self.output, re.MULTILINE)
        return int(found[-1]) if found else 0


class Scratch:
    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._tree = folder / "tree"

    def log_of(self, name: str) -> Path:
        return self._folder / "logs" / f"{name.replace('/', '.')}.txt"

    def copy(self, root: Path, patched: dict[str, str]) -> None:
        """Writes only the files that differ, so that the next build is incremental."""
        command = ["git", "-C", str(root), "ls-files", "-z", "--cached", "--others", "--exclude-standard"]
        listed = subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout.split("\0")
        files = {file for file in listed if (root / file).is_file()}
        for file in files:
            content = patched[file].encode() if file in patched else (root / file).read_bytes()
            target = self._tree / file
            if not target.exists() or target.read_bytes() != content:
                target.parent.mkdir(parents=True, exist_ok=True)
                target.write_bytes(content)
        for source in [*self._tree.glob("src/**/*.cs"), *self._tree.glob("tests/**/*.cs")]:
            if str(source.relative_to(self._tree)) not in files:
                source.unlink()

    def build(self, project: str) -> None:
        command = ["dotnet", "build", f"tests/{project}", "-v", "quiet", *BUILD_OPTIONS]
        if self._run(command, f"build-{project}", mutant="", limit=None).exit_code != 0:
            raise MutantError(f"{project} does not build with the mutants: see {self.log_of(f'build-{project}')}")

    def test(self, tests: list[Test], log: str, *, mutant: str = "") -> Outcome:
        """Runs tests of one project."""
        project = tests[0].project
        program = self._tree / "artifacts/build/bin" / project / "debug" / f"{project}.dll"
        command = ["dotnet", str(program), "--no-ansi", "--filter-method", *(f"*.{test.method}" for test in tests)]
        return self._run(command, log, mutant=mutant, limit=TEST_LIMIT_SECONDS)

    def _run(self, command: list[str], log: str, *, mutant: str, limit: int | None) -> Outcome:
        path = self.log_of(log)
        path.parent.mkdir(parents=True, exist_ok=True)
        environment = {**os.environ, SWITCH: mutant, "DOTNET_CLI_UI_LANGUAGE": "en"}
        with path.open("wb") as output:
            try:
                exit_code: int | None = subprocess.run(
                    command, cwd=self._tree, env=environment, stdout=output, stderr=output, timeout=limit).returncode
            except subprocess.TimeoutExpired:
                exit_code = None
        return Outcome(exit_code, path.read_text(encoding="utf-8", errors="replace"))
