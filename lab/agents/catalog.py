"""The agents that are compared: their parameters, two changes of them, and a real fault for each."""
from dataclasses import dataclass, field
from enum import Enum

DEVICE_HOST = "10.77.0.3"

# The services of these packages are unpacked inside the hosts. The machine is not changed.
PACKAGES = [
    "apache2", "bind9", "bind9-host", "bridge-utils", "dovecot-core", "ipmitool", "iptables", "kmod", "ldap-utils",
    "netcat-openbsd", "nginx-light", "openipmi", "openssh-server", "postgresql-15", "redis-server", "rsync", "rsyslog",
    "slapd",
]


class Shape(Enum):
    PRIMITIVE = "primitive"
    CLONE = "clone"
    PROMOTABLE = "promotable"


@dataclass(frozen=True)
class Subject:
    """One resource, and what happens to it."""

    agent: str
    parameters: dict[str, str]
    # An agent that can reload does so for this change. Any other agent is restarted.
    reloadable: dict[str, str]
    fixed: dict[str, str]
    # A shell command for the host that runs the resource. "crash PIDFILE" kills a daemon and its children.
    fault: str = ""
    shape: Shape = Shape.PRIMITIVE
    meta: dict[str, str] = field(default_factory=dict)
    monitor_parameters: dict[str, str] = field(default_factory=dict)

    @property
    def is_fence_device(self) -> bool:
        return self.agent.startswith("stonith:")

    @property
    def resource(self) -> str:
        return self.agent.partition(":")[2].replace("heartbeat:", "").replace(":", "-")


def forget(name: str) -> str:
    """The fault of a resource that is only a state file."""
    return f"rm /run/resource-agents/{name}"


MIGRATES = {"allow-migrate": "true"}
NOTIFIES = {"notify": "true"}
POSTGRESQL = "/usr/lib/postgresql/15/bin"

