"""Servers as their administrators have set them up. Each entry names the public guide whose advice it imitates."""
from dataclasses import dataclass


@dataclass(frozen=True)
class Sample:
    """The scripts have $settings, $data and $unit, and `restart`, which waits until the server answers."""

    name: str
    server: str
    origin: str
    settings: str = ""      # Lines for the server's configuration.
    everywhere: str = ""    # A script for each host, such as one that prepares a disk or a key.
    before: str = ""        # A script for the source, before it restarts with the settings.
    after: str = ""         # A script for the source, after that restart.


def _folders(user: str, *paths: str) -> str:
    return f"install -d -m 700 -o {user} -g {user} {' '.join(paths)}"


def _certificate(user: str) -> str:
    return (f"install -d -o {user} /etc/tls; openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=$(hostname) "
            f"-keyout /etc/tls/key.pem -out /etc/tls/cert.pem 2>/dev/null; "
            f"chown {user} /etc/tls/*; chmod 600 /etc/tls/*")


def _unit(*lines: str) -> str:
    text = "\\n".join(("[Service]", *lines))
    return (f"mkdir -p /etc/systemd/system/$unit.service.d; printf '{text}\\n' "
            ">/etc/systemd/system/$unit.service.d/site.conf; systemctl daemon-reload")


_PG_TUNED = """
    max_connections = 300
    shared_buffers = 256MB
    maintenance_work_mem = 128MB
    wal_buffers = 16MB
    random_page_cost = 1.1
    effective_io_concurrency = 200
    min_wal_size = 160MB
    max_worker_processes = 16
    max_locks_per_transaction = 256
    max_prepared_transactions = 20
    wal_compression = on"""

_PG_HARDENED = """
    logging_collector = on
    log_file_mode = 0600
    log_connections = on
    log_disconnections = on
    log_statement = ddl
    ssl = on
    ssl_cert_file = '/etc/tls/cert.pem'
    ssl_key_file = '/etc/tls/key.pem'
    ssl_min_protocol_version = 'TLSv1.3'
    statement_timeout = 60s
    idle_in_transaction_session_timeout = 10s"""

_PG_ARCHIVE = """
    archive_mode = on
    archive_command = 'test -f /var/lib/archive/%f || cp %p /var/lib/archive/%f'
    archive_timeout = 30"""

_PG_RESTORE = """
    runuser -u postgres -- pg_basebackup --checkpoint fast --no-sync --pgdata /var/lib/archive/base
    sql -c "SELECT pg_create_restore_point('monday')" -c 'CREATE TABLE mistake ()' -c 'SELECT pg_switch_wal()'
    until [ -z "$(find $data/pg_wal/archive_status -name '*.ready')" ]; do sleep 0.2; done
    systemctl stop $unit
    rm -r $data
    mv /var/lib/archive/base $data
    install -o postgres /dev/null $data/recovery.signal
    printf '%s\\n' "restore_command = 'cp /var/lib/archive/%f %p'" "recovery_target_name = 'monday'" \\
        "recovery_target_action = 'promote'" >>$data/postgresql.auto.conf
    restart
    until sql -c 'CREATE TABLE restored ()'; do sleep 0.2; done"""

_MYSQL_TUNED = """
    innodb_buffer_pool_size = 256M
    innodb_flush_log_at_trx_commit = 2
    innodb_flush_method = O_DIRECT
    sync_binlog = 0
    max_connections = 500
    table_open_cache = 4000
    transaction_isolation = READ-COMMITTED
    slow_query_log = 1
    long_query_time = 1"""

_MYSQL_HARDENED = """
    local_infile = 0
    secure_file_priv = /var/lib/exchange
    sql_mode = STRICT_ALL_TABLES,NO_BACKSLASH_ESCAPES,ANSI_QUOTES
    default_password_lifetime = 365
    wait_timeout = 30
    max_connect_errors = 10
    ssl_cert = /etc/tls/cert.pem
    ssl_key = /etc/tls/key.pem"""

