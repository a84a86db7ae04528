#!/usr/bin/env python3
"""Quorum device and arbiter, the real ones and Mainstay's in every pairing, under the same faults; prints the table of
docs/internals/conformance.md.

A real device runs on Corosync and Pacemaker, ours on Mainstay; TLS is on. Fencing is off, so that the losing side can be asked too.
Needs root, the lab and artifacts/bin (or MAINSTAY_PROGRAMS). Exit code 1: a pairing differs from the real pair, or never becomes steady.
"""
import argparse
import itertools
import re
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from labkit import Hardware, Lab, LabError, evidence, expect, manual, markdown, scenario  # noqa: E402

BIN = manual.PROGRAMS
STEPS = ["whole", "split", "healed", "arbiter lost", "back", "half lost", "arbiter too", "back"]
PAIRINGS = list(itertools.product(["real", "ours"], repeat=2))
TIMEOUT_MS = 3000
STEADY_SECONDS = 8
SERVICE = "/run/service"
ENDING = threading.Event()


class Cell:
    """One cluster, and its arbiter on the host after the last node."""

    def __init__(self, algorithm: str, size: int, client: str, arbiter: str) -> None:
        self.algorithm, self.size, self.client, self.arbiter = algorithm, size, client, arbiter
        self.name = f"{algorithm}-{size}-{client}-{arbiter}"
        self.nodes = [f"n{number + 1}" for number in range(size)]
        self.third = f"n{size + 1}"
        self.lab = Lab(f"{Lab().folder}-{self.name}")

    def shell(self, hosts: str, script: str) -> str:
        return self.lab.command("exec", hosts, "sh", "-ec", script)

    def carry(self, source: str, path: str, targets: str) -> None:
        self.shell(targets, f"echo {self.shell(source, f'base64 -w0 {path}').strip()} | base64 -d >/tmp/carried")

    def certify(self) -> None:
        """Each end with its own stack's tools."""
        theirs, ours, tool = "/etc/corosync/qnetd/nssdb", "/etc/corosync/qdevice/net/nssdb", "corosync-qdevice-net-certutil"
        authority = f"{BIN if self.arbiter == 'ours' else '/usr/bin'}/corosync-qnetd-certutil"
        self.shell(self.third, f"rm -rf {theirs}; {authority} -i")
        self.carry(self.third, f"{theirs}/qnetd-cacert.crt", ",".join(self.nodes))
        self.shell(",".join(self.nodes), f"{tool} -i -c /tmp/carried")
        self.shell("n1", f"{tool} -r -n lab")
        self.carry("n1", f"{ours}/qdevice-net-node.crq", self.third)
        self.shell(self.third, f"{authority} -s -c /tmp/carried -n lab")
        self.carry(self.third, f"{theirs}/cluster-lab.crt", "n1")
        self.shell("n1", f"{tool} -M -c /tmp/carried")
        self.carry("n1", f"{ours}/qdevice-net-node.p12", ",".join(self.nodes[1:]))
        self.shell(",".join(self.nodes[1:]), f"{tool} -m -c /tmp/carried")

    def spawn(self, hosts: str, command: str) -> None:
        self.shell(hosts, f"mkdir -p /run/corosync-qnetd /run/corosync-qdevice; setsid {command} >>/var/log/matrix.log 2>&1 </dev/null &")

    def start_arbiter(self) -> None:
        self.lab.power_on(self.third)
        self.spawn(self.third, f"{BIN}/mainstay-qnetd" if self.arbiter == "ours" else "corosync-qnetd -f -d")

    def start(self) -> None:
        nodes, votes = ",".join(self.nodes), self.size - 1 if self.algorithm == "lms" else 1
        if self.client == "ours":
            manual.install_programs(self.lab, self.nodes, BIN, manual.PlainConf(self.size, 2000))
        else:
            manual.install_pacemaker(self.lab, manual.RingConf(self.size, 2000))
        device = f"device {{;model: net;votes: {votes};timeout: {TIMEOUT_MS};net {{;host: {self.third};algorithm: {self.algorithm};}};}}"
        self.shell(nodes, "sed -i -e /two_node/d -e '/provider:/a " + device.replace(";", "\\n") + "' /etc/corosync/corosync.conf")
        self.certify()
        self.start_arbiter()
        manual.start_cluster(self.lab, self.nodes)
        self.spawn(nodes, f"{'mainstay' if self.client == 'ours' else 'corosync'}-qdevice -f -S net_test_algorithm_enabled=on")
        self.shell("n1", f"""
            cibadmin -C -o resources -X '<primitive id="s" class="ocf" provider="heartbeat" type="Dummy"><instance_attributes id="a">
                <nvpair id="b" name="state" value="{SERVICE}"/></instance_attributes></primitive>'
            cibadmin -C -o constraints -X '<rsc_location id="l" rsc="s" node="n1" score="100"/>'
            crm_attribute -n stonith-enabled -v false
            timeout 60 sh -c 'until test -e {SERVICE}; do sleep 1; done'; echo first >{SERVICE}""")

    def look(self, hosts: list[str], members: int) -> str:
        """The votes of each node, bold with quorum, and what became of the service on n1, once that has been steady."""
        last, since, limit = "", 0.0, time.monotonic() + 90
        while time.monotonic() < limit:
            text = self.shell(",".join(hosts), f"echo $(corosync-quorumtool -s; test ! -e {SERVICE} || echo runs $(cat {SERVICE}))")
            lines = sorted(text.splitlines())
            found = re.findall(rf"Nodes: {members} .*Quorate: (\w+).*Total votes: (\d+)", "\n".join(lines))
            service = "" if "runs first" in lines[0] else " restarted" if "runs" in lines[0] else " stopped"
            seen = " ".join(f"**{votes}**" if quorate == "Yes" else votes for quorate, votes in found) + service
            if seen != last or len(found) != len(hosts):
                last, since = seen, time.monotonic()
            elif time.monotonic() - since > STEADY_SECONDS:
                return seen
            expect(not ENDING.wait(2), "the run has ended")
        raise LabError(f"{self.name}: the votes did not become steady; the last were '{last}'")

    def lose_arbiter(self, hosts: list[str]) -> list[str]:
        self.lab.power_off(self.third)
        without = self.look(hosts, len(hosts))
        self.start_arbiter()
        return [without, self.look(hosts, len(hosts))]

    def play(self) -> list[str]:
        lower, upper = self.nodes[:self.size // 2], self.nodes[self.size // 2:]
        with scenario.running(self.lab, Hardware(self.size + 1, systemd=False)):
            self.start()
            seen = [self.look(self.nodes, self.size)]
            with ThreadPoolExecutor() as pool:  # at once: a ring that is cut in part is another experiment
                list(pool.map(lambda pair: self.lab.cut(*pair), itertools.product(lower, upper)))
            seen.append(self.look(self.nodes, len(lower)))
            self.lab.heal()
            seen += [self.look(self.nodes, self.size), *self.lose_arbiter(self.nodes)]
            self.lab.power_off(",".join(upper))
            seen += [self.look(lower, len(lower)), *self.lose_arbiter(lower)]
            print(self.name, *seen, sep=" | ", file=sys.stderr)
            return seen


def play_pairings(algorithm: str, size: int) -> list[list[str]]:
    with ThreadPoolExecutor(len(PAIRINGS)) as pool:
        try:
            return list(pool.map(Cell.play, [Cell(algorithm, size, *pairing) for pairing in PAIRINGS]))
        except BaseException:
            # A signal reaches only this thread, but the others must remove their labs too.
            ENDING.set()
            raise


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("rows", nargs="*", metavar="ALGORITHM:NODES", default="ffsplit:2 ffsplit:4 lms:2 lms:4 2nodelms:2".split())
    rows = []
    for row in parser.parse_args().rows:
        algorithm, size = row.split(":")
        real, *others = play_pairings(algorithm, int(size))
        expect(all(seen == real for seen in others), f"the pairings of {row} differ; their votes are above")
        rows.append([f"{algorithm}, {size}", *real])
    table = markdown.table(["algorithm, nodes", *STEPS], rows)
    print(table)
    evidence.publish("results", table)
    evidence.count(len(rows) * len(PAIRINGS), "clusters with a quorum device")


if __name__ == "__main__":
    scenario.run(main)
