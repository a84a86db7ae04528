"""The cases for `cluster add` and `cluster replace`. They need four hosts, and the package sudo."""
import os
import shlex

from labkit import Lab, expect, expect_text

from . import agents
from .terminal import answered, interrupted, refused, typed, unchanging

PASSWORD = "anns-password"
SUDO = os.environ.get("MAINSTAY_SUDO", "/opt/mainstay-lab/packages/sudo.deb")
SITE = "/etc/nginx/conf.d/shop.conf"
UNIT = "/lib/systemd/system/nginx.service"
UNCHANGED = "Nothing was changed"


def as_ann(command: str, dialogue: list[tuple[str, str]]) -> str:
    """Returns a command line that Ann types after sudo has accepted her password on n1."""
    return answered(f"SUDO_USER=ann {command}", dialogue)


def usual_sudo(lab: Lab) -> None:
    """Ann has a key for all hosts and sudo with a password. Root cannot log in, although the server asks for it."""
    lab.run_on(lab.hosts, f"""
        dpkg --install {shlex.quote(SUDO)}
        useradd --create-home --home-dir /var/ann --groups sudo ann
        echo ann:{PASSWORD} | chpasswd
        install -D -o ann -m 600 /etc/ssh/key /var/ann/.ssh/id_ed25519
        echo 'UserKnownHostsFile /dev/null' >/etc/ssh/ssh_config
        sed -i 's/^PasswordAuthentication no/PermitRootLogin no/' /etc/ssh/sshd_config
        kill -HUP "$(cat /run/sshd.pid)" """)
    create = "mainstay cluster create shop n1 n2"
    refused(lab, f"SUDO_USER=ann {create} --yes", "only on a terminal")
    questions = [("[y/N]", "y"), ("sudo on n2", "wrong"), ("sudo on n2", PASSWORD)]
    printed = typed(lab, as_ann(create, questions), "The cluster shop runs")
    expect("root@" not in printed, "ssh has asked for root's password")
    lab.run_on(["n1", "n2"], f"journalctl >/var/tmp/journal; ! grep -r {PASSWORD} /var/tmp/journal /var/lib/pcsd")


def first_service(lab: Lab) -> None:
    agents.start_devices(lab)
    boards = f"n1={agents.BOARDS['n1']},n2={agents.BOARDS['n2']}"
    lab.run("n1", f"mainstay fencing setup redfish {agents.LOGIN} ssl_insecure=1 --map {boards} --yes")
    lab.run_on(["n1", "n2"], f"echo 'server {{ listen 81; return 200 shop; }}' >{SITE}")
    lab.run("n1", "systemctl start nginx; mainstay protect nginx --address 10.77.0.100 --yes")
    lab.run("n1", "mainstay constraint location nginx prefers n2=10")


def serves(lab: Lab, host: str) -> None:
    """Cuts the power of a node that has the service, so its files and its fencing must work."""
    lab.run("n1", f"mainstay resource move nginx {host}")
    expect_text("shop", lab.run(host, "systemctl is-active nginx; curl -s http://10.77.0.100:81/"))
    lab.power_off(host)
    lab.until("n1", f"mainstay stonith history show {host} | grep successful")
    lab.until("n1", f"curl -s -m 2 http://10.77.0.100:81/ && crm_mon -1 | grep 'Online:.*{host}'")


def third_node(lab: Lab) -> None:
    add = "mainstay cluster add n3"
    refused(lab, "mainstay cluster node add n3", add)
    unchanging(lab, f"{add} --preview", "through ssh")
    lab.run("n3", f"mv {UNIT} /var/tmp")
    typed(lab, as_ann(add, [("[y/N]", "y"), ("sudo on n3", PASSWORD)]), "nginx-common", code=1)
    lab.run("n3", f"mv /var/tmp/nginx.service {UNIT}; systemctl daemon-reload; systemctl enable --now nginx")
    refused(lab, f"{add} --yes", "--map n3=ADDRESS")
    refused(lab, f"{add} --map n3={agents.BOARDS['n2']} --yes", "wrong host")
    process = "systemctl show -P MainPID nginx"
    before = lab.run_on(["n1", "n2"], process)
    add += f" --map n3={agents.BOARDS['n3']}"
    unchanging(lab, f"{add} --preview", "Set up fence-n3")
    interrupted(lab, f"{add} --yes", "Adding n3", "TERM")
    typed(lab, f"{add} --yes", "The fencing of n3 uses fence-n3")
    expect(lab.run_on(["n1", "n2"], process) == before, "the new node has interrupted the service")
    unchanging(lab, add, UNCHANGED)
    serves(lab, "n3")


def broken_node(lab: Lab) -> None:
    replace = "mainstay cluster replace n2 n4"
    refused(lab, "mainstay cluster replace n9 n4 --yes", "does not appear to exist")
    refused(lab, "mainstay cluster replace n2 n3 --yes", "is a node already")
    lab.run("n1", "mainstay cluster stop n2")
    lab.power_off("n2")
    questions = [("[y/N]", "y"), ("sudo on n4", PASSWORD), ("board of n4", agents.BOARDS["n4"]), ("[y/N]", "n")]
    typed(lab, as_ann(replace, questions), f"ip={agents.BOARDS['n4']}", code=1)
    replace += f" --map n4={agents.BOARDS['n4']} --yes"
    interrupted(lab, replace, "Configuring the cluster", "KILL")
    lab.until("n1", f"{replace} --preview")
    typed(lab, replace, "n4 has joined")
    typed(lab, "mainstay constraint", "prefers node 'n4'")
    expect("nodeid: 2" not in lab.run("n4", "cat /etc/corosync/corosync.conf"), "n4 has the id of the old host")
    unchanging(lab, replace, UNCHANGED)
    serves(lab, "n4")


def shared_device(lab: Lab) -> None:
    """The old host returns for a running node, and gets its plug from the hypervisor's list."""
    lab.run("n1", f"""
        mainstay stonith delete fence-n1 fence-n2 fence-n3 --force
        mainstay fencing setup vmware_rest ip={agents.DEVICE} {agents.LOGIN} ssl_insecure=1 --yes""")
    lab.cut("n2")
    lab.power_on("n2")
    lab.until("n2", "mainstay cluster destroy --force")
    lab.heal()
    lab.run("n1", lab.run("n2", "mainstay host invite").splitlines()[-1])
    typed(lab, "mainstay cluster replace n3 n2 --yes --drill", "n2 was fenced by 'fence-vmware-rest'")
    expect("n3:" not in lab.run("n1", "mainstay stonith config"), "the device still has the old node")


def half_added(lab: Lab) -> None:
    """A killed command has given the new corosync.conf only to this node. The cluster fences by watchdogs."""
    lab.run("n1", "mainstay fencing setup watchdog --yes; mainstay stonith delete fence-vmware-rest")
    before = lab.run("n2", "cat /etc/corosync/corosync.conf")
    lab.run("n1", "mainstay cluster node add n3")
    lab.run("n2", "cat >/etc/corosync/corosync.conf", stdin=before)
    lab.run("n3", "mv /etc/corosync/authkey /var/tmp; rm /etc/corosync/corosync.conf")
    refused(lab, "mainstay cluster add n3 --yes", "node rejoin")
    lab.run("n3", "mv /var/tmp/authkey /etc/corosync")
    expect_text("Health: ok", typed(lab, "mainstay cluster add n3 --yes", "The fencing of n3 uses watchdog"))