_HARDENED_HOST = f"{_certificate('mysql')}; {_folders('mysql', '/var/lib/exchange')}"

COLLECTION = (
    Sample("pg15-tuned", "postgresql", "PGTune, for a web application", _PG_TUNED),
    Sample("pg15-hardened", "postgresql", "the CIS benchmark", _PG_HARDENED, _certificate("postgres"),
           after="sql -c 'REVOKE CONNECT ON DATABASE postgres FROM PUBLIC; REVOKE ALL ON SCHEMA public FROM PUBLIC'"),
    Sample("pg15-bulk", "postgresql", "the manual's advice for bulk loads", """
        wal_level = minimal
        max_wal_senders = 0
        synchronous_commit = off
        full_page_writes = off"""),
    Sample("pg15-restored", "postgresql", "the manual's recovery to a point in time", _PG_ARCHIVE,
           _folders("postgres", "/var/lib/archive"), after=_PG_RESTORE),
    Sample("pg15-disks", "postgresql", "the manual's advice for WAL and tablespaces",
           everywhere=_folders("postgres", "/var/lib/wal", "/var/lib/fast"),
           before="systemctl stop $unit; mv $data/pg_wal /var/lib/wal/; ln -s /var/lib/wal/pg_wal $data/pg_wal",
           after="""sql race -c "CREATE TABLESPACE fast LOCATION '/var/lib/fast'" \\
               -c 'ALTER TABLE numbers SET TABLESPACE fast'"""),
    Sample("pg15-monitored", "postgresql", "the usual settings of monitoring agents", """
        shared_preload_libraries = 'pg_stat_statements, auto_explain'
        track_io_timing = on
        track_commit_timestamp = on
        auto_explain.log_min_duration = 1s""", after="sql race -c 'CREATE EXTENSION pg_stat_statements'"),
    Sample("pg15-feed", "postgresql", "Debezium's set-up", "wal_level = logical",
           after="""sql race -c "SELECT pg_create_logical_replication_slot('feed', 'pgoutput')" \\
               -c 'CREATE PUBLICATION feed FOR ALL TABLES'"""),
    Sample("pg15-ansible", "postgresql", "common Ansible roles, which use ALTER SYSTEM and a drop-in",
           "unix_socket_directories = '/run/postgresql, /run/pooler'",
           _unit("RuntimeDirectory=pooler", "RuntimeDirectoryMode=0777", "LimitNOFILE=4096", "OOMScoreAdjust=-900"),
           after="""sql -c 'ALTER SYSTEM SET max_connections = 40' -c "ALTER SYSTEM SET listen_addresses = 'localhost'"
               restart"""),
    Sample("pg15-former-standby", "postgresql", "what a promotion by hand leaves behind", """
        primary_conninfo = 'host=192.0.2.1 user=replicator'
        primary_slot_name = 'old'
        recovery_min_apply_delay = 1h
        recovery_end_command = 'false'
        promote_trigger_file = '/etc/hostname'
        hot_standby = off"""),
    Sample("pg13-tuned", "postgresql-13", "PGTune, and Debian's folder for statistics",
           f"{_PG_TUNED}\nstats_temp_directory = '/run/statistics'", _unit("RuntimeDirectory=statistics")),
    Sample("pg13-md5", "postgresql-13", "older guides", "password_encryption = md5\nwal_keep_size = 64MB"),
    Sample("pg18-hardened", "postgresql-18", "the CIS benchmark", _PG_HARDENED, _certificate("postgres")),
    Sample("pg18-archived", "postgresql-18", "the manual's continuous archiving, with a logical slot",
           f"{_PG_ARCHIVE}\nwal_level = logical\nsummarize_wal = on", _folders("postgres", "/var/lib/archive"),
           after="""sql race -c "SELECT pg_create_logical_replication_slot('feed', 'pgoutput',
               failover => true)" """),
    Sample("mariadb-tuned", "mariadb", "MySQLTuner's usual advice",
           f"{_MYSQL_TUNED}\nquery_cache_type = 1\nthread_handling = pool-of-threads"),
    Sample("mariadb-hardened", "mariadb", "the CIS benchmark",
           f"{_MYSQL_HARDENED}\nplugin_load_add = simple_password_check", _HARDENED_HOST),
    Sample("mariadb-encrypted", "mariadb", "the knowledge base's encryption at rest", """
        plugin_load_add = file_key_management
        file_key_management_filename = /etc/tls/keys
        innodb_encrypt_tables = FORCE
        innodb_encrypt_log = ON
        innodb_encryption_threads = 1
        encrypt_binlog = ON
        encrypt_tmp_files = ON""",
           "install -d /etc/tls; printf '1;%064d\\n' 7 | install -m 600 -o mysql /dev/stdin /etc/tls/keys"),
    Sample("mariadb-disks", "mariadb", "the knowledge base's advice for logs on their own disk", """
        innodb_log_group_home_dir = /var/lib/redo
        log_bin = /var/lib/binary/log
        relay_log = /var/lib/binary/relay""", _folders("mysql", "/var/lib/redo", "/var/lib/binary"),
           before="systemctl stop $unit; mv $data/ib_logfile0 /var/lib/redo/"),
    Sample("mariadb-logged", "mariadb", "common Ansible roles for a source of replicas", """
        log_bin = mysql-bin
        binlog_format = STATEMENT
        expire_logs_days = 3
        server_id = 1
        auto_increment_increment = 2
        slave_skip_errors = 1062
        event_scheduler = ON""", after="sql race -e 'CREATE EVENT tick ON SCHEDULE EVERY 1 MINUTE DO SELECT 1'"),
    Sample("mariadb-nextcloud", "mariadb", "Nextcloud's manual", """
        character_set_server = utf8mb4
        collation_server = utf8mb4_general_ci
        transaction_isolation = READ-COMMITTED
        binlog_format = ROW
        tmpdir = /var/tmp
        bind_address = 127.0.0.1""", _unit("LimitNOFILE=2048", "Environment=TZ=Europe/Berlin")),
    Sample("mariadb-restored", "mariadb", "the knowledge base's restore with mariadb-backup", after="""
        mariadb-backup --backup --user root --target-dir /var/lib/backup 2>/dev/null
        mariadb-backup --prepare --target-dir /var/lib/backup 2>/dev/null
        systemctl stop $unit
        find $data -mindepth 1 -delete
        mariadb-backup --move-back --target-dir /var/lib/backup 2>/dev/null
        chown -R mysql: $data
        restart"""),
    Sample("mysql84-tuned", "mysql", "the manual's chapter on InnoDB, with SET PERSIST", _MYSQL_TUNED,
           after="""sql -e "SET PERSIST time_zone = '+01:00', max_connections = 200" """),
    Sample("mysql84-hardened", "mysql", "the CIS benchmark",
           f"{_MYSQL_HARDENED}\npassword_history = 5\nvalidate_password.length = 14", _HARDENED_HOST,
           before="""sql -e "INSTALL COMPONENT 'file://component_validate_password'" """),
    Sample("mysql80-oldest", "mysql-8.0", "older guides",
           f"{_MYSQL_TUNED}\ndefault_authentication_plugin = mysql_native_password\nskip_log_bin"),
    Sample("mysql80-encrypted", "mysql-8.0", "the manual's encryption at rest", """
        early_plugin_load = keyring_file.so
        keyring_file_data = /var/lib/keyring/keys
        binlog_encryption = ON""", _folders("mysql", "/var/lib/keyring"),
           after="""sql race -e "ALTER TABLE numbers ENCRYPTION = 'Y'" """),
    Sample("mysql9-newest", "mysql-9", "the manual's chapter on InnoDB",
           f"{_MYSQL_TUNED}\nreplica_parallel_workers = 8"),
)
