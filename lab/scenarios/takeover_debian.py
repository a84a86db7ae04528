#!/usr/bin/env python3
"""Takes over a running cluster of another Debian release, cuts the power of a node, and goes back to Pacemaker.

The release's own pcs builds the cluster. A client outside must see no gap, except at the power cut.
The first run builds the hosts' files with lab/debian-root, which needs mmdebstrap.
"""
import os
import re
import subprocess
import sys
from pathlib import Path
from xml.etree import ElementTree

sys.path.append(str(Path(__file__).resolve().parents[1]))
from labkit import (  # noqa: E402
    ROOT, Hardware, Lab, client, evidence, expect, expect_text, packaged, scenario, status, wait_for)
from labkit.hosts import HOST_SCRIPT, TOOL  # noqa: E402

ADDRESS = "10.77.0.100"
FINGERPRINT = f"{ROOT}/lab/scenarios/takeover-host.sh fingerprint"
ALERT_LOG = "/var/log/pacemaker/alerts.log"
START_SSH = f"MAINSTAY_SSHD=/usr/sbin/sshd {HOST_SCRIPT} start-ssh /var/tmp/key"
PROMOTED_ROLES = {"11": "master", "13": "Promoted"}

# The lab has disabled all units, and pcsd 0.10 does not start its second daemon by itself.
PREPARE_HOST = """
    echo 'deb [trusted=yes] file:/opt/archive ./' >/etc/apt/sources.list
    apt-get -qq update
    printf '#!/bin/sh\\necho "$CRM_alert_kind $CRM_alert_node" >>"$CRM_alert_recipient"\\n' >/usr/local/bin/alert
    chmod 755 /usr/local/bin/alert
    systemctl enable --now pcsd pcsd-ruby"""


class DebianLab(Lab):
    """Only the hosts have the release's files. The driver stays outside, because Debian 11's Python is too old."""

    def __init__(self, release: str, package: Path) -> None:
        super().__init__()
        self.release = release
        self.package = package

    def up(self, hardware: Hardware = Hardware()) -> None:
        # The driver would not see a tmpfs that is mounted inside the root.
        options = ["--init", "systemd", "--enabled-units", "--store", "disk"]
        command = [str(ROOT / "lab" / "debian-root"), self.release, str(TOOL), "up", str(hardware.hosts), *options]
        environment = {**os.environ, "LAB_DIR": str(self.folder), "MAINSTAY_PACKAGE": str(self.package)}
        done = subprocess.run(command, env=environment, check=False)
        expect(done.returncode == 0, f"the hosts of Debian {self.release} have not started")


def start_pacemaker(lab: DebianLab) -> None:
    packaged.prepare(lab, lab.hosts)
    key = lab.run("n1", "ssh-keygen -q -t ed25519 -N '' -f /tmp/key; cat /tmp/key")
    for host in lab.hosts:
        lab.run(host, f"{PREPARE_HOST}; cat >/var/tmp/key; {START_SSH}", stdin=key)
        lab.set_boot_script(host, START_SSH)
    packaged.authenticate(lab, lab.hosts)
    packaged.set_up(lab, lab.hosts, "totem token=10000 --enable", program="pcs")
    print(lab.run("n1", "dpkg-query --show corosync pacemaker pcs systemd"), end="", flush=True)


def add_services(lab: DebianLab) -> None:
    """The rule puts the services on n2. Their stickiness is higher, so they stay on n1 after a failover."""
    lab.run("n1", f"""
        pcs cluster cib /tmp/cib.xml
        edit() {{ pcs -f /tmp/cib.xml "$@"; }}
        edit stonith create power fence_lab
        edit resource defaults update resource-stickiness=100
        edit resource create vip ocf:heartbeat:IPaddr2 ip={ADDRESS} cidr_netmask=24
        edit resource create www ocf:heartbeat:nginx op monitor interval=5s timeout=60s
        edit resource group add web vip www
        edit resource create db ocf:pacemaker:Stateful state=/run/db promotable
        edit constraint colocation add {PROMOTED_ROLES[lab.release]} db-clone with web
        edit node attribute n2 site=main
        edit constraint location web rule score=50 site eq main
        edit alert create id=log path=/usr/local/bin/alert
        edit alert recipient add log value={ALERT_LOG}
        pcs cluster cib-push /tmp/cib.xml --config""")
    await_services(lab, "n2")


