"""The work and the mistakes of administrators."""
import time

from labkit import expect, expect_text, status, wait_for

from .cluster import CREATE, READ_ADDRESS, DatabaseCluster

KEEPER_MEGABYTES_MAX = 35


def _switch_over(cluster: DatabaseCluster, target: str) -> None:
    fencings = cluster.fencings()
    cluster.run(f"mainstay database switchover race {cluster.names[target]}")
    expect(cluster.primary() == target, f"{target} is not the primary")
    expect(cluster.fencings() == fencings, "a node was fenced")


def _preview_switchover(cluster: DatabaseCluster, target: str) -> str:
    token = f"$(mainstay api token create preview-{time.time_ns()} operator)"
    login = f"MAINSTAY_TOKEN={token} MAINSTAY_FINGERPRINT=$(mainstay host fingerprint)"
    preview = f"mainstay api preview database switchover race {cluster.names[target]}"
    return cluster.lab.try_run(target, f"{login} MAINSTAY_API=https://{target}:2224 {preview}").text


def at_rest(cluster: DatabaseCluster) -> None:
    primary, *standbys = cluster.await_whole()
    expect_text("A failover to", cluster.run(f"{CREATE} --from {cluster.names['n1']} --yes"))
    cluster.lab.until(primary, "mainstay health", limit=60)
    expect_text('mainstay_database_failover_possible{database="race"} 1', cluster.run("mainstay metrics"))
    expect(status.holders_of(cluster.lab, READ_ADDRESS)[0] in standbys, "the readers' address is not on a standby")
    password = cluster.run("cibsecret get race password").strip()
    for host in cluster.hosts:
        public = cluster.lab.try_run(host, "ps axww; journalctl -o cat; cibadmin -Q; cat /var/log/{pcsd,*sql}/*").text
        expect(password not in public, f"{host} shows the password")
        kilobytes = int(cluster.lab.run(host, "ps -o rss= -p $(pgrep -f 'mainstay-database [k]eeper')"))
        print(f"   the keeper of {host} has {kilobytes / 1024:.1f} MiB resident", flush=True)
        expect(kilobytes <= KEEPER_MEGABYTES_MAX * 1024, "the keeper is too large")


def switchover(cluster: DatabaseCluster) -> None:
    _switch_over(cluster, cluster.await_whole()[1])


def hindered_switchover(cluster: DatabaseCluster) -> None:
    if cluster.server.is_postgresql:
        for host in cluster.await_whole():
            cluster.sql(host, """ALTER SYSTEM SET max_prepared_transactions = 5; ALTER SYSTEM SET archive_mode = on;
                ALTER SYSTEM SET archive_command = 'while [ -e /run/archive-hangs ]; do sleep 1; done'""")
        cluster.run("mainstay resource restart race-clone")
    primary, target, _ = cluster.await_whole()
    insert = f"INSERT INTO numbers VALUES ({int(time.time())})"
    cluster.sql(primary, cluster.choose(f"BEGIN; {insert}; PREPARE TRANSACTION 'p'",
                                        f"XA START 'p'; {insert}; XA END 'p'; XA PREPARE 'p'"))
    cluster.hold_session(primary, "BEGIN; INSERT INTO numbers VALUES (2)")
    cluster.lab.run(primary, "touch /run/archive-hangs")
    _switch_over(cluster, target)
    cluster.lab.run(primary, "rm /run/archive-hangs")
    cluster.sql(target, cluster.choose("COMMIT PREPARED 'p'", "XA COMMIT 'p'"))
    _, target, frozen = cluster.await_whole()
    cluster.signal_server(frozen, "STOP")
    _switch_over(cluster, target)


def write_on_standby(cluster: DatabaseCluster) -> None:
    """PostgreSQL needs a promotion by hand for that."""
    primary, standby, *_ = cluster.await_whole()
    statements = cluster.choose("SET synchronous_commit = local; SELECT pg_promote();", "",
                                "SET GLOBAL super_read_only = 0;")
    cluster.lab.try_run(standby, f"sql race <<<'{statements} INSERT INTO numbers VALUES (3)'")
    cluster.await_activity(standby, "held")
    expect(cluster.server.is_postgresql or "3" in cluster.rows(standby), "the standby has not kept its own row")
    expect_text("mainstay database rebuild race", cluster.lab.try_run(primary, "mainstay health").output)
    cluster.run(f"mainstay database rebuild race {cluster.names[standby]} --yes")


