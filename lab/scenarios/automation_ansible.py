#!/usr/bin/env python3
"""Lets the pacemaker modules of Ansible's collection community.general manage a cluster of two nodes.

Each task must have its effect in the cluster, and a repeated task must change nothing. Only Debian unstable has all
four modules, so run this as `lab/debian-root unstable lab/scenarios/automation_ansible.py`.
"""
import json
import sys
from pathlib import Path
from typing import Any

sys.path.append(str(Path(__file__).resolve().parents[1]))
from labkit import Hardware, Lab, evidence, expect, expect_text, packaged, scenario, status  # noqa: E402
from scenarios import automation, pcs_reference  # noqa: E402
from scenarios.automation import (  # noqa: E402
    ADDRESS, expect_configured, expect_instances, expect_no_shop, expect_removed, expect_shop_on, setting,
    unchanged_cluster, undisturbed_shop)

PACKAGES = ["ansible", "ansible-core"]

# Most of the installation's time would go into compiling a hundred collections that no task uses.
SKIP_COMPILATION = "ln -sf /bin/true /usr/bin/py3compile"

# The hosts share /root, so Ansible gets another home.
ANSIBLE = ("env", "HOME=/var/tmp", "ANSIBLE_REMOTE_TMP=/var/tmp/tasks", "LC_ALL=C.UTF-8", "ansible", "localhost")

DUMMY = {"resource_standard": "ocf", "resource_provider": "pacemaker", "resource_name": "Dummy"}
IN_SHOP = {"argument_action": "group", "argument_option": ["shop"]}
OTHER_ADDRESS = "10.77.0.101"


def run_task(lab: Lab, module: str, **arguments: object) -> dict[str, Any]:
    """Runs a module on n1, and returns its result."""
    name = f"community.general.pacemaker_{module}"
    words = ["--args", json.dumps(arguments)] if arguments else []
    output = lab.execute("n1", *ANSIBLE, "--module-name", name, *words).require(f"{name} with {arguments}")
    evidence.count(1, "Ansible tasks")
    return dict(json.loads(output.partition("=>")[2]))


def change(lab: Lab, module: str, **arguments: object) -> None:
    result = run_task(lab, module, **arguments)
    expect(result["changed"], f"{module} with {arguments} reports no change: {result}")


def repeat(lab: Lab, module: str, **arguments: object) -> None:
    with unchanged_cluster(lab):
        result = run_task(lab, module, **arguments)
        status.await_idle(lab)
    expect(not result["changed"], f"{module} with {arguments} reports a change: {result}")


def converge(lab: Lab, module: str, **arguments: object) -> None:
    """Runs a task twice. Only the first run may change the cluster, and say so."""
    change(lab, module, **arguments)
    status.await_idle(lab)
    repeat(lab, module, **arguments)


def create_fence_device(lab: Lab) -> None:
    converge(lab, "stonith", name="power", stonith_type="fence_lab", stonith_options=["pcmk_host_list=n1,n2"],
             stonith_operations=[{"operation_action": "monitor", "operation_options": ["interval=30s"]}],
             stonith_metas=["priority=5"])
    expect_instances(lab, "power", 1)
    expect_configured(lab, "primitive[@id='power'][@class='stonith'][@type='fence_lab']//op[@interval='30s']",
                      setting("pcmk_host_list", "n1,n2"), setting("priority", 5))


def create_shop(lab: Lab) -> None:
    converge(lab, "resource", name="address", resource_type={"resource_name": "IPaddr2"},
             resource_option=[f"ip={ADDRESS}", "cidr_netmask=24"], resource_argument=IN_SHOP)

    # No module makes constraints.
    lab.run("n1", "pcs constraint location add shop-on-n1 shop n1 score=500")
    status.await_idle(lab)
    converge(lab, "resource", name="web", resource_type={"resource_standard": "systemd", "resource_name": "nginx"},
             resource_operation=[{"operation_action": "monitor", "operation_option": ["interval=20s"]}],
             resource_meta=["migration-threshold=3"], resource_argument=IN_SHOP)
    expect_shop_on(lab, "n1")
    expect_configured(lab, "group[@id='shop']/primitive[@id='web']//op[@interval='20s']",
                      setting("migration-threshold", 3))


