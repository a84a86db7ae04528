"""An upgrade by hand under a client, with power cuts while the nodes run different releases."""
import shlex
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from labkit import client, evidence, expect, expect_text, status, wait_for

from .cluster import ADDRESS, HOSTS, Command, expect_whole, fencing_events, lab, wait_for_agent, web_hosts
from .upgrade import expect_installed_daemons

# This is below the stickiness, so a preference chooses the next node without moving the service.
PREFERENCE = 50


def upgrade_with_failovers(package: Path) -> None:
    """The service fails over in both directions, first with one upgraded node and then with two."""
    resources = lab.run("n1", "cibadmin --query --scope resources")

    _install("n1", package)
    _restart("n1")
    _fail_over("n2", "n1")
    _fail_over("n1", "n2")

    # Until its power cut, n3 runs the new manager on the old ring daemon.
    _install("n3", package)
    _fail_over("n2", "n3")
    _fail_over("n3", "n2")

    _install("n2", package)
    _restart("n2")
    for host in HOSTS:
        expect(_manager_of(host) == _manager_of("n1"), f"{host} runs another release than n1")
        expect_installed_daemons(host)
        expect(lab.run(host, "cibadmin --query --scope resources") == resources, f"the resources differ on {host}")
    Command("n2", "mainstay health").expect(0)


def _install(host: str, package: Path) -> None:
    with _step(f"the package is installed on {host}", moves=0):
        expect_text("the new manager takes over", lab.run(host, f"dpkg --install {shlex.quote(str(package))}"))


def _restart(host: str) -> None:
    with _step(f"the daemons restart on {host}", moves=web_hosts().count(host)):
        lab.run(host, "pcs cluster stop; pcs cluster start")


def _fail_over(lost: str, successor: str) -> None:
    expect(web_hosts() == [lost], f"the service is on {web_hosts()} instead of {lost}")
    expect(_manager_of(lost) != _manager_of(successor), f"{lost} and {successor} run the same release")
    with _step(f"{lost} loses its power, and {successor} takes over", moves=1, fenced=lost):
        # Each release must read what the other one has changed, before the power cut and after it.
        lab.run(lost, f"pcs constraint location add next web {successor} {PREFERENCE}")
        lab.power_off(lost)
        wait_for(f"the address to move to {successor}", lambda: web_hosts() == [successor], pause=1)
        lab.run(successor, "crm_resource --wait; pcs constraint remove next")
        wait_for_agent(lost)
        lab.run(lost, "pcs cluster start")

    expect(web_hosts() == [successor], f"the service has not stayed on {successor}")
    expect("rsc_location" not in lab.run(lost, "cibadmin --query --scope constraints"), f"{lost} has missed a change")
    evidence.count(1, "failovers between releases")


@contextmanager
def _step(name: str, moves: int, fenced: str | None = None) -> Iterator[None]:
    """Fails unless the client sees one gap for each move, no other node is reset, and the cluster ends whole."""
    print(f"\n-- {name}", flush=True)
    earlier_events = len(fencing_events())
    with client.gaps_of(lab, ADDRESS) as gaps:
        yield
        for host in HOSTS:
            wait_for(f"{host} to see all nodes", lambda: status.online_nodes(lab, host) == set(HOSTS), pause=1)
        status.await_idle(lab)
        expect_whole(HOSTS)

    expect(len(gaps) == moves, f"the client saw gaps of {gaps} s, but the service had to move {moves} times")
    events = fencing_events()[earlier_events:]
    if fenced:
        expect_text(f"fence reboot {fenced}", "\n".join(events))
    expect(all(f"fence reboot {fenced}" in event for event in events), f"a healthy node was reset: {events}")
    expect("fail-count-" not in lab.run("n1", "cibadmin --query --scope status"), "a resource has failed")
    print(f"passed: the client saw gaps of {gaps} s", flush=True)


def _manager_of(host: str) -> str:
    return lab.run(host, "sha256sum </proc/$(systemctl show --property=MainPID --value mainstay-manager)/exe")
