#!/usr/bin/env python3
"""Lets Puppet's module voxpupuli-corosync build a cluster on two hosts, change it, and empty it again.

Each manifest must have its effect in the cluster, and a repeated run must change nothing. The types run with the
providers for crm, and then with those for pcs. Run this as
`lab/debian-root 13 lab/scenarios/automation_puppet.py`.
"""
import sys
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from labkit import Hardware, Lab, Result, evidence, expect, expect_text, packaged, scenario, status  # noqa: E402
from scenarios import automation  # noqa: E402
from scenarios.automation import (  # noqa: E402
    ADDRESS, expect_configured, expect_instances, expect_no_shop, expect_removed, expect_shop_on, setting,
    unchanged_cluster, undisturbed_shop)

PACKAGES = ["puppet-agent", "puppet-module-voxpupuli-corosync"]
MANIFESTS = Path(__file__).resolve().parent / "puppet"
RING_FILE = "/etc/corosync/corosync.conf"

# The exit codes of `puppet apply --detailed-exitcodes`.
UNCHANGED = 0
CHANGED = 2
FAILED = 4


@dataclass(frozen=True)
class Manifest:
    """A file of the folder `puppet`, with the variables that it reads."""

    name: str
    variables: dict[str, str | int]

    def text(self) -> str:
        assignments = "".join(f"${name} = {value!r}\n" for name, value in self.variables.items())
        return assignments + (MANIFESTS / f"{self.name}.pp").read_text()


def apply(lab: Lab, host: str, manifest: Manifest, code: int) -> Result:
    words = ["puppet", "apply", "--detailed-exitcodes", "--color=false", "--execute", manifest.text()]
    result = lab.execute(host, "env", "LC_ALL=C.UTF-8", *words)
    expect(result.code == code, f"on {host}, {manifest} ended with {result.code} instead of {code}:\n{result.text}")
    evidence.count(1, "Puppet runs")
    return result


def repeat(lab: Lab, host: str, manifest: Manifest) -> None:
    with unchanged_cluster(lab):
        apply(lab, host, manifest, UNCHANGED)


def converge(lab: Lab, manifest: Manifest) -> None:
    """Applies a manifest on n1. As every node has the same manifest, n2 must then find nothing to do."""
    apply(lab, "n1", manifest, CHANGED)
    status.await_idle(lab)
    repeat(lab, "n2", manifest)


def node(token: int) -> Manifest:
    return Manifest("node", {"token": token})


def shop(provider: str, edition: int) -> Manifest:
    return Manifest("shop", {"provider": provider, "address": ADDRESS, "edition": edition})


def order(provider: str, first: str) -> Manifest:
    return Manifest("order", {"provider": provider, "first": first})


def ring_process(lab: Lab, host: str) -> str:
    return lab.run(host, "systemctl show --property=MainPID --value corosync")


def expect_token(lab: Lab, host: str, token: int) -> None:
    expect_text(f"= {token}\n", lab.run(host, "corosync-cmapctl -g runtime.config.totem.token"))


def build_cluster(lab: Lab) -> None:
    with ThreadPoolExecutor() as pool:
        list(pool.map(lambda host: apply(lab, host, node(token=3000), CHANGED), lab.hosts))
    status.await_online(lab, lab.hosts)
    status.await_idle(lab)
    for host in lab.hosts:
        expect_token(lab, host, 3000)
        states = lab.run(host, "systemctl is-enabled mainstay-ring mainstay-manager", check=False).split()
        expect(states == ["enabled", "enabled"], f"on {host}, the units are {states}")
    before = ring_process(lab, "n1")
    repeat(lab, "n1", node(token=3000))
    expect(ring_process(lab, "n1") == before, "the second run has restarted the ring")


def refuse_wrong_ring_file(lab: Lab) -> None:
    file = lab.run("n1", f"cat {RING_FILE}")
    process = ring_process(lab, "n1")
    result = apply(lab, "n1", node(token=10), FAILED)
    expect_text("/usr/sbin/corosync -t' returned", result.text)
    expect(lab.run("n1", f"cat {RING_FILE}") == file, "the wrong file was installed")
    expect(ring_process(lab, "n1") == process, "the ring was restarted")


def change_ring(lab: Lab) -> None:
    """Puppet restarts the ring of the node on which it runs. The shop leaves only that node, and nobody is fenced."""
    with undisturbed_shop(lab):
        restart_with_token(lab, "n2", 5000)
    restart_with_token(lab, "n1", 5000)
    expect_shop_on(lab, "n1")
    fencings = [str(event) for event in lab.events() if event.text.startswith("fence reboot")]
    expect(not fencings, f"a node was fenced: {fencings}")


