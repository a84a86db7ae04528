#!/usr/bin/env python3
"""What the ring carries and costs: mainstay-ring beside Corosync, in the same lab, minute and run, with the same corosync.conf and load.

  bench/ring/ring.py [--transports knet,knet-crypto,udpu] [--nodes 1,2,3,5] [--sizes 64,1000,10000,100000,1000000] [--seconds 1]
                     [--repeat 1] [--idle-seconds 30] [--idle-after 60]
                     [--parts throughput,latency,idle] [--quick] [--raw FILE] [--with FILE]
                     [--before COMMAND] [--after COMMAND] [--stolen-max PERCENT] [--earlier FOLDER]

Needs root, the lab (lab/README.md), Corosync with libcpg's header, and cc. Both rings stand side by side, each in a lab
of its own; every measurement is made on the one, then on the other, while the first is idle. The load is the lab's cpgload, linked with
Debian's libcpg for both.

Both rings are loaded for a second that does not count. Throughput: one sender sends all it can; what counts is the slowest member's rate.
Latency: a member sends 64 bytes 100 times a second for three times --seconds; own: until it is delivered to itself in agreed order; others:
until the slowest other member has it. Idle: the ring daemon of each node. On a virtual machine each measurement notes how much processor
time the host's other guests took meanwhile (stolen): a 99th percentile of any ring is theirs where that is more than a few per cent.
--stolen-max leaves measurements of either ring beside more than that out of the tables; their number is told, and --raw has them all.
--earlier adds a third ring, with the programs of an earlier release in that folder.
--raw appends one JSON object per measurement; --with adds those of an earlier --raw file.
--before and --after are run around each group of measurements, to quieten the machine.
"""
import argparse
import functools
import json
import os
import re
import statistics
import subprocess
import sys
import time

ROOT = os.path.realpath(os.path.join(os.path.dirname(os.path.realpath(__file__)), "..", ".."))
sys.path.insert(0, os.path.join(ROOT, "bench", "failover"))
import stacks  # noqa: E402
from labkit import Hardware, Lab, evidence, expect, manual, processes, scenario, wait_for  # noqa: E402
from stacks import bench  # noqa: E402

STACKS = ("corosync", "mainstay")
PROCESS = {"corosync": "corosync", "mainstay": "mainstay-ring"}
START = {
    "corosync": "corosync",
    "mainstay": "mkdir -p /var/log/corosync; setsid %s/mainstay-ring </dev/null >/dev/null 2>&1 &" % manual.PROGRAMS,
}
FORMED = {"corosync": r"QUORUM.*Members\[%d\]", "mainstay": r"A new membership .* Members:(?: \d+){%d}(?: joined|\s*$)"}
LAB_DIRS = {stack: "%s-%s" % (stacks.lab.folder, stack) for stack in STACKS}
STACK_TITLES = {"corosync": "Corosync", "mainstay": "Mainstay", "earlier": "the earlier release"}
TITLES = {"knet": "knet, plain", "knet-crypto": "knet, aes256/sha256", "udpu": "udpu"}
QUICK = dict(transports=["knet"], nodes=[3], sizes=[64, 1000, 100000], repeat=1)


def say(text):
    print("# %s %s" % (time.strftime("%H:%M:%S"), text), flush=True)


def build():
    """The programs as they ship, and the load generator for each ring."""
    manual.build_programs()
    source = os.path.join(stacks.LAB, "cpgload.c")
    made = {}
    for stack in STACKS:
        os.makedirs(LAB_DIRS[stack], exist_ok=True)
        made[stack] = os.path.join(LAB_DIRS[stack], "cpgload")
        subprocess.run(["cc", "-O2", "-o", made[stack], source, "-lcpg"], check=True)
    return made | {"earlier": made["mainstay"]}


class Host:
    """The processors since a moment."""

    def __init__(self):
        self.since, self.before = time.time(), self.stolen()

    @staticmethod
    def stolen():
        """Seconds that the processors were ready and the machine's own host ran others."""
        with open("/proc/stat") as file:
            return int(file.readline().split()[8]) / os.sysconf("SC_CLK_TCK")

    def figures(self):
        """What a measurement notes of the machine it was made on."""
        percent = 100 * (self.stolen() - self.before) / (time.time() - self.since) / os.cpu_count()
        return dict(load=round(os.getloadavg()[0], 1), stolen_percent=round(percent, 1))


