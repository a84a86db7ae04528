"""The cases. Each begins with the group a, b and its follower c on n2, and with the fence device "power"."""
from dataclasses import dataclass

AGENT_PATH = "/usr/lib/ocf/resource.d/lab/Witness"
CONFIGURATION = """
primitive power stonith:fence_lab params pcmk_host_list=n1,n2,n3
primitive a ocf:lab:Witness op monitor interval=10s
primitive b ocf:lab:Witness op monitor interval=10s
primitive c ocf:lab:Witness op monitor interval=10s
group g a b
location home g 100: n2
colocation c-with-g inf: c g
order c-after-g Mandatory: g c
"""
TEMPLATE = """mainstay apply - <<END
rsc_template switch stonith:fence_lab params pcmk_host_list=n2
primitive second @switch
location second-home second 100: n2
END
"""
UNCOVER = "pcs stonith update power pcmk_host_list=n1,n3 --force\n"
WATCHDOGS = """pcs property set stonith-watchdog-timeout=-1
until [ "$(cibadmin -Q | grep -c 'watchdog="armed"')" = 3 ]; do sleep 1; done
"""
PRIMARY = "resource create db ocf:lab:Witness promotable"
BROKEN = "resource create d ocf:lab:Witness mode=broken"


@dataclass(frozen=True)
class Case:
    """A case runs a command through the API. Without a command, it cuts the power of n2."""

    name: str
    prepare: str = ""
    command: str = ""
    # The hosts and a script that breaks something on them after the cluster has come to rest.
    defect: tuple[str, str] = ("", "")
    # Whether the loss does harm, or the command fails.
    ends_badly: bool = False
    has_arbiter: bool = False


# The cases with an arbiter come last, because n3 leaves the cluster for them.
CASES = [
    Case("standby", command="node standby n2"),
    Case("delete-member", command="resource delete a"),
    Case("restart", command="resource restart b"),
    Case("new-parameter", command="resource update a mode=other"),
    Case("move", "pcs resource defaults update resource-stickiness=200", "resource move g n3"),
    Case("new-primary", command=PRIMARY),
    Case("failing-start", command=BROKEN, ends_badly=True),
    Case("corrected-parameter", f"pcs {BROKEN}", "resource update d mode=sound"),
    Case("sound"),
    Case("primary", f"pcs {PRIMARY}; pcs constraint colocation add promoted db-clone with g"),
    Case("uncovered", UNCOVER, ends_badly=True),
    Case("device-banned", "pcs constraint location power avoids n1 n3", ends_badly=True),
    Case("device-from-template", TEMPLATE + UNCOVER),
    Case("maintenance", "pcs property set maintenance-mode=true", ends_badly=True),
    Case("node-stopped", "pcs cluster stop n3", ends_badly=True),
    Case("agent-missing", defect=("n1 n3", f"rm {AGENT_PATH}"), ends_badly=True),
    Case("fence-agent-missing", defect=("n1 n3", "mv /usr/sbin/fence_lab /var/tmp"), ends_badly=True),
    Case("watchdog", WATCHDOGS + UNCOVER),
    Case("arbiter", has_arbiter=True),
    Case("arbiter-dead", defect=("n3", "systemctl stop mainstay-qnetd"), ends_badly=True, has_arbiter=True),
]
