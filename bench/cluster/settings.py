"""The timing of a Mainstay cluster, as the benchmarks name it: `token=300` or `goal=1.5s`."""
import secrets
from pathlib import Path

from labkit import Lab, LabError, manual, packaged
from labkit.status import await_idle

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
    await_idle(lab)


def start_mainstay(lab: Lab, programs: Path, setting: str, agent: str = "ocf:mainstay:Address",
                   transport: str = "udpu") -> None:
    """Starts a cluster with an address, and with this timing."""
    kind, _, value = setting.partition("=")
    if kind not in ("token", "goal"):
        raise LabError(f"'{setting}' is not a setting: give token=MS or goal=TIME")
    token_ms = int(value) if kind == "token" else manual.DEFAULT_TOKEN_MS
    manual.install_programs(lab, lab.hosts, programs, manual.PlainConf(len(lab.hosts), token_ms))
    if transport == "knet":
        _switch_to_knet(lab)
    manual.start_cluster(lab, lab.hosts)
    add_address(lab, agent)
    if kind == "goal":
        _introduce_hosts(lab)
        print(lab.run("n1", f"mainstay cluster failover-goal {value}"), end="", flush=True)


def _introduce_hosts(lab: Lab) -> None:
    for host in lab.hosts:
        lab.run(host, NODE_AGENT)
        lab.until(host, "ss -ltn | grep :2224")
    packaged.invite(lab, lab.hosts[1:])


def _switch_to_knet(lab: Lab) -> None:
    """Gives the hosts the transport and the encryption that `cluster setup` chooses."""
    totem = r"transport: knet\n    crypto_cipher: aes256\n    crypto_hash: sha256"
    lab.run_on(lab.hosts, f"sed -i 's/transport: udpu/{totem}/' /etc/corosync/corosync.conf")
    lab.run_on(lab.hosts, f"umask 077; printf {secrets.token_hex(128)} >/etc/corosync/authkey")
