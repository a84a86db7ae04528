"""Rewinds, copies and disks."""
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from labkit import expect, expect_text, wait_for

from .cluster import DatabaseCluster


def _order(cluster: DatabaseCluster, host: str) -> None:
    cluster.lab.run(host, f"systemd-run mainstay database rebuild race {cluster.names[host]} --discard --yes")
    cluster.await_activity(host, "copying")


@contextmanager
def _stopped(cluster: DatabaseCluster, host: str) -> Iterator[None]:
    cluster.run(f"mainstay node standby {cluster.names[host]} --wait")
    yield
    cluster.run(f"mainstay node unstandby {cluster.names[host]} --wait")


def interrupted_copy(cluster: DatabaseCluster) -> None:
    for kills_source in False, True:
        primary, standby, *_ = cluster.await_whole()
        _order(cluster, standby)
        cluster.lab.power_off(primary if kills_source else standby)
        cluster.await_activity(primary if kills_source else standby, "offline")


def interrupted_rewind(cluster: DatabaseCluster) -> None:
    """Only PostgreSQL rewinds. The other servers lose their power while they recover or copy."""
    for kills_source in False, True:
        primary, *_ = cluster.await_whole()
        source = cluster.lose_with_surplus(primary)
        cluster.switch_on(primary)
        awaited = cluster.choose("pgrep -x pg_rewind", "pgrep -x mariadbd", f"ls {cluster.server.data}.mainstay/work")
        cluster.lab.run(primary, f"until {awaited}; do sleep 0.01; done 2>/dev/null", limit=120)
        cluster.lab.power_off(source if kills_source else primary)
        cluster.await_activity(source if kills_source else primary, "offline")


def failing_rewind(cluster: DatabaseCluster) -> None:
    """PostgreSQL takes a copy instead, and keeps its old data whole."""
    primary, *_ = cluster.await_whole()
    tool = Path(cluster.run("crm_resource -r race -g program").strip()).with_name("pg_rewind")
    previous = f"{cluster.server.data}.mainstay/previous"
    cluster.lose_with_surplus(primary)
    cluster.lab.power_on(primary)
    cluster.lab.run(primary, f"rm -rf {previous}; mount --bind /bin/false {tool}")
    cluster.switch_on(primary)
    cluster.await_whole()
    cluster.lab.run(primary, f"umount {tool}; ls {previous}/global/pg_control")


def without_auto_rebuild(cluster: DatabaseCluster) -> None:
    _, standby, *_ = cluster.await_whole()
    cluster.run("mainstay resource update race auto_rebuild=false --wait")
    with _stopped(cluster, standby):
        cluster.lab.run(standby, f"find {cluster.server.data} -mindepth 1 -delete")
    cluster.await_activity(standby, "held")
    expect_text("mainstay database rebuild race", cluster.run("mainstay database status"))
    cluster.run(f"mainstay database rebuild race {cluster.names[standby]} --yes")
    cluster.run("mainstay resource update race auto_rebuild= --wait")


def slow_copy(cluster: DatabaseCluster) -> None:
    """A copy lasts ten times as long as the start may."""
    start_seconds = 6
    _, standby, *_ = cluster.await_whole()
    cluster.run(f"mainstay resource cleanup; mainstay resource update race op start timeout={start_seconds}s --wait")
    cluster.lab.run(standby, "nft -f -", stdin="""table ip database {
        chain input {
            type filter hook input priority 0
            tcp sport { 3306, 4444, 5432 } limit rate over 200 kbytes/second drop
        }
    }\n""")
    with _stopped(cluster, standby):
        cluster.lab.run(standby, f"find {cluster.server.data} -mindepth 1 -delete")
    time.sleep(10 * start_seconds)
    expect(cluster.copy_of(standby)["activity"] == "copying", f"the copy does not go on: {cluster.copy_of(standby)}")
    cluster.open_port(standby)
    cluster.await_whole()
    expect_text("No failcounts", cluster.run("mainstay resource failcount show race"))
    cluster.run("mainstay resource update race op start timeout=120s")


