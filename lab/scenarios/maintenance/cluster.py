"""Three hosts with a web server behind an address, and the ways to watch them."""
import json
import re
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from labkit import Lab, expect, expect_text, packaged, status, wait_for

HOSTS = ["n1", "n2", "n3"]
ADDRESS = "10.77.0.100"
ROLLING = "mainstay cluster rolling"
COMMAND_SECONDS = 900

lab = Lab()


class Command:
    """A command that runs in the background, as in the terminal of an administrator."""

    _terminals = ThreadPoolExecutor(8)

    def __init__(self, host: str, line: str) -> None:
        self._host = host
        self._line = line
        self._pid_file = lab.folder / f"command-{time.monotonic_ns()}.pid"
        script = f"(echo $BASHPID >{self._pid_file}; exec env --default-signal=INT {line}) 2>&1; echo \"[exit $?]\""
        self._result = self._terminals.submit(lab.try_run, host, script, COMMAND_SECONDS)

    def has_ended(self) -> bool:
        return self._result.done()

    def signal(self, name: str) -> None:
        lab.run(self._host, f"kill -{name} $(cat {self._pid_file})")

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
    install(HOSTS, package)
    packaged.authenticate(lab, HOSTS)
    packaged.set_up(lab, HOSTS, "totem token=10000", program="pcs")
    packaged.add_fence_device(lab)
    lab.run("n1", f"""
        pcs resource defaults update resource-stickiness=100
        pcs resource create vip IPaddr2 ip={ADDRESS} --group web
        pcs resource create www nginx op monitor interval=10 --group web
        pcs resource move web n2 --wait=120 || crm_resource --locate -r www | grep n2
        pcs resource clear web""")
    expect_whole(HOSTS)


def install(hosts: list[str], package: Path) -> None:
    """After a reboot only the node agent starts, so that each case decides when a node returns."""
    packaged.install(lab, hosts, package)
    lab.run_on(hosts, "systemctl enable --now mainstay-node")
    lab.run_on(hosts, "rm -f /etc/systemd/system/multi-user.target.wants/nginx.service")
    for host in hosts:
        lab.set_boot_script(host, "systemctl start --no-block mainstay-node")
        lab.until(host, "ss -ltn | grep -q :2224")


def make_n3_the_arbiter() -> None:
    lab.run("n1", "pcs cluster node remove n3")
    packaged.add_arbiter(lab, "n3")
    expect_whole(["n1", "n2"])


def state_on(host: str) -> str:
    result = lab.try_run(host, f"{ROLLING} status --output-format json")
    return str(json.loads(result.output)["state"]) if result.succeeded else result.errors


def wait_for_state(host: str, state: str) -> None:
    wait_for(f"{host} to show the work as {state}", lambda: state_on(host) == state, pause=1)


def wait_for_agent(host: str) -> None:
    lab.until(host, "systemctl is-active mainstay-node")


def boot_of(host: str) -> str:
    return lab.run(host, "cut -d' ' -f22 /proc/1/stat")


def web_hosts() -> list[str]:
    return status.holders_of(lab, ADDRESS)


def fencing_events() -> list[str]:
    return [str(event) for event in lab.events() if re.search("fence (reboot|off)|watchdog resets|sysrq", event.text)]


def expect_whole(nodes: list[str]) -> None:
    """All votes are present, the service runs once, and the work has left nothing behind."""
    lab.until("n1", f"crm_mon -1 | grep -F 'Online: [ {' '.join(nodes)} ]'")
    lab.until("n1", "corosync-quorumtool -s | grep 'Total votes: *3'")
    lab.until("sw", f"curl --noproxy '*' -sfm 2 -o /dev/null {ADDRESS}")
    expect(len(web_hosts()) == 1, f"the address is on {web_hosts()}")
    constraints = lab.run("n1", "cibadmin -Q -o constraints")
    expect("rsc_location" not in constraints, f"a constraint has stayed:\n{constraints}")
