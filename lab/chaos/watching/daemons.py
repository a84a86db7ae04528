"""The daemons of a host, from its /proc."""
import os
from collections.abc import Collection
from dataclasses import dataclass, replace

from labkit import Lab

# The table gives this name to the first process of a container. In a bundle, that is a shell around the remote daemon.
CONTAINER = "(container)"

# The files in /proc of a process that ends give any of these errors, depending on the moment.
PROCESS_IS_GONE = (FileNotFoundError, ProcessLookupError, PermissionError)

# A new process may still become a daemon or change its name. Older ones rarely do, so they are read less often.
_LOOKS_WHILE_NEW = 25
_LOOKS_BETWEEN_READS = 20


@dataclass(frozen=True)
class Process:
    """The pid is the one inside the host. Together with the start time, it tells one process from every other."""

    pid: int
    start_ticks: int
    name: str
    leads_session: bool


def parse_stat(text: str) -> Process | None:
    """Returns None for a process that has ended, even if its parent has not yet noticed."""
    head, _, tail = text.rpartition(") ")
    pid, _, name = head.partition(" (")
    fields = tail.split(maxsplit=20)
    if not fields or fields[0] in "ZX":
        return None
    return Process(int(pid), int(fields[19]), name, leads_session=fields[3] == pid)


def read_process(folder: str) -> Process | None:
    try:
        with open(f"{folder}/stat", "rb", buffering=0) as stat:
            return parse_stat(stat.read(1024).decode(errors="replace"))
    except PROCESS_IS_GONE:
        return None


def init_of(lab: Lab, host: str) -> Process | None:
    """Returns PID 1 of a host, with its pid on the machine, once the host has its own /proc."""
    folder = lab.process_of(host)
    if folder is None:
        return None
    outside = read_process(str(folder))
    inside = read_process(f"{folder}/root/proc/1")
    return outside if outside and inside and outside.start_ticks == inside.start_ticks else None


def root_of(init: Process) -> str:
    return f"/proc/{init.pid}/root"


class DaemonTable:
    """A daemon leads its session. That tells it from its workers, and from an agent's calls of the same program."""

    def __init__(self, proc: str) -> None:
        self._proc = proc
        self._looks: dict[str, int] = {}
        self._found: set[str] = set()

    def look(self, names: Collection[str]) -> list[Process]:
        self._looks = {pid: self._looks.get(pid, 0) + 1 for pid in os.listdir(self._proc) if pid.isdigit()}
        processes = (read_process(f"{self._proc}/{pid}") for pid, looks in self._looks.items()
                     if pid in self._found or looks <= _LOOKS_WHILE_NEW or looks % _LOOKS_BETWEEN_READS == 0)
        leaders = (replace(process, name=CONTAINER) if self._is_container(process) else process
                   for process in processes if process and process.leads_session)
        daemons = [leader for leader in leaders if leader.name in names]
        self._found = {str(daemon.pid) for daemon in daemons}
        return daemons

    def _is_container(self, process: Process) -> bool:
        if process.name != "sh":
            return False
        try:
            with open(f"{self._proc}/{process.pid}/status") as status:
                return f"NSpid:\t{process.pid}\t1\n" in status
        except PROCESS_IS_GONE:
            return False