def copy_without_room(cluster: DatabaseCluster) -> None:
    _, standby, *_ = cluster.await_whole()
    data = cluster.server.data
    user = cluster.choose("postgres", "mysql")
    cluster.lab.run(standby, f"mkdir -p {data}.mainstay; mount -t tmpfs -o size=80M,uid={user} small {data}.mainstay")
    expect_text("MiB free", cluster.refusal(standby, f"mainstay database rebuild race {cluster.names[standby]} --yes"))
    cluster.lab.run(standby, f"ls {data}/{cluster.choose('PG_VERSION', 'race')}; umount -l {data}.mainstay")


def _return_after_log_is_gone(cluster: DatabaseCluster) -> str:
    """Returns a standby that has just been switched on, and needs changes that the primary no longer has."""
    megabytes = 32
    cluster.await_whole()
    cluster.run(f"mainstay resource update race log_size={megabytes} --wait; mainstay resource restart race-clone")
    primary, standby, *_ = cluster.await_whole()
    cluster.switch_off(standby)
    cluster.await_activity(standby, "offline")
    if cluster.server.is_postgresql:
        cluster.sql(primary, "ALTER SYSTEM SET wal_recycle = off; SELECT pg_reload_conf()")
    cluster.sql(primary, f"CREATE TABLE ballast (weight {cluster.choose('text', 'longtext')})")
    step = cluster.choose("INSERT INTO ballast VALUES (''); SELECT pg_switch_wal(); CHECKPOINT;",
                          "INSERT INTO ballast VALUES (REPEAT('x', 12000000)); TRUNCATE ballast;")
    cluster.sql(primary, step * 14 + "DROP TABLE ballast")
    measure = f"du -cm {cluster.server.data}/{cluster.choose('pg_wal', '*bin*.0*')} | tail -n 1 | cut -f 1"
    wait_for("the log to shrink", lambda: int(cluster.lab.run(primary, measure)) < 3 * megabytes, limit=90, pause=2)
    cluster.switch_on(standby)
    return standby


def _last_old_data(cluster: DatabaseCluster, host: str) -> str:
    cluster.await_whole()
    return cluster.lab.run(host, "journalctl -o cat | grep 'The old data is in' | tail -n 1")


def log_is_gone(cluster: DatabaseCluster) -> None:
    standby = _return_after_log_is_gone(cluster)
    cluster.await_activity(standby, "copying")
    expect_text(cluster.choose("/previous", "/kept-"), _last_old_data(cluster, standby))


def _await_divergence(cluster: DatabaseCluster, host: str) -> None:
    cluster.lab.until(host, "mainstay database status | grep 'changes that the primary lacks'")


def _rebuild_held(cluster: DatabaseCluster, host: str, own_row: str) -> None:
    _await_divergence(cluster, host)
    expect(own_row in cluster.rows(host), f"{host} has not kept its own row")
    cluster.run(f"mainstay database rebuild race {cluster.names[host]} --yes")


def write_on_former_primary(cluster: DatabaseCluster) -> None:
    """MySQL awaits its copy. The write has the same origin as the commit that was never acknowledged."""
    primary, *_ = cluster.await_whole()
    cluster.run("mainstay resource update race auto_rebuild=false --wait")
    cluster.lose_with_surplus(primary)
    cluster.switch_on(primary)
    cluster.await_activity(primary, "held")
    cluster.sql(primary, "SET GLOBAL super_read_only = 0; INSERT INTO numbers VALUES (5)")
    _await_divergence(cluster, primary)
    with _stopped(cluster, primary):
        cluster.run("mainstay resource update race auto_rebuild= --wait")
    _rebuild_held(cluster, primary, own_row="5")


