#!/usr/bin/env python3
"""Two nodes lose the disk of Debian's sbd, first without a quorum device and then with one that has default timeouts.

They must survive the first loss. At the second, the arbiter's vote may take longer than the watchdog's timeout.
sbd must therefore distrust the quorum and reset them, or a node could outlive its fencing.
"""
import os
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from chaos.services.supplies import make_shared_disk  # noqa: E402
from labkit import Hardware, Lab, expect, expect_text, packaged, poll, scenario, wait_for  # noqa: E402

NODES = ("n1", "n2")
ARBITER = "n3"
DISK = "/dev/shared"
WATCHDOG_SECONDS = 15
LOSE_DISK = f"dd if=/dev/zero of={DISK} count=1 oflag=direct"


def build_cluster(lab: Lab, package: Path) -> None:
    packaged.install(lab, lab.hosts, package)
    packaged.invite(lab, lab.hosts[1:])
    disk = make_shared_disk(lab)
    # The lab's watchdog has a fixed timeout, so -T keeps sbd from setting one.
    lab.run_on(NODES, f"""
        mknod {DISK} b {os.major(disk)} {os.minor(disk)}
        dpkg --install /opt/mainstay-lab/packages/sbd.deb
        printf '%s\\n' SBD_DEVICE={DISK} SBD_OPTS=-T SBD_MOVE_TO_ROOT_CGROUP=no >>/etc/default/sbd
        systemctl enable sbd""")
    lab.run("n1", f"sbd -d {DISK} -1 {WATCHDOG_SECONDS} -4 {2 * WATCHDOG_SECONDS} create")
    packaged.set_up(lab, NODES)
    lab.run("n1", f"mainstay stonith create pill fence_sbd devices={DISK} power_timeout=50 --wait")
    for node in NODES:
        lab.until(node, "journalctl -u sbd | grep 'pcmk is healthy'")


def play(lab: Lab) -> None:
    boots = {node: lab.process_of(node) for node in NODES}

    def reset_nodes() -> list[str]:
        return [node for node in NODES if lab.process_of(node) != boots[node]]

    lab.run("n1", f"dd if={DISK} of=/var/tmp/header count=1 iflag=direct")
    lab.run("n1", LOSE_DISK)
    expect(not poll(reset_nodes, 3 * WATCHDOG_SECONDS), "a node was reset although its manager vouched for it")
    lab.run("n1", f"dd if=/var/tmp/header of={DISK} oflag=direct")
    for node in NODES:
        lab.until(node, "pgrep -f '^sbd: watcher: /dev.*slot'")

    packaged.add_arbiter(lab, ARBITER)
    expect_text("sbd-timeout-too-short", lab.try_run("n1", "mainstay health --output-format=json").text)
    expect(not poll(reset_nodes, 2 * WATCHDOG_SECONDS), "a node was reset although it had its disk")
    lab.run("n1", LOSE_DISK)
    wait_for("sbd to reset both nodes", lambda: len(reset_nodes()) == len(NODES), limit=2 * WATCHDOG_SECONDS)
    print("passed: sbd trusts the quorum only without the slow arbiter")


def main() -> None:
    parser = scenario.make_parser(__doc__)
    scenario.add_package_argument(parser)
    options = parser.parse_args()
    package = scenario.find_package(options.package)
    with scenario.running(Lab(), Hardware(watchdog_seconds=WATCHDOG_SECONDS), options.keep) as lab:
        build_cluster(lab, package)
        play(lab)


if __name__ == "__main__":
    scenario.run(main)
