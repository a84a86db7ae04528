"""Grey failures of a host; lab/sick/README.md describes them. They can be switched while the host is off or frozen."""
import shlex
from collections.abc import Sequence
from enum import Enum
from pathlib import Path

from .checks import expect
from .hosts import ROOT, Lab

TOOL = ROOT / "lab" / "sick" / "sick"


class Sickness(Enum):
    DISK_HANG = "disk-hang"
    DISK_FULL = "disk-full"
    DISK_NO_INODES = "disk-no-inodes"
    DISK_READ_ONLY = "disk-read-only"
    FSYNC_SLOW = "fsync-slow"
    FSYNC_EIO = "fsync-eio"
    FSYNC_LOSE = "fsync-lose"
    READ_EIO = "read-eio"
    DNS_HANG = "dns-hang"
    NSS_HANG = "nss-hang"


def install(lab: Lab, hosts: Sequence[str]) -> None:
    """Only the daemons that start afterwards can become sick."""
    folder = shlex.quote(str(lab.folder))
    script = f'{shlex.quote(str(TOOL))} install {folder}/"$(cat /run/lab/node)"/sick'
    first, *others = hosts
    lab.run(first, script)
    library = shlex.quote(str(lab.path_on_disk(first, "/usr/lib/sick.so")))
    lab.run_on(others, f"SICK_LIBRARY={library} {script}")


def begin(lab: Lab, host: str, sickness: Sickness) -> None:
    (_switches(lab, host) / sickness.value).touch()


def end(lab: Lab, host: str, sickness: Sickness) -> None:
    (_switches(lab, host) / sickness.value).unlink(missing_ok=True)


def set_clock(lab: Lab, host: str, offset_seconds: int) -> None:
    link = _switches(lab, host) / "clock.new"
    link.symlink_to(str(offset_seconds))
    link.replace(link.with_name("clock"))


def _switches(lab: Lab, host: str) -> Path:
    folder = lab.folder / host / "sick"
    expect(folder.is_dir(), f"{host} cannot become sick; call sick.install before its daemons start")
    return folder
