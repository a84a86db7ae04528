"""The lab of one run: n1 and n2 are the cluster, and n3 holds the fence devices."""
import os
import shlex
import shutil
import subprocess
from pathlib import Path

from catalog import PACKAGES, SUBJECTS

HERE = Path(__file__).resolve().parent
REPOSITORY = HERE.parent.parent
NODES = ["n1", "n2"]
DEVICES = "n3"

# Agents inherit the environment of the cluster's daemons, so nothing of the caller's may reach these.
CLEAN_ENVIRONMENT = {"PATH": "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"}


class Hosts:
    def __init__(self, work: Path, stack: str) -> None:
        self.work = work
        self.directory = work / f"lab-{stack}"

    def lab(self, *arguments: str, check: bool = True, text: str = "") -> subprocess.CompletedProcess[str]:
        result = subprocess.run([str(HERE.parent / "lab"), *arguments], input=text, text=True, capture_output=True,
                                env={**CLEAN_ENVIRONMENT, "LAB_DIR": str(self.directory)}, timeout=600)
        if check and result.returncode != 0:
            raise RuntimeError(f"lab {shlex.join(arguments)} failed: {result.stdout[-1000:]}{result.stderr}")
        return result

    def shell(self, node: str, script: str, check: bool = True, text: str = "") -> subprocess.CompletedProcess[str]:
        return self.lab("exec", node, "sh", "-ec", script, check=check, text=text)

    def calls_directory(self, node: str) -> Path:
        """The recorder's files. They can be read here even while the host is off."""
        return self.directory / node / "cow/var/log/agent-calls"

    def power_events(self) -> list[str]:
        events = [line.partition(" ")[2] for line in self.lab("events").stdout.splitlines()]
        return [event for event in events if event.startswith("power")]

    def devices(self, *arguments: str) -> None:
        self.lab("exec", DEVICES, str(HERE / "devices.sh"), *arguments)

    def up(self) -> None:
        unpacked = str(unpack_packages(self.work))
        key = self.work / "ssh-key"
        if not key.exists():
            subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key], check=True)
        self.lab("up", "3")
        agents = [subject.agent for subject in SUBJECTS]
        self.lab("exec", ",".join(NODES), str(HERE / "prepare.sh"), unpacked, str(key), *agents)
        self.devices("prepare", unpacked, str(key))
        self.devices("start")

    def down(self) -> None:
        self.lab("down")

    def start_pacemaker(self) -> None:
        self.configure_ring()
        self.lab("exec", ",".join(NODES), "/usr/local/sbin/lab-ha", "start")

    def start_mainstay(self, programs: Path) -> None:
        self.configure_ring()
        tools = (REPOSITORY / "src/Mainstay.Cli/native-tools.txt").read_text().split()
        folder = shlex.quote(str(programs))
        self.shell(",".join(NODES), f"""
            for tool in mainstay {' '.join(tools)}; do ln -sf {folder}/mainstay /usr/sbin/$tool; done
            mkdir -p /run/mainstay /var/lib/mainstay /var/log/mainstay
            setsid {folder}/mainstay-ring --foreground </dev/null >/var/log/mainstay/ring.log 2>&1 &
            setsid {folder}/mainstay-manager --foreground </dev/null >/var/log/mainstay/manager.log 2>&1 &
            """)

    def configure_ring(self) -> None:
        # A fenced node does not start the cluster again, so that every device meets the same situation.
        self.lab("corosync", str(len(NODES)), "--token", "15000", "--quick", "--no-start", "--no-boot")


def unpack_packages(work: Path) -> Path:
    """Downloads the packages that the machine lacks, and unpacks them once into a folder with a merged /usr."""
    unpacked = work / "unpacked"
    if unpacked.exists():
        return unpacked
    archives = work / "archives"
    (archives / "partial").mkdir(parents=True, exist_ok=True)
    subprocess.run(["apt-get", "install", "-qq", "--download-only", "--no-install-recommends", "--no-upgrade",
                    "-o", f"Dir::Cache::archives={archives}", *PACKAGES], check=True)
    partial = work / "unpacking"
    for name in ["etc", "usr"]:
        (partial / name).mkdir(parents=True, exist_ok=True)
    for archive in archives.glob("*.deb"):
        subprocess.run(["dpkg", "--extract", archive, partial], check=True)
    for name in ["bin", "sbin", "lib"]:
        if (partial / name).exists():
            subprocess.run(["cp", "-a", "--no-clobber", partial / name, partial / "usr"], check=True)
            shutil.rmtree(partial / name)
    os.rename(partial, unpacked)
    return unpacked
