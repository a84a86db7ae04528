#!/usr/bin/env python3
"""Measures how long an address gives no answer after its host has lost power.

The script compares Keepalived, which has neither quorum nor fencing, with Pacemaker and Mainstay, which have both.
A web server runs on all three hosts, so only the address moves. A client asks every 5 ms. The script needs root.

A row is one of these:
  keepalived,MS                the interval of advertisements
  pacemaker,MS                 the token timeout; the agent is IPaddr2
  mainstay,SETTING[,AGENT]     token=MS or goal=TIME; the default agent is ocf:mainstay:Address
"""
import argparse
import datetime
import random
import statistics
import threading
import time
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

import settings
from hosts import DEFAULT_PROGRAMS, Lab, absolute, spread, wait_for
from settings import ADDRESS

IPADDR2 = "ocf:heartbeat:IPaddr2"
DEFAULT_ROWS = [
    "keepalived,1000", "pacemaker,3000", "mainstay,token=3000", "mainstay,goal=1.5s",
    "keepalived,100", "mainstay,token=300", f"mainstay,token=300,{IPADDR2}"]
PARTS = [
    "until the new ring", "until the fence agent has reached the device", "the device", "until the first answer"]
KEEPALIVED_CONF = """global_defs {{
    vrrp_version 3
}}
vrrp_instance address {{
    state BACKUP
    nopreempt
    interface eth0
    virtual_router_id 7
    priority {priority}
    advert_int {seconds}
    virtual_ipaddress {{
        {address}/24
    }}
}}
"""


@dataclass(frozen=True)
class Gap:
    """The last answer before an outage and the first one after it, in wall-clock seconds."""
    began: float
    ended: float

    @property
    def length(self) -> float:
        return self.ended - self.began


class Client:
    """Runs probe.py in the switch."""

    def __init__(self, lab: Lab) -> None:
        self.gaps: list[Gap] = []
        self._is_answered = False
        self._probe = lab.start("sw", "/usr/bin/python3", Path(__file__).with_name("probe.py").resolve(), ADDRESS)
        threading.Thread(target=self._read, daemon=True).start()

    def __enter__(self) -> "Client":
        wait_for("the web server", lambda: self._is_answered)
        return self

    def __exit__(self, *_: object) -> None:
        self._probe.terminate()
        self._probe.wait()

    def _read(self) -> None:
        for line in self._probe.stdout or []:
            kind, *times = line.split()
            self._is_answered = True
            if kind == "gap":
                self.gaps.append(Gap(*map(float, times)))


class Race:
    """One row, on its own lab."""

    def __init__(self, lab: Lab, stack: str) -> None:
        self._lab = lab
        self._stack = stack

    def start(self, words: list[str], programs: Path) -> None:
        if self._stack == "keepalived":
            self._start_keepalived(int(words[0]))
        elif self._stack == "pacemaker":
            self._lab.start_pacemaker(int(words[0]))
            settings.add_address(self._lab, IPADDR2)
        else:
            settings.start_mainstay(self._lab, programs, *words)

    def cut_power(self) -> tuple[Gap, list[float]]:
        """Returns the outage, and for Mainstay its parts."""
        holder = self._settle()
        with Client(self._lab) as client:
            time.sleep(0.2)
            earlier = len(client.gaps)
            self._lab.command("poweroff", holder)
            wait_for("the address", _has_outage(client, earlier), limit=60)
            gap = max(client.gaps[earlier:], key=lambda gap: gap.length)
        parts = self._parts(holder, gap) if self._stack == "mainstay" else []
        self._lab.command("poweron", holder, check=False)
        return gap, parts

    def _start_keepalived(self, interval_ms: int) -> None:
        for number, host in enumerate(self._lab.names):
            conf = KEEPALIVED_CONF.format(priority=150 - 50 * number, seconds=interval_ms / 1000, address=ADDRESS)
            self._lab.run(host, f"""
                mkdir -p /etc/lab
                echo '{conf}' >/etc/keepalived.conf
                printf '#!/bin/sh\\nkeepalived -f /etc/keepalived.conf\\n' >/etc/lab/boot
                chmod +x /etc/lab/boot
                /etc/lab/boot start >/dev/null 2>&1""")

    def _settle(self) -> str:
        """Waits until all hosts are back, and returns the one that has the address."""
        if self._stack == "keepalived":
            time.sleep(5)
        else:
            self._lab.await_all_online()
            self._lab.await_rest()
        self._lab.command("exec", "all", "sh", "-c", "pgrep -x nginx >/dev/null || nginx >/dev/null 2>&1")

        # The cut has to fall anywhere between two advertisements, or two visits of the token.
        time.sleep(3 + random.random())
        wait_for("the address", lambda: len(self._holders()) == 1)
        return self._holders()[0]

    def _holders(self) -> list[str]:
        return [host for host in self._lab.names if ADDRESS in self._lab.run(host, "ip -brief address")]

    def _parts(self, lost: str, gap: Gap) -> list[float]:
        survivor = next(host for host in self._lab.names if host != lost)
        rings = [_time_of(line) for line in self._lab.log(survivor, "ring") if "A new membership" in line]
        fencing = [event.time for event in self._lab.events() if event.text.startswith(f"fence reboot {lost} ")]
        moments = [gap.began, min(time for time in rings if time > gap.began), *fencing[-2:], gap.ended]
        return [later - earlier for earlier, later in zip(moments, moments[1:])]


def _has_outage(client: Client, earlier: int) -> Callable[[], bool]:
    # A busy machine can delay the client itself for some milliseconds.
    return lambda: any(gap.length > 0.15 for gap in client.gaps[earlier:])


def _time_of(log_line: str) -> float:
    stamp = " ".join(log_line.split()[:3])
    return datetime.datetime.strptime(f"{datetime.date.today().year} {stamp}", "%Y %b %d %H:%M:%S.%f").timestamp()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--bin", type=absolute, default=DEFAULT_PROGRAMS, help="the result of eng/native.sh")
    parser.add_argument("--lab", type=Path, default=Path("/srv/lab-race"), help="the lab's folder (%(default)s)")
    parser.add_argument("--rows", nargs="+", default=DEFAULT_ROWS, metavar="ROW")
    parser.add_argument("--repeat", type=int, default=7)
    options = parser.parse_args()
    table = [f"| row | no answer, s | {' | '.join(PARTS)} |", "|---" * (2 + len(PARTS)) + "|"]
    for row in options.rows:
        stack, *words = row.split(",")
        with Lab(options.lab, 3, boot_delay=2) as lab:
            race = Race(lab, stack)
            race.start(words, options.bin)
            runs = [race.cut_power() for _ in range(options.repeat)]
        parts = [f"{statistics.median(part):.3f}" for part in zip(*(parts for _, parts in runs))] or [""] * len(PARTS)
        table.append(f"| {row} | {spread([gap.length for gap, _ in runs])} | {' | '.join(parts)} |")
        print(table[-1], flush=True)
    print("", *table, sep="\n")


if __name__ == "__main__":
    main()
