"""The processes of a host, as the machine sees them. Looking at them starts no program, so benchmarks can do it."""
import os
from pathlib import Path

from .checks import LabError
from .hosts import Lab


def names(lab: Lab, host: str) -> dict[int, str]:
    """Returns the name of each process of a host, by its pid on the machine."""
    init = lab.process_of(host)
    if init is None:
        raise LabError(f"{host} is powered off, so it has no processes")
    namespace = os.readlink(init / "ns" / "pid")
    found = {}
    for pid in filter(str.isdigit, os.listdir("/proc")):
        try:
            if os.readlink(f"/proc/{pid}/ns/pid") == namespace:
                found[int(pid)] = Path(f"/proc/{pid}/comm").read_text().strip()
        except OSError:
            # The process has ended meanwhile.
            continue
    return found


def memory_kib(pid: int) -> dict[str, int]:
    """Returns the sizes of a process by the kernel's names, such as Rss, Pss and Private_Dirty."""
    lines = Path(f"/proc/{pid}/smaps_rollup").read_text().splitlines()[1:]
    return {words[0].rstrip(":"): int(words[1]) for words in map(str.split, lines)}
