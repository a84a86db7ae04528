"""How each stack is set up, switched over and repaired."""
from .engines import Engine, MySql, PostgreSql
from .hosts import BOOT_HOLD, HOSTS, SERVICE, SWITCH, on, run


class Stack:
    engine: Engine
    units: str
    has_address = True
    commands = 0
    commands_on_all_hosts = 0
    lines = 0

    def enter(self, hosts: str, command: str) -> None:
        """Runs and counts a command that sets the database up. Writing a file is one command."""
        self.commands += 1
        self.commands_on_all_hosts += len(HOSTS) if hosts == "all" else len(hosts.split(","))
        self.lines += len(command.splitlines())
        on(hosts, command)

    def install(self) -> None:
        """Prepares the hosts. BOOT_HOLD keeps a rebooted host out until the judge ends the fault."""
        on("all", f"""until busctl --system list >/dev/null; do sleep 0.5; done
            install -d -o postgres /run/postgresql
            install -D /dev/stdin /etc/lab/boot <<'EOF'
#!/bin/bash
[ "$1" = start ] || exit 0
echo >/dev/udp/{SWITCH}/9  # The clients learn the host's new hardware address.
install -d -o postgres /run/postgresql
systemd-run sh -c 'while [ -e {BOOT_HOLD} ]; do sleep 0.5; done; systemctl start {self.units}'
EOF""")

    def set_up(self) -> None:
        raise NotImplementedError

    def switch_over(self, old: str, new: str) -> None:
        raise NotImplementedError

    def resume(self, old: str) -> None:
        """Undoes what the switchover has left behind."""

    def revive(self, old: str) -> None:
        """Does what a human would do if no server is the primary."""

    def rebuild(self, host: str) -> None:
        """Does what a human would do for a server that does not replicate."""


POSTGRES_USER = "CREATE ROLE race LOGIN PASSWORD 'race' IN ROLE pg_monitor; CREATE DATABASE race OWNER race;"


class Patroni(Stack):
    engine = PostgreSql()
    units = "etcd patroni"
    has_address = False
    CONTROL = "patronictl -c /etc/patroni/config.yml"

    def __init__(self, ttl: int, loop_wait: int, retry_timeout: int) -> None:
        self.timing = f"ttl: {ttl}\n    loop_wait: {loop_wait}\n    retry_timeout: {retry_timeout}"

    def set_up(self) -> None:
        own = "10.77.0.${HOSTNAME#n}"
        self.enter("all", "pg_dropcluster --stop 15 main")
        self.enter("all", f"""cat >/etc/default/etcd <<EOF
ETCD_LISTEN_PEER_URLS=http://{own}:2380
ETCD_INITIAL_ADVERTISE_PEER_URLS=http://{own}:2380
ETCD_LISTEN_CLIENT_URLS=http://{own}:2379
ETCD_ADVERTISE_CLIENT_URLS=http://{own}:2379
ETCD_INITIAL_CLUSTER={','.join(f'{host}=http://{address}:2380' for host, address in HOSTS.items())}
EOF""")
        self.enter("all", f"""cat >/etc/patroni/config.yml <<EOF
scope: race
name: $HOSTNAME
restapi: {{listen: '{own}:8008', connect_address: '{own}:8008'}}
etcd3: {{hosts: '{','.join(f'{address}:2379' for address in HOSTS.values())}'}}
watchdog: {{mode: 'off'}}
bootstrap:
  initdb: [data-checksums]
  dcs:
    {self.timing}
    synchronous_mode: true
    postgresql:
      use_pg_rewind: true
      pg_hba: [local all all peer, local replication all peer, 'host all,replication all 10.77.0.0/24 scram-sha-256']
postgresql:
  listen: {own}:5432
  connect_address: {own}:5432
  data_dir: /var/lib/postgresql/race
  bin_dir: /usr/lib/postgresql/15/bin
  use_unix_socket: true
  basebackup: {{checkpoint: fast}}
  parameters: {{unix_socket_directories: /run/postgresql}}
  authentication:
    superuser: {{username: postgres, password: super-secret}}
    replication: {{username: replicator, password: repl-secret}}
EOF""")
        self.enter("all", "systemctl restart --no-block etcd patroni")
        addresses = ",".join(HOSTS.values())
        primary = f"'host={addresses} user=postgres password=super-secret target_session_attrs=read-write'"
        on("n1", f"until psql {primary} -c ''; do sleep 2; done")
        self.enter("n1", f'psql {primary} <<<"{POSTGRES_USER}"')

    def switch_over(self, old: str, new: str) -> None:
        on(new, f"{self.CONTROL} switchover race --leader {old} --candidate {new} --force")

    def rebuild(self, host: str) -> None:
        on(host, f"{self.CONTROL} reinit race {host} --force")


