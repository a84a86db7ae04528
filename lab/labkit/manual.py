"""Clusters with a hand-written corosync.conf: Mainstay's loose programs, or Corosync and Pacemaker.

They are for comparisons, in which both stacks need the same file. Their numeric addresses and their lack of systemd
can hide faults that a user would meet, so prefer the module `packaged`.
"""
import os
import subprocess
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from .hosts import HOST_SCRIPT, ROOT, Lab
from .status import await_online

PROGRAMS = Path(os.environ.get("MAINSTAY_PROGRAMS", ROOT / "artifacts" / "bin")).absolute()
DEFAULT_TOKEN_MS = 3000


@dataclass(frozen=True)
class RingConf:
    """The corosync.conf of `lab corosync`, for the first hosts of the lab."""

    nodes: int
    token_ms: int = DEFAULT_TOKEN_MS
    transport: str = "knet"
    is_encrypted: bool = False
    totem: Sequence[str] = ()

    def arguments(self) -> list[object]:
        words: list[object] = [self.nodes, "--transport", self.transport, "--token", self.token_ms]
        if self.is_encrypted:
            words.append("--crypto")
        for setting in self.totem:
            words += ["--totem", setting]
        return words


@dataclass(frozen=True)
class PlainConf:
    """The smallest corosync.conf: udpu without a key, a log file or the option two_node."""

    nodes: int
    token_ms: int = DEFAULT_TOKEN_MS


def build_programs() -> None:
    """Brings the native programs up to date, unless MAINSTAY_PROGRAMS names others."""
    if "MAINSTAY_PROGRAMS" not in os.environ:
        subprocess.run(["bash", ROOT / "eng" / "native.sh"], check=True, stdout=subprocess.DEVNULL)


def write_conf(lab: Lab, conf: RingConf) -> None:
    """Writes the file and its key. No daemon starts, now or at a boot."""
    lab.command("corosync", *conf.arguments(), "--no-start", "--no-boot")


def install_programs(lab: Lab, hosts: Sequence[str], programs: Path, conf: PlainConf | None = None) -> None:
    """Links Mainstay's programs and writes a boot script. Without `conf`, the hosts keep their corosync.conf."""
    numbers = [conf.token_ms, conf.nodes] if conf else []
    lab.command("exec", ",".join(hosts), HOST_SCRIPT, "install-programs", programs, *numbers)


def install_pacemaker(lab: Lab, conf: RingConf) -> None:
    """Writes the file, its key and a boot script. The first election waits 2 s instead of 20 s."""
    lab.command("corosync", *conf.arguments(), "--quick", "--no-start")


def start_daemons(lab: Lab, hosts: Sequence[str]) -> None:
    """Starts the installed stack on all these hosts at the same time."""
    lab.command("exec", ",".join(hosts), "/etc/lab/boot", "start")


def stop_daemons(lab: Lab, hosts: Sequence[str]) -> None:
    lab.command("exec", ",".join(hosts), "/etc/lab/boot", "stop")


def start_cluster(lab: Lab, nodes: Sequence[str]) -> None:
    """Starts the installed stack, and waits until its nodes are online."""
    start_daemons(lab, nodes)
    await_online(lab, nodes)


def start_pacemaker(lab: Lab, conf: RingConf) -> None:
    install_pacemaker(lab, conf)
    start_cluster(lab, lab.hosts[:conf.nodes])


def start_corosync(lab: Lab, conf: RingConf) -> None:
    """Starts Corosync without Pacemaker, and waits for its quorum."""
    lab.command("corosync", *conf.arguments(), "--only-corosync")
