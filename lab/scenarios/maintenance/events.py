"""Events that must not interrupt a service. They build on each other, so they are played in the order of ALL."""
import shlex
import subprocess
import time
from pathlib import Path

from labkit import expect, expect_text, packaged

from .cluster import HOSTS, lab, wait_for_agent
from .tutorial import HOME, SPARE, requested_fencings

AGENT = Path(__file__).with_name("Noted")
MANAGER = "$(systemctl show -P MainPID mainstay-manager)"
NEEDRESTART = [
    "needrestart", "libintl-perl", "libmodule-find-perl", "libmodule-scandeps-perl", "libproc-processtable-perl",
    "libsort-naturally-perl", "libterm-readkey-perl",
]


def _wait_for_nodes(*nodes: str) -> None:
    lab.until(HOME, f"crm_mon -1 | grep -F 'Online: [ {' '.join(nodes)} ]'")


def _install_agent() -> None:
    for host in HOSTS:
        lab.run(host, f"install -D {AGENT} /usr/lib/ocf/resource.d/lab/Noted")


def _keep_membership_during(host: str, script: str) -> None:
    query = "corosync-quorumtool -s | grep 'Ring ID'"
    before = lab.run(HOME, query)
    lab.run(host, script)
    time.sleep(4)
    expect(lab.run(HOME, query) == before, f"the ring has formed again after: {script}")


def _drop_carrier(*hosts: str) -> None:
    ports = " ".join(f"{host}.0" for host in hosts)
    _keep_membership_during("sw", f"""
        printf 'link set %s down\\n' {ports} | ip -batch -
        sleep 0.3
        printf 'link set %s up\\n' {ports} | ip -batch -""")


def _create_primary(name: str, host: str) -> None:
    _install_agent()
    lab.run(HOME, f"""crm configure <<END
        primitive {name} ocf:lab:Noted op monitor interval=10s role=Promoted op monitor interval=11s role=Unpromoted
        clone {name}-clone {name} meta promotable=true
        location {name}-prefers {name}-clone role=Promoted 1000: {host}
        commit\nEND""")
    lab.until(host, f"grep promoted /run/noted-{name}")


def install_everywhere(package: Path) -> None:
    for host in HOSTS:
        expect_text("the new manager takes over", lab.run(host, f"dpkg --install {shlex.quote(str(package))}"))


def needrestart_runs() -> None:
    folder = lab.folder / "needrestart"
    folder.mkdir(exist_ok=True)
    subprocess.run(["apt-get", "download", "-qq", *NEEDRESTART], cwd=folder, check=True, capture_output=True)
    lab.run(HOME, f"dpkg --install {folder}/*.deb")
    lab.run(HOME, "readlink /proc/$(systemctl show -P MainPID mainstay-ring)/exe | grep deleted")
    _keep_membership_during(HOME, "needrestart -l -r a 2>&1 | grep mainstay-ring")


def manager_crashes() -> None:
    lab.run(HOME, f"kill -KILL {MANAGER}")


def carrier_is_away() -> None:
    for _ in range(3):
        _drop_carrier(HOME)
    _drop_carrier(*HOSTS)


def address_is_away() -> None:
    address = "10.77.0.2/24 dev eth0"
    _keep_membership_during(HOME, f"ip address delete {address}; sleep 0.3; ip address add {address}")


def standby_with_200_slow_stops() -> None:
    _install_agent()
    lab.run("n3", """
        {
            seq -f 'primitive slow%g ocf:lab:Noted params stop_seconds=10 op stop timeout=120s' 200
            echo 'location crowd /^slow/ resource-discovery=exclusive 100: n3'
        } | crm configure load update -
        crm_resource --wait
        [ "$(ls /run/noted-slow* | wc -l)" = 200 ]
        pcs node standby n3 --wait=360
        [ -z "$(find /run -maxdepth 1 -name 'noted-slow*')" ]
        pcs resource delete $(seq -f slow%g 200)
        pcs node unstandby n3""")


def processes_are_lacking() -> None:
    # The lack lasts longer than a monitor's interval, so that it hits one.
    calls = "clone3,clone,vfork"
    lab.run(HOME, f"""
        before={MANAGER}
        timeout 11 strace -f -o /run/trace -e trace={calls} -e inject={calls}:error=EAGAIN -p $before || true
        grep INJECTED /run/trace
        [ {MANAGER} = $before ]""")


