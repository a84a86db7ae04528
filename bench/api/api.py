#!/usr/bin/env python3
"""Measures the API, previews, the recorded past and the health inspections on the package's default cluster."""
import argparse
import datetime
import json
import sys
import time
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2] / "lab"))

from labkit import Lab, evidence, expect, packaged, processes, scenario  # noqa: E402
from meter import Cost, Meter  # noqa: E402

SERVICES = 26
CHANGES_PER_ROUND = 30
FAILURES_PER_ROUND = 20
OVERVIEW_MS = 90 * 24 * 3600 * 1000
SURVEY = "/run/mainstay/health.json"
WHAT_IF = "/nodes/n2/what-if"
STANDBY = json.dumps({"steps": [{"command": "node standby", "arguments": ["n2"]}]})
SESSION = "`GET /session`"


@dataclass(frozen=True)
class Figures:
    """What one package has cost."""

    scrape_mib: dict[str, float]
    reads: dict[str, Cost]
    reads_on_one_connection: dict[str, Cost]
    previews: dict[str, Cost]
    silent_peer_ms: float
    inspections: int
    inspection_cost: Cost


@contextmanager
def default_cluster(package: Path) -> Iterator[Lab]:
    """Three nodes with 27 primitives. Their monitors are rare, because those would disturb the measurements."""
    primitives = "".join(
        f'<primitive id="r{number}" class="ocf" provider="heartbeat" type="Dummy">'
        f'<operations><op id="r{number}-monitor" name="monitor" interval="1h"/></operations></primitive>'
        for number in range(SERVICES))
    with scenario.running(Lab()) as lab:
        packaged.start_default_cluster(lab, package)
        lab.run("n1", "cibadmin -M -c -o resources -p", stdin=f"<resources>{primitives}</resources>")
        lab.run("n1", "mainstay constraint location r0 prefers n1; crm_resource --wait; mainstay health refresh")
        yield lab


def memory_of_scrapes(lab: Lab, meter: Meter) -> dict[str, float]:
    meter.send(["/metrics"] * 20)
    workers = [pid for pid, name in processes.names(lab, "n1").items()
               if name == "mainstay" and b"api\0serve" in Path(f"/proc/{pid}/cmdline").read_bytes()]
    return {kind: sum(processes.memory_kib(pid)[kind] for pid in workers) / 1024 for kind in ("Pss", "Anonymous")}


def measure_reads(meter: Meter, keeps_connection: bool) -> dict[str, Cost]:
    return {f"`GET {path}`": meter.requests(path, count=count, keeps_connection=keeps_connection)
            for path, count in (("/session", 50), ("/state", 10), ("/metrics", 10))}


def measure_previews(lab: Lab, meter: Meter) -> dict[str, Cost]:
    lab.run("n1", "echo 'location away r1 -inf: n2' >/var/tmp/change")
    return {
        "what-if": meter.requests(WHAT_IF, count=5),
        "what-if, a caller's first request": meter.first_request(WHAT_IF),
        "`POST /previews` of a standby": meter.requests("/previews", count=5, body=STANDBY),
        "`mainstay apply --dry-run` of a ban": meter.command("mainstay apply /var/tmp/change --dry-run || [ $? = 2 ]"),
    }


def wait_with_silent_peer(lab: Lab, meter: Meter) -> float:
    signal = "systemctl kill --kill-who=main mainstay-node --signal"
    lab.run("n3", f"{signal} STOP")
    begun = time.monotonic()
    meter.send([WHAT_IF])
    elapsed = 1000 * (time.monotonic() - begun)
    lab.run("n3", f"{signal} CONT")
    return elapsed


def measure_inspections(lab: Lab, meter: Meter) -> tuple[int, Cost]:
    """Plays five minutes: each stored survey becomes that old, and each node makes its five checks."""
    def age() -> None:
        for host in lab.hosts:
            memory = json.loads(lab.path_in(host, SURVEY).read_text())
            memory["survey"]["time"] -= 300_000
            lab.path_in(host, SURVEY).write_text(json.dumps(memory))

    def check() -> None:
        for host in reversed(lab.hosts):
            lab.run(host, "mainstay health refresh\n" * 5)

    check()
    cost = meter.measure(check, count=len(lab.hosts), prepare=age)
    surveys = [json.loads(lab.path_in(host, SURVEY).read_text())["survey"] for host in lab.hosts]
    inspections = {(host["node"], host["inspection"]["time"]) for survey in surveys for host in survey["hosts"]}
    return len(inspections), cost


def measure_package(lab: Lab, meter: Meter) -> Figures:
    inspections, inspection_cost = measure_inspections(lab, meter)
    return Figures(
        memory_of_scrapes(lab, meter), measure_reads(meter, keeps_connection=False),
        measure_reads(meter, keeps_connection=True), measure_previews(lab, meter), wait_with_silent_peer(lab, meter),
        inspections, inspection_cost)