def restart_with_token(lab: Lab, host: str, token: int) -> None:
    apply(lab, host, node(token), CHANGED)
    status.await_online(lab, lab.hosts)
    status.await_idle(lab)
    expect_token(lab, host, token)


def create_shop(lab: Lab, provider: str) -> None:
    if provider == "pcs":
        # pcs adds the agents' default operations, which the module removes in its next run.
        apply(lab, "n1", shop(provider, edition=1), CHANGED)
        status.await_idle(lab)
        with undisturbed_shop(lab):
            converge(lab, shop(provider, edition=1))
    else:
        converge(lab, shop(provider, edition=1))
    expect_shop_on(lab, "n1")
    expect_instances(lab, "power", 1)
    expect(automation.roles(lab, "probe") == [("n2", "Started")], "the rule has not placed the probe on n2")
    expect(automation.roles(lab, "report") == [("n1", "Started")], "the report does not run beside the shop")
    expect_edition(lab, 1)


def change_shop(lab: Lab, provider: str) -> None:
    with undisturbed_shop(lab):
        converge(lab, shop(provider, edition=2))
    expect_instances(lab, "probe", 2)
    expect(automation.roles(lab, "log") == [("n1", "Started")], "the new member does not run in the shop")
    expect_configured(lab, "group[@id='shop']/primitive[3][@id='log']")
    expect_edition(lab, 2)


def expect_edition(lab: Lab, edition: int) -> None:
    expect_configured(
        lab,
        f"crm_config//{setting('cluster-recheck-interval', f'{edition}0min')}",
        f"rsc_defaults//{setting('resource-stickiness', f'{edition}00')}",
        f"primitive[@id='web']//op[@name='monitor'][@interval='{edition}0s']",
        f"primitive[@id='web']/meta_attributes/{setting('migration-threshold', f'{edition}0')}",
        f"primitive[@id='report']/instance_attributes/{setting('fake', f'edition {edition}')}",
        "group[@id='shop']/primitive[2][@id='web']",
        f"clone[@id='probe-clone']/meta_attributes/{setting('clone-max', edition)}",
        f"rsc_location[@id='shop-on-n1'][@rsc='shop'][@node='n1'][@score='{edition}0000']",
        f"rsc_location[@id='probe-on-n2']/rule[@score='{edition}000']/expression[@value='n2']",
        f"rsc_colocation[@id='report-with-shop'][@rsc='report'][@with-rsc='shop'][@score='{edition}000']")


def set_order(lab: Lab, first: str) -> None:
    """Only the provider for crm writes an order. The other one passes a bare score, which pcs refuses too."""
    with undisturbed_shop(lab):
        apply(lab, "n1", order("crm", first), CHANGED)
        status.await_idle(lab)
    expect_configured(lab, f"rsc_order[@id='shop-before-report'][@first='{first}'][@then='report']")


def change_order(lab: Lab) -> None:
    set_order(lab, first="shop")
    set_order(lab, first="address")

    # crmsh stores a kind in place of the score. The provider misses the score, and loads the same order each time.
    with unchanged_cluster(lab):
        apply(lab, "n2", order("crm", first="address"), CHANGED)


def remove_shop(lab: Lab, provider: str) -> None:
    converge(lab, Manifest("no_shop", {"provider": provider}))
    expect_no_shop(lab)
    expect_removed(lab, "constraints/*", "group", "clone", "primitive[@class='ocf']", "primitive[@id='web']",
                   "nvpair[@name='cluster-recheck-interval']", "nvpair[@name='resource-stickiness']")


def use_crm(lab: Lab) -> None:
    create_shop(lab, "crm")
    change_shop(lab, "crm")
    change_order(lab)


def empty_with_crm(lab: Lab) -> None:
    remove_shop(lab, "crm")


def use_pcs(lab: Lab) -> None:
    create_shop(lab, "pcs")
    change_shop(lab, "pcs")
    set_order(lab, first="shop")
    repeat(lab, "n2", order("pcs", first="shop"))


def empty_with_pcs(lab: Lab) -> None:
    remove_shop(lab, "pcs")


STEPS = (build_cluster, refuse_wrong_ring_file, use_crm, change_ring, empty_with_crm, use_pcs, empty_with_pcs)


def main() -> None:
    parser = scenario.make_parser(__doc__)
    scenario.add_package_argument(parser)
    options = parser.parse_args()
    package = scenario.find_package(options.package)
    with scenario.running(Lab(), Hardware(hosts=2), options.keep) as lab:
        packaged.prepare(lab, lab.hosts)
        automation.install(lab, lab.hosts, PACKAGES)
        packaged.install(lab, lab.hosts, package)
        automation.play(lab, STEPS)


if __name__ == "__main__":
    scenario.run(main)
