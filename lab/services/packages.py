"""Debian's packages for hosts without a route. They are downloaded into a folder that the hosts share."""
import shlex
import subprocess
from collections.abc import Iterable
from pathlib import Path

from labkit import Result

# The machine's own lists, cache and hooks stay untouched, because the hosts run on its /var.
SETTINGS = """
#clear APT::Update::Post-Invoke;
#clear APT::Update::Post-Invoke-Success;
Dir::Cache "{folder}";
Dir::Cache::srcpkgcache "sources.bin";
Dir::Cache::pkgcache "";
Dir::State::lists "{folder}/lists";
Debug::NoLocking "true";
APT::Install-Recommends "false";
APT::Keep-Downloaded-Packages "true";
"""


class PackageCache:
    def __init__(self, folder: Path) -> None:
        self._folder = folder.absolute()
        self._apt = ["apt-get", "--config-file", str(self._folder / "apt.conf"), "--yes", "--quiet"]

    def download(self, packages: Iterable[str]) -> None:
        """Fetches what the machine lacks of these packages. A complete cache needs no network."""
        for name in ("archives", "lists"):
            (self._folder / name / "partial").mkdir(parents=True, exist_ok=True)
        (self._folder / "apt.conf").write_text(SETTINGS.format(folder=self._folder))
        fetch = ["install", "--download-only", "--no-upgrade", *sorted(set(packages))]
        if not self._run(*fetch).succeeded:
            self._run("update").require("apt-get update")
            self._run(*fetch).require("the download of the packages")

    def installation(self, packages: Iterable[str], answers: Iterable[str] = ()) -> str:
        """Returns the script that installs packages in a host."""
        lines = "".join(f"{answer}\n" for answer in answers)
        install = shlex.join([*self._apt, "install", "--no-download", "--no-upgrade", *sorted(set(packages))])
        return f"printf %s {shlex.quote(lines)} | debconf-set-selections\nDEBIAN_FRONTEND=noninteractive {install}"

    def _run(self, *words: str) -> Result:
        done = subprocess.run([*self._apt, *words], capture_output=True, text=True, stdin=subprocess.DEVNULL)
        return Result(done.returncode, done.stdout, done.stderr)
