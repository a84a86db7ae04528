"""The adoption of a server that has a replica already."""
from labkit import expect, expect_text, wait_for

from .cluster import CREATE, HOST_SCRIPT, DatabaseCluster

SOURCE = "n1"
REPLICA = "n2"


def replicate_by_hand(cluster: DatabaseCluster) -> None:
    """Runs before the database is created."""
    if cluster.server.is_postgresql:
        _replicate_postgresql(cluster)
    else:
        _replicate_mysql(cluster)
    cluster.sql(SOURCE, "INSERT INTO numbers VALUES (4)")
    wait_for("the replica to follow", lambda: "4" in cluster.rows(REPLICA))
    cluster.lab.run(REPLICA, f"touch {cluster.server.data}/original")


def replica_has_kept_its_data(cluster: DatabaseCluster) -> None:
    cluster.await_whole()
    is_original = cluster.lab.try_run(REPLICA, f"ls {cluster.server.data}/original").succeeded
    expect(is_original, "the replica has got a new copy")


def _restart(cluster: DatabaseCluster, host: str) -> None:
    cluster.lab.run(host, f"systemctl restart {cluster.server.unit}")
    cluster.lab.until(host, "sql <<<'SELECT 1'")


def _replicate_postgresql(cluster: DatabaseCluster) -> None:
    """The replica begins with a slot, which the adoption must refuse."""
    lab = cluster.lab
    data = cluster.server.data
    cluster.sql(SOURCE, "CREATE ROLE copier REPLICATION LOGIN; ALTER SYSTEM SET listen_addresses = '*'")
    lab.run(SOURCE, f"echo 'host replication copier samenet trust' >>{cluster.sql(SOURCE, 'SHOW hba_file')}")
    _restart(cluster, SOURCE)
    tools = cluster.sql(SOURCE, "SELECT setting FROM pg_config WHERE name = 'BINDIR'")
    lab.run(REPLICA, f"""rm -rf {data}; install -d -o postgres -m 700 {data}; cd /
        runuser -u postgres -- {tools}/pg_basebackup -h {SOURCE} -U copier -D {data} -c fast -R -C -S by_hand""")
    _restart(cluster, REPLICA)
    expect_text("the slot by_hand unused", cluster.refusal(SOURCE, f"{CREATE} --from {SOURCE} --yes"))
    cluster.sql(REPLICA, "ALTER SYSTEM RESET primary_slot_name")
    _restart(cluster, REPLICA)
    cluster.sql(SOURCE, "SELECT pg_drop_replication_slot('by_hand')")


def _replicate_mysql(cluster: DatabaseCluster) -> None:
    """The pair has changed its roles once. By default, neither MariaDB server has logged what it has replicated."""
    lab = cluster.lab
    lab.run(REPLICA, f"{HOST_SCRIPT} {cluster.server.name} fill")
    cluster.sql(REPLICA, "CREATE TABLE numbers (number bigint PRIMARY KEY)")
    file = cluster.choose("", "/etc/mysql/mariadb.conf.d/70-lab.cnf", "/etc/my.cnf")
    logging = cluster.choose("", "log-bin=by-hand", "gtid-mode=ON enforce-gtid-consistency=ON")
    for number, host in enumerate((SOURCE, REPLICA), 1):
        lab.run(host, f"printf '%s\\n' server-id={number} bind-address=0.0.0.0 {logging} >>{file}")
        _restart(cluster, host)
    cluster.sql(REPLICA, "CREATE USER copier; GRANT REPLICATION SLAVE ON *.* TO copier; INSERT INTO numbers VALUES (5)")
    _follow(cluster, SOURCE, REPLICA)
    wait_for("the later source to follow", lambda: "5" in cluster.rows(SOURCE))
    cluster.sql(SOURCE, "STOP REPLICA; RESET REPLICA ALL")
    _follow(cluster, REPLICA, SOURCE)


def _follow(cluster: DatabaseCluster, host: str, source: str) -> None:
    address = cluster.lab.address_of(source)
    mariadb = f"CHANGE MASTER TO MASTER_HOST = '{address}', MASTER_USER = 'copier', MASTER_USE_GTID = current_pos"
    mysql = f"CHANGE REPLICATION SOURCE TO SOURCE_HOST = '{address}', SOURCE_USER = 'copier', SOURCE_AUTO_POSITION = 1"
    cluster.sql(host, f"{cluster.choose('', mariadb, mysql)}; START REPLICA")