class Ring:
    """One ring in its own lab."""

    def __init__(self, stack, transport, count, program):
        self.stack, self.program = stack, program
        self.names = ["n%d" % i for i in range(1, count + 1)]
        self.lab = Lab(LAB_DIRS[stack])
        self.lab.down()
        try:
            self.start(stack, transport, count)
        except BaseException:
            self.stop()
            raise

    def start(self, stack, transport, count):
        self.lab.up(Hardware(count, systemd=False))
        manual.write_conf(self.lab, manual.RingConf(count, transport=transport.split("-")[0], is_encrypted=transport == "knet-crypto"))
        for name in self.names:
            self.lab.run(name, START[stack], check=False)
        wait_for("%s's ring of %d" % (stack, count), self.formed, 60, 0.1)
        self.pids = [next(pid for pid, name in processes.names(self.lab, n).items() if name == PROCESS[stack]) for n in self.names]

    def formed(self):
        pattern = re.compile(FORMED[self.stack] % len(self.names))
        for name in self.names:
            try:
                with open(self.lab.path_on_disk(name, "/var/log/corosync/corosync.log"), errors="replace") as file:
                    if not pattern.search(file.read()):
                        return False
            except OSError:
                return False
        return True

    def cpu(self):
        """Seconds of processor time, threads that have ended included."""
        # This is the clock of clock_getcpuclockid(3). The ticks of /proc/PID/stat would round an idle ring's time away.
        return sum(time.clock_gettime((~pid << 3) | 2) for pid in self.pids)

    def run_load(self, modes):
        """Runs the generator with these arguments on the nodes; one dictionary of its figures per node."""
        runs = [self.lab.start(name, *bench.NICE, self.program, *arguments, capture=True)
                for name, arguments in zip(self.names, modes)]
        return [bench.keyvals(run.communicate()[0]) for run in runs]

    def own(self):
        """Mainstay's own counters, of the sender and of all together."""
        if self.stack != "mainstay":
            return {}
        status = [json.loads(self.lab.run(name, "%s/mainstay ring status --output-format json" % manual.PROGRAMS)) for name in self.names]
        return [one["counters"] for one in status]

    def throughput(self, size, seconds):
        count, before, own = len(self.names), self.cpu(), self.own()
        flood = ["flood", "-s", size, "-t", seconds, "-n", count]
        got = self.run_load([flood] + [["recv", "-t", seconds + 0.7]] * (count - 1))
        used = self.cpu() - before
        slowest = min(got, key=lambda figures: figures.get("MB_per_s", 0))
        gaps = sum(figures.get("gaps", 1) for figures in got)
        expect(slowest.get("msgs_per_s", 0) > 0, "%s: a member has received no message" % self.stack)
        expect(self.stack != "mainstay" or not gaps, "Mainstay's ring has delivered with %d gaps" % gaps)
        if gaps:
            say("%s: %d gaps" % (self.stack, gaps))
        row = dict(messages=slowest.get("msgs_per_s", 0), megabytes=slowest.get("MB_per_s", 0), gaps=gaps,
                   cpu_us=round(1e6 * used / max(1, got[0].get("sent", 1)), 1))
        if own:
            now = self.own()
            row["allocated"] = round(sum(n["loop.allocated_bytes"] - o["loop.allocated_bytes"] for n, o in zip(now, own))
                                     / max(1, got[0].get("sent", 1)) / count, 1)
            row["collections"] = sum(n["gc.collections"] - o["gc.collections"] for n, o in zip(now, own))
            row["turn_max_us"] = max(n["loop.turn_max_us"] for n in now)
            row["wakeup_late_max_us"] = max(n["loop.wakeup_late_max_us"] for n in now)
        return row

    def latency(self, seconds):
        count = len(self.names)
        ping = ["ping", "-s", 64, "-r", 100, "-t", seconds, "-n", count]
        got = self.run_load([["recv", "-t", seconds + 0.5]] * (count - 1) + [ping])
        row = {"own_p50": got[-1].get("self_us_p50"), "own_p99": got[-1].get("self_us_p99")}
        for percentile in ("p50", "p99"):
            others = [figures["oneway_us_" + percentile] for figures in got[:-1] if "oneway_us_" + percentile in figures]
            row["others_" + percentile] = max(others) if others else None
        return row

    def sent(self):
        links = json.loads(self.lab.command("exec", "sw", "ip", "-s", "-j", "link"))
        stats = {link["ifname"]: link["stats64"] for link in links}
        return sum(stats[name + ".0"]["rx"]["packets"] for name in self.names)

    def idle_begin(self):
        self.idle_from = (time.time(), self.cpu(), self.sent())

    def idle_end(self):
        seconds, count = time.time() - self.idle_from[0], len(self.names)
        return dict(cpu_percent=round(100 * (self.cpu() - self.idle_from[1]) / seconds / count, 3),
                    packets=round((self.sent() - self.idle_from[2]) / seconds / count, 2),
                    rss_mib=round(statistics.mean(processes.memory_kib(pid)["Rss"] for pid in self.pids) / 1024, 1))

    def stop(self):
        self.lab.down()


