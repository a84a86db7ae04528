#!/usr/bin/python3
"""Types a tutorial of docs/tutorials on vmlab's hosts, and compares the output with what the page shows.

The commands are those of the page's `console` blocks. A command follows a prompt such as `node1# ` or `each# `, and may
continue with a backslash or a here-document. The lines below it are its output, where `...` stands for any lines.
The section "What the lab substitutes" below lists every difference between the page and the run.
"""
import argparse
import os
import re
import shlex
import shutil
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

LAB = Path(__file__).resolve().parent

# ---------------------------------------------------------------------------------------------------------------------
# What the lab substitutes

# Hosts: vmlab's hosts get the names of the page. The prompt `each# ` stands for the two nodes.
HOSTS = {"node1": "n1", "node2": "n2", "client": "n3"}
NODES = ["node1", "node2"]

# Packages: the image has them already. In place of `apt-get install`, the lab starts the services that Debian starts.
IMAGE_PACKAGES = (LAB / "fixtures/volume/packages.txt").read_text().split()
SERVICES_OF_PACKAGE = {
    "nfs-kernel-server": ["rpcbind", "nfs-server"],
    "nfs-common": ["rpcbind"],
    "apache2": ["apache2"],
    "mariadb-server": ["mariadb"],
    "samba": ["smbd"],
}

# The tutorials about shared storage need these instead, and no client.
STORAGE_PACKAGES = ["dlm-controld", "libstonithd26", "lvm2-lockd", "gfs2-utils", "sbd", "pacemaker-common"]

# Addresses, disks and the fence agent: the page's text and the lab's. The output is translated back.
NAMES = {
    "192.0.2.": "10.77.0.",
    "198.51.100.": "10.78.0.",
    "/dev/disk/by-id/scsi-SHARED": "/dev/vdc",
    "/dev/sdb": "/dev/vdb",
    "fence_ipmilan": "fence_lab",
}

# Regular expressions for commands, and their replacements.
COMMAND_CHANGES = [
    # The lab's power switch takes the place of the management boards.
    (r"(?s)(fence_lab) .*pcmk_host_list=node(\d)(.*)",
     r"\1 pcmk_host_map=node\2:n\2\3 op start timeout=300s op monitor interval=600s timeout=300s"),
    (r"(?s)fencing setup ipmi .*", "fencing setup fence_lab --map node1=n1,node2=n2 --yes"),
    # Emulated hosts need longer timeouts.
    (r"(cluster create .*)", r"\1 && mainstay cluster config update totem token=10000 >/dev/null"),
    (r"(cluster setup .*?) --", r"\1 totem token=20000 --"),
    (r"timeout=\d+s", "timeout=300s"),
    (r"(fence_sbd .*) --wait", r"\1 op start timeout=300s op monitor interval=600s timeout=300s --wait"),
]

# In the hosts, the resource agents advise a timeout of 300 s for each action, and 100 s more between two monitors.
SLOWER_AGENTS = r"""
cd /usr/lib/ocf/resource.d
sed -i -E '/<action /{s/timeout="[0-9]+s?"/timeout="300s"/; s/interval="([0-9]{2})s?"/interval="1\1s"/}' \
    heartbeat/Filesystem heartbeat/IPaddr2 heartbeat/apache heartbeat/exportfs \
    heartbeat/mysql heartbeat/nfsserver heartbeat/LVM-activate heartbeat/lvmlockd pacemaker/controld
"""

# A reader pastes the line that `host invite` has printed. So does the lab.
INVITATION = re.compile(r"mainstay host join \S+ invitation=.*")

# The hosts have no ssh. So the lab passes an invitation before this command, as the command advises in that case.
INTRODUCTION = re.compile(r"mainstay cluster create ")

# A reader repeats these commands until the cluster has reached the state that the page shows. So does the lab.
REPEATED = re.compile(r"mainstay (health|status|resource status|volume status|stonith history|constraint location)$")

# The host may be off before this command has returned.
POWER_CUT = re.compile(r"/proc/sysrq-trigger")

# Before the first of these commands, the cluster is complete. The health check must then give a good verdict.
TRIAL = re.compile(r"sysrq-trigger|node standby|volume switchover|stonith fence")
HEALTH_CHECK = "mainstay health"

# These parts of the output differ from run to run. Spaces and empty lines are not compared either.
VARIABLE_PARTS = [
    r"(?<=invitation=)\S+|(?<=sha256:)\S+",
    r"\d{4}-\d\d-\d\d[ T]\d\d:\d\d(:\d\d)?(\.\d+)?Z?",
    r"\w{3} \w{3} +\d+ \d\d:\d\d:\d\d \d{4}",
    r"\d\d:\d\d(:\d\d)?",
    r"\b\d+(\.\d+)? ?(ms|s|min)\b",
    r"(?<=[ug]id=)\d+|(?<=groups=)\d+",
]

