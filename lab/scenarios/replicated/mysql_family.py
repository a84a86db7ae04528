"""What the administrators of MariaDB and MySQL do before and after the adoption."""
from labkit import expect, expect_text, wait_for

from .cluster import CREATE, DatabaseCluster

KEYS = "/etc/mysql-keys"


def _settings_file(cluster: DatabaseCluster) -> str:
    return cluster.choose("", "/etc/mysql/mariadb.conf.d/70-site.cnf", "/etc/my.cnf")


def _add_settings(cluster: DatabaseCluster, host: str, *lines: str) -> None:
    cluster.lab.run(host, f"cat >>{_settings_file(cluster)}", stdin="\n".join(["[mysqld]", *lines, ""]))


def _report(cluster: DatabaseCluster, host: str) -> str:
    return cluster.lab.run(host, f"attrd_updater -Q -n mainstay-database-race -N {cluster.names[host]}")


def _await_report(cluster: DatabaseCluster, host: str, text: str, is_present: bool = True) -> None:
    wait_for(f"'{text}' to {'enter' if is_present else 'leave'} the report of {host}",
             lambda: (text in _report(cluster, host)) == is_present, limit=30, pause=1)


def _await_value(cluster: DatabaseCluster, host: str, question: str, value: str) -> None:
    wait_for(f"'{question}' to be '{value}' on {host}", lambda: cluster.sql(host, question) == value, limit=30, pause=1)


def _kill(condition: str) -> str:
    sessions = f"SELECT CONCAT('KILL ', id, ';') FROM information_schema.processlist WHERE {condition}"
    return f'sql -e "{sessions}" | sql --force'


def _switch_over(cluster: DatabaseCluster, target: str) -> None:
    cluster.run(f"mainstay database switchover race {cluster.names[target]}")


def harden(cluster: DatabaseCluster) -> None:
    """Gives the source certificates, rules for passwords, settings of plug-ins, and for MariaDB encrypted data."""
    lab = cluster.lab
    addresses = ",".join(f"IP:{lab.address_of(host)},DNS:{cluster.names[host]}" for host in cluster.hosts)
    keys = lab.run("n1", f"""mkdir {KEYS}; cd {KEYS}; echo "1;$(openssl rand -hex 32)" >data.keys
        openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=authority -keyout ca.key -out ca.pem 2>/dev/null
        openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=server -keyout key.pem -out cert.pem -CA ca.pem \\
            -CAkey ca.key -addext subjectAltName={addresses} -addext basicConstraints=CA:FALSE 2>/dev/null
        chown -R mysql .; tar -cP {KEYS} | base64""")
    tls = [f"ssl_ca={KEYS}/ca.pem", f"ssl_cert={KEYS}/cert.pem", f"ssl_key={KEYS}/key.pem", "max_connections=30"]
    if cluster.server.name == "mariadb":
        cluster.sql("n1", "INSTALL SONAME 'simple_password_check'")
        _add_settings(cluster, "n1", *tls, "plugin_load_add=file_key_management", "innodb_encrypt_tables=ON",
                      f"file_key_management_filename={KEYS}/data.keys", "innodb_encrypt_log=ON", "encrypt_binlog=ON",
                      "slave_skip_errors=1062")
    else:
        cluster.sql("n1", """INSTALL COMPONENT 'file://component_validate_password'; SET PERSIST password_history = 5;
            INSTALL PLUGIN connection_control SONAME 'connection_control.so'; SET PERSIST time_zone = '+02:00';
            INSTALL PLUGIN rpl_semi_sync_source SONAME 'semisync_source.so'; SET PERSIST sync_binlog = 1""")
        _add_settings(cluster, "n1", *tls, "validate_password.length=40", "rpl_semi_sync_source_timeout=1000",
                      "rpl_semi_sync_source_wait_for_replica_count=2", "replica_skip_errors=1062")
    lab.run("n1", f"systemctl restart {cluster.server.unit}")
    lab.until("n1", "sql <<<'SELECT 1'")
    refusal = cluster.refusal("n1", f"{CREATE} --from {cluster.names['n1']} --yes")
    expect_text(f"{KEYS}/cert.pem, which this host lacks", refusal)
    for host in cluster.hosts[1:]:
        lab.run(host, "base64 -d | tar -xP", stdin=keys)