def measure(options, rings, transport, count, note):
    if "throughput" in options.parts or "latency" in options.parts:
        for ring in rings:
            ring.throughput(1000, 1)
    if "throughput" in options.parts:
        for size in options.sizes:
            for _ in range(options.repeat):
                for ring in rings:
                    note(ring, "throughput", size=size, **ring.throughput(size, options.seconds))
                    time.sleep(0.2)
    if "latency" in options.parts and count > 1:
        for _ in range(options.repeat):
            for ring in rings:
                note(ring, "latency", **ring.latency(options.seconds * 3))
    if "idle" in options.parts:
        time.sleep(options.idle_after)
        for _ in range(options.repeat):
            for ring in rings:
                ring.idle_begin()
            time.sleep(options.idle_seconds)
            for ring in rings:
                note(ring, "idle", **ring.idle_end())


def run(options):
    rows, programs = [], build()
    for transport in options.transports:
        for count in options.nodes:
            rings, host = [], Host()

            def note(ring, part, **figures):
                nonlocal host
                row = dict(part=part, stack=ring.stack, transport=transport, nodes=count, **host.figures(), **figures)
                rows.append(row)
                host = Host()
                print(json.dumps(row), flush=True)
                if options.raw:
                    with open(options.raw, "a") as file:
                        file.write(json.dumps(row) + "\n")

            try:
                for stack in options.stacks:
                    rings.append(Ring(stack, transport, count, programs[stack]))
                subprocess.run(options.before, shell=True, check=True)
                host = Host()
                measure(options, rings, transport, count, note)
            finally:
                subprocess.run(options.after, shell=True, check=True)
                for ring in rings:
                    ring.stop()
    return rows


def medians(pair, rows, figure, **where):
    """Median of one figure on both rings, or nothing where one of them was not measured."""
    found = []
    for stack in pair:
        values = [row[figure] for row in rows if row["stack"] == stack and all(row.get(key) == value for key, value in where.items())]
        values = [value for value in values if value is not None]
        if not values:
            return None
        found.append(statistics.median(values))
    return found


def ratio(pair):
    return pair[1] / pair[0] if pair[0] else float("inf")