# ---------------------------------------------------------------------------------------------------------------------

PROMPT = re.compile(r"(\w+)[#$] (.*)")
HERE_DOCUMENT = re.compile(r"<<-?\s*['\"]?(\w+)")
TERMINAL_CODE = re.compile(r"\x1b(\[[0-9;?]*[A-Za-z]|[=>])")
SPINNER = re.compile(r"[\u2800-\u28ff] ")
HOST_IS_OFF = 255


class Failure(Exception):
    """The tutorial cannot go on."""


@dataclass
class Step:
    """One command of a page, with the output that the page shows for it."""

    line: int
    prompt: str
    command: str
    shown: list[str]

    @property
    def hosts(self) -> list[str]:
        """The hosts on which the command is typed."""
        return NODES if self.prompt == "each" else [self.prompt]

    @property
    def is_complete(self) -> bool:
        """Whether the next line of the page is no longer a part of the command."""
        if document := HERE_DOCUMENT.search(self.command):
            return self.command.endswith("\n" + document[1])
        return not self.command.endswith("\\")


def read_steps(page: Path) -> list[Step]:
    """Returns the commands of a page in their order."""
    steps: list[Step] = []
    step = None
    is_in_block = False
    for number, line in enumerate(page.read_text().splitlines(), 1):
        if line.startswith("```"):
            is_in_block = line == "```console"
            step = None
        elif not is_in_block:
            continue
        elif step and not step.is_complete:
            step.command += "\n" + line
        elif (prompt := PROMPT.fullmatch(line)) and prompt[1] in [*HOSTS, "each"]:
            step = Step(number, prompt[1], prompt[2], [])
            steps.append(step)
        elif step and not prompt:
            step.shown.append(line)
        else:
            raise Failure(f"{page}:{number}: expected the prompt of a known host")
    if not steps:
        raise Failure(f"{page} has no commands")
    return steps


def with_health_check(steps: list[Step], ends_there: bool) -> list[Step]:
    """Returns the steps with a health check before the first trial of the cluster."""
    index = next(index for index, step in enumerate(steps) if TRIAL.search(step.command))
    check = Step(steps[index].line, "node1", HEALTH_CHECK, ["..."])
    return [*steps[:index], check, *([] if ends_there else steps[index:])]


def comparable(lines: list[str]) -> list[str]:
    """Returns the lines without the parts that are not compared."""
    result = []
    for line in lines:
        for pattern in VARIABLE_PARTS:
            line = re.sub(pattern, "*", line)
        if line.strip():
            result.append(" ".join(line.split()))
    return result


def matches(shown: list[str], output: str) -> bool:
    """Returns whether the output is what the page shows."""
    pattern = "".join(r"(?:.*\n)*" if line == "..." else re.escape(line) + "\n" for line in comparable(shown))
    text = "".join(line + "\n" for line in comparable(output.splitlines()))
    return re.fullmatch(pattern, text) is not None


def for_lab(command: str) -> str:
    """Returns the command that the lab types for a command of the page."""
    if command.startswith("apt-get install "):
        packages = [word for word in command.split()[2:] if not word.startswith(("-", "."))]
        services = [service for package in packages for service in SERVICES_OF_PACKAGE.get(package, [])]
        return shlex.join(["systemctl", "enable", "--now", *services]) if services else "true"
    for on_page, in_lab in NAMES.items():
        command = command.replace(on_page, in_lab)
    for pattern, replacement in COMMAND_CHANGES:
        command = re.sub(pattern, replacement, command)
    return command


def for_page(output: str) -> str:
    """Returns what remains of the output on a terminal, with the names of the page."""
    lines = [line.rstrip().rpartition("\r")[2] for line in TERMINAL_CODE.sub("", output).split("\n")]
    text = "".join(line + "\n" for line in lines if line and not SPINNER.match(line))
    for on_page, in_lab in NAMES.items():
        text = text.replace(in_lab, on_page)
    return text


def vmlab(*arguments: str) -> None:
    """Runs a command of vmlab that has to succeed."""
    if subprocess.run([LAB / "vmlab", *arguments], stdin=subprocess.DEVNULL).returncode != 0:
        raise Failure(f"vmlab {arguments[0]} failed")


def start_hosts(package: Path, steps: list[Step]) -> None:
    """Boots the hosts and gives them the names of the page."""
    installed = {word for step in steps if step.command.startswith("apt-get ") for word in step.command.split()}
    is_about_storage = not installed.isdisjoint(STORAGE_PACKAGES)
    hosts = {name: HOSTS[name] for name in NODES} if is_about_storage else HOSTS
    names = STORAGE_PACKAGES if is_about_storage else IMAGE_PACKAGES
    packages = [f"--package={name}" for name in [*names, package]]
    watchdog = "i6300esb" if "sbd" in installed else "none"
    vmlab("up", str(len(hosts)), "--links=2", "--disk=512", "--memory=1024", f"--watchdog={watchdog}", *packages)
    renames = "; ".join(rf"s/ {in_lab}$/ {name}/" for name, in_lab in HOSTS.items())
    for name, in_lab in hosts.items():
        script = f"hostname {name}; hostname >/etc/hostname; sed -i '{renames}' /etc/hosts; {SLOWER_AGENTS} sync"
        vmlab("exec", in_lab, "sh", "-ec", script)


