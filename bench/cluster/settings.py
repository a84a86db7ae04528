"""The timing of a Mainstay cluster, as the benchmarks name it: `token=300` or `goal=1.5s`."""
from pathlib import Path

from hosts import DEFAULT_TOKEN_MS, Lab, LabError, wait_for

ADDRESS = "10.77.0.100"

# A package starts the node agent too. A change of corosync.conf reaches the other hosts through it.
NODE_AGENT = "setsid mainstay-node >>/var/log/mainstay/node.log 2>&1 </dev/null &"


def add_address(lab: Lab, agent: str) -> None:
    """Configures the fence device and one address."""
    _, provider, kind = agent.split(":")
    resources = (
        '<resources><primitive id="fence" class="stonith" type="fence_lab"/>'
        f'<primitive id="vip" class="ocf" provider="{provider}" type="{kind}"><instance_attributes id="vip-a">'
        f'<nvpair id="vip-ip" name="ip" value="{ADDRESS}"/><nvpair id="vip-mask" name="cidr_netmask" value="24"/>'
        '</instance_attributes><operations><op id="vip-m" name="monitor" interval="10s"/></operations></primitive>'
        '</resources>')
    lab.run("n1", "crm_attribute -t rsc_defaults -n resource-stickiness -v 100")
    lab.run("n1", f"cibadmin -R -o resources -X '{resources}'")
    lab.await_rest()


def start_mainstay(lab: Lab, programs: Path, setting: str, agent: str = "ocf:mainstay:Address") -> None:
    """Starts a cluster with an address, and with this timing."""
    kind, _, value = setting.partition("=")
    if kind not in ("token", "goal"):
        raise LabError(f"'{setting}' is not a setting: give token=MS or goal=TIME")
    lab.start_mainstay(programs, int(value) if kind == "token" else DEFAULT_TOKEN_MS)
    add_address(lab, agent)
    if kind == "goal":
        _introduce_hosts(lab)
        print(lab.run("n1", f"mainstay cluster failover-goal {value}"), end="", flush=True)


def _introduce_hosts(lab: Lab) -> None:
    for host in lab.names:
        lab.run(host, NODE_AGENT)
        wait_for("the node agent", lambda: ":2224" in lab.run(host, "ss -ltn"))
    for host in lab.names[1:]:
        lab.run("n1", lab.run(host, "mainstay host invite"))