def tables(rows, compared=STACKS):
    cell = functools.partial(medians, compared)
    legend = "Each cell shows %s / %s." % tuple(STACK_TITLES[stack] for stack in compared)
    out = []
    sizes = sorted({row["size"] for row in rows if row["part"] == "throughput"})
    keys = sorted({(row["transport"], row["nodes"]) for row in rows}, key=lambda key: (list(TITLES).index(key[0]), key[1]))
    if sizes:
        out += ["The throughput is in messages/s up to 1,000 bytes, and in MB/s above. " + legend, "",
                "| transport | nodes | " + " | ".join("%d B" % size for size in sizes) + " |", "|---" * (len(sizes) + 2) + "|"]
        for transport, nodes in keys:
            line = []
            for size in sizes:
                figure = "messages" if size <= 1000 else "megabytes"
                pair = cell(rows, figure, part="throughput", transport=transport, nodes=nodes, size=size)
                line.append("" if pair is None else "%s / %s (**%.2f**)" % (*("{:,.0f}".format(value) for value in pair), ratio(pair)))
            out.append("| %s | %d | %s |" % (TITLES[transport], nodes, " | ".join(line)))
        out.append("")
    for part, title, figures in (
            ("latency", "The delivery times at low load are in microseconds. " + legend,
             (("own_p50", "own, p50"), ("own_p99", "own, p99"), ("others_p50", "others, p50"), ("others_p99", "others, p99"))),
            ("idle", "These are the costs of one idle node. " + legend,
             (("cpu_percent", "CPU, %"), ("packets", "packets/s sent"), ("rss_mib", "resident, MiB")))):
        found = [key for key in keys if cell(rows, figures[0][0], part=part, transport=key[0], nodes=key[1])]
        if not found:
            continue
        out += [title, "", "| transport | nodes | " + " | ".join(name for _, name in figures) + " |", "|---" * (len(figures) + 2) + "|"]
        for transport, nodes in found:
            pairs = [cell(rows, figure, part=part, transport=transport, nodes=nodes) for figure, _ in figures]
            out.append("| %s | %d | %s |" % (TITLES[transport], nodes, " | ".join("" if p is None else "%g / %g" % tuple(p) for p in pairs)))
        out.append("")
    return "\n".join(out).rstrip()


def describe(rows, repeat):
    stolen = [row["stolen_percent"] for row in rows if row["part"] != "idle"]
    text = "The figures are medians of %d measurements." % repeat
    if stolen:
        text += " The hypervisor took at most %.1f %% of the processors under load." % max(stolen)
    return text


def main():
    def numbers(text):
        return [int(part) for part in text.split(",")]

    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--transports", default=list(TITLES), type=lambda text: text.split(","))
    parser.add_argument("--nodes", default=[1, 2, 3, 5], type=numbers)
    parser.add_argument("--sizes", default=[64, 1000, 10000, 100000, 1000000], type=numbers)
    parser.add_argument("--seconds", type=float, default=1)
    parser.add_argument("--repeat", type=int, default=1)
    parser.add_argument("--idle-seconds", type=float, default=30)
    parser.add_argument("--idle-after", type=float, default=60, help="seconds of idleness before it is measured")
    parser.add_argument("--parts", default=["throughput", "latency", "idle"], type=lambda text: text.split(","))
    parser.add_argument("--stacks", default=list(STACKS), type=lambda text: text.split(","))
    parser.add_argument("--quick", action="store_true")
    parser.add_argument("--earlier")
    parser.add_argument("--raw")
    parser.add_argument("--with", dest="raw_files", nargs="*", default=[])
    parser.add_argument("--stolen-max", type=float, default=100)
    parser.add_argument("--before", default="true")
    parser.add_argument("--after", default="true")
    options = parser.parse_args()
    if options.quick:
        vars(options).update(QUICK)
    if options.earlier:
        options.stacks.append("earlier")
        START["earlier"] = START["mainstay"].replace(str(manual.PROGRAMS), os.path.realpath(options.earlier))
        PROCESS["earlier"], FORMED["earlier"] = PROCESS["mainstay"], FORMED["mainstay"]
        LAB_DIRS["earlier"] = LAB_DIRS["mainstay"] + "-earlier"
    rows = run(options) if options.parts != [""] else []
    for name in options.raw_files:
        with open(name) as file:
            rows += [json.loads(line) for line in file]
    calm = [row for row in rows if row.get("stolen_percent", 0) <= options.stolen_max]
    if len(calm) < len(rows):
        say("%d of %d measurements left out: more than %g %% of the time was stolen" % (len(rows) - len(calm), len(rows), options.stolen_max))
    results = [describe(calm, options.repeat), tables(calm)]
    if options.earlier:
        results.append(tables(calm, ("earlier", "mainstay")))
    print(*results, sep="\n\n")
    evidence.publish("figures", *results)
    evidence.count(len(calm), "measurements")


if __name__ == "__main__":
    scenario.run(main)
