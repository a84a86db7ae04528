"""The lab of one run: n1 and n2 are the cluster, and n3 holds the fence devices."""
import os
import shutil
import subprocess
from pathlib import Path

from catalog import PACKAGES, SUBJECTS
from labkit import Lab, manual

HERE = Path(__file__).resolve().parent
NODES = ["n1", "n2"]
DEVICES = "n3"

# Agents inherit the environment of the cluster's daemons, so nothing of the caller's may reach these.
CLEAN_ENVIRONMENT = {"PATH": "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"}


def control_devices(lab: Lab, *words: object) -> None:
    lab.command("exec", DEVICES, HERE / "devices.sh", *words)


def equip(lab: Lab, work: Path, unpacked: Path) -> None:
    """Gives the nodes their services and recorders, and starts the fence devices."""
    key = work / "ssh-key"
    if not key.exists():
        subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key], check=True)
    agents = [subject.agent for subject in SUBJECTS]
    lab.command("exec", ",".join(NODES), HERE / "prepare.sh", unpacked, key, *agents)
    control_devices(lab, "prepare", unpacked, key)
    control_devices(lab, "start")


def start_stack(lab: Lab, stack: str, programs: Path) -> None:
    conf = manual.RingConf(len(NODES), token_ms=15000)
    if stack == "pacemaker":
        manual.install_pacemaker(lab, conf)
    else:
        manual.write_conf(lab, conf)
        manual.install_programs(lab, NODES, programs)
    manual.start_cluster(lab, NODES)

    # A fenced node does not start the cluster again, so that every device meets the same situation.
    lab.run_on(NODES, "rm /etc/lab/boot")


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
