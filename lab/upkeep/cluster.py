"""Three hosts with a web server behind an address, and the ways to watch them."""
import json
import re
import shlex
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Callable

from chaos.hosts import LAB_DIR, lab, shell
from foresight.cluster import AWAIT_BOOT, CaseFailure, must

HOSTS = ["n1", "n2", "n3"]
ADDRESS = "10.77.0.100"
ROLLING = "mainstay cluster rolling"
WAIT_SECONDS = 240
COMMAND_SECONDS = 900


def expect(condition: bool, problem: str) -> None:
    if not condition:
        raise CaseFailure(problem)


def expect_text(part: str, text: str) -> None:
    expect(part in text, f"'{part}' is missing in:\n{text}")


def wait_until(condition: Callable[[], bool], description: str) -> None:
    deadline = time.monotonic() + WAIT_SECONDS
    while not condition():
        expect(time.monotonic() < deadline, f"this did not happen within {WAIT_SECONDS} s: {description}")
        time.sleep(1)


def wait_for(host: str, script: str) -> None:
    wait_until(lambda: shell(host, script).succeeded, f"{host}: {script}")


class Command:
    """A command that runs in the background, as in the terminal of an administrator."""

    _terminals = ThreadPoolExecutor(8)

    def __init__(self, host: str, line: str) -> None:
        self._host = host
        self._line = line
        self._pid_file = LAB_DIR / f"command-{time.monotonic_ns()}.pid"
        script = f"(echo $BASHPID >{self._pid_file}; exec env --default-signal=INT {line}) 2>&1; echo \"[exit $?]\""
        self._result = self._terminals.submit(shell, host, script, COMMAND_SECONDS)

    def has_ended(self) -> bool:
        return self._result.done()

    def signal(self, name: str) -> None:
        must(self._host, f"kill -{name} $(cat {self._pid_file})")

    def output(self) -> str:
        result = self._result.result()
        print(f"{self._host}# {self._line}\n{result.output}{result.errors}", end="", flush=True)
        return result.output

    def expect(self, code: int, part: str = "") -> str:
        output = self.output()
        expect_text(f"[exit {code}]", output)
        expect_text(part, output)
        return output


def set_up(package: Path) -> None:
    with ThreadPoolExecutor() as pool:
        list(pool.map(lambda host: install(host, package), HOSTS))
    must("n1", f"""
        until pcs host auth n1 n2 n3 -u hacluster -p routines; do sleep 2; done
        pcs cluster setup routines n1 n2 n3 totem token=10000 --start --wait=300
        pcs stonith create power fence_lab
        pcs resource defaults update resource-stickiness=100
        pcs resource create vip IPaddr2 ip={ADDRESS} --group web
        pcs resource create www nginx op monitor interval=10 --group web
        pcs resource move web n2 --wait=120 || crm_resource --locate -r www | grep n2
        pcs resource clear web""")
    expect_whole(HOSTS)


def install(host: str, package: Path) -> None:
    must(host, f"""{AWAIT_BOOT}
        rm -f /usr/sbin/policy-rc.d /var/lib/man-db/auto-update /etc/corosync/corosync.conf
        rm -rf /etc/corosync/qnetd/nssdb
        dpkg --force-depends --remove pacemaker pacemaker-cli-utils corosync corosync-qdevice pcs crmsh
        dpkg --force-unsafe-io --install {shlex.quote(str(package))}
        echo hacluster:routines | chpasswd
        mkdir -p /etc/lab
        printf '#!/bin/sh\\nsystemctl start --no-block mainstay-node\\n' >/etc/lab/boot
        chmod +x /etc/lab/boot
        systemctl enable --now mainstay-node""")


def make_n3_the_arbiter() -> None:
    must("n1", "pcs cluster node remove n3")
    must("n3", "pcs qdevice setup model net --start")
    must("n1", "pcs quorum device add model net host=n3 algorithm=ffsplit")
    expect_whole(["n1", "n2"])


def state_on(host: str) -> str:
    result = shell(host, f"{ROLLING} status --output-format json")
    return str(json.loads(result.output)["state"]) if result.succeeded else result.errors


def wait_for_state(host: str, state: str) -> None:
    wait_until(lambda: state_on(host) == state, f"{host} shows the work as {state}")


def wait_for_agent(host: str) -> None:
    wait_for(host, "systemctl is-active mainstay-node")


def boot_of(host: str) -> str:
    return must(host, "cut -d' ' -f22 /proc/1/stat")


def web_hosts() -> list[str]:
    return [host for host in HOSTS if f"{ADDRESS}/" in shell(host, "ip address").output]


def fencing_events() -> list[str]:
    lines = lab("events").output.splitlines()
    return [line for line in lines if re.search("fence (reboot|off)|watchdog resets|sysrq", line)]


def expect_whole(nodes: list[str]) -> None:
    """All votes are present, the service runs once, and the work has left nothing behind."""
    wait_for("n1", f"crm_mon -1 | grep -F 'Online: [ {' '.join(nodes)} ]'")
    wait_for("n1", "corosync-quorumtool -s | grep 'Total votes: *3'")
    wait_for("sw", f"curl --noproxy '*' -sfm 2 -o /dev/null {ADDRESS}")
    expect(len(web_hosts()) == 1, f"the address is on {web_hosts()}")
    constraints = must("n1", "cibadmin -Q -o constraints")
    expect("rsc_location" not in constraints, f"a constraint has stayed:\n{constraints}")