RESOURCE_AGENTS = [
    Subject("ocf:heartbeat:anything", {"binfile": "/usr/bin/sleep", "cmdline_options": "100000"},
            {"stop_timeout": "20"}, {"pidfile": "/run/anything.pid"}, "crash /run/anything.pid"),
    Subject("ocf:heartbeat:apache", {"configfile": "/etc/compared/apache.conf", "httpd": "/usr/sbin/apache2",
                                     "statusurl": "http://127.0.0.1:8081/server-status", "envfiles": "/dev/null"},
            {"client": "curl"}, {"configfile": "/etc/compared/2/apache.conf"}, "crash /run/apache.pid"),
    Subject("ocf:heartbeat:azure-lb", {"nc": "/usr/bin/nc.openbsd"},
            {"port": "61001"}, {"port": "61002"}, "crash /run/azure-lb.pid"),
    Subject("ocf:heartbeat:Delay", {"startdelay": "1", "stopdelay": "1", "mondelay": "0"},
            {"startdelay": "2"}, {"stopdelay": "0"}, forget("Delay_Delay")),
    Subject("ocf:heartbeat:dovecot", {"config_file": "/etc/compared/dovecot.conf"},
            {"binary": "/sbin/dovecot"}, {"config_file": "/etc/compared/2/dovecot.conf"},
            "crash /run/dovecot/master.pid"),
    Subject("ocf:heartbeat:Dummy", {"fake": ""},
            {"fake": "two words, \"quoted\" & $HOME <ü>"}, {"state": "/run/Dummy"}, "rm /run/Dummy", meta=MIGRATES),
    Subject("ocf:heartbeat:dummypy", {"state": "/run/dummypy-1"},
            {"fake": "changed"}, {"state": "/run/dummypy-2"}, "rm /run/dummypy-2"),
    Subject("ocf:heartbeat:ethmonitor", {"interface": "eth0", "link_status_only": "true"},
            {"multiplier": "10"}, {"name": "link"}, forget("ethmonitor")),
    Subject("ocf:heartbeat:Filesystem", {"device": "tmpfs", "directory": "/var/compared/1", "fstype": "tmpfs"},
            {"options": "size=1m"}, {"directory": "/var/compared/2"}, "umount /var/compared/2",
            monitor_parameters={"OCF_CHECK_LEVEL": "20"}),
    Subject("ocf:heartbeat:iface-bridge", {"bridge_name": "bridge1"},
            {"bridge_ageing": "200"}, {"bridge_name": "bridge2"}, "ip link delete bridge2"),
    Subject("ocf:heartbeat:IPaddr2", {"ip": "10.77.0.101", "cidr_netmask": "24"},
            {"arp_count": "2"}, {"ip": "10.77.0.102"}, "ip address delete 10.77.0.102/24 dev eth0"),
    Subject("ocf:heartbeat:IPv6addr", {"ipv6addr": "fd77::101", "cidr_netmask": "64"},
            {"nic": "eth0"}, {"ipv6addr": "fd77::102"}, "ip address delete fd77::102/64 dev eth0"),
    Subject("ocf:heartbeat:MailTo", {"email": "root@localhost"},
            {"subject": "Takeover"}, {"email": "admin@localhost"}, forget("MailTo_MailTo")),
    Subject("ocf:heartbeat:named", {"named_config": "/etc/compared/named.conf", "named_user": "root",
                                    "rndc_options": "-k /etc/compared/rndc.key", "monitor_request": "www.lab",
                                    "monitor_response": "10.77.0.1", "host_options": "-t A -W 30"},
            {"host_options": "-t A -W 40"}, {"named_config": "/etc/compared/2/named.conf"},
            "crash /run/named/named.pid"),
    Subject("ocf:heartbeat:nginx", {"configfile": "/etc/compared/nginx.conf", "httpd": "/usr/sbin/nginx"},
            {"status10regex": "Active"}, {"configfile": "/etc/compared/2/nginx.conf"}, "crash /run/nginx.pid"),
    Subject("ocf:heartbeat:NodeUtilization", {"dynamic": "false"},
            {"utilization_cpu_reservation": "0"}, {"utilization_host_memory_reservation": "1024"},
            forget("NodeUtilization.NodeUtilization")),
    Subject("ocf:heartbeat:pgsql", {"pgctl": f"{POSTGRESQL}/pg_ctl", "psql": f"{POSTGRESQL}/psql",
                                    "pgdata": "/var/compared/pgsql", "socketdir": "/run/postgresql"},
            {"monitor_sql": "select 1;"}, {"pgport": "5433"}, "crash /var/compared/pgsql/postmaster.pid"),
    Subject("ocf:heartbeat:portblock", {"protocol": "tcp", "portno": "7001", "action": "block"},
            {"ip": "10.77.0.101"}, {"portno": "7002"}, "iptables --flush INPUT && " + forget("portblock")),
    Subject("ocf:heartbeat:redis", {"config": "/etc/compared/redis.conf"},
            {"wait_last_known_master": "false"}, {"config": "/etc/compared/2/redis.conf"},
            "crash /run/redis/redis-server.pid", Shape.PROMOTABLE, NOTIFIES),
    Subject("ocf:heartbeat:Route", {"destination": "10.77.1.0/24", "device": "eth0", "family": "ip4"},
            {"source": ""}, {"destination": "10.77.2.0/24"}, "ip route delete 10.77.2.0/24"),
    Subject("ocf:heartbeat:rsyncd", {"conffile": "/etc/compared/rsyncd.conf", "binpath": "/etc/compared/start-daemon"},
            {"bwlimit": "100"}, {"conffile": "/etc/compared/2/rsyncd.conf"},
            "crash /run/rsyncd.pid && rm /run/rsyncd.pid"),
    Subject("ocf:heartbeat:rsyslog", {"configfile": "/etc/compared/rsyslog.conf"},
            {"start_opts": "-i /run/rsyslog.pid"}, {"configfile": "/etc/compared/2/rsyslog.conf"},
            "crash /run/rsyslog.pid"),
    Subject("ocf:heartbeat:SendArp", {"ip": "10.77.0.111", "nic": "eth0"},
            {"background": "false"}, {"ip": "10.77.0.112"}, forget("SendArp_SendArp")),
    Subject("ocf:heartbeat:slapd", {"config": "/etc/compared/slapd.conf", "services": "ldap://127.0.0.1/"},
            {"password": "secret"}, {"config": "/etc/compared/2/slapd.conf"}, "crash /run/slapd.pid"),
    # A demote gets the new parameters, and none once the resource is deleted. The changes of both Stateful agents
    # therefore only spell the default path differently.
    Subject("ocf:heartbeat:Stateful", {},
            {"state": "/run/resource-agents/Stateful-Stateful.state"},
            {"state": "/run/resource-agents/./Stateful-Stateful.state"},
            forget("Stateful-Stateful.state"), Shape.PROMOTABLE),
    Subject("ocf:heartbeat:symlink", {"link": "/run/link-1", "target": "/etc/hosts"},
            {"backup_suffix": ".old"}, {"link": "/run/link-2"}, "rm /run/link-2"),
    Subject("ocf:pacemaker:attribute", {"name": "site"},
            {"active_value": "here"}, {"state": "/run/attribute"}, "rm /run/attribute", meta=MIGRATES),
    Subject("ocf:pacemaker:Dummy", {"passwd": "secret"},
            {"fake": "changed"}, {"state": "/run/pacemaker-Dummy"}, "rm /run/pacemaker-Dummy", meta=MIGRATES),
    Subject("ocf:pacemaker:HealthIOWait", {"yellow_limit": "101", "red_limit": "102"},
            {"red_limit": "103"}, {"state": "/run/HealthIOWait"}, "rm /run/HealthIOWait"),
    Subject("ocf:pacemaker:ping", {"host_list": DEVICE_HOST, "dampen": "1s", "use_fping": "0"},
            {"attempts": "1"}, {"pidfile": "/run/ping"}, "rm /run/ping", Shape.CLONE),
    Subject("ocf:pacemaker:Stateful", {},
            {"notify_delay": "0"}, {"state": "/run/Stateful-pacemaker-Stateful.state"},
            "rm /run/Stateful-pacemaker-Stateful.state", Shape.PROMOTABLE, NOTIFIES),
]

