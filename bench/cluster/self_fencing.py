#!/usr/bin/env python3
"""Compares fencing by watchdog alone: the package's default cluster, and Pacemaker with sbd.

Three hosts have the same watchdog and one address. After each fault of the address's host, the script measures when
another host has the address, and for how long both have it. It also measures how long Mainstay's ring is silent under
faults that leave a majority, because a healthy node must outlast that. The script needs root.
"""
import sys
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2] / "lab"))
import settings  # noqa: E402
from figures import spread  # noqa: E402
from labkit import Lab, evidence, packaged, peer, scenario, wait_for  # noqa: E402
from labkit.checks import poll  # noqa: E402
from labkit.status import await_idle, await_online  # noqa: E402

Fault = Callable[[Lab, str], object]

LOOK_SECONDS = 0.05
OVERLAP_LIMIT_SECONDS = 30
SILENCE_WATCH_SECONDS = 15


def cut_with_hung_manager(lab: Lab, host: str) -> None:
    lab.run(host, "pkill -STOP '^(mainstay-manage|pacemaker-contr)'")
    lab.cut(host)


def lose_power_after_cut(lab: Lab, host: str) -> None:
    """The host fails for good while the ring is already forming again."""
    lab.cut(host, "n2")
    time.sleep(6)
    lab.power_off(host)


LOSSES: dict[str, Fault] = {
    "It loses power.": Lab.power_off,
    "It is cut off while its manager hangs.": cut_with_hung_manager,
}
DISTURBANCES: dict[str, Fault] = {
    "It loses power.": Lab.power_off,
    "It loses packets in one direction.": lambda lab, host: lab.command("cut", host, "--oneway"),
    "It cannot reach one of the two others.": lambda lab, host: lab.cut(host, "n2"),
    "The same, and it loses power 6 s later.": lose_power_after_cut,
    "It loses half of its packets.": lambda lab, host: lab.lose_packets(host, 50),
}


@dataclass(frozen=True)
class Takeover:
    seconds: float
    overlap_seconds: float


def has_address(lab: Lab, host: str) -> bool:
    init = lab.process_of(host)
    try:
        return init is not None and f" {settings.ADDRESS}\n" in (init / "net" / "fib_trie").read_text()
    except OSError:
        # The watchdog has just reset the host.
        return False


def restore(lab: Lab) -> None:
    """Boots all hosts, because a ring would hold a node out after its third fault."""
    lab.power_off("all")
    lab.heal()
    lab.power_on("all")
    await_online(lab, lab.hosts, limit=600)
    await_idle(lab)

    # Both stacks need a moment to arm the watchdog of a node that has joined.
    time.sleep(3)


def measure_takeover(lab: Lab, fault: Fault) -> Takeover:
    [lost] = wait_for("the address", lambda: [host for host in lab.hosts if has_address(lab, host)])
    others = [host for host in lab.hosts if host != lost]
    fault(lab, lost)
    began = time.monotonic()
    wait_for("the takeover", lambda: any(has_address(lab, host) for host in others), pause=LOOK_SECONDS)
    taken = time.monotonic()
    poll(lambda: not has_address(lab, lost), OVERLAP_LIMIT_SECONDS, LOOK_SECONDS)
    takeover = Takeover(taken - began, time.monotonic() - taken)
    print(lab.folder.name, fault.__name__, takeover, file=sys.stderr, flush=True)
    restore(lab)
    return takeover


def measure_losses(lab: Lab, repeat: int) -> list[str]:
    """Returns the cells of one stack, for each loss."""
    settings.add_address(lab, settings.IPADDR2, has_device=False)

    # Pacemaker writes its configuration a moment after the change.
    time.sleep(3)
    restore(lab)
    cells = []
    for fault in LOSSES.values():
        runs = [measure_takeover(lab, fault) for _ in range(repeat)]
        cells.append(f"{spread([run.seconds for run in runs], 1)} | {spread([run.overlap_seconds for run in runs], 1)}")
    return cells


def measure_silence(lab: Lab, fault: Fault) -> float:
    """Returns the longest time that an attribute update on n1 takes while n3 has the fault."""
    script = (f"while [ $SECONDS -lt {SILENCE_WATCH_SECONDS} ]; do began=$EPOCHREALTIME; "
              "attrd_updater --private -n silence -U $began; echo $began $EPOCHREALTIME; sleep 0.2; done")
    shell = lab.start("n1", "bash", "-c", script, capture=True)
    fault(lab, "n3")
    spans = [line.split() for line in shell.communicate()[0].splitlines()]
    silence = max(float(ended) - float(began) for began, ended in spans)
    print(f"silent for {silence:.1f} s", file=sys.stderr, flush=True)
    restore(lab)
    return silence


def measure_disturbances(lab: Lab, repeat: int) -> str:
    # Only the ring matters here, so the runs need not wait for fencing.
    lab.run("n1", "crm_attribute -n stonith-enabled -v false")
    lines = ["| fault of one of three nodes | longest silence of Mainstay's ring, s |", "|---|---|"]
    for name, fault in DISTURBANCES.items():
        lines.append(f"| {name} | {spread([measure_silence(lab, fault) for _ in range(repeat)], 1)} |")
    return "\n".join(lines)


def main() -> None:
    parser = scenario.make_parser(__doc__)
    scenario.add_package_argument(parser)
    parser.add_argument("--labs", default="/srv/lab-watchdog", help="the start of the labs' names (%(default)s)")
    parser.add_argument("--repeat", type=int, default=5)
    options = parser.parse_args()
    package = scenario.find_package(options.package)
    lines = ["| fault of the active node | Pacemaker with sbd: takeover, s | on two nodes, s | Mainstay: takeover, s "
             "| on two nodes, s |", "|---" * 5 + "|"]
    with ThreadPoolExecutor() as pool, ExitStack() as cleanup:
        theirs, ours, ring = (cleanup.enter_context(scenario.running(Lab(f"{options.labs}-{name}"), keep=options.keep))
                              for name in ("pacemaker", "mainstay", "ring"))
        peer.start_cluster(theirs, theirs.hosts)
        for lab in (ours, ring):
            packaged.start_cluster(lab, lab.hosts, package)
            packaged.allow_repeated_failures(lab)
        silences = pool.submit(measure_disturbances, ring, options.repeat)
        columns = pool.map(lambda lab: measure_losses(lab, options.repeat), (theirs, ours))
        lines += [f"| {' | '.join(row)} |" for row in zip(LOSSES, *columns)]
        tables = ["\n".join(lines), silences.result()]
    results = [f"The figures are the medians and ranges of {options.repeat} faults.", *tables]
    print(*results, sep="\n\n")
    evidence.publish("figures", *results)
    evidence.count(options.repeat * (len(LOSSES) + len(DISTURBANCES)), "faults")


if __name__ == "__main__":
    scenario.run(main)
