"""The cluster under test: how it is set up, repaired and inspected."""
import re
import shlex
import time
from pathlib import Path
from xml.etree import ElementTree

from labkit import Lab, LabError, packaged
from labkit.logs import keep_logs

from .faults import Layout

SERVICES = [f"s{number}" for number in range(1, 9)]
AGENT = Path(__file__).resolve().parent / "Holder"
POLL_SECONDS = 3
REVIVE_SECONDS = 15
PLAIN_MEMBER = {"online": "true", "standby": "false", "unclean": "false", "shutdown": "false"}


class Cluster:
    def __init__(self, lab: Lab, layout: Layout, folder: Path) -> None:
        self.lab = lab
        self.layout = layout
        self.folder = folder

    def set_up(self, package: Path, token: int) -> None:
        packaged.install(self.lab, self.layout.hosts, package)
        self.lab.run_on(self.layout.hosts, f"""
            install -D {shlex.quote(str(AGENT))} /usr/lib/ocf/resource.d/nemesis/Holder
            mkdir -p /etc/lab
            echo {shlex.quote(str(self.folder))} >/etc/lab/nemesis-folder""")
        self._form(token)
        self._create_services()
        for host in self.layout.hosts:
            self.lab.set_boot_script(host, f"systemctl start --no-block {self._units(host)}")

    def repair(self) -> None:
        # A step may fail while a host is being fenced. The wait for the cluster shows whether that matters.
        for step in ("heal", "fencemode all ok", "thaw all", "poweron all"):
            self.lab.try_command(*step.split())

    def settle(self, limit: float) -> str:
        """Waits until the cluster is whole. Returns what is still wrong after the limit, or an empty text."""
        deadline = time.monotonic() + limit
        next_revival = 0.0
        while True:
            if time.monotonic() >= next_revival:
                self._revive()
                next_revival = time.monotonic() + REVIVE_SECONDS
            trouble = self._trouble_seen_by(self.layout.nodes[0]) or self._confirm()
            if not trouble or time.monotonic() > deadline:
                return trouble
            time.sleep(POLL_SECONDS)

    def missing_attributes(self, expected: set[str]) -> set[str]:
        """Returns those of the node attributes that some node's CIB lacks."""
        missing: set[str] = set()
        for node in self.layout.nodes:
            answer = self.lab.try_run(node, "cibadmin -Q -o nodes")
            if answer.succeeded:
                missing |= expected - set(re.findall(r'name="(w\d+)"', answer.output))
        return missing

    def keep_journals(self, round_number: int) -> None:
        keep_logs(self.lab, self.folder / f"round{round_number}")

    def _form(self, token: int) -> None:
        layout = self.layout
        first = layout.nodes[0]
        watchdog = "" if layout.has_watchdog else "--without-watchdog"
        packaged.authenticate(self.lab, layout.hosts)
        packaged.set_up(self.lab, layout.nodes, f"totem token={token} {watchdog}")
        if layout.arbiter is not None:
            packaged.add_arbiter(self.lab, layout.arbiter)
        if layout.has_fence_device:
            packaged.add_fence_device(self.lab, "fence")
        if layout.has_watchdog:
            # A run in which no watchdog is armed would prove nothing about self-fencing.
            self.lab.run(first, "pcs property set stonith-watchdog-timeout=-1")
            self.lab.until(first, "crm_attribute -n have-watchdog -Gq | grep -x true", 120)

    def _create_services(self) -> None:
        self.lab.run(self.layout.nodes[0], f"""
            pcs resource defaults update resource-stickiness=1 failure-timeout=20s
            for service in {" ".join(SERVICES)}; do
                pcs resource create $service ocf:nemesis:Holder op monitor interval=10s timeout=60s
            done
            pcs resource group add g s1 s2 s3
            pcs constraint order s4 then s5
            pcs constraint colocation add s6 with s5
            pcs resource create db ocf:nemesis:Holder op monitor interval=10s role=Promoted timeout=60s \\
                op monitor interval=11s role=Unpromoted timeout=60s promotable
            for node in {" ".join(self.layout.nodes)}; do pcs node attribute $node master-db=10; done
            pcs constraint colocation add s7 with promoted db-clone
            pcs constraint order promote db-clone then s7""")

    def _units(self, host: str) -> str:
        if host == self.layout.arbiter:
            return "mainstay-node mainstay-qnetd"
        units = "mainstay-node mainstay-ring mainstay-manager"
        return units if self.layout.arbiter is None else units + " mainstay-qdevice"

    def _revive(self) -> None:
        """Wakes and starts the daemons as an administrator would. It cleans up no failure."""
        for host in self.layout.hosts:
            units = self._units(host)
            self.lab.try_run(host, f"""
                systemctl kill --kill-whom=main -s CONT {units}
                for unit in {units}; do
                    case $(systemctl is-active $unit) in
                    inactive | failed) systemctl reset-failed $unit; systemctl start --no-block $unit ;;
                    esac
                done""", 20)

    def _confirm(self) -> str:
        """Makes sure that the first node's picture is not out of date: all nodes must take a change and agree."""
        for host in self.layout.hosts:
            states = self.lab.try_run(host, f"systemctl is-active {self._units(host)}", 20).output.split()
            if set(states) != {"active"}:
                return f"the daemons of {host} are {states}"
        for node in self.layout.nodes:
            change = f"timeout 10 crm_attribute -N {node} -l forever -n seen -v $EPOCHSECONDS"
            if not self.lab.try_run(node, change, 15).succeeded:
                return f"{node} takes no change"
            if self.layout.arbiter is not None:
                votes = self.lab.try_run(node, "corosync-quorumtool -s", 15).output
                if not re.search(rf"Total votes: +{len(self.layout.hosts)}\b", votes):
                    return f"{node} lacks the arbiter's vote"
            trouble = self._trouble_seen_by(node)
            if trouble:
                return trouble
        return ""

    def _trouble_seen_by(self, asked: str) -> str:
        answer = self.lab.try_run(asked, "timeout 10 crm_mon --output-as=xml", 15)
        if not answer.succeeded:
            return f"{asked} gives no status"
        status = ElementTree.fromstring(answer.output)
        for node in status.findall("nodes/node"):
            name = node.get("name")
            if node.get("standby") == "true":
                self.lab.try_run(asked, f"timeout 10 crm_attribute -N {name} -l forever -n standby -D", 15)
            if any(node.get(fact) != value for fact, value in PLAIN_MEMBER.items()):
                return f"{name} is not online"
        for service in [*SERVICES, "db"]:
            shown = [node.get("name") for resource in status.iterfind(f"resources//resource[@id='{service}']")
                     if resource.get("role") in ("Started", "Promoted") for node in resource.findall("node")]
            holders = [node for node in self.layout.nodes if _holds(self.lab, node, service)]
            if not shown or shown != holders:
                return f"{service}: the status says {shown}, it runs on {holders}"
        return ""


def _holds(lab: Lab, node: str, service: str) -> bool:
    """Says whether the service's process lives on the node."""
    try:
        process = lab.path_in(node, f"/run/holder-{service}").read_text().strip()
        return lab.path_in(node, f"/proc/{process}/fd/9").is_symlink()
    except (OSError, LabError):
        return False
