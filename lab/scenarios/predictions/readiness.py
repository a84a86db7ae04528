"""Plants a defect on a standby, asks `mainstay health`, and then finds out whether the defect really does harm."""
import json
import os
import shlex
import time
from dataclasses import dataclass
from pathlib import Path

from chaos.services import supplies
from labkit import Hardware, Lab, LabError, packaged

from .services import Defect, Service, Trial

HARDWARE = Hardware(links=2, enabled_units=True)
PACKAGES = ("haproxy", "libopentracing1", "libopentracing-c-wrapper0", "liblua5.3-0")

# A service that has not answered so long after the cluster has come to rest counts as lost.
CLIENT_SECONDS = 6
JOIN_SECONDS = 40

_FUNCTIONS = """mkdir -p /var/tmp/kept
later() { echo "$1" >>/var/tmp/kept/commands; }
keep() {
    for path in "$@"; do
        copy=$(mktemp -u /var/tmp/kept/copy.XXXXXX)
        echo "rm -rf '$path'" >>/var/tmp/kept/files
        [ -e "$path" ] || [ -L "$path" ] || continue
        cp -a "$path" "$copy"
        echo "mv $copy '$path'" >>/var/tmp/kept/files
    done
}
"""
_REPAIR = """cat /var/tmp/kept/commands /var/tmp/kept/files | sh
rm -rf /var/tmp/kept
systemctl daemon-reload; systemctl stop shop-cache; systemctl reset-failed"""


@dataclass(frozen=True)
class Outcome:
    """The warnings and the notices that were new after the planting, and what then happened."""

    warnings: list[str]
    notices: list[str]
    has_harmed: bool
    failures: str


class ReadinessCluster:
    """The members n1 and n2, and the remote node n3, which is also the client."""

    def __init__(self, lab: Lab) -> None:
        self._lab = lab

    def set_up(self, package: Path) -> None:
        lab = self._lab
        packaged.install(lab, lab.hosts, package)
        self.install_services()
        lab.run_on(lab.hosts, "systemctl enable --now mainstay-node")
        packaged.invite(lab, ["n2", "n3"])

        # The cluster does not start at boot, so the fenced n2 cannot come back and rescue a service.
        packaged.set_up(lab, ["n1", "n2"], "--without-watchdog")
        packaged.add_fence_device(lab)
        lab.run("n1", """
            mainstay resource defaults update migration-threshold=1
            mainstay cluster node add-remote n3 op start timeout=15s --wait=120
            mainstay constraint location n3 prefers n1=100
            cibadmin -Q -o configuration >/var/tmp/start.xml""")

    def install_services(self) -> None:
        disk = supplies.make_shared_disk(self._lab)
        packages = [*supplies.redis_packages(), *map(supplies.find_package, PACKAGES)]
        words = [Path(__file__).resolve().parent / "prepare.sh", os.major(disk), os.minor(disk), *packages]
        self._lab.run_on(self._lab.hosts, shlex.join(map(str, words)))

    def play(self, defect: Defect) -> Outcome:
        service = defect.service
        try:
            self._start(service)
            before = self._findings()
            if alarms := [text for text, severity in before.items() if severity != "notice"]:
                raise LabError(f"health has a false alarm: {alarms}")
            self._lab.run(service.standby, _FUNCTIONS + defect.plant)
            new = {text: severity for text, severity in self._findings().items() if text not in before}
            survives = self._survives_reboot() if defect.trial is Trial.REBOOT else self._survives_loss(service)
            return Outcome(
                warnings=[text for text, severity in new.items() if severity in ("warning", "critical")],
                notices=[text for text, severity in new.items() if severity == "notice"],
                has_harmed=not survives,
                failures=self._lab.try_run("n1", "cibadmin -Q | grep -o 'exit-reason=\"[^\"]\\+' | sort -u").output)
        finally:
            self._reset(service)

    def _start(self, service: Service) -> None:
        self._lab.run("n1", f"echo {shlex.quote(service.configuration)} | mainstay apply -; crm_resource --wait -T 120")
        self._lab.until("n3", service.client, 60)

    def _findings(self) -> dict[str, str]:
        report = json.loads(self._lab.try_run("n1", "mainstay health --output-format json", 200).output)

        # One service may run only on the remote node, so the loss of that node rightly gives a warning.
        findings = [finding for finding in report["findings"]
                    if (finding["code"], finding.get("node")) != ("loss-stops-services", "n3")]
        return {finding["summary"]["text"]: finding["severity"] for finding in findings}

    def _survives_loss(self, service: Service) -> bool:
        self._lab.power_off("n2")
        self._lab.until("n1", "crm_mon -1 | grep -q 'OFFLINE.*n2'")
        self._lab.try_run("n1", "crm_resource --wait -T 60", 90)
        deadline = time.monotonic() + CLIENT_SECONDS
        while not self._lab.try_run("n3", service.client).succeeded:
            if time.monotonic() > deadline:
                return False
            time.sleep(1)
        return True

    def _survives_reboot(self) -> bool:
        self._lab.run("n1", "mainstay cluster stop --force")
        self._lab.reboot("n1")
        packaged.await_systemd(self._lab, "n1")
        self._lab.until("n1", "systemctl is-active multi-user.target")
        if self._lab.try_run("n1", "pgrep -x 'shop|nginx|haproxy|apache2|postgres|redis-server'").succeeded:
            return False
        self._lab.try_run("n1", "systemctl start --no-block mainstay-manager")
        join = f"timeout {JOIN_SECONDS} sh -c 'until crm_mon -1 | grep -q \" Online.*n1 n2\"; do sleep 1; done'"
        return self._lab.try_run("n2", join).succeeded

    def _reset(self, service: Service) -> None:
        lab = self._lab
        lab.try_command("poweron", "all")
        for host in lab.hosts:
            packaged.await_systemd(lab, host)
        lab.try_run(service.standby, _REPAIR)

        # A node that could not join, or that has failed to stop a resource, begins afresh.
        if not lab.try_run("n1", "crm_node -q | grep -qx 1 && ! crm_mon -1 | grep -q UNCLEAN").succeeded:
            lab.reboot("all")
            for host in lab.hosts:
                packaged.await_systemd(lab, host)
        lab.try_run("n1", "cibadmin --replace -o configuration -x /var/tmp/start.xml")
        lab.run_on(["n1", "n2"], "systemctl start mainstay-node mainstay-manager")
        lab.until("n1", "crm_mon -1 | grep -q ' Online.*n1 n2'")
        lab.run("n1", """
            cibadmin --replace -o configuration -x /var/tmp/start.xml
            crm_resource --wait -T 120; crm_resource --cleanup; crm_resource --wait -T 120
            mainstay stonith history cleanup""")
        lab.until("n1", "crm_mon -1 | grep -q 'RemoteOnline.*n3'")
