#!/usr/bin/env python3
"""Lets a cluster write each kind of stored file, and copies the files to tests/Stored. LAB_DIR names the lab."""
import shutil
import subprocess
import tempfile
from pathlib import Path

from labkit import ROOT, Hardware, Lab, expect, packaged, scenario, status

STATE = "/var/lib/mainstay"
DATABASE_SCRIPT = ROOT / "lab" / "labkit" / "database.sh"

lab = Lab()


def set_up(package: Path) -> None:
    packaged.install(lab, lab.hosts, package)

    # The small recording of n2 soon needs a further segment.
    lab.run("n2", """
        sed -i '/^ExecStart=/s/$/ --recording 1/' /lib/systemd/system/mainstay-manager.service
        systemctl daemon-reload""")
    packaged.invite(lab, ["n2", "n3"])
    lab.run("n1", "mainstay cluster setup stored n1 n2 n3 --enable --start --wait=300 --without-watchdog")


def fork_history() -> None:
    """n1 stores a change alone, and the others go on without it."""
    lab.run("n1", "mainstay property set stonith-enabled=false --force")
    lab.run_on(["n2", "n3"], "systemctl stop mainstay-manager")
    lab.run("n1", "mainstay resource create dropped ocf:pacemaker:Dummy --disabled; systemctl stop mainstay-manager")
    lab.run_on(["n2", "n3"], "systemctl start mainstay-manager")
    status.await_online(lab, ["n2", "n3"])
    lab.run("n2", "mainstay stonith create fence fence_lab; mainstay resource create a ocf:pacemaker:Dummy --group g")
    lab.run("n1", "systemctl start mainstay-manager")
    lab.until("n1", f"test -e {STATE}/cib/forks.json", limit=60)
    status.await_online(lab, lab.hosts)
    lab.run("n1", "mainstay property set stonith-enabled=true")


def configure() -> None:
    lab.run_on(lab.hosts, f"{DATABASE_SCRIPT} postgresql install")
    lab.run("n3", f"{DATABASE_SCRIPT} postgresql fill")
    lab.run("n1", f"""
        mainstay constraint location fence avoids n2
        mainstay database create shop --from n3 --address {lab.address(100)} --yes
        mainstay stonith watchdog trust n1
        mainstay api token create ci viewer
        mainstay api role set group:haclient operator""")
    lab.until("n1", "mainstay database status | grep 'failover to n1 or n2 is possible'")


def sync_service() -> None:
    """The service is disabled afterwards, so that it plays no part in the failures."""
    lab.run_on(lab.hosts, """
        echo COLOUR=red >/etc/site.env
        printf '[Service]\\nEnvironmentFile=/etc/site.env\\nExecStart=/bin/sleep infinity\\n' \\
            >/etc/systemd/system/site.service
        systemctl daemon-reload""")
    lab.run("n2", """
        systemctl start site
        mainstay protect site --yes
        echo COLOUR=green >/etc/site.env
        mainstay sync site --from n2 --yes
        mainstay resource disable site --wait""")


def begin_segment_on_n2() -> None:
    lab.run("n2", f"""
        before=$(ls {STATE}/flight)
        while [ "$(ls {STATE}/flight)" = "$before" ]; do
            attrd_updater --private --name filler --update "$(head -c 3000 /dev/urandom | base64 -w 0)"
        done""", limit=120)


def lose_primary() -> None:
    """n3 does not rejoin, so the database's record keeps its doubt about that copy."""
    lab.power_off("n3")
    lab.until("n1", "mainstay database status | grep 'shop runs on n[12]'")
    lab.until("n1", "mainstay database status | grep 'n[12] *standby *replicating'")
    lab.run("n1", "mainstay database reload shop")
    lab.until("n1", f"grep served {STATE}/cib/records.json")
    status.await_idle(lab)


def ban_address() -> None:
    """An address cannot start on n1, because its network is away."""
    lab.run("n1", """
        ip link add spare type veth peer name spare-peer
        mainstay resource create spare ocf:mainstay:Address ip=192.0.2.1 cidr_netmask=24 nic=spare \\
            op start timeout=5s --disabled
        mainstay constraint location spare avoids n2 n3
        mainstay resource enable spare""")
    lab.until("n1", "grep spare /run/mainstay/agents/address-bans.json", limit=60)
    status.await_idle(lab)


def stop() -> None:
    """The primary stops last, so that no further election begins."""
    primary, = status.holders_of(lab, lab.address(100))
    standby, = {"n1", "n2"} - {primary}
    lab.run(standby, "systemctl stop mainstay-manager")
    lab.run(primary, "systemctl stop mainstay-manager")


def copy(path: str, folder: Path) -> None:
    folder.mkdir(parents=True, exist_ok=True)
    source = lab.path_in("n1", path)
    if source.is_dir():
        shutil.copytree(source, folder / source.name)
    else:
        shutil.copy(source, folder)


def newest_segment(host: str) -> Path:
    return max(lab.path_in(host, f"{STATE}/flight").glob("*.flight"))


def keep_from_whole_cluster(folder: Path, release: str) -> None:
    lab.run("n1", f"mainstay backup create /var/tmp/cluster.backup <<<sample-of-release-{release}")
    copy("/var/tmp/cluster.backup", folder)
    (folder / "export.crm").write_text(lab.run("n1", "mainstay export"))

    # The fork and the failed address are findings, so this command fails.
    lab.run("n1", "mainstay health check-devices", check=False)
    for name in ["health.json", "device-checks.json", "parameters.json", "agents/address-bans.json"]:
        copy(f"/run/mainstay/{name}", folder / "run")


def keep_from_stopped_cluster(folder: Path) -> None:
    copy("/etc/corosync/corosync.conf", folder)
    for name in ["access", "audit.log"]:
        copy(f"/var/lib/pcsd/{name}", folder / "agent")
    for name in ["cib", "databases/shop.json", "databases/shop.seal", "fence-times.json", "incidents/entries.v1",
                 "promises.json", "ring/ringid_1", "watchdog/evidence.json",
                 f"flight/{newest_segment('n1').name}"]:
        copy(f"{STATE}/{name}", (folder / "node1" / name).parent)
    copy("/var/lib/postgresql/15/main/mainstay.seal", folder / "node1/databases")
    for name in ["state.json", "revision", "contents"]:
        copy(f"{STATE}/files/of-site/{name}", folder / "node1/files/of-site")
    shutil.copy(newest_segment("n2"), folder / "checkpoint.flight")


def main() -> None:
    parser = scenario.make_parser(__doc__)
    scenario.add_package_argument(parser)
    arguments = parser.parse_args()
    package = scenario.find_package(arguments.package)
    release = subprocess.check_output(["dpkg-deb", "--field", package, "Version"], text=True).strip()
    target = ROOT / "tests" / "Stored" / release
    expect(not target.exists(), f"{target} exists; remove it first, unless that version is released")

    with scenario.running(lab, Hardware(), arguments.keep), tempfile.TemporaryDirectory() as temporary:
        folder = Path(temporary, release)
        set_up(package)
        fork_history()
        configure()
        sync_service()
        ban_address()
        keep_from_whole_cluster(folder, release)
        begin_segment_on_n2()
        lose_primary()
        stop()
        keep_from_stopped_cluster(folder)
        shutil.copytree(folder, target)
    print(f"The samples are in {target}. Add them to the tests that tests/Stored/README.md names.")


if __name__ == "__main__":
    scenario.run(main)
