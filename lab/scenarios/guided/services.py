"""The cases for `protect` and `unprotect`."""
from collections.abc import Iterator
from contextlib import contextmanager

from labkit import Lab, expect, expect_text, wait_for

from .clusters import UNCHANGED
from .terminal import DISK, attach_disk, interrupted, refused, typed, unchanging

ADDRESS = "10.77.0.100"
PROTECT = f"mainstay protect nginx --address {ADDRESS} --check http://{ADDRESS}/ --yes"
UNPROTECT = "mainstay unprotect nginx --yes"


def _process(lab: Lab, host: str, unit: str = "nginx") -> str:
    return lab.run(host, f"systemctl show -P MainPID {unit}").strip()


def _server(lab: Lab) -> str:
    return lab.try_run("sw", f"curl --noproxy '*' -sm 1 http://{ADDRESS}/").output.strip()


def _install_nginx(lab: Lab) -> None:
    lab.run_on(lab.hosts, "hostname >/var/www/html/index.html; systemctl enable --now nginx")


@contextmanager
def _without_restart(lab: Lab, host: str, unit: str = "nginx") -> Iterator[None]:
    before = _process(lab, host, unit)
    yield
    lab.run("n1", "crm_resource --wait")
    expect(before != "0" and _process(lab, host, unit) == before, f"{unit} was restarted on {host}")


def _crash_manager(lab: Lab, host: str) -> None:
    lab.run(host, f"kill -KILL {_process(lab, host, 'mainstay-manager')}")
    lab.until(host, "crm_resource --wait && crm_mon -1 | grep 'Online: . n1 n2 n3'")


def refusals(lab: Lab) -> None:
    _install_nginx(lab)
    with _without_restart(lab, "n1"):
        refused(lab, "mainstay protect ngnix --yes", "cannot load ngnix.service")
        refused(lab, "mainstay protect 'ng*' --yes", "cannot name")
        refused(lab, "mainstay protect pacemaker --yes", "every node needs mainstay-manager.service")
        refused(lab, "mainstay protect nginx --address 10.77.0.2 --yes", "address of a node")
        refused(lab, f"mainstay protect nginx --address {lab.address_of('sw')} --yes", "another machine")
        refused(lab, "mainstay protect nginx --address 10.77.0.255 --yes", "broadcast")
        refused(lab, "mainstay protect nginx --address 10.99.0.1 --yes", "could not start")
        refused(lab, PROTECT.replace("/ --yes", ":81/ --yes"), "runs on as before")
        expect(not _server(lab), "the address has stayed")
        lab.run("n3", "echo 'worker_procesess 2;' >>/etc/nginx/nginx.conf")
        refused(lab, PROTECT, "could not start on n3")
        lab.run("n3", "sed -i /procesess/d /etc/nginx/nginx.conf; mainstay node standby n1")
        refused(lab, PROTECT, "would not run the service on n1")
        lab.run("n3", "mainstay node unstandby n1")
        unchanging(lab, f"{PROTECT} --preview", "Stop nginx.service on n2 and n3")


def adoption(lab: Lab) -> None:
    with _without_restart(lab, "n3"):
        typed(lab, f"{PROTECT} --from n3", "nginx runs on n3")
        expect(_server(lab) == "n3", "n3 does not answer at the address")
        lab.run_on(lab.hosts, "[ $(systemctl is-enabled nginx) = disabled ]")
        expect_text("mainstay-manager", lab.run("n3", "systemctl show -P Before nginx"))
        unchanging(lab, PROTECT, UNCHANGED)
        refused(lab, "mainstay protect nginx --name second --yes", "manages nginx.service already")
        _crash_manager(lab, "n3")
        lab.run("n1", "mainstay resource refresh; crm_resource --wait")
        typed(lab, "mainstay health", "OK")


def hanging_server(lab: Lab) -> None:
    """The server is restarted twice, and then moves."""
    for _ in range(3):
        wait_for("n3 to answer", lambda: _server(lab) == "n3")
        lab.run("n1", "crm_resource --wait")
        before = _process(lab, "n3")
        lab.run("n3", "pkill -STOP -f '^nginx: worker'")
        wait_for("the hanging server to end", lambda: _process(lab, "n3") != before)
    wait_for("another node to answer", lambda: _server(lab) in ("n1", "n2"))
    typed(lab, "mainstay status; mainstay incidents", "no answer within 20 s")
    lab.run("n1", "mainstay resource cleanup; crm_resource --wait")