def meddling(cluster: DatabaseCluster) -> None:
    hosts = cluster.await_whole()
    primary, standby, *_ = hosts
    variable = cluster.choose(
        "synchronous_standby_names", "rpl_semi_sync_master_enabled", "rpl_semi_sync_source_enabled")
    cluster.sql(primary, cluster.choose(f"ALTER SYSTEM SET {variable} = ''; SELECT pg_reload_conf(), pg_sleep(0.2)",
                                        f"SET GLOBAL {variable} = 0"))
    question = cluster.choose(f"SHOW {variable}", f"SELECT @@{variable}")
    wait_for("commits to wait again", lambda: cluster.sql(primary, question) not in ("", "0"), limit=30)
    if not cluster.server.is_postgresql:
        cluster.sql(standby, "STOP REPLICA; RESET REPLICA ALL; SET GLOBAL read_only = 0")
        cluster.lab.until(standby, "sql <<<'SELECT @@read_only' | grep 1", limit=30)
    cluster.await_whole()
    cluster.run(f"mainstay node standby {cluster.names[standby]} --wait")
    cluster.lab.run_on(hosts, f"systemctl restart {cluster.server.unit} || true")
    expect(not cluster.runs_server(standby), "the unit runs a server")
    cluster.run(f"mainstay node unstandby {cluster.names[standby]}")
    expect(cluster.await_whole() == hosts, "the primary has moved")


def maintenance(cluster: DatabaseCluster) -> None:
    _, standby, *_ = cluster.await_whole()
    cluster.run("mainstay property set maintenance-mode=true; crm_resource --wait")
    expect(cluster.runs_server(standby), "the maintenance has stopped the server")
    cluster.signal_server(standby, cluster.choose("INT", "TERM"), only_main=True)
    cluster.await_activity(standby, "stopped")
    cluster.await_writes(60)
    expect(not cluster.runs_server(standby), "the server was started")
    cluster.run("mainstay property set maintenance-mode=false")


def outdated_orders(cluster: DatabaseCluster) -> None:
    primary, target, stale = cluster.await_whole()
    for host in target, stale:
        cluster.run(f"mainstay resource ban race-clone {cluster.names[host]} --promoted")
    expect_text("No failover is possible now, because constraints", cluster.run("mainstay database status"))
    cluster.run("mainstay resource clear race-clone; mainstay stonith disable power --force")
    expect_text("could not be fenced", cluster.run("mainstay database status"))
    cluster.run("mainstay stonith enable power")
    cluster.lab.run(target, "mainstay cluster cib /var/tmp/earlier.xml")
    cluster.block_port(stale)
    wait_for(f"{stale} to be no candidate", lambda: not cluster.copy_of(stale)["isCandidate"], pause=1)
    cluster.refusal(target, f"mainstay database switchover race {cluster.names[stale]}")
    expect_text("a switchover needs a standby without a lag", _preview_switchover(cluster, stale))
    cluster.refusal(target, f"mainstay resource move race-clone {cluster.names[stale]} --promoted")
    cluster.run(f"crm_resource --move --promoted -r race-clone -N {cluster.names[stale]}; crm_resource --wait")
    expect(cluster.primary() == primary, "the primary has moved")
    cluster.run("mainstay resource clear race-clone")
    cluster.open_port(stale)
    cluster.await_whole()
    _switch_over(cluster, target)
    cluster.lab.run(target, "mainstay cluster cib-push /var/tmp/earlier.xml --config")
    cluster.await_whole()
    cluster.lab.power_off(target)
    cluster.await_failover(target)


def rolling_work(cluster: DatabaseCluster) -> None:
    """The scripts of the server's package run as in an upgrade, and its program is replaced."""
    cluster.await_whole()
    fencings = cluster.fencings()
    cluster.run("mainstay resource cleanup; mainstay cluster rolling restart")
    program = cluster.run("crm_resource -r race -g program").strip()
    package = {"postgresql": "postgresql-15", "mariadb": "mariadb-server"}.get(cluster.server.name)
    upgrade = f"cp -p {program} {program}.new; mv {program}.new {program}; dpkg-reconfigure -fnoninteractive {package}"
    cluster.run(f"mainstay cluster rolling run 'set -e; dpkg -i {cluster.package}; {upgrade if package else 'true'}'")
    if package:
        cluster.lab.run_on(cluster.await_whole(), upgrade)
    switchover(cluster)
    expect(cluster.fencings() == fencings, "a node was fenced")


