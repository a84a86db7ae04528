"""What only PostgreSQL has: ALTER SYSTEM, an archive, slots, and limits that a standby must meet."""
import os
from functools import partial
import shutil

from labkit import expect, expect_text, wait_for

from .cluster import CREATE, DatabaseCluster

PGBACKREST = "runuser -u postgres -- pgbackrest --stanza=race"


def with_archive(cluster: DatabaseCluster) -> None:
    """Runs before the database is created. The command of PostgreSQL's manual refuses a second copy."""
    lab = cluster.lab
    for earlier in ("archive", "repository"):
        shutil.rmtree(lab.folder / earlier, ignore_errors=True)
    archive = _shared(cluster, "archive")
    command = f"test ! -e /run/no-archive && test ! -f {archive}/%f && cp %p {archive}/%f"
    _alter(cluster, "n1", archive_mode="on", wal_level="logical", archive_command=command)
    lab.run("n1", f"systemctl restart {cluster.server.unit}")
    lab.until("n1", "sql -c SELECT")


def archive_stays_whole(cluster: DatabaseCluster) -> None:
    """The primary moves once with a healthy archiver, and is then lost for good while its archiver fails."""
    first = _switch_log(cluster, cluster.await_whole()[0])
    cluster.run("mainstay database switchover race")
    primary, _ = cluster.await_whole()
    _await_archived(cluster, primary, first)
    expect(cluster.sql(primary, "SELECT failed_count FROM pg_stat_archiver") == "0", "the archiver has failed")
    cluster.lab.run(primary, "touch /run/no-archive")
    for _ in range(3):
        _switch_log(cluster, primary)
    cluster.lab.until(primary, "mainstay health | grep 'its archiver does not get past'")
    cluster.switch_off(primary)
    _await_archived(cluster, cluster.await_failover(primary), first)
    cluster.switch_on(primary)


def limits_follow(cluster: DatabaseCluster) -> None:
    """A limit rises on the primary first, and later falls with one 'database restart'."""
    primary, _ = cluster.await_whole()
    _alter(cluster, primary, max_connections="150")
    cluster.signal_server(primary, "INT", only_main=True)
    for host in cluster.hosts:
        cluster.lab.until(host, "sql -c 'SHOW max_connections' | grep -x 150")
    _alter(cluster, cluster.await_whole()[0], max_connections="40")
    cluster.lab.until(primary, "mainstay database status | grep max_connections")
    cluster.run("mainstay database restart race --yes")
    for host in cluster.await_whole():
        expect(cluster.sql(host, "SHOW max_connections") == "40", f"{host} has the old limit")
    expect("max_connections" not in cluster.run("mainstay database status"), "a restart is still pending")


def unfit_setting(cluster: DatabaseCluster) -> None:
    """ALTER SYSTEM names a library that does not exist. The standby takes that over, and still starts."""
    primary, standby = cluster.await_whole()
    _alter(cluster, primary, shared_preload_libraries="missing")
    cluster.lab.until(standby, f"grep missing {cluster.server.data}/postgresql.auto.conf")
    cluster.signal_server(standby, "KILL")
    cluster.lab.until(primary, "mainstay health | grep 'did not start with.* shared_preload_libraries'")
    expect_text("may not start", cluster.refusal(primary, "mainstay database release race --yes"))
    cluster.sql(primary, "ALTER SYSTEM RESET shared_preload_libraries")
    cluster.lab.until(primary, "mainstay database status | grep 'loses no commit.$'")


def misspelt_library(cluster: DatabaseCluster) -> None:
    primary, _ = cluster.await_whole()
    cluster.lab.run(primary, f"""echo "shared_preload_libraries = 'pg_stat_statement'" >>{cluster.server.settings}""")
    expect_text("lacks pg_stat_statement", cluster.refusal(primary, "mainstay database reload race"))
    cluster.lab.run(primary, f"sed -i /pg_stat_statement/d {cluster.server.settings}")


def short_sessions(cluster: DatabaseCluster) -> None:
    """The limit for idle clients does not end the sessions of the keepers. Version 13 does not have it."""
    primary, _ = cluster.await_whole()
    if cluster.server.name == "postgresql-13":
        return
    _alter(cluster, primary, idle_session_timeout="2s")
    for _ in range(3):
        cluster.run("mainstay database reload race; sleep 3")
    cluster.sql(primary, "ALTER SYSTEM RESET idle_session_timeout")
    cluster.run("mainstay database reload race")