LOGIN = {"ip": DEVICE_HOST, "username": "admin", "password": "secret"}
SSH_LOGIN = {"ip": DEVICE_HOST, "username": "root", "identity_file": "/etc/compared/ssh-key",
             "login_timeout": "60", "shell_timeout": "60"}

# The fault of all fence devices is that their servers end. Each device learns its targets in another way.
FENCE_AGENTS = [
    Subject("stonith:fence_docker", {"ip": DEVICE_HOST, "ipport": "443", "ssl_insecure": "1", "shell_timeout": "60"},
            {"power_wait": "1"}, {"api_version": "1.41"}),
    Subject("stonith:fence_ipmilan", {**LOGIN, "lanplus": "1", "cipher": "3", "pcmk_host_list": "n1"},
            {"pcmk_delay_base": "1s"}, {"power_wait": "0"}),
    Subject("stonith:fence_redfish", {**LOGIN, "ssl_insecure": "1", "systems_uri": "/redfish/v1/Systems/n1",
                                      "pcmk_host_list": "n1", "pcmk_host_argument": "none"},
            {"pcmk_reboot_timeout": "200s"}, {"power_wait": "1"}),
    Subject("stonith:fence_vbox", {**SSH_LOGIN, "pcmk_host_check": "status"},
            {"pcmk_monitor_retries": "1"}, {"power_wait": "1"}),
    Subject("stonith:fence_virsh", {**SSH_LOGIN, "pcmk_host_map": "n1:guest-n1"},
            {"pcmk_reboot_action": "off"}, {"power_wait": "1"}),
]

SUBJECTS = RESOURCE_AGENTS + FENCE_AGENTS
