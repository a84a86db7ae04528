"""A web server with ocf:mainstay:Address, and the proof that its service was not interrupted."""
import time
from contextlib import contextmanager
from pathlib import Path
from typing import Iterator

from labkit import ROOT, expect, packaged

from .cluster import ADDRESS, HOSTS, Command, expect_whole, fencing_events, install, lab, web_hosts

HOME = "n2"
SPARE = "n4"

# Every monitor runs at least once in this time, so a delayed reaction to an event is seen too.
AFTERMATH_SECONDS = 12

# A client cannot reach a host without a network. A gap of the tolerated pause or more has another cause.
TOLERATED_PAUSE_SECONDS = 3

requested_fencings: list[str] = []
excused_gaps: list[float] = []


def set_up_tutorial(package: Path, package_of_spare: Path, has_watchdogs: bool) -> None:
    install(HOSTS, package)
    install([SPARE], package_of_spare)
    lab.run_on([*HOSTS, SPARE], "systemctl disable --now apache2")
    packaged.invite(lab, HOSTS[1:])
    packaged.set_up(lab, HOSTS, "--enable" if has_watchdogs else "--enable --without-watchdog")
    packaged.add_fence_device(lab)
    lab.run("n1", f"""
        mainstay resource defaults update resource-stickiness=100
        mainstay resource create WebVIP ocf:mainstay:Address ip={ADDRESS} cidr_netmask=24 \\
            op monitor interval=10s --group web
        mainstay resource create WebServer ocf:heartbeat:apache configfile=/etc/apache2/apache2.conf \\
            op monitor interval=10s --group web
        crm_resource --wait
        crm_resource --locate -r WebServer | grep {HOME} || pcs resource move web {HOME} --wait=120""")
    expect_whole(HOSTS)


def _apache_process() -> str:
    return lab.run(HOME, "pgrep --oldest apache2").strip()


@contextmanager
def uninterrupted(name: str, cuts_client: bool = False) -> Iterator[None]:
    """Fails if the service is restarted, moved or unreachable during the block, or if a node is fenced unasked."""
    print(f"\n-- {name}", flush=True)
    process = _apache_process()
    client = Command("sw", f"{ROOT}/lab/vipprobe.py {ADDRESS} --every 50 --timeout 2000")
    try:
        lab.run("sw", "until pgrep -f 'python3 .*[v]ipprobe'; do sleep 0.1; done; sleep 1")
        yield
        time.sleep(AFTERMATH_SECONDS)
        lab.run(HOME, "crm_resource --wait")

        # The client reports a gap only when that has ended.
        lab.run("sw", f"curl --noproxy '*' -sSfm 5 -o /dev/null {ADDRESS}; sleep 0.2")
    finally:
        client.signal("TERM")
        seen = client.expect(0, "up ")

    expect(_apache_process() == process, "Apache was restarted")
    expect(web_hosts() == [HOME], f"the address is on {web_hosts()}")
    resets = [line for line in fencing_events() if not line.endswith(" done")]
    expect(len(resets) == len(requested_fencings), f"the lab saw these resets: {resets}")
    expect("fail-count-" not in lab.run(HOME, "cibadmin --query --scope status"), "a resource has failed")
    gaps = [float(line.split()[2]) for line in seen.splitlines() if line.startswith("down ")]
    allowed = TOLERATED_PAUSE_SECONDS if cuts_client else 0
    expect(all(gap < allowed for gap in gaps), f"the client saw gaps of {gaps} s")
    excused_gaps.extend(gaps)
    print(f"passed {name}: the client saw {len(gaps)} gaps", flush=True)
