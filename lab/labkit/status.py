"""Questions to a running cluster of either stack."""
from collections.abc import Sequence
from xml.etree import ElementTree

from .checks import wait_for
from .hosts import Lab


def online_nodes(lab: Lab, asked: str = "n1") -> set[str]:
    """Returns the nodes that a host shows as online. A host without a status or without quorum shows none."""
    answer = lab.try_run(asked, "crm_mon --output-as=xml")
    if not answer.succeeded:
        return set()
    status = ElementTree.fromstring(answer.output)
    if status.find("summary/current_dc[@with_quorum='true']") is None:
        return set()
    return {node.attrib["name"] for node in status.iterfind("nodes/node[@online='true'][@pending='false']")}


def await_online(lab: Lab, nodes: Sequence[str], limit: float = 300) -> None:
    wait_for(f"{', '.join(nodes)} to be online", lambda: set(nodes) <= online_nodes(lab, nodes[0]), limit, pause=0.3)


def await_idle(lab: Lab, limit: int = 300) -> None:
    """Waits until the cluster has no action left to do."""
    lab.run("n1", f"crm_resource --wait -T {limit}", limit=limit + 60)


def holders_of(lab: Lab, address: str) -> list[str]:
    """Returns the hosts that really have an address, whatever the cluster says."""
    return [host for host in lab.hosts if f" {address}/" in lab.try_run(host, "ip -brief address").output]
