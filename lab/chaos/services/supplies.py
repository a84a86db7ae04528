"""What the services need from the machine: a shared disk, and the packages of Redis."""
import os
import subprocess
import tempfile
from pathlib import Path

from labkit import Lab, LabError, Result
from labkit.hosts import ROOT, SWITCH

_REDIS_PACKAGES = ("redis-server", "redis-tools", "libjemalloc2", "liblzf1")
_INSTALLED_PACKAGES = Path("/opt/mainstay-lab/packages")
_DOWNLOADED_PACKAGES = ROOT / "artifacts" / "lab-packages"


def make_shared_disk(lab: Lab) -> int:
    """Returns the device number of a disk with ext4 and a web page. The disk vanishes with the lab."""
    controller = lab.process_of(SWITCH)
    if controller is None:
        raise LabError("a shared disk needs a lab that is up")
    with tempfile.TemporaryDirectory() as folder:
        content = Path(folder, "content")
        content.mkdir()
        page = content / "index.html"
        page.write_text("This page is on the shared disk.\n")
        page.chmod(0o644)
        _run(folder, "mkfs.ext4", "-q", "-d", "content", "disk", "16M")
        device = _run(folder, "losetup", "--find", "--show", "disk").strip()
    # The kernel puts off the detaching until the last user has closed the device.
    with open(device, "rb") as disk:
        subprocess.run(["setsid", "--fork", "tail", f"--pid={controller.name}", "--follow", "/dev/null"],
                       stdin=disk, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, check=True)
        _run("/", "losetup", "--detach", device)
    return os.stat(device).st_rdev


def redis_packages() -> list[Path]:
    return [find_package(name) for name in _REDIS_PACKAGES]


def find_package(name: str) -> Path:
    """Takes the file that eng/install-lab-packages.sh has left, or else downloads it once."""
    for folder in (_INSTALLED_PACKAGES, _DOWNLOADED_PACKAGES):
        if (folder / f"{name}.deb").exists():
            return folder / f"{name}.deb"
    _DOWNLOADED_PACKAGES.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=_DOWNLOADED_PACKAGES) as download:
        _run(download, "apt-get", "download", name)
        [package] = Path(download).iterdir()
        return package.rename(_DOWNLOADED_PACKAGES / f"{name}.deb")


def _run(folder: str, *words: str) -> str:
    done = subprocess.run(words, cwd=folder, capture_output=True, text=True)
    return Result(done.returncode, done.stdout, done.stderr).require(f"on the machine, '{' '.join(words)}'")