def create_clones(lab: Lab) -> None:
    with undisturbed_shop(lab):
        change(lab, "resource", name="probe", resource_type=DUMMY)
        converge(lab, "resource", name="probe", state="cloned", resource_clone_ids=["probes"],
                 resource_clone_meta=["interleave=true"])
        converge(lab, "resource", name="store", resource_type={**DUMMY, "resource_name": "Stateful"},
                 resource_argument={"argument_action": "promotable", "argument_option": []})
    expect_instances(lab, "probe", 2)
    expect_configured(lab, f"clone[@id='probes']/meta_attributes/{setting('interleave', 'true')}")
    roles = sorted(role for _, role in automation.roles(lab, "store"))
    expect(roles == ["Promoted", "Unpromoted"], f"store has the roles {roles}")


def read_facts(lab: Lab) -> None:
    with unchanged_cluster(lab):
        facts = run_task(lab, "info")
    expect_text("0.12.", facts["version"])
    resources = facts["resource_info"]
    properties = [pair for found in facts["property_info"]["nvsets"] for pair in found["nvpairs"]]
    for found, wanted in (
            ([node["name"] for node in facts["cluster_info"]["nodes"]], ["n1", "n2"]),
            ([primitive["id"] for primitive in resources["primitives"]], ["address", "probe", "store", "web"]),
            (resources["groups"][0]["member_ids"], ["address", "web"]),
            ([clone["id"] for clone in resources["clones"]], ["probes", "store-clone"]),
            ([device["id"] for device in facts["stonith_info"]["primitives"]], ["power"]),
            ([rule["attributes"]["constraint_id"] for rule in facts["constraint_info"]["location"]], ["shop-on-n1"]),
            ([pair["value"] for pair in properties if pair["name"] == "cluster-name"], ["lab"])):
        expect(sorted(found) == wanted, f"the facts have {found} instead of {wanted}")


def replace_address(lab: Lab) -> None:
    """The module updates no resource that exists, so a playbook changes a parameter by removing the resource."""
    second = {"name": "second", "resource_type": {"resource_name": "IPaddr2"}}
    with undisturbed_shop(lab):
        change(lab, "resource", **second, resource_option=["ip=10.77.0.102"], resource_argument=IN_SHOP)
        status.await_idle(lab)
        repeat(lab, "resource", **second, resource_option=[f"ip={OTHER_ADDRESS}"], resource_argument=IN_SHOP)
        converge(lab, "resource", name="second", state="absent")
        expect(not status.holders_of(lab, "10.77.0.102"), "the removed address is still there")
        change(lab, "resource", **second, resource_option=[f"ip={OTHER_ADDRESS}"], resource_argument=IN_SHOP)
    expect_shop_on(lab, "n1", OTHER_ADDRESS)


def disable_and_enable(lab: Lab) -> None:
    with undisturbed_shop(lab):
        converge(lab, "resource", name="second", state="disabled")
        expect(not status.holders_of(lab, OTHER_ADDRESS), "the disabled address is still there")
        converge(lab, "resource", name="second", state="enabled")
        expect_shop_on(lab, "n1", OTHER_ADDRESS)


def manage_second_fence_device(lab: Lab) -> None:
    with undisturbed_shop(lab):
        change(lab, "stonith", name="spare", stonith_type="fence_lab", stonith_options=["device=2"])
        converge(lab, "stonith", name="spare", state="disabled")
        expect_instances(lab, "spare", 0)
        converge(lab, "stonith", name="spare", state="enabled")
        expect_instances(lab, "spare", 1)
        converge(lab, "stonith", name="spare", state="absent")
    expect_removed(lab, "primitive[@id='spare']")