def nothing_to_report(cluster: DatabaseCluster) -> None:
    for host in cluster.await_whole():
        _await_report(cluster, host, '"concerns":[]')
        _await_report(cluster, host, "pending_settings", is_present=False)
        _await_value(cluster, host, "SELECT COUNT(*) FROM mysql.user WHERE User LIKE 'mainstay%' AND Host = '%'", "0")


def flush_on_standby(cluster: DatabaseCluster) -> None:
    _, standby, *_ = cluster.await_whole()
    upkeep = cluster.choose("", "ANALYZE TABLE numbers; OPTIMIZE TABLE numbers;", "")
    cluster.sql(standby, f"{upkeep} FLUSH PRIVILEGES; FLUSH TABLES")
    cluster.lab.until(standby, "journalctl -t mainstay-database-race | grep 'binary log begins anew'", limit=30)
    cluster.await_whole()
    _switch_over(cluster, standby)


def filters(cluster: DatabaseCluster) -> None:
    """A filter in a file has no effect. One that is set by hand holds the copy."""
    _, standby, *_ = cluster.await_whole()
    _add_settings(cluster, standby, "replicate-wild-ignore-table=race.numbers", "binlog-ignore-db=race")
    cluster.signal_server(standby, "TERM")
    cluster.lab.until(standby, "journalctl -t mainstay-database-race | grep 'starts without replicate_wild'", limit=60)
    cluster.await_whole()
    cluster.lab.run(standby, f"sed -i /ignore-/d {_settings_file(cluster)}")
    change = cluster.choose("", "SET GLOBAL replicate_ignore_db = 'race'",
                            "CHANGE REPLICATION FILTER REPLICATE_IGNORE_DB = (race)")
    cluster.sql(standby, f"STOP REPLICA SQL_THREAD; {change}; START REPLICA SQL_THREAD")
    cluster.await_activity(standby, "held")
    expect_text("under a replication filter", cluster.run("mainstay database status race"))
    cluster.run(f"mainstay database rebuild race {cluster.names[standby]} --discard --yes")


def weakened_settings(cluster: DatabaseCluster) -> None:
    primary, standby, *_ = cluster.await_whole()
    source, replica = cluster.choose("", "MASTER", "REPLICATION SOURCE"), cluster.choose("", "slave", "replica")
    scope = cluster.choose("", "GLOBAL", "PERSIST")
    cluster.sql(primary, f"SET {scope} sync_binlog = 0; SET GLOBAL binlog_format = MIXED")
    cluster.sql(standby, f"""SET GLOBAL {replica}_exec_mode = IDEMPOTENT, GLOBAL innodb_flush_log_at_trx_commit = 2;
        STOP REPLICA; CHANGE {source} TO {source.split()[-1]}_DELAY = 3600; START REPLICA""")
    _await_value(cluster, primary, "SELECT CONCAT(@@sync_binlog, @@global.binlog_format)", "1ROW")
    _await_value(cluster, standby, f"SELECT CONCAT(@@innodb_flush_log_at_trx_commit, @@{replica}_exec_mode)", "1STRICT")
    cluster.sql(primary, "CREATE TABLE weak (n int) ENGINE=MEMORY; SET GLOBAL wait_timeout = 777")
    _await_report(cluster, primary, "race.weak (MEMORY)")
    _await_report(cluster, standby, "wait_timeout")
    cluster.sql(primary, "ALTER TABLE weak ENGINE=InnoDB; SET GLOBAL wait_timeout = DEFAULT")
    nothing_to_report(cluster)


