"""The cluster under test: how it is set up, repaired and inspected."""
import re
import shlex
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from xml.etree import ElementTree

from .faults import Layout
from .hosts import lab, path_in, shell

SERVICES = [f"s{number}" for number in range(1, 9)]
AGENT = Path(__file__).resolve().parent / "Holder"
POLL_SECONDS = 3
REVIVE_SECONDS = 15
PLAIN_MEMBER = {"online": "true", "standby": "false", "unclean": "false", "shutdown": "false"}


class SetupFailure(Exception):
    """The cluster could not be built, so the run says nothing about faults."""


def _must(host: str, script: str) -> None:
    result = shell(host, "set -e; " + script, 900)
    if not result.succeeded:
        raise SetupFailure(f"a command failed on {host}:\n{result.output}{result.errors}")


class Cluster:
    def __init__(self, layout: Layout, folder: Path) -> None:
        self.layout = layout
        self.folder = folder

    def set_up(self, package: Path, token: int) -> None:
        booted = lab("up", str(len(self.layout.hosts)), "--init", "systemd", "--boot-delay", "3")
        if not booted.succeeded:
            raise SetupFailure(f"the lab did not start: {booted.errors}")
        with ThreadPoolExecutor() as pool:
            list(pool.map(lambda host: self._install(host, package), self.layout.hosts))
        self._form(token)
        self._create_services()
        for host in self.layout.hosts:
            boot = path_in(host, "/etc/lab/boot")
            boot.write_text(f'#!/bin/sh\n[ "$1" = stop ] || systemctl start --no-block {self._units(host)}\n')
            boot.chmod(0o755)

    def repair(self) -> None:
        lab("heal")
        lab("fencemode", "all", "ok")
        lab("thaw", "all")
        lab("poweron", "all")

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
            answer = shell(node, "cibadmin -Q -o nodes")
            if answer.succeeded:
                missing |= expected - set(re.findall(r'name="(w\d+)"', answer.output))
        return missing

    def keep_journals(self, round_number: int) -> None:
        for host in self.layout.hosts:
            journal = shell(host, "journalctl -m -o short-unix -n 3000 -u 'mainstay-*'; timeout 10 crm_mon -1 -r")
            (self.folder / f"round{round_number}-{host}.log").write_text(journal.output)
        (self.folder / f"round{round_number}-events.log").write_text(lab("events").output)

    def _install(self, host: str, package: Path) -> None:
        _must(host, f"""
            until busctl --system list >/dev/null 2>&1; do sleep 0.2; done
            rm -f /usr/sbin/policy-rc.d /var/lib/man-db/auto-update /etc/corosync/corosync.conf
            rm -rf /etc/corosync/qnetd/nssdb
            dpkg --force-depends --remove pacemaker pacemaker-cli-utils corosync corosync-qdevice pcs crmsh
            dpkg --force-unsafe-io --install {shlex.quote(str(package))}
            install -D {shlex.quote(str(AGENT))} /usr/lib/ocf/resource.d/nemesis/Holder
            mkdir -p /etc/lab /var/log/journal
            echo {shlex.quote(str(self.folder))} >/etc/lab/nemesis-folder
            journalctl --flush
            echo hacluster:nemesis | chpasswd
            systemctl start pcsd""")

    def _form(self, token: int) -> None:
        layout = self.layout
        first = layout.nodes[0]
        watchdog = "" if layout.has_watchdog else "--without-watchdog"
        _must(first, f"""
            until pcs host auth {" ".join(layout.hosts)} -u hacluster -p nemesis; do sleep 2; done
            mainstay cluster setup nemesis {" ".join(layout.nodes)} totem token={token} --start --wait=300 {watchdog}
            """)
        if layout.arbiter is not None:
            _must(layout.arbiter, "pcs qdevice setup model net --enable --start")
            _must(first, f"pcs quorum device add model net host={layout.arbiter} algorithm=ffsplit")
        if layout.has_fence_device:
            _must(first, "pcs stonith create fence fence_lab")
        if layout.has_watchdog:
            # A run in which no watchdog is armed would prove nothing about self-fencing.
            _must(first, """
                pcs property set stonith-watchdog-timeout=-1
                for attempt in $(seq 60); do
                    [ "$(crm_attribute -n have-watchdog -Gq)" != true ] || exit 0
                    sleep 2
                done
                echo have-watchdog did not become true; mainstay status; exit 1""")

    def _create_services(self) -> None:
        _must(self.layout.nodes[0], f"""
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
            shell(host, f"""
                systemctl kill --kill-whom=main -s CONT {units}
                for unit in {units}; do
                    case $(systemctl is-active $unit) in
                    inactive | failed) systemctl reset-failed $unit; systemctl start --no-block $unit ;;
                    esac
                done""", 20)

    def _confirm(self) -> str:
        """Makes sure that the first node's picture is not out of date: all nodes must take a change and agree."""
        for host in self.layout.hosts:
            states = shell(host, f"systemctl is-active {self._units(host)}", 20).output.split()
            if set(states) != {"active"}:
                return f"the daemons of {host} are {states}"
        for node in self.layout.nodes:
            if not shell(node, f"timeout 10 crm_attribute -N {node} -l forever -n seen -v $EPOCHSECONDS", 15).succeeded:
                return f"{node} takes no change"
            if self.layout.arbiter is not None:
                votes = shell(node, "corosync-quorumtool -s", 15).output
                if not re.search(rf"Total votes: +{len(self.layout.hosts)}\b", votes):
                    return f"{node} lacks the arbiter's vote"
            trouble = self._trouble_seen_by(node)
            if trouble:
                return trouble
        return ""

    def _trouble_seen_by(self, asked: str) -> str:
        answer = shell(asked, "timeout 10 crm_mon --output-as=xml", 15)
        if not answer.succeeded:
            return f"{asked} gives no status"
        status = ElementTree.fromstring(answer.output)
        for node in status.findall("nodes/node"):
            name = node.get("name")
            if node.get("standby") == "true":
                shell(asked, f"timeout 10 crm_attribute -N {name} -l forever -n standby -D", 15)
            if any(node.get(fact) != value for fact, value in PLAIN_MEMBER.items()):
                return f"{name} is not online"
        for service in [*SERVICES, "db"]:
            shown = [node.get("name") for resource in status.iterfind(f"resources//resource[@id='{service}']")
                     if resource.get("role") in ("Started", "Promoted") for node in resource.findall("node")]
            holders = [node for node in self.layout.nodes if _holds(node, service)]
            if not shown or shown != holders:
                return f"{service}: the status says {shown}, it runs on {holders}"
        return ""


def _holds(node: str, service: str) -> bool:
    """Says whether the service's process lives on the node."""
    try:
        process = path_in(node, f"/run/holder-{service}").read_text().strip()
        return path_in(node, f"/proc/{process}/fd/9").is_symlink()
    except OSError:
        return False
