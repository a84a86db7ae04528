"""Servers whose log, tablespaces or InnoDB files have disks of their own."""
from labkit import expect, expect_text

from .cluster import CREATE, DatabaseCluster

DISKS = "/var/lib/disks"

_INNODB = f"""[mysqld]
innodb_data_home_dir={DISKS}/space/system
innodb_log_group_home_dir={DISKS}/log/redo
innodb_undo_directory={DISKS}/space/undo
loose_innodb_undo_tablespaces=2
loose_aria_log_dir_path={DISKS}/log/redo
log_bin={DISKS}/log/binary/changes
relay_log={DISKS}/log/binary/relay
"""

# The server's user waits after each move, so that a test can end the keeper exactly there.
_PAUSING_MOVE = """#!/bin/sh
/var/tmp/real-mv "$@" || exit
[ "$(id -u)" != 0 ] || exit 0
touch /run/moves/paused
while [ -e /run/moves/paused ]; do sleep 0.1; done
"""


def _user(cluster: DatabaseCluster) -> str:
    return cluster.choose("postgres", "mysql")


def _mount(cluster: DatabaseCluster, host: str) -> None:
    """No file can be renamed across a bind mount. After a boot, the plain folders have the same content."""
    cluster.lab.run(host, f"""for disk in {DISKS}/log {DISKS}/space; do
        install -d -o {_user(cluster)} $disk; mountpoint -q $disk || mount --bind $disk $disk; done""")


def _files(cluster: DatabaseCluster) -> list[str]:
    """A file of each part, below the folder of the disks."""
    if cluster.server.is_postgresql:
        return ["log/wal/0*", "space/one/PG_*/*/*"]
    own = ["log/redo/ib_logfile0", "log/redo/aria_log_control", "space/undo/undo001", "space/race/numbers.ibd"]
    if cluster.server.name == "mysql":
        own = ["log/redo/#innodb_redo", "space/undo/undo_001"]
    return ["space/system/ibdata1", "log/binary/changes.index", *own]


def spread_data(cluster: DatabaseCluster) -> None:
    """Only the source gets the layout. A standby has a file of another server in one of its places."""
    lab, data, user = cluster.lab, cluster.server.data, _user(cluster)
    for host in cluster.hosts:
        _mount(cluster, host)
    if cluster.server.is_postgresql:
        move = f"mv {data}/pg_wal log/wal; ln -s {DISKS}/log/wal {data}/pg_wal; install -d -o {user} space/one"
    else:
        settings = cluster.choose("", "/etc/mysql/mariadb.conf.d/80-disks.cnf", "/etc/my.cnf")
        lab.run("n1", f"cat >>{settings}", stdin=_INNODB)
        lab.run_on(cluster.hosts, f"install -d -o {user} {DISKS}/log/binary")
        cluster.sql("n1", "SET GLOBAL innodb_fast_shutdown = 0")
        move = f"""install -d -o {user} space/system space/undo log/redo log/binary; shopt -s nullglob
            mv {data}/ibdata* space/system; mv {data}/{{ib_logfile,aria_log,#innodb_redo}}* log/redo
            for file in {data}/undo*; do mv $file space/undo; done"""
    lab.run("n1", f"systemctl stop {cluster.server.unit}; cd {DISKS}; {move}; systemctl start {cluster.server.unit}")
    lab.until("n1", "sql <<<'SELECT 1'")
    if cluster.server.is_postgresql:
        cluster.sql("n1", f"CREATE TABLESPACE one LOCATION '{DISKS}/space/one'; ALTER TABLE numbers SET TABLESPACE one")
    elif cluster.server.name == "mariadb":
        cluster.sql("n1", "DROP TABLE numbers; "
                          f"CREATE TABLE numbers (number bigint PRIMARY KEY) DATA DIRECTORY '{DISKS}/space'")
    stranger = f"{DISKS}/{cluster.choose('log/wal', 'space/system')}/ibdata1"
    lab.run("n2", f"install -d -o {user} $(dirname {stranger}); touch {stranger}")
    expect_text("may belong to another server", cluster.refusal("n1", f"{CREATE} --from n1 --yes"))
    lab.run("n2", f"rm {stranger}")


