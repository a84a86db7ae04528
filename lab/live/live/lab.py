"""The hosts: a lab of three (five with remote hosts or guests), reused for all scenarios. Every cluster command runs inside them."""
import os
import subprocess

from labkit import Lab, manual

HERE = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
NODES = ("n1", "n2", "n3")
TOKEN = 2000
FIRST_CIB = """<cib crm_feature_set="3.0" validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0">
<configuration><crm_config><cluster_property_set id="cib-bootstrap-options"><nvpair id="q" name="dc-deadtime" value="2s"/>
</cluster_property_set></crm_config><nodes/><resources/><constraints/></configuration><status/></cib>
"""


class LiveLab(Lab):
    """The recordings were made with this token timeout and these boot scripts, so both stacks keep them."""

    def __init__(self, stack, binaries):
        super().__init__()
        self.stack, self.bin = stack, os.path.abspath(binaries or ".")
        self.dir = os.environ.get("JUDGE_WORK", HERE + "/work")         # shared by all hosts
        self.outposts = None
        for d in ("ctl", "fresh"):
            os.makedirs("%s/%s" % (self.dir, d), exist_ok=True)

    def sh(self, node, script, check=False, limit=60):
        """A shell script inside a host -> (exit code, output)."""
        result = self.execute(node, "sh", "-c", script, limit=limit)
        if check:
            result.require("on %s, '%s'" % (node, script[:80]))
        return result.code, result.text

    def install(self):
        self.write("first.xml", FIRST_CIB)
        if self.stack == "corosync":
            manual.write_conf(self, manual.RingConf(len(NODES), TOKEN))
        else:
            self.install_mainstay(NODES)
        self.command("exec", "all", "sh", "-c", """set -e; cd %s; mkdir -p /etc/lab /usr/lib/ocf/resource.d/judge /usr/local/sbin
            printf 'JUDGE=%s BOOT=4 SICK=%%s\\n' "$PWD/../sick/sick" >/etc/judge.conf
            cp agents/Thing agents/Machine /usr/lib/ocf/resource.d/judge/; cp agents/judge_alert agents/judge_power /usr/local/sbin/
            cp agents/Thing /usr/lib/ocf/resource.d/judge/OldThing
            cp agents/fence_judge /usr/sbin/fence_judge; cp agents/fence_judge /usr/sbin/fence_judge_fabric
            cp hosts/settings /etc/lab/settings
            rm -f /etc/lab/boot; cp hosts/%s /etc/lab/boot; chmod 755 /etc/lab/boot""" % (HERE, self.dir, self.stack))
        if self.outposts:
            self.outposts.install(NODES)

    def install_mainstay(self, hosts):
        manual.install_programs(self, hosts, self.bin, manual.PlainConf(len(NODES), TOKEN))

    def power(self, action, host):
        """The switch that the agents use where there are remote hosts, guests or bundles."""
        subprocess.run([HERE + "/agents/judge_power", action, host], check=True,
                       env={**os.environ, "JUDGE": self.dir, "LAB_CONTROL": str(self.folder / "ctl.sock")})
        if action == "on":
            self.power_on(host)                     # waits until the host has booted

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
        self.try_command("thaw", "all")
        self.heal()
        self.power_off("all")
        self.clear()
        hosts = members + tuple(remote_hosts)
        for n in hosts:
            self.write("fresh/" + n, settings)
        self.power_on(",".join(hosts))

    def power_events(self):
        """[(time, host)] of all power cuts."""
        return [(event.time, event.text.split()[1]) for event in self.events() if event.text.startswith("poweroff ")]
