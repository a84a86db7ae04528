"""What the judge asks the database servers."""
import socket
from contextlib import ExitStack, closing
from typing import Any

import psycopg2  # type: ignore[import]
import pymysql  # type: ignore[import]

from .hosts import HOSTS, SWITCH, on


class Engine:
    port: int
    processes: str

    def connect(self, address: str) -> Any:
        raise NotImplementedError

    def is_read_only(self, error: Exception) -> bool:
        raise NotImplementedError

    def synchronous_standbys(self, primary: str) -> list[str]:
        raise NotImplementedError

    def hold_replay(self, host: str, undo: ExitStack) -> None:
        """Lets a standby receive changes, but keeps it from applying them."""
        raise NotImplementedError

    def dial(self, address: str) -> socket.socket:
        """Gives up quickly. The source address exists only in the lab, so no packet can go elsewhere."""
        return socket.create_connection((address, self.port), timeout=0.2, source_address=(SWITCH, 0))

    def query(self, host: str, statement: str) -> list[tuple[Any, ...]]:
        with closing(self.connect(HOSTS[host])) as connection, connection.cursor() as cursor:
            cursor.execute(statement)
            return list(cursor.fetchall())

    def rows(self, host: str) -> set[int]:
        return {number for number, in self.query(host, "SELECT number FROM numbers")}


class PostgreSql(Engine):
    port = 5432
    processes = "postgres"

    def connect(self, address: str) -> Any:
        self.dial(address).close()
        connection = psycopg2.connect(host=address, user="race", password="race", dbname="race", sslmode="disable",
                                      gssencmode="disable", connect_timeout=5,
                                      keepalives_idle=1, keepalives_interval=1, tcp_user_timeout=1000)
        connection.autocommit = True
        return connection

    def is_read_only(self, error: Exception) -> bool:
        return isinstance(error, psycopg2.errors.ReadOnlySqlTransaction)

    def synchronous_standbys(self, primary: str) -> list[str]:
        found = self.query(
            primary, "SELECT host(client_addr) FROM pg_stat_replication WHERE sync_state IN ('sync', 'quorum')")
        return [host for host, address in HOSTS.items() if (address,) in found]

    def hold_replay(self, host: str, undo: ExitStack) -> None:
        on(host, "runuser -u postgres -- psql -c 'SELECT pg_wal_replay_pause()'")
        undo.callback(on, host, "runuser -u postgres -- psql -c 'SELECT pg_wal_replay_resume()' || true")


class MySql(Engine):
    port = 3306
    processes = "mariadbd mysqld"
    READ_ONLY_ERROR = 1290
    TCP_USER_TIMEOUT = 18

    def connect(self, address: str) -> Any:
        link = self.dial(address)
        link.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
        for option, value in (socket.TCP_KEEPIDLE, 1), (socket.TCP_KEEPINTVL, 1), (self.TCP_USER_TIMEOUT, 1000):
            link.setsockopt(socket.IPPROTO_TCP, option, value)
        connection = pymysql.connect(host=address, user="race", password="race", database="race", autocommit=True,
                                     read_timeout=120, defer_connect=True)
        connection.connect(link)
        return connection

    def is_read_only(self, error: Exception) -> bool:
        return error.args[:1] == (self.READ_ONLY_ERROR,)

    def synchronous_standbys(self, primary: str) -> list[str]:
        """The server does not name them: the acknowledgement of any replica counts."""
        names = "'Rpl_semi_sync_master_status', 'Rpl_semi_sync_source_status'"
        status = self.query(primary, f"SHOW STATUS WHERE Variable_name IN ({names})")
        return others(primary) if any(value == "ON" for _, value in status) else []

    def hold_replay(self, host: str, undo: ExitStack) -> None:
        undo.enter_context(closing(self.connect(HOSTS[host]))).query("LOCK TABLES numbers READ")


def others(host: str) -> list[str]:
    return [other for other in HOSTS if other != host]