def promoted_hosts(lab: Lab) -> list[str]:
    return [host for host in lab.hosts if lab.try_run(host, "grep -qxE 'master|Promoted' /run/db").succeeded]


def await_services(lab: Lab, host: str) -> None:
    wait_for(f"the address to be on {host}", lambda: status.holders_of(lab, ADDRESS) == [host], pause=1)
    wait_for(f"db to be promoted on {host}", lambda: promoted_hosts(lab) == [host], pause=1)
    status.await_online(lab, lab.hosts)
    lab.run("n1", "crm_resource --wait --timeout=300s")
    lab.run(host, "pgrep nginx")


def fencings(lab: Lab) -> list[str]:
    """Returns the requests to the power switch. Each has its mode in brackets."""
    return [event.text for event in lab.events() if re.match(r"fence (reboot|off) n\d \(", event.text)]


def configuration(lab: Lab) -> str:
    """Leaves out the properties, because each stack writes its version there."""
    cib = ElementTree.fromstring(lab.run("n1", "cibadmin --query"))
    sections = [section for section in cib.iterfind("configuration/*") if section.tag != "crm_config"]
    return "\n".join(sorted(ElementTree.canonicalize(ElementTree.tostring(each), strip_text=True) for each in sections))


def change_stack(lab: Lab, host: str, command: str, manager: str) -> None:
    """Fails if the command touches a service, loses configuration, or leaves a cluster that would not recover."""
    print(f"\n{host}# {command}", flush=True)
    services = lab.run_on(lab.hosts, FINGERPRINT)
    settings = configuration(lab)
    earlier_fencings = fencings(lab)
    with client.gaps_of(lab, ADDRESS) as gaps:
        output = lab.run(host, f"{command} 2>&1")
        print(output, end="", flush=True)

    expect(not gaps, f"the client saw gaps of {gaps} s")
    expect_text("All services run where they ran before.", output)
    expect(lab.run_on(lab.hosts, FINGERPRINT) == services, "a service was restarted, or has changed its role")
    expect(configuration(lab) == settings, f"the configuration has changed from\n{settings}\nto\n{configuration(lab)}")
    expect(fencings(lab) == earlier_fencings, f"a node was fenced: {fencings(lab)}")
    lab.run_on(lab.hosts, f"systemctl is-active {manager}; systemctl is-enabled {manager} | grep -x enabled")
    lab.run(host, "pcs status pcsd")
    shown = lab.run(host, "pcs status --full")
    expect(not re.search("FAILED|Failed|fail-count|unmanaged|maintenance|Stopped", shown), f"the status is:\n{shown}")
    evidence.count(1, "changes of the stack")


def cut_power(lab: Lab) -> None:
    with client.gaps_of(lab, ADDRESS) as gaps:
        lab.power_off("n2")
        await_services(lab, "n1")

    expect(len(gaps) == 1, f"the client saw gaps of {gaps} s, but the service had to move once")
    expect(fencings(lab) == ["fence reboot n2 (ok)"], f"the fencings were {fencings(lab)}")
    lab.until("n1", f"grep -x 'fencing n2' {ALERT_LOG}")
    print(f"\nAfter the power cut of n2, the client saw a gap of {gaps[0]} s.", flush=True)
    evidence.count(1, "failovers")


def main() -> None:
    parser = scenario.make_parser(__doc__)
    parser.add_argument("release", choices=PROMOTED_ROLES, help="the Debian release of the hosts")
    scenario.add_package_argument(parser)
    options = parser.parse_args()
    lab = DebianLab(options.release, scenario.find_package(options.package))
    takeover = f"mainstay takeover --yes --package {lab.package}"
    with scenario.running(lab, Hardware(hosts=2), options.keep):
        start_pacemaker(lab)
        add_services(lab)
        lab.run("n1", f"dpkg-deb --extract {lab.package} /var/tmp/unpacked")
        change_stack(lab, "n1", f"/var/tmp/unpacked/usr/lib/mainstay/{takeover}", "mainstay-manager")
        cut_power(lab)

        # Pacemaker must accept a configuration that Mainstay has written.
        lab.run("n1", "pcs resource update www op monitor interval=7s timeout=60s --wait=120")
        change_stack(lab, "n2", f"{takeover} --to-pacemaker", "pacemaker")
    print("passed")


if __name__ == "__main__":
    scenario.run(main)