def copies_have_the_layout(cluster: DatabaseCluster) -> None:
    hosts = cluster.await_whole()
    cluster.lab.run_on(hosts, f"cd {DISKS}; ls -d {' '.join(_files(cluster))}")
    modes = {cluster.lab.run(host, f"stat -c %a {cluster.server.data}") for host in hosts}
    expect(len(modes) == 1, f"the data folders have the modes {modes}")


def old_data_stays_whole(cluster: DatabaseCluster) -> None:
    """A server starts on the kept folder, and has the rows."""
    _, standby, *_ = cluster.await_whole()
    lab, user = cluster.lab, _user(cluster)
    _mount(cluster, standby)
    rows = cluster.rows(standby)
    lab.run(standby, f"rm -rf {cluster.server.data}.mainstay/kept-*")
    cluster.run(f"mainstay database rebuild race {cluster.names[standby]} --yes")
    kept = lab.run(standby, f"ls -d {cluster.server.data}.mainstay/kept-*").strip()
    program = cluster.run("crm_resource -r race -g program").strip()
    if cluster.server.is_postgresql:
        expect_text("/one.mainstay-race/kept-", lab.run(standby, f"readlink {kept}/pg_tblspc/*"))
        lab.run(standby, f"rm {kept}/standby.signal; touch {kept}/postgresql.conf")
        found = lab.run(standby, f"runuser -u {user} -- {program} --single -D {kept} race", stdin="TABLE numbers\n")
        expect(rows <= set(found.split('"')), "the kept data lacks rows")
    else:
        options = f"--no-defaults --user={user} --datadir={kept} --socket={kept}/socket --skip-networking"
        options += " --loose-innodb-undo-tablespaces=2"
        lab.run(standby, f"systemd-run --unit kept {program} {options} --skip-grant-tables --skip-log-bin")
        client = f"sql -S {kept}/socket race -e 'SELECT number FROM numbers'"
        lab.until(standby, client)
        expect(rows <= set(lab.run(standby, client).split()), "the kept data lacks rows")
        lab.run(standby, "systemctl stop kept")
    copies_have_the_layout(cluster)


def interrupted_move(cluster: DatabaseCluster) -> None:
    """The keeper dies while it moves the old data aside, and again while it puts the new data in place."""
    for stage in "Outgoing", "HalfBuilt":
        _, standby, *_ = cluster.await_whole()
        _mount(cluster, standby)
        cluster.lab.run(standby, "install /dev/stdin /var/tmp/mv", stdin=_PAUSING_MOVE)
        cluster.lab.run(standby, f"""install -d -m 777 /run/moves; cp /usr/bin/mv /var/tmp/real-mv
            mount --bind /var/tmp/mv /usr/bin/mv
            systemd-run mainstay database rebuild race {cluster.names[standby]} --yes
            while sleep 0.1; do
                [ -e /run/moves/paused ] || continue
                if grep -q {stage} /var/lib/mainstay/databases/race.json; then break; fi
                rm /run/moves/paused
            done
            umount --lazy /usr/bin/mv
            pkill -KILL --full 'mainstay-database [k]eeper'; pkill -KILL -x mv; rm /run/moves/paused""", limit=180)
        cluster.await_activity(standby, "copying")
    copies_have_the_layout(cluster)


def late_tablespace(cluster: DatabaseCluster) -> None:
    """A standby without the folder names it, and goes on once it exists. A copy then has the tablespace too."""
    primary, standby, *others = cluster.await_whole()
    create = f"install -d -o postgres {DISKS}/space/two"
    cluster.lab.run_on([primary, *others], create)
    cluster.sql(primary, f"CREATE TABLESPACE two LOCATION '{DISKS}/space/two'; "
                         "CREATE TABLE late TABLESPACE two AS SELECT 7")
    cluster.lab.until(primary, f"mainstay database status | grep 'failing.*{DISKS}/space/two'")
    cluster.lab.run(standby, create)
    cluster.await_whole()
    cluster.run(f"mainstay database rebuild race {cluster.names[standby]} --discard --yes")
    expect(cluster.sql(standby, "TABLE late") == "7", "the copy lacks the table")


def release_and_return(cluster: DatabaseCluster) -> None:
    primary, *standbys = cluster.await_whole()
    cluster.run("mainstay database release race --yes")
    cluster.expect_rows(primary)
    names = ",".join(cluster.names[host] for host in standbys)
    cluster.lab.run(primary, f"{CREATE} --from {cluster.names[primary]} --replace {names} --yes", limit=300)
    copies_have_the_layout(cluster)
