"""The hosts: a lab of three (five with remote hosts or guests), reused for all scenarios. Every cluster command runs inside them."""
import importlib.machinery
import importlib.util
import os
import subprocess
import time

HERE = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
LAB_TOOL = os.path.join(os.path.dirname(HERE), "lab")
NODES = ("n1", "n2", "n3")
MEMBERS = ",".join(NODES)
TOKEN = 2000
FIRST_CIB = """<cib crm_feature_set="3.0" validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0">
<configuration><crm_config><cluster_property_set id="cib-bootstrap-options"><nvpair id="q" name="dc-deadtime" value="2s"/>
</cluster_property_set></crm_config><nodes/><resources/><constraints/></configuration><status/></cib>
"""


class Lab:
    def __init__(self, stack, binaries):
        self.tool, self.stack, self.bin = LAB_TOOL, stack, os.path.abspath(binaries or ".")
        loader = importlib.machinery.SourceFileLoader("labtool", self.tool)
        self.module = importlib.util.module_from_spec(importlib.util.spec_from_loader("labtool", loader))
        loader.exec_module(self.module)             # saves a start of Python for every command in a host
        self.dir = os.environ.get("JUDGE_WORK", HERE + "/work")         # shared by all hosts
        self.outposts = None
        for d in ("ctl", "fresh"):
            os.makedirs("%s/%s" % (self.dir, d), exist_ok=True)

    def lab(self, *args, check=True, limit=60):
        r = subprocess.run([self.tool, *args], text=True, capture_output=True, stdin=subprocess.DEVNULL, timeout=limit)
        if check and r.returncode:
            raise RuntimeError("lab %s: %s" % (" ".join(args), (r.stderr or r.stdout).strip()))
        return r

    def sh(self, node, script, check=False, limit=60):
        """A shell script inside a host -> (exit code, output)."""
        try:
            r = subprocess.run(self.module.enter(node) + ["sh", "-c", script], text=True, capture_output=True,
                               stdin=subprocess.DEVNULL, timeout=limit)
        except subprocess.TimeoutExpired:
            return 124, "no end within %d s" % limit
        except SystemExit as e:                     # the host is off
            return 125, str(e)
        if check and r.returncode:
            raise RuntimeError("%s: %s: %s" % (node, script[:80], (r.stderr + r.stdout).strip()[:500]))
        return r.returncode, (r.stdout + r.stderr).strip()

    def up(self, init):
        self.lab("up", "5" if self.outposts else "3", "--init", init)
        self.write("first.xml", FIRST_CIB)
        if self.stack == "corosync":
            self.lab("corosync", "3", "--no-start", "--no-boot", "--token", str(TOKEN))
        else:
            self.install_mainstay(MEMBERS)
        self.lab("exec", "all", "sh", "-c", """set -e; cd %s; mkdir -p /etc/lab /usr/lib/ocf/resource.d/judge /usr/local/sbin
            printf 'JUDGE=%s BOOT=4\\n' >/etc/judge.conf
            cp agents/Thing agents/Machine /usr/lib/ocf/resource.d/judge/; cp agents/judge_alert agents/judge_power /usr/local/sbin/
            cp agents/Thing /usr/lib/ocf/resource.d/judge/OldThing
            cp agents/fence_judge /usr/sbin/fence_judge; cp agents/fence_judge /usr/sbin/fence_judge_fabric
            cp hosts/settings /etc/lab/settings
            rm -f /etc/lab/boot; cp hosts/%s /etc/lab/boot; chmod 755 /etc/lab/boot""" % (HERE, self.dir, self.stack))
        if self.outposts:
            self.outposts.install(NODES)

    def install_mainstay(self, hosts):
        self.lab("exec", hosts, "sh", os.path.join(self.bin, "../../eng/lab/install-host.sh"), self.bin, str(TOKEN), "3")

    def power(self, action, host):
        """The switch that the agents use where there are remote hosts, guests or bundles."""
        subprocess.run([HERE + "/agents/judge_power", action, host], check=True,
                       env={**os.environ, "JUDGE": self.dir, "LAB_CONTROL": self.module.CTL})
        if action == "on":
            self.module.wait_booted(host)

    def down(self):
        self.lab("down", check=False)

    def write(self, name, text):
        with open("%s/%s" % (self.dir, name), "w") as f:
            f.write(text)

    def clear(self):
        """Agents behave well again, and the log is empty."""
        for f in os.listdir(self.dir + "/ctl"):
            os.unlink("%s/ctl/%s" % (self.dir, f))
        self.write("log", "")
        os.chmod(self.dir + "/log", 0o666)

    def reboot_all(self, remote_hosts=(), members=NODES, settings=""):
        """All hosts off, and the members and these on again, with no memory of a cluster."""
        self.lab("thaw", "all", check=False)
        self.lab("heal")
        self.lab("poweroff", "all")
        self.clear()
        hosts = members + tuple(remote_hosts)
        for n in hosts:
            self.write("fresh/" + n, settings)
        self.lab("poweron", ",".join(hosts))

    def power_events(self):
        """[(time, host)] of all power cuts."""
        out = self.lab("events", check=False).stdout
        words = [l.split() for l in out.replace('"', " ").replace(",", " ").splitlines()]
        return [(float(w[0]), w[2]) for w in words if len(w) == 3 and w[1] == "poweroff"]


def until(limit, test, step=0.2):
    """Waits for a true value and returns it; None when the time is over."""
    end = time.time() + limit
    while True:
        value = test()
        if value:
            return value
        if time.time() > end:
            return None
        time.sleep(step)