def missing_library(cluster: DatabaseCluster) -> None:
    primary, standby = cluster.await_whole()
    library = cluster.sql(standby, "SELECT setting || '/citext.so' FROM pg_config WHERE name = 'PKGLIBDIR'")
    folder = library.rsplit("/", 1)[0]
    cluster.lab.run(standby, f"cp -a {folder} /run/less; rm /run/less/citext.so; mount --bind /run/less {folder}")
    cluster.sql(primary, "CREATE EXTENSION citext")
    cluster.lab.until(primary, "mainstay database status | grep 'lacks the files of the extensions citext'")
    cluster.lab.run(standby, f"umount -l {folder}")
    cluster.lab.until(primary, "mainstay database status | grep 'loses no commit.$'")


def slot_survives(cluster: DatabaseCluster) -> None:
    """From version 17 on, a consumer finds its slot and its unread changes after a switchover and after a failover."""
    primary, standby = cluster.await_whole()
    cluster.sql(primary, "CREATE TABLE fed (number int)")
    cluster.sql(primary, "SELECT pg_create_logical_replication_slot('feed', 'test_decoding', failover => true)")
    for number, is_planned in enumerate([True, False]):
        wait_for("the standby to copy the slot", partial(_is_copied, cluster, primary, standby), pause=2)
        cluster.lab.until(primary, "sql -c 'SHOW synchronized_standby_slots' | grep mainstay__")
        cluster.sql(primary, f"INSERT INTO fed VALUES ({number})")
        if is_planned:
            cluster.run("mainstay database switchover race")
        else:
            cluster.switch_off(primary)
            cluster.await_failover(primary)
            cluster.switch_on(primary)
        primary, standby = cluster.await_whole()
        changes = cluster.sql(primary, "SELECT data FROM pg_logical_slot_peek_changes('feed', NULL, NULL)")
        expect_text(f"number[integer]:{number}", changes)
    cluster.sql(primary, "SELECT pg_drop_replication_slot('feed')")
    for host in cluster.hosts:
        cluster.lab.until(host, "sql -c 'SELECT count(*) FROM pg_replication_slots' | grep -x 0")


def lost_slot_leaves_no_copy(cluster: DatabaseCluster) -> None:
    """The slot is dropped while the standby is away, so that standby's copy has no original when it returns."""
    primary, standby = cluster.await_whole()
    count = "sql -c 'SELECT count(*) FROM pg_replication_slots' | grep -x 0"
    cluster.sql(primary, "SELECT pg_create_logical_replication_slot('feed', 'test_decoding', failover => true)")
    wait_for("the standby to copy the slot", partial(_is_copied, cluster, primary, standby), pause=2)
    cluster.run(f"mainstay node standby {cluster.names[standby]} --wait")
    cluster.sql(primary, "SELECT pg_drop_replication_slot('feed')")
    cluster.lab.until(primary, count)
    cluster.run(f"mainstay node unstandby {cluster.names[standby]}")
    for host in standby, primary:
        cluster.lab.until(host, count)


def crash_in_backup(cluster: DatabaseCluster) -> None:
    primary, _ = cluster.await_whole()
    cluster.sql(primary, "SELECT pg_start_backup('nightly', true); SELECT pg_switch_wal(); CHECKPOINT")
    cluster.switch_off(primary)
    cluster.await_failover(primary)
    cluster.switch_on(primary)


def new_parameter(cluster: DatabaseCluster) -> None:
    """The change reaches the primary, and a server that a switchover has demoted."""
    cluster.await_whole()
    cluster.run("mainstay database switchover race")
    cluster.await_whole()
    cluster.run("mainstay resource update race log_size=777")
    for host in cluster.hosts:
        cluster.lab.until(host, "sql -c 'SHOW wal_keep_size' | grep -x 777MB")


