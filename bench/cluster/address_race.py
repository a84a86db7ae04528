#!/usr/bin/env python3
"""Measures how long an address gives no answer after its host has lost power.

The script compares Keepalived, which has neither quorum nor fencing, with Pacemaker and Mainstay, which have both.
A web server runs on all three hosts, so only the address moves. A client asks every 5 ms. The script needs root.

A row is one of these:
  keepalived,MS                the interval of advertisements
  pacemaker,MS                 the token timeout; the agent is IPaddr2
  mainstay,SETTING[,AGENT]     token=MS or goal=TIME; the default agent is ocf:mainstay:Address
"""
import random
import statistics
import sys
import threading
import time
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2] / "lab"))
import settings  # noqa: E402
from figures import spread  # noqa: E402
from labkit import Hardware, Lab, evidence, manual, peer, scenario, wait_for  # noqa: E402
from labkit.status import await_idle, await_online, holders_of  # noqa: E402
from settings import ADDRESS, IPADDR2  # noqa: E402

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
        script = Path(__file__).with_name("probe.py").resolve()
        self._probe = lab.start("sw", "/usr/bin/python3", script, ADDRESS, capture=True)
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

    def start(self, words: list[str], package: Path) -> None:
        if self._stack == "keepalived":
            self._start_keepalived(int(words[0]))
        elif self._stack == "pacemaker":
            peer.start_cluster(self._lab, self._lab.hosts, int(words[0]))
            settings.add_address(self._lab, IPADDR2)
        else:
            settings.start_mainstay(self._lab, package, *words)

    def cut_power(self) -> tuple[Gap, list[float]]:
        """Returns the outage, and for Mainstay its parts."""
        holder = self._settle()
        with Client(self._lab) as client:
            time.sleep(0.2)
            earlier = len(client.gaps)
            self._lab.power_off(holder)
            wait_for("the address", _has_outage(client, earlier), limit=60)
            gap = max(client.gaps[earlier:], key=lambda gap: gap.length)
        parts = self._parts(holder, gap) if self._stack == "mainstay" else []
        self._lab.try_command("poweron", holder)
        return gap, parts

    def _start_keepalived(self, interval_ms: int) -> None:
        for number, host in enumerate(self._lab.hosts):
            conf = KEEPALIVED_CONF.format(priority=150 - 50 * number, seconds=interval_ms / 1000, address=ADDRESS)
            self._lab.run(host, "cat >/etc/keepalived.conf", stdin=conf)
            self._lab.set_boot_script(host, "keepalived -f /etc/keepalived.conf >/dev/null 2>&1")
        manual.start_daemons(self._lab, self._lab.hosts)

    def _settle(self) -> str:
        """Waits until all hosts are back, and returns the one that has the address."""
        if self._stack == "keepalived":
            time.sleep(5)
        else:
            await_online(self._lab, self._lab.hosts)
            await_idle(self._lab)
        self._lab.command("exec", "all", "sh", "-c", "pgrep -x nginx >/dev/null || nginx >/dev/null 2>&1")

        # The cut has to fall anywhere between two advertisements, or two visits of the token.
        time.sleep(3 + random.random())
        wait_for("the address", lambda: len(holders_of(self._lab, ADDRESS)) == 1)
        return holders_of(self._lab, ADDRESS)[0]

    def _parts(self, lost: str, gap: Gap) -> list[float]:
        survivor = next(host for host in self._lab.hosts if host != lost)
        journal = self._lab.run(survivor, "journalctl --boot --unit mainstay-ring --output short-unix").splitlines()
        rings = [float(line.split()[0]) for line in journal if "A new membership" in line]
        fencing = [event.time for event in self._lab.events() if event.text.startswith(f"fence reboot {lost} ")]
        moments = [gap.began, min(time for time in rings if time > gap.began), *fencing[-2:], gap.ended]
        return [later - earlier for earlier, later in zip(moments, moments[1:])]


def _has_outage(client: Client, earlier: int) -> Callable[[], bool]:
    # A busy machine can delay the client itself for some milliseconds.
    return lambda: any(gap.length > 0.15 for gap in client.gaps[earlier:])


def _title(stack: str, words: list[str]) -> str:
    setting = {"keepalived": "advertisements every {} ms", "pacemaker": "`token={}`", "mainstay": "`{}`"}[stack]
    return ", ".join([stack.capitalize(), setting.format(words[0]), *words[1:]])


def main() -> None:
    parser = scenario.make_parser(__doc__, lab="/srv/lab-race")
    scenario.add_package_argument(parser)
    parser.add_argument("--rows", nargs="+", default=DEFAULT_ROWS, metavar="ROW")
    parser.add_argument("--repeat", type=int, default=7)
    options = parser.parse_args()
    table = [f"| stack | no answer, s | {' | '.join(PARTS)} |", "|---" * (2 + len(PARTS)) + "|"]
    for row in options.rows:
        stack, *words = row.split(",")
        hardware = Hardware(3, systemd=stack != "keepalived", boot_seconds=2)
        with scenario.running(options.lab, hardware, options.keep) as lab:
            race = Race(lab, stack)
            race.start(words, scenario.find_package(options.package))
            runs = [race.cut_power() for _ in range(options.repeat)]
        parts = [f"{statistics.median(part):.3f}" for part in zip(*(parts for _, parts in runs))] or [""] * len(PARTS)
        outage = spread([gap.length for gap, _ in runs])
        table.append(f"| {_title(stack, words)} | {outage} | {' | '.join(parts)} |")
        print(table[-1], flush=True)
    results = [f"The figures are the medians and ranges of {options.repeat} power cuts.", "\n".join(table)]
    print(*results, sep="\n\n")
    evidence.publish("figures", *results)
    evidence.count(options.repeat, "power cuts for each setting")


if __name__ == "__main__":
    scenario.run(main)