def save_logs(folder: Path) -> None:
    """Copies the events of the lab and the console of each host."""
    lab_folder = Path(os.environ["LAB_DIR"])
    folder.mkdir(parents=True, exist_ok=True)
    for log in lab_folder.glob("controller.log"):
        shutil.copy(log, folder / "events")
    for log in lab_folder.glob("n*/console.log"):
        shutil.copy(log, folder / f"{log.parent.name}.log")


class Reader:
    """Follows a page as its reader would."""

    def __init__(self, limit: float) -> None:
        self.limit = limit
        self.invitation = ""

    def follow(self, step: Step) -> bool:
        """Types a step on its hosts, and returns whether each printed what the page shows."""
        print(f"{step.prompt}# {step.command}", flush=True)
        started = time.monotonic()
        with ThreadPoolExecutor() as pool:
            outputs = list(pool.map(lambda host: self.output_of(step, host), step.hosts))
        for output in dict.fromkeys(outputs):
            print(output, end="")
        is_as_shown = all(matches(step.shown, output) for output in outputs)
        if is_as_shown:
            print(f"ok   line {step.line} after {time.monotonic() - started:.0f} s", flush=True)
        else:
            print(f"FAIL line {step.line}: the page shows:", *step.shown, sep="\n    ", flush=True)
        return is_as_shown

    def output_of(self, step: Step, host: str) -> str:
        """Types a step on one host. Raises Failure if the command fails."""
        command = self.invitation if INVITATION.fullmatch(step.command) else for_lab(step.command)
        if INTRODUCTION.match(command):
            self.output_of(Step(step.line, "node2", "mainstay host invite", []), "node2")
            self.type(host, self.invitation)
        deadline = time.monotonic() + self.limit
        code, output = self.type(host, command)
        while REPEATED.match(command) and time.monotonic() < deadline:
            if code == 0 and matches(step.shown, output):
                break
            time.sleep(10)
            code, output = self.type(host, command)
        if POWER_CUT.search(command) and code == HOST_IS_OFF:
            return ""
        if code != 0:
            raise Failure(f"line {step.line}: exit code {code} on {host}:\n{output}")
        if invitation := INVITATION.search(output):
            self.invitation = invitation[0]
        return output

    def type(self, host: str, command: str) -> tuple[int, str]:
        """Runs a command on a terminal of the host, because many programs print something else into a pipe."""
        environment = ["env", "SHELL=/bin/bash", "TERM=xterm", "PAGER=cat", "NO_COLOR=1"]
        terminal = ["script", "--quiet", "--return", "--command", f"stty cols 132 rows 50; {command}", "/dev/null"]
        try:
            result = subprocess.run([LAB / "vmlab", "exec", HOSTS[host], *environment, *terminal],
                                    stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                                    timeout=self.limit)
        except subprocess.TimeoutExpired as error:
            raise Failure(f"'{command}' did not end on {host} within {self.limit:.0f} s") from error
        return result.returncode, for_page(result.stdout.decode(errors="replace"))


def run(options: argparse.Namespace) -> int:
    """Types the page on fresh hosts, and returns the number of commands with another output."""
    steps = with_health_check(read_steps(options.page), options.until_health)
    reader = Reader(options.limit)
    vmlab("down")
    try:
        start_hosts(options.package, steps)
        differences = sum(not reader.follow(step) for step in steps)
    finally:
        if options.logs:
            save_logs(options.logs)
        if not options.keep:
            vmlab("down")
    print(f"{len(steps) - differences} of {len(steps)} commands printed what {options.page.name} shows")
    return differences


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("page", type=Path, help="the tutorial, such as docs/tutorials/volume.md")
    parser.add_argument("--package", type=Path, required=True, help="Mainstay's Debian package")
    parser.add_argument("--limit", type=float, default=900, help="seconds that one command may take (900)")
    parser.add_argument("--logs", type=Path, help="folder that gets the hosts' console logs at the end")
    parser.add_argument("--until-health", action="store_true", help="end after the health check of the new cluster")
    parser.add_argument("--keep", action="store_true", help="leave the hosts running at the end")
    options = parser.parse_args()
    os.environ.setdefault("LAB_DIR", "/srv/vmlab-tutorial")
    try:
        return 1 if run(options) else 0
    except Failure as failure:
        print(f"FAIL {failure}")
        return 1


if __name__ == "__main__":
    sys.exit(main())