class Mainstay(Stack):
    units = "mainstay-node mainstay-ring mainstay-manager"

    def __init__(self, package: str) -> None:
        self.package = package

    def install(self) -> None:
        super().install()
        on("all", f"""rm -f /usr/sbin/policy-rc.d /var/lib/man-db/auto-update /etc/corosync/corosync.conf
            dpkg --force-depends --remove pacemaker pacemaker-cli-utils corosync corosync-{{qdevice,notifyd}} pcs crmsh
            dpkg --install '{self.package}'
            echo hacluster:race | chpasswd
            systemctl enable --now mainstay-node""")
        on("n1", """until mainstay host auth n1 n2 n3 -u hacluster -p race; do sleep 1; done
            mainstay cluster setup race n1 n2 n3 --start --enable --wait --without-watchdog
            crm_attribute -n node-quarantine-time -v 0
            mainstay stonith create power fence_lab""")

    def create(self, agent: str, *orders: str) -> None:
        self.enter("n1", "mainstay cluster cib /tmp/db.xml")
        for edit in (f"resource create db {agent}", "resource promotable db meta notify=true",
                     f"resource create vip ocf:heartbeat:IPaddr2 ip={SERVICE} cidr_netmask=24 op monitor interval=10s",
                     "constraint colocation add vip with Promoted db-clone",
                     *(f"constraint order {order}" for order in orders)):
            self.enter("n1", f"mainstay -f /tmp/db.xml {edit}")
        self.enter("n1", "mainstay cluster cib-push /tmp/db.xml --config")

    def switch_over(self, old: str, new: str) -> None:
        on(new, f"mainstay node standby {old}")

    def resume(self, old: str) -> None:
        on(old, f"mainstay node unstandby {old}")

    def revive(self, old: str) -> None:
        on(old, "mainstay resource cleanup db")

    def replace_data(self, host: str, command: str) -> None:
        on(host, f"""mainstay node standby {host} --wait
            {command}
            mainstay resource cleanup db node={host}
            mainstay node unstandby {host}""")


class PgsqlAgent(Mainstay):
    """Follows docs/tutorials/postgresql.md."""
    engine = PostgreSql()
    DATA = "/var/lib/postgresql/15/main"
    CONFIG = "/etc/postgresql/15/main"
    COPY = f"su - postgres -c 'pg_basebackup -h {SERVICE} -U replicator -D {DATA} -c fast'"
    UNLOCK = "rm -f /var/lib/postgresql/tmp/PGSQL.lock; mainstay constraint delete cli-ban-db-on-$HOSTNAME || true"

    def set_up(self) -> None:
        on("n1", "systemctl start postgresql@15-main")
        replicator = "CREATE ROLE replicator REPLICATION LOGIN PASSWORD 'repl-secret';"
        self.enter("n1", f'su - postgres -c psql <<<"{replicator} {POSTGRES_USER}"')
        self.enter("all", "systemctl stop postgresql@15-main")
        self.enter("all", f"echo manual >{self.CONFIG}/start.conf")
        self.enter("all", "systemctl daemon-reload")
        self.enter("all", f"""cat >{self.CONFIG}/conf.d/cluster.conf <<EOF
listen_addresses = '*'
wal_keep_size = 1GB
wal_sender_timeout = 10s
wal_receiver_timeout = 10s
EOF""")
        self.enter("all", f"""cat >>{self.CONFIG}/pg_hba.conf <<EOF
host replication replicator 10.77.0.0/24 scram-sha-256
host race race 10.77.0.0/24 scram-sha-256
EOF""")
        self.enter("all", f"install -o postgres -m 600 /dev/stdin /var/lib/postgresql/.pgpass "
                          f"<<<'{SERVICE}:5432:*:replicator:repl-secret'")
        self.enter("n1", "mainstay node standby n2 n3")
        self.create(rf"""ocf:heartbeat:pgsql pgctl=/usr/lib/postgresql/15/bin/pg_ctl pgdata={self.DATA} \
                        config={self.CONFIG}/postgresql.conf socketdir=/var/run/postgresql \
                        logfile=/var/log/postgresql/postgresql-15-main.log tmpdir=/var/lib/postgresql/tmp \
                        rep_mode=sync node_list='n1 n2 n3' master_ip={SERVICE} repuser=replicator \
                        op monitor interval=4s timeout=60s monitor interval=3s timeout=60s role=Promoted""",
                    "promote db-clone then start vip symmetrical=false",
                    "demote db-clone then stop vip symmetrical=false kind=Optional")
        on("n2", f"until pg_isready -h {SERVICE}; do sleep 1; done")
        self.enter("n2,n3", f"rm -r {self.DATA}")
        self.enter("n2,n3", self.COPY)
        self.enter("n2,n3", "mainstay node unstandby $HOSTNAME")

    def revive(self, old: str) -> None:
        on(old, self.UNLOCK)
        super().revive(old)

    def rebuild(self, host: str) -> None:
        self.replace_data(host, f"rm -r {self.DATA}; {self.COPY}; {self.UNLOCK}")


