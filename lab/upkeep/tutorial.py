"""The cluster of the first tutorial with ocf:mainstay:Address, and the proof that its service was not interrupted."""
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path
from typing import Iterator

from chaos.hosts import TOOL
from foresight.cluster import must

from .cluster import ADDRESS, HOSTS, Command, expect, expect_whole, fencing_events, install, web_hosts

HOME = "n2"
SPARE = "n4"

# Every monitor runs at least once in this time, so a delayed reaction to an event is seen too.
AFTERMATH_SECONDS = 12

# A client cannot reach a host without a network. A gap of the tolerated pause or more has another cause.
TOLERATED_PAUSE_SECONDS = 3

requested_fencings: list[str] = []


def set_up_tutorial(package: Path, package_of_spare: Path, has_watchdogs: bool) -> None:
    with ThreadPoolExecutor() as pool:
        list(pool.map(install, [*HOSTS, SPARE], [package] * len(HOSTS) + [package_of_spare]))
    for host in HOSTS[1:]:
        introduce(host)
    watchdog = "" if has_watchdogs else "--without-watchdog"
    must("n1", f"""
        mainstay cluster setup my_cluster n1 n2 n3 --start --enable --wait {watchdog}
        mainstay stonith create power fence_lab
        mainstay resource defaults update resource-stickiness=100
        mainstay resource create WebVIP ocf:mainstay:Address ip={ADDRESS} cidr_netmask=24 \\
            op monitor interval=10s --group web
        mainstay resource create WebServer ocf:heartbeat:apache configfile=/etc/apache2/apache2.conf \\
            op monitor interval=10s --group web
        crm_resource --wait
        crm_resource --locate -r WebServer | grep {HOME} || pcs resource move web {HOME} --wait=120""")
    expect_whole(HOSTS)


def introduce(host: str) -> None:
    must(host, "until ss -ltn | grep -q :2224; do sleep 0.2; done")
    invitation = must(host, "mainstay host invite").splitlines()[-1]
    must("n1", invitation)


def _apache_process() -> str:
    return must(HOME, "pgrep --oldest apache2").strip()


@contextmanager
def uninterrupted(name: str, cuts_client: bool = False) -> Iterator[None]:
    """Fails if the service is restarted, moved or unreachable during the block, or if a node is fenced unasked."""
    print(f"\n-- {name}", flush=True)
    process = _apache_process()
    client = Command("sw", f"{TOOL.parent}/vipprobe.py {ADDRESS} --every 50 --timeout 2000")
    try:
        must("sw", "until pgrep -f 'python3 .*[v]ipprobe'; do sleep 0.1; done; sleep 1")
        yield
        time.sleep(AFTERMATH_SECONDS)
        must(HOME, "crm_resource --wait")

        # The client reports a gap only when that has ended.
        must("sw", f"curl --noproxy '*' -sSfm 5 -o /dev/null {ADDRESS}; sleep 0.2")
    finally:
        client.signal("TERM")
        seen = client.expect(0, "up ")

    expect(_apache_process() == process, "Apache was restarted")
    expect(web_hosts() == [HOME], f"the address is on {web_hosts()}")
    resets = [line for line in fencing_events() if not line.endswith(" done")]
    expect(len(resets) == len(requested_fencings), f"the lab saw these resets: {resets}")
    expect("fail-count-" not in must(HOME, "cibadmin --query --scope status"), "a resource has failed")
    gaps = [float(line.split()[2]) for line in seen.splitlines() if line.startswith("down ")]
    allowed = TOLERATED_PAUSE_SECONDS if cuts_client else 0
    expect(all(gap < allowed for gap in gaps), f"the client saw gaps of {gaps} s")
    print(f"passed {name}: the client saw {len(gaps)} gaps", flush=True)