def other_modes(cluster: DatabaseCluster) -> None:
    primary, *standbys = cluster.await_whole()
    names = " ".join(cluster.names[host] for host in standbys)
    cluster.run(f"mainstay resource update race replication=strict --wait; mainstay node standby {names} --wait")
    cluster.await_condition("blocked")
    waiting = cluster.lab.try_run(primary, f"timeout 8 sql race <<<'INSERT INTO numbers VALUES ({int(time.time())})'")
    expect(waiting.code == 124, f"a commit without a standby has ended with: {waiting.text}")
    cluster.run(f"mainstay node unstandby {names}")
    cluster.await_whole()
    cluster.run("mainstay resource update race replication=asynchronous --wait")
    cluster.lab.until(primary, "mainstay database status | grep 'can lose the commits of about the last 10 s'")
    switchover(cluster)
    cluster.await_whole()
    cluster.run("mainstay resource update race replication=synchronous --wait")


def new_node(cluster: DatabaseCluster) -> None:
    cluster.await_whole()
    cluster.run("mainstay cluster node add n3 --start --enable --wait")
    cluster.names["n3"] = "n3"
    cluster.await_activity("n3", "held")
    cluster.run("mainstay database rebuild race n3 --yes")
    _switch_over(cluster, "n3")


def release_and_refusals(cluster: DatabaseCluster) -> None:
    primary, *standbys = cluster.await_whole()
    expect_text("is a plain server", cluster.run("mainstay database release race --yes 2>&1"))
    cluster.expect_rows(primary)
    cluster.lab.run(primary, f"systemctl is-active {cluster.server.unit}")
    accounts = cluster.sql(primary, cluster.choose("SELECT rolname FROM pg_roles", "SELECT User FROM mysql.user"))
    expect("mainstay" not in accounts, f"these accounts are left: {accounts}")
    before = cluster.run("cibadmin --query --scope configuration")
    create = f"{CREATE} --from {cluster.names[primary]} --yes"
    expect_text("tables or files of its own", cluster.refusal(primary, create))
    create += f" --replace {','.join(cluster.names[host] for host in standbys)}"
    cluster.sql(primary, cluster.choose("CREATE UNLOGGED TABLE weak (n int)",
                                        "CREATE TABLE weak (n int) ENGINE=MyISAM"))
    expect_text(cluster.choose("restart empty race.public.weak", "rows of race.weak"), cluster.refusal(primary, create))
    cluster.sql(primary, "DROP TABLE weak")
    cluster.lab.run(standbys[0], "systemd-run --unit held-patroni bash -c 'exec -a patroni sleep 600'")
    expect_text("patroni manages", cluster.refusal(primary, create))
    cluster.end_sessions(standbys[0])
    spare = f"{cluster.server.data}.mainstay"
    cluster.lab.run(standbys[0], f"mkdir -p {spare}; mount -t tmpfs -o size=1M small {spare}")
    expect_text("MiB free", cluster.refusal(primary, create))
    program = cluster.lab.run(primary, f"readlink /proc/$(pgrep --oldest -x {cluster.server.process})/exe").strip()
    cluster.lab.run(standbys[0], f"umount {spare}")
    cluster.lab.run(standbys[0], f"install /dev/stdin /var/tmp/other; mount -B /var/tmp/other {program}",
                    stdin="#!/bin/sh\necho 'server (other) 99.1'\n")
    expect_text("install the same version", cluster.refusal(primary, create))
    cluster.lab.run(standbys[0], f"umount {program}")
    expect(cluster.run("cibadmin --query --scope configuration") == before, "a refusal has changed the configuration")
    for seconds in 1, 2, 4:
        cluster.lab.try_run(primary, f"timeout -s KILL {seconds} {create}")

    # A killed command keeps its claim on the hosts for half a minute.
    cluster.lab.until(primary, create)
