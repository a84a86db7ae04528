"""Keeps the logs of all hosts, also of those that are off or frozen."""
import shutil
import subprocess
from pathlib import Path

from .hosts import Lab

KEPT_FOLDERS = ["/var/log/mainstay", "/var/log/corosync", "/var/log/pacemaker", "/var/lib/mainstay/flight"]
SHOWN_FILES = ["journal.log", "mainstay/manager.log", "pacemaker/pacemaker.log"]
SHOWN_LINES = 15


def keep_logs(lab: Lab, folder: Path) -> str:
    """Copies the lab's events, and each host's status, logs and recordings. Returns the ends of the main logs."""
    folder.mkdir(parents=True, exist_ok=True)
    shown = []
    for host in lab.hosts:
        _keep_host(lab, host, folder / host)
        shown += [f"{host}/{name}" for name in SHOWN_FILES]
    _copy(lab.folder / "controller.log", folder / "events.log")

    lines = [f"The logs of all hosts are in {folder}."]
    for name in [*shown, "events.log"]:
        if (folder / name).exists():
            lines.append(f"-- {name}")
            lines += (folder / name).read_text(errors="replace").splitlines()[-SHOWN_LINES:]
    return "\n".join(lines)


def _keep_host(lab: Lab, host: str, folder: Path) -> None:
    folder.mkdir(exist_ok=True)
    (folder / "status.txt").write_text(lab.try_run(host, "crm_mon -1 -r -f", limit=10).text + "\n")
    for name in KEPT_FOLDERS:
        source = lab.path_on_disk(host, name)
        for file in source.glob("*"):
            _copy(file, folder / source.name / file.name)
    if journal := read_journal(lab, host, "--output=short-precise"):
        (folder / "journal.log").write_text(journal)


def read_journal(lab: Lab, host: str, *options: str) -> str:
    """The machine's journalctl reads the files, because a host that hangs could not do that."""
    journals = list(lab.path_on_disk(host, "/var/log/journal").glob("*/*.journal*"))
    if init := lab.process_of(host):
        journals += (init / "root/run/log/journal").glob("*/*.journal*")
    if not journals:
        return ""
    return subprocess.run(["journalctl", *options, *(f"--file={file}" for file in journals)], text=True,
                          errors="replace", stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False).stdout


def _copy(source: Path, target: Path) -> None:
    # An overlay marks a deleted file with a device node.
    if not source.is_file():
        return
    target.parent.mkdir(exist_ok=True)
    try:
        shutil.copyfile(source, target)
    except FileNotFoundError:
        # A running daemon has rotated the file meanwhile.
        return
