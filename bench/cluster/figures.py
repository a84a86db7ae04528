"""Figures that several benchmarks take from a lab."""
import os
import statistics
from collections.abc import Sequence

from labkit import Lab


def spread(values: Sequence[float], digits: int = 3) -> str:
    """The median, with the smallest and the largest value."""
    return f"{statistics.median(values):.{digits}f} ({min(values):.{digits}f} to {max(values):.{digits}f})"


def ring_log(lab: Lab, host: str) -> list[str]:
    return lab.path_on_disk(host, "/var/log/mainstay/ring.log").read_text().splitlines()


def daemon_memory_mib(lab: Lab, host: str) -> float:
    """The proportional set size of all cluster daemons of a host."""
    script = "for pid in $(pgrep '^(corosync|pacemaker|mainstay-)'); do grep ^Pss: /proc/$pid/smaps_rollup; done"
    return sum(int(line.split()[1]) for line in lab.run(host, script, check=False).splitlines()) / 1024


def processor_seconds(lab: Lab) -> dict[str, float]:
    """The processor time of Mainstay's daemons, and of the agents that have ended, summed over all hosts."""
    seconds = {"rings": 0.0, "managers": 0.0, "agents": 0.0}
    tick = os.sysconf("SC_CLK_TCK")
    script = "for pid in $(pgrep '^mainstay-(ring|manage)'); do cat /proc/$pid/stat; done"
    for host in lab.hosts:
        for line in lab.run(host, script, check=False).splitlines():
            fields = line.split()
            user, system, children_user, children_system = (int(field) / tick for field in fields[13:17])
            seconds["rings" if "ring" in fields[1] else "managers"] += user + system
            seconds["agents"] += children_user + children_system
    return seconds
