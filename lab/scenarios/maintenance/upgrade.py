"""The upgrade of docs/operations/rolling.md under a running client."""
import shlex
from pathlib import Path

from labkit import ROOT, expect

from .cluster import ADDRESS, HOSTS, ROLLING, Command, boot_of, expect_whole, fencing_events, lab, web_hosts

# The service leaves its node once, and returns once.
MOVES = 2


def expect_installed_daemons(host: str) -> None:
    lab.run(host, """for daemon in mainstay-ring mainstay-manager mainstay-node; do
        cmp /usr/sbin/$daemon /proc/$(systemctl show --property=MainPID --value $daemon)/exe
    done""")


def upgrade(package: Path) -> str:
    install = f"dpkg --force-unsafe-io --install {shlex.quote(str(package))}"
    before = lab.run("n1", "sha256sum </proc/$(systemctl show --property=MainPID --value mainstay-ring)/exe")
    boots = [boot_of(host) for host in HOSTS]
    home = web_hosts()

    # A short timeout would count the slow answers of a busy machine as outages.
    client = Command("sw", f"{ROOT}/lab/vipprobe.py {ADDRESS} --timeout 500")
    try:
        Command("n1", install).expect(0)
        Command("n1", f"{ROLLING} run {shlex.quote(install)} --return").expect(0, "has finished on n2, n3 and n1")
        expect_whole(HOSTS)
    finally:
        client.signal("TERM")
        seen = client.expect(0, "up ")

    for host in HOSTS:
        expect(lab.run(host, "sha256sum </usr/sbin/mainstay-ring") != before, f"{host} still has the old release")
        expect_installed_daemons(host)
    Command("n2", "mainstay health").expect(0)
    expect(not fencing_events(), f"a node was fenced: {fencing_events()}")
    expect([boot_of(host) for host in HOSTS] == boots, "a host has rebooted")
    expect(web_hosts() == home, f"the service has not returned to {home}")
    gaps = [line.split()[2] for line in seen.splitlines() if line.startswith("down ")]
    expect(len(gaps) == MOVES, f"the client saw {len(gaps)} gaps, but the service had to move {MOVES} times")
    return f"nobody was fenced, and the client's gaps were {' s and '.join(gaps)} s"
