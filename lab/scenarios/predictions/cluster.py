"""The three hosts on which the cases are played."""
import shlex
from pathlib import Path

from labkit import Lab, LabError, packaged

from .cases import AGENT_PATH, CONFIGURATION

HOSTS = ["n1", "n2", "n3"]
AGENT = Path(__file__).resolve().parent / "Witness"

lab = Lab()


def from_all_hosts(script: str) -> list[str]:
    return [line for host in HOSTS for line in lab.try_run(host, script).output.splitlines()]


def services() -> set[str]:
    """Returns what runs according to the agents' own files. A primary is an entry of its own."""
    lines = from_all_hosts("cd /run/witness && ls && grep -l 8 * | sed 's/$/ promoted/'")
    return set(lines)


class Cluster:
    def __init__(self) -> None:
        self._has_arbiter = False

    def set_up(self, package: Path) -> None:
        packaged.install(lab, HOSTS, package)
        packaged.authenticate(lab, HOSTS)
        self._repair_hosts()

        # The cluster does not start at boot, so a fenced node cannot come back and rescue a service.
        packaged.set_up(lab, HOSTS, "--without-watchdog")
        packaged.allow_repeated_failures(lab)
        lab.run("n1", f"""
            echo {shlex.quote(CONFIGURATION)} | mainstay apply -
            cibadmin -Q -o configuration >/var/tmp/start.xml
            mainstay api token create judge admin >/var/tmp/token""")

    def reset(self, needs_arbiter: bool) -> None:
        """Brings back the hosts and the configuration with which each case begins."""
        # A fencing that was impossible in the last case may hit n2 while it starts.
        for _ in range(3):
            self._repair_hosts()
            if lab.try_run("n1", "pcs cluster start --all --wait=60", 200).succeeded:
                break
        lab.run("n1", "cibadmin --replace -o configuration -x /var/tmp/start.xml")
        lab.run("n1", "pcs resource cleanup; pcs status wait 120")
        if needs_arbiter and not self._has_arbiter:
            lab.run("n1", "pcs cluster node remove n3; cibadmin -Q -o configuration >/var/tmp/start.xml")
            packaged.add_arbiter(lab, "n3")
            self._has_arbiter = True
        lab.until("n1", "corosync-quorumtool -s | grep -q 'Total votes: *3'")
        if lab.try_run("n2", "ls /run/witness").output.split() != ["a", "b", "c"]:
            raise LabError("the services have not returned to n2:\n" + lab.run("n1", "crm_mon -1 -r"))

    def _repair_hosts(self) -> None:
        lab.try_command("poweron", "all")
        for host in HOSTS:
            packaged.await_systemd(lab, host)
            lab.run(host, f"""
                install -D {shlex.quote(str(AGENT))} {AGENT_PATH}
                [ -e /usr/sbin/fence_lab ] || mv /var/tmp/fence_lab /usr/sbin
                systemctl start pcsd""")