def changed_settings(cluster: DatabaseCluster) -> None:
    primary, standby, *_ = hosts = cluster.await_whole()
    for host in hosts:
        _add_settings(cluster, host, "max_heap_table_size=20M", "back_log=77", "no_such_option=1")
    _await_report(cluster, primary, '["back_log","max_heap_table_size","no_such_option"]')
    expect_text("no_such_option", cluster.refusal(primary, "mainstay database reload race"))
    cluster.lab.run_on(hosts, f"sed -i /no_such_option/d {_settings_file(cluster)}")
    cluster.run("mainstay database reload race")
    _await_report(cluster, primary, '["back_log"]')
    _await_value(cluster, standby, "SELECT @@max_heap_table_size", str(20 << 20))
    cluster.lab.run_on(hosts, f"sed -i /back_log/d {_settings_file(cluster)}")
    nothing_to_report(cluster)


def persisted_settings(cluster: DatabaseCluster) -> None:
    primary, standby, *_ = cluster.await_whole()
    cluster.sql(primary, "SET PERSIST sql_mode = 'ANSI_QUOTES', PERSIST_ONLY ft_min_word_len = 3")
    _await_value(cluster, standby, "SELECT CONCAT(@@time_zone, @@sql_mode)", "+02:00ANSI_QUOTES")
    _await_report(cluster, standby, '["ft_min_word_len"]')
    cluster.run(f"mainstay node standby {cluster.names[standby]} --wait")
    cluster.sql(primary, "RESET PERSIST ft_min_word_len")
    cluster.run(f"mainstay node unstandby {cluster.names[standby]}")
    persisted = "SELECT COUNT(*) FROM performance_schema.persisted_variables WHERE VARIABLE_NAME = 'ft_min_word_len'"
    cluster.await_whole()
    _await_value(cluster, standby, persisted, "0")

    # The standby has started with the value in the meantime.
    cluster.run(f"mainstay database restart race {cluster.names[standby]} --yes")
    nothing_to_report(cluster)


def unfit_persisted_setting(cluster: DatabaseCluster) -> None:
    """All nodes get a value with which no server starts. They come back with all other persisted values."""
    primary, standby, *_ = hosts = cluster.await_whole()
    cluster.sql(primary, "SET PERSIST_ONLY lower_case_table_names = 1")
    _await_report(cluster, standby, '["lower_case_table_names"]')
    expect_text("did not start with", cluster.refusal(primary, "mainstay database restart race --yes"))
    expect(cluster.primary() == primary, "the restart has not left the primary alone")
    cluster.switch_off(*hosts)
    cluster.switch_on(*hosts)
    primary, *_ = cluster.await_whole()
    _await_value(cluster, primary, "SELECT @@time_zone", "+02:00")
    expect_text("may not start", cluster.refusal(primary, "mainstay database release race --yes"))
    cluster.sql(primary, "RESET PERSIST lower_case_table_names")
    nothing_to_report(cluster)


def persisted_identity(cluster: DatabaseCluster) -> None:
    primary, *_ = cluster.await_whole()
    cluster.sql(primary, "SET PERSIST server_id = 5")
    cluster.lab.until(primary, "sql <<<'SELECT @@server_id' | grep -vx 5")


def uncopied_rows(cluster: DatabaseCluster) -> None:
    """A clone lacks the rows of MyISAM, also after the table has become one of InnoDB."""
    primary, standby, *_ = cluster.await_whole()
    rebuild = f"mainstay database rebuild race {cluster.names[standby]} --discard --yes"
    cluster.sql(primary, "CREATE TABLE old (n int) ENGINE=MyISAM; INSERT INTO old VALUES (7)")
    cluster.run(rebuild)
    cluster.sql(primary, "ALTER TABLE old ENGINE=InnoDB")
    _await_report(cluster, primary, "race.old", is_present=False)
    expect_text("lacks the rows", cluster.refusal(primary, "mainstay database switchover race"))
    cluster.run(rebuild)
    _await_value(cluster, standby, "SELECT n FROM old", "7")
    nothing_to_report(cluster)