def add_past(lab: Lab, rounds: int) -> None:
    lab.run("n1", f"""
        set_interval() {{ cibadmin -M -X "<op id='r0-monitor' interval='$1'/>"; crm_resource --wait; }}
        set_interval 200ms
        for _ in $(seq {rounds * FAILURES_PER_ROUND}); do
            rm /run/resource-agents/Dummy-r0.state
            until [ -e /run/resource-agents/Dummy-r0.state ]; do sleep 0.1; done
            crm_resource --wait
        done
        set_interval 1h
        for number in $(seq {rounds * CHANGES_PER_ROUND}); do crm_attribute -N n1 -n note -v "$number"; done
        crm_resource --wait
        sleep 2""")


def measure_last_round(lab: Lab, meter: Meter) -> dict[str, Cost]:
    """Adds a round to the past, and asks about it. The answers are therefore equally long at any age."""
    since = int(1000 * time.time())
    add_past(lab, rounds=1)
    incidents = f"mainstay incidents --from '{datetime.datetime.fromtimestamp(since // 1000)}'"
    found = json.loads(lab.run("n1", f"{incidents} --output-format json"))["incidents"]
    expect(len(found) > 0, "the failures have left no incident")
    return {
        "`mainstay incidents --from`": meter.command(incidents),
        "`mainstay history`": meter.command("mainstay history"),
        "the overview's requests": meter.requests("/state", f"/incidents?from={since}", "/revisions?limit=10", count=4),
        "the same at a session's start, for 90 days":
            meter.requests("/state", f"/incidents?from={since - OVERVIEW_MS}", "/revisions?limit=10", count=4),
        "`GET /history?from=`": meter.requests(f"/history?from={since}", count=4),
        "`GET /history?from=`, a caller's first request": meter.first_request(f"/history?from={since}"),
        "`mainstay incidents`, which lists all": meter.command("mainstay incidents"),
    }


def table(*rows: Iterable[str]) -> str:
    head, *body = ["| " + " | ".join(row) + " |" for row in rows]
    return "\n".join([head, "|---" * (head.count("|") - 1) + "|", *body])


def compared(before: float, after: float) -> list[str]:
    return [f"{before:.1f} ms", f"{after:.1f} ms", f"{after / before:.2f}"]


def against_session(reads: dict[str, Cost], name: str) -> str:
    return f"{reads[name].processor:.1f} ms, {reads[name].processor / reads[SESSION].processor:.1f} x"


def describe(earlier: Figures, new: Figures, young: dict[str, Cost], old: dict[str, Cost]) -> list[str]:
    reads = [earlier.reads, new.reads, earlier.reads_on_one_connection, new.reads_on_one_connection]
    return [
        table(["processor time", "earlier", "now", "earlier, on one connection", "now, on one connection"],
              *([name, *(against_session(column, name) for column in reads)] for name in new.reads)),
        f"The worker that stays for a Prometheus has a PSS of {new.scrape_mib['Pss']:.0f} MiB. "
        f"All but {new.scrape_mib['Anonymous']:.0f} MiB are pages of files, which the kernel can reclaim.",
        table(["preview", "processor time, earlier", "now", "ratio", "waiting time, earlier", "now", "ratio"],
              *([name, *compared(earlier.previews[name].processor, cost.processor),
                 *compared(earlier.previews[name].elapsed, cost.elapsed)] for name, cost in new.previews.items())),
        f"While another node's agent was frozen, one what-if took {new.silent_peer_ms:.0f} ms. "
        f"It took {earlier.silent_peer_ms:.0f} ms earlier.",
        table(["processor time", "one round of past", "ten rounds", "ratio"],
              *([name, *compared(cost.processor, old[name].processor)] for name, cost in young.items())),
        table(["health checks of five minutes", "earlier", "now", "ratio"],
              ["inspections of three nodes", f"{earlier.inspections}", f"{new.inspections}",
               f"{new.inspections / earlier.inspections:.2f}"],
              ["processor time per node", *compared(earlier.inspection_cost.processor, new.inspection_cost.processor)]),
    ]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--package", type=Path, required=True, help="the Debian package to measure")
    parser.add_argument("--earlier", type=Path, required=True, help="the package of the release to compare with")
    parser.add_argument("--repeat", type=int, default=5, help="the samples for each median")
    options = parser.parse_args()
    with default_cluster(options.package) as lab:
        meter = Meter(lab, options.repeat)
        new = measure_package(lab, meter)
        young = measure_last_round(lab, meter)
        add_past(lab, rounds=8)
        old = measure_last_round(lab, meter)
    with default_cluster(options.earlier) as lab:
        release = lab.run("n1", "mainstay --version").strip()
        earlier = measure_package(lab, Meter(lab, options.repeat))
    results = [f'The figures in the tables are medians of {options.repeat} samples. "Earlier" is {release}.',
               *describe(earlier, new, young, old)]
    print(*results, sep="\n\n")
    evidence.publish("figures", *results)
    evidence.count(options.repeat, "samples of each request")


if __name__ == "__main__":
    scenario.run(main)