class MariadbAgent(Mainstay):
    """Follows lab/fixtures/mariadb.sh, and adds read_only: the agent sets that only after the start."""
    engine = MySql()

    def set_up(self) -> None:
        self.enter("all", "systemctl disable --now mariadb")
        self.enter("all", """cat >/etc/mysql/ha.cnf <<EOF
[mysqld]
server_id=${HOSTNAME#n}
skip-name-resolve
read_only=1
log_bin=bin
log_slave_updates=1
gtid_strict_mode=1
sync_binlog=1
slave_net_timeout=5
EOF""")
        self.enter("all", "install -d -o mysql /run/mysqld /var/log/mysql")
        self.enter("all", """mariadbd --bootstrap --user=mysql <<EOF
FLUSH PRIVILEGES;
CREATE DATABASE race;
GRANT ALL ON race.* TO race IDENTIFIED BY 'race';
GRANT ALL ON *.* TO repl IDENTIFIED BY 'repl';
INSERT INTO mysql.gtid_slave_pos VALUES (0, 1, 9, 1);
EOF""")
        self.enter("n1", "mainstay resource defaults update resource-stickiness=100")
        self.create(r"""ocf:heartbeat:mariadb binary=/usr/sbin/mariadbd client_binary=/usr/bin/mariadb \
                        config=/etc/mysql/ha.cnf datadir=/var/lib/mysql log=/var/log/mysql/ha.log \
                        pid=/run/mysqld/mysqld.pid socket=/run/mysqld/mysqld.sock \
                        node_list='n1 n2 n3' replication_user=repl replication_passwd=repl \
                        op monitor interval=5s timeout=30s monitor interval=4s timeout=30s role=Promoted""",
                    "promote db-clone then start vip")

    def rebuild(self, host: str) -> None:
        forget = "rm -f /var/lib/mysql/{bin.*,*master.info,relay-log.info,*relay-bin*}"
        self.replace_data(host, f"""{forget}
            mariadbd --user=mysql --socket=/tmp/copy.sock --skip-networking --skip-slave-start >/dev/null 2>&1 &
            until mariadb-admin --socket=/tmp/copy.sock ping; do sleep 1; done
            mariadb-dump -h {SERVICE} -urepl -prepl --single-transaction --gtid --master-data=1 -B race |
                mariadb --socket=/tmp/copy.sock
            mariadb-admin --socket=/tmp/copy.sock shutdown; wait; {forget}""")


class Scripted(Mainstay):
    def __init__(self, package: str, engine: Engine, script: str) -> None:
        super().__init__(package)
        self.engine = engine
        self.script = script

    def set_up(self) -> None:
        run("bash", self.script, "setup")

    def switch_over(self, old: str, new: str) -> None:
        run("bash", self.script, "switchover", old, new)

    def resume(self, old: str) -> None:
        run("bash", self.script, "resume", old)

    def revive(self, old: str) -> None:
        run("bash", self.script, "revive", old)

    def rebuild(self, host: str) -> None:
        run("bash", self.script, "rebuild", host)