def skipped_change(cluster: DatabaseCluster) -> None:
    """A standby whose data does not fit a change stays held, also after somebody has made its replication go on."""
    primary, standby, *_ = cluster.await_whole()
    cluster.sql(primary, "CREATE TABLE apart (n int PRIMARY KEY)")
    _await_value(cluster, standby, "SHOW TABLES LIKE 'apart'", "apart")
    lift = cluster.choose("", "", "SET GLOBAL super_read_only = 0;")
    cluster.lab.until(standby, f"sql race <<<'{lift} SET sql_log_bin = 0; INSERT IGNORE INTO apart VALUES (1)'")
    cluster.sql(primary, "INSERT INTO apart VALUES (1), (2)")
    cluster.await_activity(standby, "held")
    workers = "performance_schema.replication_applier_status_by_worker"
    failed = f"SELECT MAX(APPLYING_TRANSACTION) FROM {workers} WHERE LAST_ERROR_NUMBER = 1062"
    domain, number = (f"SUBSTRING_INDEX(@@gtid_slave_pos, '-', {count})" for count in (2, -1))
    skip = cluster.choose("", f"STOP REPLICA; SET GLOBAL gtid_slave_pos = CONCAT({domain}, '-', {number} + 1)",
                          f"{lift} SET gtid_next = '$(sql <<<'{failed}')'; BEGIN; COMMIT")
    cluster.lab.run(standby, f'sql <<<"{skip}"')
    _await_report(cluster, standby, "mysql-change-skipped")
    cluster.run(f"mainstay database rebuild race {cluster.names[standby]} --discard --yes")


def reset_log(cluster: DatabaseCluster) -> None:
    """The primary forgets its position. It survives a restart, and a rebuilt standby protects it again."""
    primary, standby, *_ = cluster.await_whole()

    # MySQL refuses the reset while commits wait for standbys.
    switch_off = cluster.choose("", "", "SET GLOBAL rpl_semi_sync_source_enabled = 0;")
    reset = cluster.choose("", "RESET MASTER", "RESET BINARY LOGS AND GTIDS")
    cluster.lab.until(primary, f"sql <<<'{switch_off} {reset}'")
    cluster.await_activity(standby, "held")
    cluster.run(f"mainstay database rebuild race {cluster.names[standby]} --discard --yes")
    cluster.await_whole()
    cluster.signal_server(primary, "KILL")
    cluster.await_writes()


def reset_log_unseen(cluster: DatabaseCluster) -> None:
    """The standby is away, and the new numbers pass its own while the primary has no keeper."""
    primary, standby, *_ = cluster.await_whole()
    name = cluster.names[standby]
    keeper = "-f 'mainstay-database [k]eeper'"
    cluster.run(f"mainstay node standby {name} --wait")
    cluster.await_condition("degraded")
    cluster.await_writes()
    count = len(cluster.rows(primary)) + 100
    reset = cluster.choose("", "RESET MASTER", "RESET BINARY LOGS AND GTIDS")
    cluster.sql(primary, "CREATE TABLE filler (n int PRIMARY KEY)")
    inserts = "".join(f"INSERT INTO filler VALUES ({number});" for number in range(count))
    cluster.lab.run(primary, f"pkill -STOP {keeper}; sql race; pkill -KILL {keeper}", stdin=f"{reset}; {inserts}")
    cluster.run(f"mainstay node unstandby {name}")
    cluster.await_activity(standby, "held")
    cluster.run(f"mainstay database rebuild race {name} --discard --yes")


def foreign_source(cluster: DatabaseCluster) -> None:
    """The primary replicates from outside, and somebody drops the account of its standby."""
    primary, standby, *_ = cluster.await_whole()
    host = cluster.lab.address(254)
    cluster.sql(primary, cluster.choose(
        "", f"CHANGE MASTER 'legacy' TO MASTER_HOST = '{host}', MASTER_USER = 'old'; START REPLICA 'legacy'",
        f"""CHANGE REPLICATION SOURCE TO SOURCE_HOST = '{host}', SOURCE_USER = 'old' FOR CHANNEL 'legacy';
            START REPLICA FOR CHANNEL 'legacy'"""))
    _switch_over(cluster, standby)
    cluster.await_whole()
    account = cluster.sql(standby, """SELECT CONCAT(QUOTE(User), '@', QUOTE(Host)) FROM mysql.user
        WHERE User LIKE 'mainstay\\_\\_%' ORDER BY 1""")
    cluster.sql(standby, f"DROP USER {', '.join(account.split())}")
    cluster.await_whole()
    cluster.sql(primary, cluster.choose("", "RESET REPLICA 'legacy' ALL", "DO 1"))


