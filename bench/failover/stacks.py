"""The two cluster stacks of the failover benchmark, behind the same few verbs."""
import json
import os
import sys
import time
from contextlib import contextmanager
from xml.etree import ElementTree

ROOT = os.path.realpath(os.path.join(os.path.dirname(os.path.realpath(__file__)), "..", ".."))
LAB = os.path.join(ROOT, "lab")
os.environ.setdefault("LAB_DIR", "/srv/lab-bench")
sys.path.append(LAB)
import bench  # noqa: E402
from labkit import Hardware, manual, packaged, peer, processes, scenario  # noqa: E402

lab = bench.lab
MONITOR_S = 2
DEFAULT_TOKEN_MS = manual.DEFAULT_TOKEN_MS


def move_by_hand(source, target):
    """The agents' calls of a standby, one after the other, without a cluster manager."""
    call = "OCF_ROOT=/usr/lib/ocf OCF_RESKEY_CRM_meta_timeout=20000 OCF_RESKEY_ip=%s OCF_RESKEY_cidr_netmask=24 " % bench.VIP
    vip, www = (call + "OCF_RESOURCE_INSTANCE=%s /usr/lib/ocf/resource.d/heartbeat/%s >/dev/null 2>&1" % pair
                for pair in (("vip", "IPaddr2"), ("www", "nginx")))
    # The target's shell waits at a pipe that both hosts see: entering a host is no time of the agents.
    pipe = os.environ["LAB_DIR"] + ".pipe"
    os.mkfifo(pipe)
    try:
        starting = lab.start(target, "sh", "-c", "cat %s; %s start && %s start" % (pipe, vip, www))
        lab.run(source, "%s stop && %s stop; : >%s" % (www, vip, pipe), check=False)
        starting.wait()
    finally:
        os.unlink(pipe)


def wait_for_monitor(node):
    """Returns when a monitor of the web server, by its agent, has just ended on the node."""
    begun = False
    for _ in range(4000):
        if any(b"heartbeat/nginx\0monitor" in _command_line(pid) for pid in processes.names(lab, node)):
            begun = True
        elif begun:
            return
        time.sleep(0.005)
    raise RuntimeError("no monitor of the web server on %s" % node)


def _command_line(pid):
    try:
        with open("/proc/%d/cmdline" % pid, "rb") as file:
            return file.read()
    except OSError:
        return b""


class Options:
    """What bench.Corosync expects of its command line. Transport and encryption are those that `pcs cluster setup` chooses."""

    def __init__(self, token):
        self.transport, self.token, self.crypto, self.totem = "knet", token, True, None


class Corosync(bench.Corosync):
    """Corosync and Pacemaker as Debian ships them, with sbd and pcsd."""
    name, title = "corosync", "Corosync + Pacemaker"
    units = "pacemaker corosync"
    properties = {"have-watchdog": "true", "stonith-watchdog-timeout": peer.WATCHDOG_WAIT}

    def __init__(self, token):
        super().__init__(Options(token))
        self.nodes = ["n1", "n2", "n3"]

    @contextmanager
    def cluster(self):
        lab.down()
        with scenario.running(lab, Hardware(len(self.nodes), boot_seconds=6)):
            self.install()
            self.load(self.properties, MONITOR_S)
            yield

    def install(self):
        peer.start_cluster(lab, self.nodes, self.a.token)

    def set_monitor(self, seconds):
        lab.run("n1", "cibadmin -M -X '<op id=\"www-m\" interval=\"%ds\"/>' && crm_resource --wait -T 60" % seconds)

    def set_maintenance(self, value):
        lab.run("n1", "crm_attribute -n maintenance-mode -v %s && crm_resource --wait -T 60" % value)

    def settled(self, node="n1"):
        return super().settled(len(self.nodes), node)

    def idle(self, node="n1"):
        return "S_IDLE" in lab.run(node, "crmadmin -qS %s 2>&1" % (self.dc(node) or node), check=False)

    def cleanup(self):
        lab.run("n1", "crm_resource -C; crm_resource --wait -T 60", check=False)

    def unstandby(self, node):
        lab.run(node, "crm_standby -D -N %s; crm_resource --wait -T 60" % node, check=False)

    def stop_all(self):
        for unit in self.units.split():
            lab.run_on(self.nodes, "systemctl stop " + unit)

    def start_all(self):
        lab.run_on(self.nodes, "systemctl start --no-block " + self.units)


class Mainstay(Corosync):
    """The default cluster of the package in MAINSTAY_PACKAGE, or else in artifacts/package."""
    name, title = "mainstay", "Mainstay"
    units = "mainstay-manager mainstay-ring"
    properties = {"stonith-watchdog-timeout": "-1", "node-quarantine-time": "0"}

    def install(self):
        timing = "" if self.a.token == DEFAULT_TOKEN_MS else "totem token=%d" % self.a.token
        packaged.start_cluster(lab, self.nodes, scenario.find_package(None), timing)

    def api(self, node, path, body=None):
        """GET or POST on the manager's socket; None where it does not answer."""
        data = "" if body is None else " -H 'Content-Type: application/json' -d '%s'" % json.dumps(body)
        text = lab.run(node, "curl -s -m 70 --unix-socket /run/mainstay/manager.sock%s 'http://localhost%s'" % (data, path), check=False)
        try:
            return json.loads(text)
        except ValueError:
            return None

    def online(self, node="n1"):
        status = self.api(node, "/v1/status") or {}
        return [n["name"] for n in status.get("nodes", []) if n["online"] and not (n["unclean"] or n["standby"])]

    def running(self, node="n1"):
        """Where each primitive runs, from the operation history: {resource: [node]}."""
        text = lab.run(node, "curl -s -m 5 --unix-socket /run/mainstay/manager.sock 'http://localhost/v1/cib?scope=status'", check=False)
        found = {}
        try:
            states = ElementTree.fromstring(text).iter("node_state")
        except ElementTree.ParseError:
            return found
        for state in states:
            for resource in state.iter("lrm_resource"):
                last = max(resource.iter("lrm_rsc_op"), key=lambda op: int(op.get("call-id")), default=None)
                if last is not None and last.get("rc-code") == "0" and last.get("operation") in ("start", "monitor"):
                    found.setdefault(resource.get("id").split(":")[0], []).append(state.get("uname"))
        return found

    def settled(self, node="n1"):
        running = self.running(node)
        return (sorted(self.online(node)) == self.nodes and len(running.get("vip", [])) == 1
                and running["vip"] == running.get("www") and sorted(running.get("dummy", [])) == self.nodes)

    def active(self, node="n1"):
        return self.running(node)["vip"][0]

    def idle(self, node="n1"):
        return (self.api(node, "/v1/idle?timeout=1") or {}).get("idle", False)

    def cleanup(self):
        self.api("n1", "/v1/resources/cleanup", {})
        self.api("n1", "/v1/idle?timeout=60")

    def standby(self, node):
        self.api(node, "/v1/attributes", dict(name="standby", node=node, value="on", lifetime="Permanent"))

    def unstandby(self, node):
        self.api(node, "/v1/attributes", dict(name="standby", node=node, lifetime="Permanent"))
        self.api(node, "/v1/idle?timeout=60")


STACKS = {stack.name: stack for stack in (Corosync, Mainstay)}