def verified_tls(cluster: DatabaseCluster) -> None:
    """Each node has a certificate for its name. A wrong one is named on a standby, and refused on a primary."""
    lab = cluster.lab
    request = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes"
    authority = _shared(cluster, "authority")
    lab.run("n1", f"cd {authority}; {request} -subj /CN=authority -keyout ca.key -out ca.crt")

    def certify(host: str, name: str) -> None:
        lab.run(host, f"""install -d /etc/tls; cd /etc/tls; cp {authority}/ca.crt .
            {request} -subj /CN={name} -addext subjectAltName=DNS:{name} -addext basicConstraints=CA:FALSE \\
                -CA ca.crt -CAkey {authority}/ca.key -keyout server.key -out server.crt
            chown postgres server.key; sql -c 'SELECT pg_reload_conf()'""")

    for host in cluster.hosts:
        certify(host, cluster.names[host])
    _alter(cluster, cluster.await_whole()[0], ssl="on",
           ssl_cert_file="/etc/tls/server.crt", ssl_key_file="/etc/tls/server.key")
    cluster.run("mainstay database reload race; mainstay resource update race tls_ca=/etc/tls/ca.crt --wait=200")
    primary, standby = cluster.await_whole()
    sessions = "FROM pg_stat_ssl JOIN pg_stat_activity USING (pid) WHERE usename = 'mainstay_replica'"
    lab.until(primary, f"""sql -c "SELECT bool_and(ssl) AND count(*) > 1 {sessions}" | grep -x t""")
    expect_text("sslmode=verify-full", cluster.sql(standby, "SHOW primary_conninfo"))
    certify(standby, "other")
    lab.until(primary, f"mainstay database status | grep 'the certificate of {cluster.names[standby]} is out of date'")
    certify(standby, cluster.names[standby])
    certify(primary, "other")
    cluster.sql(primary, f"SELECT pg_terminate_backend(pid) {sessions}")
    cluster.await_condition("degraded")
    certify(primary, cluster.names[primary])


def point_in_time(cluster: DatabaseCluster) -> None:
    """The manual's restore with pgBackRest. A switchover lies between the backup and the target."""
    lab = cluster.lab
    repository = _shared(cluster, "repository")
    lab.run_on(cluster.hosts, f"""printf '%s\\n' '[global]' repo1-path={repository} start-fast=y compress-type=none \\
        '[race]' pg1-path={cluster.server.data} >/etc/pgbackrest.conf""")
    primary, _ = cluster.await_whole()
    lab.run(primary, f"{PGBACKREST} stanza-create")
    _alter(cluster, primary, archive_command="pgbackrest --stanza=race archive-push %p")
    lab.run(primary, f"mainstay database reload race; {PGBACKREST} backup", limit=300)
    cluster.run("mainstay database switchover race")
    primary, standby = cluster.await_whole()
    target = cluster.sql(primary, "CREATE TABLE wanted (); SELECT now()")
    cluster.sql(primary, "DROP TABLE wanted")
    lab.run(primary, f"""{PGBACKREST} check
        mainstay database release race --yes
        systemctl stop {cluster.server.unit}
        {PGBACKREST} --delta --type=time --target='{target}' --target-action=promote restore
        systemctl start {cluster.server.unit}""", limit=300)
    lab.until(primary, "sql -c 'SELECT pg_is_in_recovery()' | grep -x f")
    cluster.forgive(cluster.lost_rows(primary))
    lab.run(primary, f"{CREATE} --from {cluster.names[primary]} --replace {cluster.names[standby]} --yes", limit=300)
    cluster.sql(standby, "TABLE wanted")


def _is_copied(cluster: DatabaseCluster, primary: str, standby: str) -> bool:
    cluster.sql(primary, "SELECT pg_log_standby_snapshot()")
    cluster.sql(primary, "SELECT count(*) FROM pg_logical_slot_get_changes('feed', NULL, NULL)")
    return cluster.sql(standby, "SELECT synced AND NOT temporary FROM pg_replication_slots") == "t"


def _shared(cluster: DatabaseCluster, name: str) -> str:
    """A folder that all hosts see."""
    folder = str(cluster.lab.folder / name)
    cluster.run(f"install -d -o postgres {folder}")
    return folder


def _alter(cluster: DatabaseCluster, host: str, **settings: str) -> None:
    cluster.sql(host, "".join(f"ALTER SYSTEM SET {name} = '{value}';" for name, value in settings.items()))


def _switch_log(cluster: DatabaseCluster, primary: str) -> int:
    """Returns the number of the segment that has ended."""
    cluster.await_writes(2)
    return _number(cluster.sql(primary, "SELECT pg_walfile_name(pg_switch_wal())"))


def _number(segment: str) -> int:
    return int(segment[8:16], 16) * 256 + int(segment[16:], 16)


def _await_archived(cluster: DatabaseCluster, primary: str, first: int) -> None:
    archive = _shared(cluster, "archive")
    wanted = set(range(first, _switch_log(cluster, primary) + 1))

    def is_whole() -> bool:
        return wanted <= {_number(name) for name in os.listdir(archive) if len(name) == 24}

    wait_for(f"the archive to have the segments {sorted(wanted)}", is_whole, pause=1)
