"""What is really so on a host. Most of it is read from the machine, which starts no process."""
import os
import re
from collections.abc import Callable, Iterable

from labkit import Lab, LabError, processes

CONF = "/etc/corosync/corosync.conf"
RING_KEY = "/etc/corosync/authkey"
REMOTE_KEY = "/etc/pacemaker/authkey"
FIRST_PORT = 5405
RING = "mainstay-ring"
MANAGER = "mainstay-manager"

# The kernel shortens the name of a process to this length.
_NAME_LENGTH = 15


def lacking(hosts: Iterable[str], what: str, holds: Callable[[str], object]) -> str:
    """Names the hosts on which something does not hold. Returns an empty text if there are none."""
    failing = [host for host in hosts if not holds(host)]
    return f"on {', '.join(failing)} it is not true that {what}" if failing else ""


def content(lab: Lab, host: str, path: str) -> bytes:
    """A file that is missing, or whose host is off, is empty."""
    try:
        return lab.path_in(host, path).read_bytes()
    except (OSError, LabError):
        return b""


def settings(lab: Lab, host: str, key: str) -> list[str]:
    """Returns all values that a key has in a host's corosync.conf, in whichever section."""
    return re.findall(rf"^\s*{key}: *(.*)$", content(lab, host, CONF).decode(), re.MULTILINE)


def process(lab: Lab, host: str, program: str) -> int | None:
    """Returns the machine's pid of a daemon."""
    try:
        names = processes.names(lab, host)
    except (OSError, LabError):
        return None
    return min((pid for pid, name in names.items() if name == program[:_NAME_LENGTH]), default=None)


def runs_installed(lab: Lab, host: str, program: str) -> bool:
    """Says whether a daemon runs, and no package has replaced its file since its start."""
    try:
        return not os.readlink(f"/proc/{process(lab, host, program)}/exe").endswith(" (deleted)")
    except OSError:
        return False


def is_stopped(lab: Lab, host: str) -> bool:
    return process(lab, host, RING) is None and process(lab, host, MANAGER) is None


def starts_at_boot(lab: Lab, host: str, unit: str) -> bool:
    return any(lab.path_on_disk(host, "/etc/systemd/system").glob(f"*.wants/{unit}.*"))


def holds_watchdog(lab: Lab, host: str) -> bool:
    try:
        with os.scandir(f"/proc/{process(lab, host, MANAGER)}/fd") as descriptors:
            return any(os.readlink(descriptor.path) == "/dev/watchdog" for descriptor in descriptors)
    except OSError:
        return False


def udp_ports(lab: Lab, host: str) -> set[int]:
    tables = content(lab, host, "/proc/1/net/udp") + content(lab, host, "/proc/1/net/udp6")
    return {int(port, 16) for port in re.findall(r"^ *\d+: \w+:(\w+)", tables.decode(), re.MULTILINE)}


def runtime_key(lab: Lab, host: str, key: str) -> str:
    """Returns a value that the running ring daemon uses, or an empty text."""
    return lab.try_run(host, f"corosync-cmapctl -g {key}").output.partition(" = ")[2].strip()


def has_all_votes(lab: Lab, host: str, votes: int) -> bool:
    printed = lab.try_run(host, "corosync-quorumtool -s").output
    return re.findall(r"(?:Expected|Total) votes: +(\d+)", printed) == [str(votes)] * 2


def version(lab: Lab, host: str) -> str:
    return lab.run(host, "dpkg-query --show --showformat '${Version}' mainstay")