def primary_is_reloaded() -> None:
    _create_primary("reloaded", HOME)
    calls = lab.run(HOME, """
        pcs constraint order promote reloaded-clone then web >/dev/null
        crm_resource --wait
        : >/run/calls-reloaded
        pcs resource update reloaded level=3 --wait=60 >/dev/null
        cat /run/calls-reloaded""")
    expect(calls.split() == ["reload-agent"], f"the primary got these calls: {calls}")


def node_is_fenced_once() -> None:
    # The node that gets the request cannot use the device, so it must choose between a peer and the target.
    lab.run("n1", """
        pcs stonith level add 1 n3 power
        pcs resource ban power n1 --wait=60
        pcs resource clear power
        mount --bind /bin/false /usr/sbin/fence_lab
        pcs stonith fence n3
        umount /usr/sbin/fence_lab
        pcs stonith level clear""")
    requested_fencings.append("n3")
    wait_for_agent("n3")
    lab.run("n3", "mainstay cluster start")
    _wait_for_nodes(*HOSTS)


def journal_and_dbus_stall() -> None:
    for host in HOSTS:
        lab.run(host, "printf '[Service]\\nExecStart=/bin/sleep infinity\\n' >/etc/systemd/system/shop.service")
    lab.run(HOME, """
        pcs resource create shop systemd:shop op monitor interval=2s timeout=10s --group web --wait=60
        stalled=$(systemctl show -P MainPID systemd-journald dbus)
        kill -STOP $stalled
        trap 'kill -CONT $stalled' EXIT
        value=$(printf %012000d 0)
        for number in $(seq 100); do timeout 20 attrd_updater -n chatter -U $value$number; done
        sleep 15""")
    lab.run(HOME, "pcs resource delete shop; attrd_updater -n chatter -D")


def one_of_several_addresses_stops() -> None:
    addresses = lab.run(HOME, """
        for number in 11 12 13; do
            pcs resource create a$number ocf:mainstay:Address ip=192.0.2.$number nic=eth1 cidr_netmask=24 --disabled
            pcs constraint colocation add a$number with web
            pcs resource enable a$number --wait=60
        done
        pcs resource disable a11 --wait=60
        ip -brief address show eth1""")
    expect("192.0.2.11/" not in addresses, "the stopped address has stayed")
    expect_text("192.0.2.12/", addresses)
    expect_text("192.0.2.13/", addresses)


def ipv6_address_starts() -> None:
    route = lab.run(HOME, """
        sysctl -qw net.ipv6.conf.eth0.disable_ipv6=0
        ip address add fd77::2/64 dev eth0 nodad
        pcs resource create six ocf:mainstay:Address ip=fd77::100 --group web --wait=60
        ip address show eth0 | grep fd77::100/
        ip -6 route get fd77::101""")
    expect_text("src fd77::2 ", route)


def link_is_added() -> None:
    lab.run("n1", "mainstay cluster link add n1=10.78.0.1 n2=10.78.0.2 n3=10.78.0.3")


def link_is_deleted() -> None:
    lab.run("n1", "mainstay cluster link delete 1")


def node_is_added() -> None:
    lab.run(SPARE, f"install -D {AGENT} /usr/lib/ocf/resource.d/lab/Noted")
    packaged.invite(lab, [SPARE])
    lab.run("n1", f"mainstay cluster node add {SPARE} --start --wait")
    _wait_for_nodes(*HOSTS, SPARE)
    lab.run("n1", f"mainstay cluster node remove {SPARE}")


def carrier_is_away_on_one_of_two_nodes() -> None:
    lab.run("n1", "mainstay cluster node remove n3")
    _wait_for_nodes("n1", HOME)
    _drop_carrier("n1")
    _drop_carrier(HOME)


def manager_stops_on_one_of_two_nodes() -> None:
    _create_primary("database", "n1")
    lab.run("n1", "systemctl stop pacemaker")
    lab.until(HOME, "grep promoted /run/noted-database")
    lab.run(HOME, "pcs node attribute n2 changed=alone")
    lab.run("n1", "systemctl start pacemaker")
    expect_text("alone", lab.run("n1", "crm_attribute --node n2 --name changed --query"))


ALL = [
    needrestart_runs, manager_crashes, carrier_is_away, address_is_away, standby_with_200_slow_stops,
    processes_are_lacking, primary_is_reloaded, node_is_fenced_once, journal_and_dbus_stall,
    one_of_several_addresses_stops, ipv6_address_starts, link_is_added, link_is_deleted, node_is_added,
    carrier_is_away_on_one_of_two_nodes, manager_stops_on_one_of_two_nodes,
]
CUTTING_THE_CLIENT = [carrier_is_away, address_is_away, carrier_is_away_on_one_of_two_nodes]
