"""The hosts of a lab (lab/README.md), and the two cluster stacks on them."""
import os
import secrets
import statistics
import subprocess
import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
DEFAULT_PROGRAMS = ROOT / "artifacts" / "bin"
DEFAULT_TOKEN_MS = 3000


class LabError(Exception):
    """A command has failed, or a wait has passed its limit."""


def wait_for(what: str, is_done: Callable[[], bool], limit: float = 120, pause: float = 0.1) -> None:
    deadline = time.monotonic() + limit
    while not is_done():
        if time.monotonic() > deadline:
            raise LabError(f"waited {limit:g} s for {what}")
        time.sleep(pause)


def absolute(path: str) -> Path:
    return Path(path).resolve()


def spread(values: Sequence[float], digits: int = 3) -> str:
    """The median, with the smallest and the largest value."""
    return f"{statistics.median(values):.{digits}f} ({min(values):.{digits}f} to {max(values):.{digits}f})"


@dataclass(frozen=True)
class Event:
    """A line of the lab's log of power and fencing."""
    time: float
    text: str


class Lab:
    """A lab that exists for the length of a `with` block."""

    def __init__(self, folder: Path, size: int, boot_delay: int = 3, transport: str = "udpu") -> None:
        self.folder = folder
        self.names = [f"n{number}" for number in range(1, size + 1)]
        self._boot_delay = boot_delay
        self._transport = transport

    def __enter__(self) -> "Lab":
        self.command("up", len(self.names), "--boot-delay", self._boot_delay)
        return self

    def __exit__(self, *_: object) -> None:
        if not os.environ.get("KEEP"):
            self.command("down", check=False)

    def command(self, *words: object, check: bool = True) -> str:
        return self._run([str(ROOT / "lab" / "lab"), *map(str, words)], check)

    def run(self, host: str, script: str, check: bool = True) -> str:
        """Runs a Bash script in one host, without the time that the lab tool needs to start."""
        return self._run(["sh", str(self.folder / "exec"), host, "bash", "-c", script], check)

    def start(self, host: str, *words: object) -> "subprocess.Popen[str]":
        """Starts a program in a host or in the switch, with a pipe from its output."""
        command = [str(ROOT / "lab" / "lab"), "exec", host, *map(str, words)]
        return subprocess.Popen(
            command, env=self._environment(), text=True, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE)

    def events(self) -> list[Event]:
        lines = (line.partition(" ") for line in self.command("events").splitlines())
        return [Event(float(stamp), text) for stamp, _, text in lines]

    def log(self, host: str, daemon: str) -> list[str]:
        """The log of Mainstay's `ring` or `manager`."""
        return self.run(host, f"cat /var/log/mainstay/{daemon}.log").splitlines()

    def daemon_memory_mib(self, host: str) -> float:
        """The proportional set size of all cluster daemons of a host."""
        script = "for pid in $(pgrep '^(corosync|pacemaker|mainstay-)'); do grep ^Pss: /proc/$pid/smaps_rollup; done"
        return sum(int(line.split()[1]) for line in self.run(host, script).splitlines()) / 1024

    def processor_seconds(self) -> dict[str, float]:
        """The processor time of Mainstay's daemons, and of the agents that have ended, summed over all hosts."""
        seconds = {"rings": 0.0, "managers": 0.0, "agents": 0.0}
        tick = os.sysconf("SC_CLK_TCK")
        script = "for pid in $(pgrep '^mainstay-(ring|manage)'); do cat /proc/$pid/stat; done"
        for host in self.names:
            for line in self.run(host, script).splitlines():
                fields = line.split()
                user, system, children_user, children_system = (int(field) / tick for field in fields[13:17])
                seconds["rings" if "ring" in fields[1] else "managers"] += user + system
                seconds["agents"] += children_user + children_system
        return seconds

    def start_mainstay(self, programs: Path, token_ms: int = DEFAULT_TOKEN_MS) -> None:
        installer = ROOT / "eng" / "lab" / "install-host.sh"
        self.command("exec", "all", "sh", installer, programs, token_ms, len(self.names))
        if self._transport == "knet":
            self._switch_to_knet()
        self.command("exec", "all", "/etc/lab/boot", "start")
        self.await_all_online()

    def start_pacemaker(self, token_ms: int = DEFAULT_TOKEN_MS) -> None:
        self.command("corosync", "--transport", self._transport, "--token", token_ms, "--quick", check=False)
        self.await_all_online()

    def await_all_online(self) -> None:
        def are_online() -> bool:
            status = self.run("n1", "crm_mon --output-as=xml", check=False)
            return status.count('online="true"') == len(self.names)

        wait_for("all nodes to be online", are_online, limit=300, pause=0.3)

    def await_rest(self, limit: int = 300) -> None:
        self.run("n1", f"crm_resource --wait -T {limit}")

    def _switch_to_knet(self) -> None:
        """Gives the hosts the transport and the encryption that `cluster setup` chooses."""
        key = secrets.token_hex(128)
        totem = r"transport: knet\n    crypto_cipher: aes256\n    crypto_hash: sha256"
        for host in self.names:
            self.run(host, f"sed -i 's/transport: udpu/{totem}/' /etc/corosync/corosync.conf")
            self.run(host, f"umask 077; printf {key} >/etc/corosync/authkey")

    def _environment(self) -> dict[str, str]:
        return {**os.environ, "LAB_DIR": str(self.folder)}

    def _run(self, command: list[str], check: bool) -> str:
        result = subprocess.run(
            command, env=self._environment(), text=True, capture_output=True, stdin=subprocess.DEVNULL, timeout=900)
        if check and result.returncode != 0:
            raise LabError(f"{' '.join(command)[:200]}: {(result.stderr or result.stdout).strip()}")
        return result.stdout
