#!/usr/bin/env python3
"""Time from the loss of a ring daemon or its host to the new configuration on all survivors, Mainstay beside Corosync, in the same lab and run.

  bench/reform/reform.py [--nodes 3,5,8] [--faults kill,poweroff] [--repeat 2] [--stacks corosync,mainstay] [--transport knet] [--token 3000]
                         [--raw FILE] [--with FILE]

Needs root, the lab (lab/README.md) and Corosync. Only the rings run. Both get the corosync.conf that the lab writes; the
victim is another node each time. The time is that of the last survivor's log line "A new membership", counted from the signal to the
daemon, or from the order to the power switch. --raw appends one JSON object per
measurement; --with adds the measurements of an earlier --raw file.
"""
import argparse
import json
import os
import re
import signal
import statistics
import sys
import time

ROOT = os.path.realpath(os.path.join(os.path.dirname(os.path.realpath(__file__)), "..", ".."))
sys.path.insert(0, os.path.join(ROOT, "bench", "failover"))
from stacks import bench, lab  # noqa: E402
from labkit import Hardware, evidence, manual, processes, scenario, wait_for  # noqa: E402

FAULTS = {"kill": "`kill -9` of the ring daemon", "poweroff": "power-off"}
LOG = "/var/log/corosync/corosync.log"
BOOT = {
    "corosync": "exec corosync",
    "mainstay": "mkdir -p /var/log/corosync; setsid %s/mainstay-ring </dev/null >/dev/null 2>&1 &" % manual.PROGRAMS,
}
PROCESS = {"corosync": "corosync", "mainstay": "mainstay-ring"}
FORMED = {"corosync": r"QUORUM.*Members\[%d\]", "mainstay": r"A new membership .* Members:(?: \d+){%d}(?: joined|\s*$)"}


def say(text):
    print("# %s %s" % (time.strftime("%H:%M:%S"), text), flush=True)


def lines(node, since):
    """(time, text) of the host's ring log from a moment on."""
    found = []
    try:
        with open(lab.path_on_disk(node, LOG), errors="replace") as file:
            for line in file:
                stamp = bench.stamp(line)
                if stamp and stamp >= since:
                    found.append((stamp, line.rstrip()))
    except OSError:
        pass
    return found


def formed(stack, nodes, count, since):
    pattern = re.compile(FORMED[stack] % count)
    return all(any(pattern.search(text) for _, text in lines(node, since)) for node in nodes)


def ring_process(stack, node):
    return next((pid for pid, name in processes.names(lab, node).items() if name == PROCESS[stack]), None)


class Ring:
    def __init__(self, stack, count, options):
        self.stack, self.names = stack, ["n%d" % i for i in range(1, count + 1)]
        lab.down()
        lab.up(Hardware(count, systemd=False))
        manual.write_conf(lab, manual.RingConf(count, options.token, options.transport))
        since = time.time()
        for name in self.names:
            lab.set_boot_script(name, BOOT[stack])
        manual.start_daemons(lab, self.names)
        wait_for("the first ring", lambda: formed(stack, self.names, count, since), 60, 0.1)

    def measure(self, fault, victim):
        """Seconds from the fault to the new configuration on all others."""
        time.sleep(2.5)
        others = [name for name in self.names if name != victim]
        pid = ring_process(self.stack, victim)
        began = time.time()
        if fault == "kill":
            os.kill(pid, signal.SIGKILL)
        else:
            lab.power_off(victim)
        wait_for("the new ring", lambda: formed(self.stack, others, len(others), began), 60, 0.05)
        time.sleep(0.2)
        news = [stamp for name in others for stamp, text in lines(name, began) if "A new membership (" in text]
        returned = time.time()
        if fault == "poweroff":
            lab.power_on(victim)
        else:
            manual.start_daemons(lab, [victim])
        wait_for("all back", lambda: formed(self.stack, self.names, len(self.names), returned), 90, 0.1)
        return max(news) - began


def run(options):
    rows = []
    for count in options.nodes:
        for stack in options.stacks:
            ring = Ring(stack, count, options)
            for index in range(options.repeat):
                for number, fault in enumerate(options.faults):
                    victim = ring.names[(count - 1 + (2 * index) + number) % count]
                    seconds = ring.measure(fault, victim)
                    row = dict(stack=stack, nodes=count, fault=fault, transport=options.transport, token=options.token, victim=victim,
                               seconds=round(seconds, 3), load=round(os.getloadavg()[0], 1))
                    rows.append(row)
                    say(json.dumps(row))
                    if options.raw:
                        with open(options.raw, "a") as file:
                            file.write(json.dumps(row) + "\n")
    return rows


def table(rows):
    out = ["| fault | nodes | Corosync, s | Mainstay, s | of Corosync's |", "|---|---|---|---|---|"]
    for fault in FAULTS:
        for count in sorted({row["nodes"] for row in rows}):
            cells, medians = [], []
            for stack in ("corosync", "mainstay"):
                seconds = [row["seconds"] for row in rows if (row["stack"], row["nodes"], row["fault"]) == (stack, count, fault)]
                if seconds:
                    medians.append(statistics.median(seconds))
                    cells.append("%.2f (%.2f to %.2f, n = %d)" % (medians[-1], min(seconds), max(seconds), len(seconds)))
            if len(cells) == 2:
                out.append("| %s | %d | %s | %s | %.0f %% |" % (FAULTS[fault], count, *cells, 100 * medians[1] / medians[0]))
    return "\n".join(out)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--nodes", default="3,5,8", type=lambda text: [int(part) for part in text.split(",")])
    parser.add_argument("--faults", default="kill,poweroff", type=lambda text: text.split(","))
    parser.add_argument("--stacks", default="corosync,mainstay", type=lambda text: text.split(","))
    parser.add_argument("--repeat", type=int, default=2)
    parser.add_argument("--transport", default="knet")
    parser.add_argument("--token", type=int, default=3000)
    parser.add_argument("--raw")
    parser.add_argument("--with", dest="earlier")
    options = parser.parse_args()
    manual.build_programs()
    try:
        rows = run(options)
    finally:
        lab.down()
    if options.earlier:
        with open(options.earlier) as file:
            rows = [json.loads(line) for line in file] + rows
    method = "The figures are medians and ranges, with the transport %s and a token of %d ms."
    results = [method % (options.transport, options.token), table(rows)]
    print(*results, sep="\n\n")
    evidence.publish("figures", *results)
    evidence.count(len(rows), "measurements")


if __name__ == "__main__":
    scenario.run(main)