def power_cut(lab: Lab) -> None:
    victim = _server(lab)
    lab.power_off(victim)
    successor = wait_for("a failover", lambda: _server(lab))
    with _without_restart(lab, successor):
        lab.until(victim, "crm_mon -1 | grep 'Online: . n1 n2 n3' && mainstay pcsd status")


def release(lab: Lab) -> None:
    home = _server(lab)
    with _without_restart(lab, home):
        unchanging(lab, f"{UNPROTECT} --preview", f"Leave the service running on {home}")
        typed(lab, UNPROTECT, "outside the cluster")
        unchanging(lab, UNPROTECT, UNCHANGED)
        expect("nginx" not in lab.run("n1", "cibadmin -Q -o configuration"), "the configuration still names nginx")
        lab.run(home, "systemctl is-enabled nginx; [ -z \"$(systemctl show -P DropInPaths nginx)\" ]")
        _crash_manager(lab, home)
        lab.run(home, "mainstay cluster stop; mainstay cluster start --wait")
        refused(lab, PROTECT.replace("/ --yes", ":81/ --yes"), "runs on as before")
        expect(_server(lab) == home, "the address has not stayed")
        typed(lab, PROTECT, f"Take over {ADDRESS}")


def interruptions(lab: Lab) -> None:
    _install_nginx(lab)
    with _without_restart(lab, "n1"):
        for signal in ("TERM", "KILL"):
            # If the second signal comes after the hand-over, the third run adds the check as a change of the group.
            for pattern in ("Starting the address", "Giving the service", "Adding the check|Changing nginx"):
                interrupted(lab, PROTECT, pattern, signal)
            typed(lab, PROTECT, "nginx runs on n1")
            expect("adopted" not in lab.run("n1", "cibadmin -Q -o constraints"), "the service is still pinned")
            printed = interrupted(lab, UNPROTECT, "Giving the service back", signal)
            if signal == "KILL":
                printed = typed(lab, UNPROTECT, "Giving the service back")
            expect_text("outside the cluster", printed)
            unchanging(lab, UNPROTECT, UNCHANGED)
            lab.run("n1", f"ip address del {ADDRESS}/24 dev eth0")


def shared_disk(lab: Lab) -> None:
    attach_disk(lab)
    protect = f"{PROTECT} --filesystem {DISK} --directory /var/www/html"
    with _without_restart(lab, "n1"):
        refused(lab, protect, "would hide its files")
        lab.run("n1", f"mount {DISK} /var/www/html; echo '{DISK} /var/www/html ext4 defaults' >>/etc/fstab")
        refused(lab, protect, "/etc/fstab")
        lab.run("n1", "sed -i /www/d /etc/fstab")
        lab.run("n1", "rm -f /usr/sbin/modprobe")
        refused(lab, protect, "could not watch the file system on n1")
        lab.run_on(lab.hosts, "ln -sf /bin/false /usr/sbin/modprobe")
        typed(lab, protect, "nginx runs on n1")
    typed(lab, "mainstay drill failover nginx --yes", "Result")
    expect_text("shared disk", _server(lab))
    typed(lab, UNPROTECT, "Enable it at boot yourself")
    expect_text("shared disk", _server(lab))
    lab.run_on(lab.hosts, "[ $(systemctl is-enabled nginx) = disabled ]")


def linked_unit(lab: Lab) -> None:
    """Disabling a unit removes its alias, and the link to a unit file outside systemd's folders."""
    lab.run_on(["n1", "n2"], """
        printf '%s\\n' [Service] 'ExecStart=/usr/bin/python3 -m http.server -b 127.0.0.1 -d /opt' TimeoutStopSec=5min \\
            [Install] WantedBy=multi-user.target Alias=till.service >/opt/shop.service
        systemctl enable /opt/shop.service""")
    lab.run("n2", "systemctl start shop")
    with _without_restart(lab, "n2", "shop"):
        refused(lab, "mainstay protect till --yes", "on n3")
        lab.until("n2", "ss -ltn | grep :8000")
        printed = typed(lab, "mainstay protect till --address 10.77.0.101 --nodes n1,n2 --yes", "shop runs on n2")
        expect_text("listens only on 127.0.0.1", printed)
    expect_text("timeout=620s", lab.run("n1", "mainstay resource config shop"))
    lab.run("n1", "mainstay node standby n2 --wait; systemctl is-active shop")