def renamed_relay_log(cluster: DatabaseCluster) -> None:
    """The standby starts with a new name in its files, and with acknowledged commits in the old relay log."""
    primary, standby, *_ = cluster.await_whole()
    cluster.lab.until(standby, f"test -e {cluster.server.data}/mainstay-relay-place")
    _add_settings(cluster, standby, "relay_log=renamed", "relay_log_index=renamed.index")
    cluster.lab.run(standby, "sync")
    cluster.hold_replay(standby)
    cluster.await_writes()
    cluster.switch_off(primary)
    cluster.signal_server(standby, "KILL")
    cluster.await_failover(primary)
    cluster.lab.run(standby, f"test ! -e {cluster.server.data}/mainstay-relay-place")
    cluster.lab.run(standby, f"sed -i /renamed/d {_settings_file(cluster)}")
    cluster.switch_on(primary)


def fleeting_relay_log(cluster: DatabaseCluster) -> None:
    """A relay log does not go into the memory, and a standby without its relay log is no copy."""
    _, standby, *_ = cluster.await_whole()
    name = cluster.names[standby]
    _add_settings(cluster, standby, "relay_log=/dev/shm/fleeting")
    cluster.lab.run(standby, f"rm -f {cluster.server.data}/mainstay-relay-place; pkill -x {cluster.server.process}")
    cluster.lab.until(standby, f"grep mainstay-relay-bin {cluster.server.data}/mainstay-relay-place")
    cluster.run(f"mainstay node standby {name} --wait")
    cluster.lab.run(standby, f"rm {cluster.server.data}/mainstay-relay-bin.*")
    cluster.lab.run(standby, f"sed -i /fleeting/d {_settings_file(cluster)}")
    cluster.run(f"mainstay node unstandby {name}")
    _await_report(cluster, standby, "mysql-relay-log-lost")
    cluster.run(f"mainstay database rebuild race {name} --discard --yes")


def tls_comes_and_goes(cluster: DatabaseCluster) -> None:
    """MariaDB loses its certificate, and gets it back together with the demand for TLS."""
    file = _settings_file(cluster)
    restart = "mainstay database reload race; mainstay database restart race --yes"
    cluster.lab.run_on(cluster.await_whole(), f"sed -i 's/^ssl_/#&/' {file}")
    cluster.run(restart)
    primary, *_ = hosts = cluster.await_whole()
    cluster.lab.run_on(hosts, f"sed -i 's/^#ssl_/ssl_/' {file}; echo require_secure_transport=ON >>{file}")
    cluster.run("mainstay database reload race")
    _await_value(cluster, primary, "SELECT @@require_secure_transport", "0")
    cluster.run(restart)

    # The client has no TLS, so it writes again only after the demand has gone.
    _await_value(cluster, primary, "SELECT @@require_secure_transport", "1")
    cluster.lab.run_on(hosts, f"sed -i '/^require_secure/d; s/^ssl_/#&/' {file}")
    cluster.run(restart)
    cluster.lab.run_on(hosts, f"sed -i 's/^#ssl_/ssl_/' {file}")
    cluster.run(restart)


def limits_for_clients(cluster: DatabaseCluster) -> None:
    hosts = cluster.await_whole()
    for host in hosts:
        cluster.sql(host, "SET GLOBAL wait_timeout = 2, GLOBAL max_join_size = 1000000")
        cluster.lab.run(host, "pkill -KILL -f 'mainstay-database [k]eeper'")
    nothing_to_report(cluster)
    cluster.run("sleep 4; mainstay database reload race")
    for host in hosts:
        cluster.sql(host, "SET GLOBAL wait_timeout = DEFAULT, GLOBAL max_join_size = DEFAULT")


