#!/usr/bin/env python3
"""Measures the check of a service's files while none has changed, beside a dry run of rsync."""
import argparse
import ctypes
import json
import os
import statistics
import sys
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

sys.path.append(str(Path(__file__).resolve().parents[2] / "lab"))

from labkit import Lab, evidence, expect, packaged, scenario  # noqa: E402

FOLDER = "/etc/nginx/maps"
COPY = "/var/tmp/maps"
PROCESSOR_MS_MAX = 1000

# A node does not trust the times of a file that has changed in the last two seconds.
SETTLING_SECONDS = 3

# These are from inotify(7).
IN_ACCESS = 1
EVENT_BYTES = 16

CHECK_AT_HOME = "the check on the service's node"
CHECK_ON_STANDBY = "the check on a standby"
RSYNC = "`rsync --archive --dry-run`"


def set_up(lab: Lab, package: Path, count: int) -> None:
    packaged.start_default_cluster(lab, package)
    lab.run("n1", f"""
        mkdir {FOLDER}
        for number in $(seq {count}); do
            printf "/page-$number-%s https://example.com/a/page/that/has/moved;\\n" {{1..70}} >{FOLDER}/$number.conf
        done
        cp --archive {FOLDER} {COPY}
        systemctl start nginx
        mainstay protect nginx --sync --yes""", limit=600)
    time.sleep(SETTLING_SECONDS)


def prepare_check(lab: Lab, host: str, files: object) -> str:
    """Returns the command that a node agent runs for a check. Without a list of files, the node learns one."""
    question = {"subject": {"name": "nginx", "units": ["nginx.service"]}, "list": files}
    lab.run(host, "cat >/var/tmp/request", stdin=json.dumps({"request": "look", "questions": [question]}))
    return "mainstay host files read </var/tmp/request"


def report_of(lab: Lab, host: str, check: str) -> Any:
    answer, = json.loads(lab.run(host, check))["value"]
    expect(answer["value"] is not None, f"{host} could not check the files: {answer['problem']}")
    return answer["value"]


def files_read_during(folder: Path, work: Callable[[], object]) -> int:
    """Asks the kernel, so that the figure does not rest on the product's own count."""
    libc = ctypes.CDLL(None, use_errno=True)
    watch = libc.inotify_init1(os.O_NONBLOCK)
    expect(watch >= 0 and libc.inotify_add_watch(watch, bytes(folder), IN_ACCESS) >= 0, "inotify is not available")
    work()
    with os.fdopen(watch, "rb", buffering=0) as stream:
        events = stream.read(16 << 20) or b""
    names = set()
    offset = 0
    while offset < len(events):
        length = int.from_bytes(events[offset + EVENT_BYTES - 4:offset + EVENT_BYTES], sys.byteorder)
        offset += EVENT_BYTES + length
        names.add(events[offset - length:offset].rstrip(b"\0"))

    # The listing of the folder itself has no name.
    return len(names - {b""})


def own_ms(lab: Lab, host: str, command: str) -> float:
    """The processor time of a command and its children."""
    times = lab.run(host, f"TIMEFORMAT='%3U %3S'; {{ time {{ {command}; }} >/dev/null 2>&1; }} 2>&1")
    return 1000 * sum(map(float, times.split()))


def cluster_ms(lab: Lab, host: str, command: str) -> float:
    """The processor time of all hosts while a command runs. That includes what the daemons would have done anyway."""
    def used() -> float:
        return sum(int(lab.path_in(one, "/sys/fs/cgroup/cpu.stat").read_text().split()[1]) for one in lab.hosts) / 1000

    before = used()
    lab.run(host, command)
    return used() - before


def measure(lab: Lab, count: int, repeat: int) -> dict[str, tuple[float, int]]:
    """Returns the processor time of each command, and the number of files that it reads."""
    def cost(host: str, command: str, meter: Callable[[Lab, str, str], float] = own_ms) -> tuple[float, int]:
        median = statistics.median(meter(lab, host, command) for _ in range(repeat))
        return median, files_read_during(lab.path_in(host, FOLDER), lambda: lab.run(host, command))

    at_home = prepare_check(lab, "n1", files=None)
    snapshot = report_of(lab, "n1", at_home)["snapshot"]
    expect(len(snapshot["entries"]) > count, "the check has not found all files")
    on_standby = prepare_check(lab, "n2", snapshot["list"])
    expect(len(report_of(lab, "n2", on_standby)["snapshot"]["entries"]) > count, "the standby lacks files")
    for host, check in (("n1", at_home), ("n2", on_standby)):
        expect(report_of(lab, host, check)["readCount"] == 0, f"{host} says that it has read files again")
    return {
        CHECK_AT_HOME: cost("n1", at_home),
        CHECK_ON_STANDBY: cost("n2", on_standby),
        "`mainstay sync --preview`, on all three nodes": cost("n1", "mainstay sync nginx --preview", cluster_ms),
        "a whole `mainstay health`, on all three nodes": cost("n1", "mainstay health || [ $? = 1 ]", cluster_ms),
        "the first check after a boot": cost("n1", f"rm /run/mainstay/files/*; {at_home}"),
        RSYNC: cost("n1", f"rsync --archive --dry-run {FOLDER}/ {COPY}"),
        "the same with `--checksum`": cost("n1", f"rsync --archive --dry-run --checksum {FOLDER}/ {COPY}"),
    }


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--package", type=Path, required=True, help="the Debian package to measure")
    parser.add_argument("--files", type=int, default=2000, help="the further files of the service (%(default)s)")
    parser.add_argument("--repeat", type=int, default=5, help="the samples for each median (%(default)s)")
    options = parser.parse_args()
    with scenario.running(Lab()) as lab:
        set_up(lab, options.package, options.files)
        costs = measure(lab, options.files, options.repeat)
    rows = [f"| {name} | {ms:.0f} ms | {ms / costs[RSYNC][0]:.1f} | {reads:,} |" for name, (ms, reads) in costs.items()]
    results = [
        f"The times are medians of {options.repeat} samples, with {options.files:,} further files.",
        "\n".join(["| work | processor time | ratio to rsync | files read on one node |", "|---" * 4 + "|", *rows])]
    print(*results, sep="\n\n")
    for name in (CHECK_AT_HOME, CHECK_ON_STANDBY):
        expect(0 < costs[name][0] < PROCESSOR_MS_MAX, f"{name} must take less than a second")
        expect(costs[name][1] == 0, f"{name} has read files again")
    evidence.publish("figures", *results)
    evidence.count(options.repeat, "samples of each check")


if __name__ == "__main__":
    scenario.run(main)
