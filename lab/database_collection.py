#!/usr/bin/env python3
"""Adopts tuned, hardened, encrypted and restored database servers. LAB_DIR names the lab.

Each must be refused before anything changes, or be adopted, failed over, rebooted and released with all its rows.
eng/install-databases.sh installs the servers.
"""
import textwrap
import time
from pathlib import Path

from labkit import Hardware, Lab, LabError, evidence, expect, scenario
from scenarios.replicated.cluster import CREATE, SERVERS, DatabaseCluster
from scenarios.replicated.collection import COLLECTION, Sample

PROLOGUE = """
    cd /
    restart() {
        systemctl restart $unit
        timeout 120 bash -c 'until sql <<<"SELECT 1" >/dev/null 2>&1; do sleep 0.5; done'
    }
"""


def set_up(cluster: DatabaseCluster, sample: Sample) -> None:
    server = cluster.server
    prologue = f"settings={server.settings} data={server.data} unit={server.unit}{PROLOGUE}"
    cluster.lab.run_on(cluster.hosts, f"{prologue}{sample.everywhere}")
    cluster.lab.run("n1", f"{prologue}{sample.before}", limit=120)
    lines = "".join(f"{line.strip()}\n" for line in textwrap.dedent(sample.settings).splitlines())
    cluster.lab.run("n1", f"{prologue}cat >>$settings; restart", stdin=lines, limit=180)
    cluster.lab.run("n1", f"{prologue}{sample.after}", limit=180)


def state_of(cluster: DatabaseCluster) -> str:
    """What a refusal must leave as it was."""
    accounts = cluster.sql("n1", cluster.choose("SELECT rolname FROM pg_roles", "SELECT User FROM mysql.user"))
    server = cluster.server
    looks = f"pgrep --oldest -x {server.process}; cibadmin --query --scope resources; cat {server.settings}"
    return accounts + cluster.lab.run("n1", looks)


def live_through(cluster: DatabaseCluster) -> None:
    with cluster.under_load():
        first, second = cluster.await_whole()
        cluster.switch_off(first)
        cluster.await_failover(first)
        cluster.switch_on(first)
        cluster.await_whole()
        cluster.switch_off(first, second)
        cluster.switch_on(first, second)
        cluster.await_whole()

        # A release must also work on data that has come back from the other node.
        cluster.run(f"mainstay database switchover race {first}")
        primary, _ = cluster.await_whole()
        cluster.run("mainstay database release race --yes")
        cluster.lab.run(primary, f"systemctl is-active {cluster.server.unit}")
        cluster.expect_rows(primary)
        cluster.sql(primary, "INSERT INTO numbers VALUES (1)")


def play(sample: Sample, package: Path, keep: bool) -> str:
    cluster = DatabaseCluster(Lab(), SERVERS[sample.server], package, {"n1": "n1", "n2": "n2"})
    with scenario.running(cluster.lab, Hardware(hosts=2), keep):
        cluster.build_cluster()
        set_up(cluster, sample)
        before = state_of(cluster)
        creation = cluster.lab.try_run("n1", f"{CREATE} --from n1 --yes", limit=600)
        if not creation.succeeded:
            expect(state_of(cluster) == before, f"the command has failed after a change:\n{creation.text}")
            return f"refused: {creation.text.splitlines()[-1]}"
        live_through(cluster)
        return "adopted"


def main() -> int:
    names = [sample.name for sample in COLLECTION]
    parser = scenario.make_parser(__doc__)
    scenario.add_package_argument(parser)
    parser.add_argument("--only", nargs="+", choices=names, default=names, metavar="NAME",
                        help=f"of {', '.join(names)}")
    options = parser.parse_args()
    package = scenario.find_package(options.package)
    failed = []
    for sample in (sample for sample in COLLECTION if sample.name in options.only):
        began = time.monotonic()
        try:
            result = play(sample, package, options.keep)
        except LabError as failure:
            failed.append(sample.name)
            print(f"FAILED  {sample.name}: {failure}", flush=True)
            continue
        print(f"ok      {sample.name} in {time.monotonic() - began:.0f} s, {result}", flush=True)
        evidence.count(1, "servers")
    if failed:
        print(f"To repeat those that have failed, add: --only {' '.join(failed)}")
    return 1 if failed else 0


if __name__ == "__main__":
    scenario.run(main)