def routine_work(cluster: DatabaseCluster) -> None:
    """A setting travels with a sync, and comes into force with a restart. The accounts then get a new password."""
    primary, *_ = hosts = cluster.await_whole()
    _add_settings(cluster, primary, "back_log=88", "max_heap_table_size=24M")
    cluster.lab.run(primary, f"mainstay sync race --from {cluster.names[primary]} --yes")
    for host in hosts:
        _await_value(cluster, host, "SELECT @@max_heap_table_size", str(24 << 20))
    cluster.run("mainstay database restart race --yes")
    for host in hosts:
        _await_value(cluster, host, "SELECT @@back_log", "88")
    cluster.run("mainstay database rotate-password race --yes")
    _, standby, *_ = cluster.await_whole()
    cluster.run(f"mainstay database rebuild race {cluster.names[standby]} --discard --yes")
    nothing_to_report(cluster)


def events(cluster: DatabaseCluster) -> None:
    primary, *_ = cluster.await_whole()
    cluster.sql(primary, """SET GLOBAL event_scheduler = ON; CREATE TABLE ticks (server int unsigned PRIMARY KEY);
        CREATE DEFINER = race EVENT tick ON SCHEDULE EVERY 1 SECOND DO REPLACE INTO ticks VALUES (@@server_id);
        CREATE EVENT paused ON SCHEDULE EVERY 1 DAY DO DO 1; ALTER EVENT paused DISABLE""")
    _await_value(cluster, primary, "SELECT COUNT(*) FROM ticks", "1")
    cluster.await_whole()
    cluster.switch_off(primary)
    successor = cluster.await_failover(primary)
    _await_value(cluster, successor, "SELECT COUNT(*) FROM ticks", "2")
    enabled = cluster.sql(
        successor, "SELECT EVENT_NAME, DEFINER FROM information_schema.EVENTS WHERE STATUS = 'ENABLED'")
    expect(enabled == "tick\trace@%", f"the enabled events are {enabled}")
    cluster.sql(successor, "DROP EVENT tick")
    cluster.switch_on(primary)


def full_server(cluster: DatabaseCluster) -> None:
    """Root takes all connections, and neither the keeper nor a standby has one left."""
    primary, *standbys = cluster.await_whole()
    lab = cluster.lab
    lab.run(primary, "pkill -STOP -f 'mainstay-database [k]eeper'")
    for host in standbys:
        cluster.block_port(host)
    lab.run(primary, _kill("user LIKE 'mainstay%'"))
    lab.run(primary, """systemd-run --unit held-many sh -c 'for client in $(seq 36); do
        until sql -e "DO SLEEP(600)"; do sleep 1; done & done; wait'""")
    lab.until(primary, "sql -e 'DO 1' 2>&1 | grep 'Too many'")
    lab.run(primary, "pkill -KILL -f 'mainstay-database [k]eeper'")
    cluster.await_condition("degraded")
    for host in standbys:
        probe = lab.try_run(host, f"timeout 3 bash -c '</dev/tcp/{lab.address_of(primary)}/23306'")
        expect(not probe.succeeded, "another host reaches the keeper's port")
        cluster.open_port(host)
    cluster.await_condition("protected")
    cluster.end_sessions(primary)
    lab.until(primary, _kill("info LIKE 'DO SLEEP%'") + "; sql -e 'SELECT @@max_connections' | grep -x 30", limit=30)


def verified_tls(cluster: DatabaseCluster) -> None:
    cluster.await_whole()
    cluster.run(f"mainstay resource update race tls_ca={KEYS}/ca.pem --wait")
    _, standby, *_ = cluster.await_whole()
    cluster.run(f"mainstay database rebuild race {cluster.names[standby]} --discard --yes")
    cluster.await_whole()
    expect_text(f"{KEYS}/ca.pem", cluster.sql(standby, "SHOW REPLICA STATUS"))
    cluster.lab.run(standby, f"cd {KEYS}; cp -p ca.pem right.pem")
    cluster.lab.run(standby, f"cd {KEYS}; openssl req -x509 -key ca.key -subj /CN=other -out ca.pem")
    cluster.sql(standby, "STOP REPLICA IO_THREAD; START REPLICA IO_THREAD")
    cluster.await_condition("degraded")
    _await_report(cluster, standby, "SSL")
    cluster.lab.run(standby, f"cd {KEYS}; cp -p right.pem ca.pem")