def clean_up_failure(lab: Lab) -> None:
    failures = "crm_failcount --query --quiet --resource second --node n1"
    with undisturbed_shop(lab):
        lab.run("n1", f"ip address delete $(ip -brief address | grep -o '{OTHER_ADDRESS}/[0-9]*') dev eth0")
        lab.until("n1", f"[ $({failures}) = 1 ]")
        status.await_idle(lab)
        run_task(lab, "resource", name="second", state="cleanup")
        lab.until("n1", f"[ $({failures}) = 0 ]", limit=30)
        status.await_idle(lab)


def hold_maintenance(lab: Lab) -> None:
    with undisturbed_shop(lab):
        converge(lab, "cluster", state="maintenance")
        expect_configured(lab, setting("maintenance-mode", "true"))

        # The module must see the maintenance, or it would wait for a start, and not force the removal.
        change(lab, "resource", name="later", resource_type=DUMMY, wait=20)
        expect_instances(lab, "later", 0)
        change(lab, "resource", name="later", state="absent")
        expect_removed(lab, "primitive[@id='later']")

        converge(lab, "cluster", state="unmaintenance")
        expect_configured(lab, setting("maintenance-mode", "false"))
        change(lab, "cluster", state="maintenance")
        change(lab, "cluster", state="online")
        expect_configured(lab, setting("maintenance-mode", "false"))
        status.await_idle(lab)


def stop_and_start_node(lab: Lab) -> None:
    with undisturbed_shop(lab):
        change(lab, "cluster", name="n2", state="offline")
        expect(status.online_nodes(lab) == {"n1"}, "n1 is not the only online node")
        expect(not lab.try_run("n2", "systemctl is-active corosync").succeeded, "n2 still runs its ring")

        # With either stack, the module overlooks that another node is offline, so "online" would not start it.
        change(lab, "cluster", name="n2", state="restart")
        expect(status.online_nodes(lab) == {"n1", "n2"}, "n2 is not online again")
        status.await_idle(lab)

    # The module compares texts with the time of day, so its report of a change means nothing here.
    with unchanged_cluster(lab):
        run_task(lab, "cluster", state="online")


def restart_cluster(lab: Lab) -> None:
    before = automation.web_processes(lab)
    change(lab, "cluster", state="restart")
    status.await_idle(lab)
    expect_shop_on(lab, "n1")
    expect(automation.web_processes(lab) != before, "nginx was not restarted")


def stop_and_start_cluster(lab: Lab) -> None:
    change(lab, "cluster", state="offline")
    expect_no_shop(lab)
    expect(not run_task(lab, "cluster", state="offline")["changed"], "the second stop reports a change")
    change(lab, "cluster", state="online")
    expect(status.online_nodes(lab) == {"n1", "n2"}, "the task has ended before the nodes were online")
    status.await_idle(lab)
    expect_shop_on(lab, "n1")


STEPS = (create_fence_device, create_shop, create_clones, read_facts, replace_address, disable_and_enable,
         manage_second_fence_device, clean_up_failure, hold_maintenance, stop_and_start_node, restart_cluster,
         stop_and_start_cluster)


def set_up(lab: Lab, package: Path | None) -> None:
    packaged.await_systemd(lab, "n1")
    lab.run("n1", SKIP_COMPILATION)
    automation.install(lab, ["n1"], PACKAGES)
    pcs_reference.start_cluster(lab, package)


def main() -> None:
    parser = scenario.make_parser(__doc__)
    scenario.add_package_argument(parser)
    parser.add_argument("--pacemaker", action="store_true", help="play the same steps on Corosync and Pacemaker")
    options = parser.parse_args()
    package = None if options.pacemaker else scenario.find_package(options.package)
    with scenario.running(Lab(), Hardware(hosts=2), options.keep) as lab:
        set_up(lab, package)
        automation.play(lab, STEPS)


if __name__ == "__main__":
    scenario.run(main)