def write_at_start(cluster: DatabaseCluster) -> None:
    """A former primary of MariaDB gets a write before the keeper has read its position."""
    primary, *_ = cluster.await_whole()
    settings = "/etc/mysql/conf.d/early.cnf"
    cluster.lab.run(primary, f"""echo 'INSERT INTO race.numbers VALUES (6);' >/etc/mysql/early.sql
        printf '%s\\n' '[mysqld]' init-file=/etc/mysql/early.sql >{settings}""")
    cluster.lose_with_surplus(primary)
    cluster.switch_on(primary)
    _await_divergence(cluster, primary)
    cluster.lab.run(primary, f"rm {settings}")
    _rebuild_held(cluster, primary, own_row="6")


def _kept(cluster: DatabaseCluster, host: str) -> list[str]:
    return cluster.lab.try_run(host, f"ls {cluster.server.data}.mainstay/kept-*/mainstay.kept").output.split()


def ordinary_rejoin(cluster: DatabaseCluster) -> None:
    """A former primary with a commit that nobody has seen returns by itself, and keeps nothing."""
    primary, *_ = cluster.await_whole()
    cluster.lab.until(primary, "grep -q 'starts_since_role.:0' /var/lib/mainstay/databases/race.seal")
    before = _kept(cluster, primary)
    cluster.lose_with_surplus(primary)
    cluster.switch_on(primary)
    cluster.await_whole()
    expect(_kept(cluster, primary) == before, f"{primary} has kept its old data")
    if cluster.server.is_postgresql:
        cluster.lab.run(primary, f"ls {cluster.server.data}.mainstay/rewound-log/0*")


def _hide_write_from_copy(cluster: DatabaseCluster, host: str) -> None:
    """The host is held until auto_rebuild is on again."""
    cluster.await_activity(host, "held")
    write = "SET sql_log_bin = 0; CREATE TABLE hidden (number int)"
    unlocked = f"SET GLOBAL super_read_only = 0; {write}; SET GLOBAL super_read_only = 1"
    cluster.sql(host, cluster.choose("", write, unlocked))
    cluster.run("mainstay resource update race auto_rebuild= --wait")
    cluster.await_whole()
    cluster.lab.until(host, "mainstay health | grep 'MiB of old data.*/kept-'")
    cluster.lab.run(host, f"cd {cluster.server.data}.mainstay; ls kept-*/race/hidden.ibd; rm -r kept-*")
    cluster.lab.until(host, f"! mainstay health | grep -i '{cluster.names[host]}.*MiB of old data'")


def hidden_write_on_standby(cluster: DatabaseCluster) -> None:
    cluster.await_whole()
    cluster.run("mainstay resource update race auto_rebuild=false --wait")
    _hide_write_from_copy(cluster, _return_after_log_is_gone(cluster))


def hidden_write_on_former_primary(cluster: DatabaseCluster) -> None:
    primary, *_ = cluster.await_whole()
    cluster.run("mainstay resource update race auto_rebuild=false --wait")
    cluster.lose_with_surplus(primary)
    cluster.switch_on(primary)
    _hide_write_from_copy(cluster, primary)


def full_disk(cluster: DatabaseCluster) -> None:
    _, host, *_ = cluster.await_whole()
    data = cluster.server.data
    with _stopped(cluster, host):
        cluster.lab.run(host, f"""mv {data} {data}.plain; mkdir {data}
            mount -t tmpfs -o size=$(($(du -sm --apparent-size {data}.plain | cut -f 1) + 300))M small {data}
            cp -a {data}.plain/. {data}; rm -r {data}.plain""")
    cluster.await_whole()
    cluster.run(f"mainstay database switchover race {cluster.names[host]}")
    cluster.lab.try_run(host, f"cat /dev/zero >{data}/ballast")
    cluster.await_failover(host)
    cluster.lab.run(host, f"rm -f {data}/ballast {data}.mainstay/*/ballast")
    cluster.await_whole()
    with _stopped(cluster, host):
        cluster.lab.run(host, f"cp -a {data} {data}.plain; umount {data}; mv -T {data}.plain {data}")
    cluster.run("mainstay resource cleanup race")
