#!/usr/bin/python3
"""Writes numbered rows to the database "race", and appends each acknowledged one to a file: NUMBER TIME.

Usage: db_writer.py postgresql|mysql ADDRESS FILE

It waits for a commit as long as the server's host answers. It ends when the file is removed.
"""
import os
import socket
import sys
import time
from contextlib import closing, suppress
from typing import Any

import psycopg2  # type: ignore[import]
import pymysql  # type: ignore[import]

PAUSE_SECONDS = 0.05
TCP_USER_TIMEOUT = 18
ERRORS = (OSError, psycopg2.Error, pymysql.Error)


def connect(protocol: str, address: str, dial_seconds: float = 0.3) -> Any:
    link = socket.create_connection((address, 5432 if protocol == "postgresql" else 3306), timeout=dial_seconds)
    if protocol == "postgresql":
        link.close()
        connection = psycopg2.connect(
            host=address, user="race", password="race", dbname="race", sslmode="disable", gssencmode="disable",
            connect_timeout=10, keepalives_idle=1, keepalives_interval=1, tcp_user_timeout=2000)
        connection.autocommit = True
        return connection
    link.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
    for option, value in (socket.TCP_KEEPIDLE, 1), (socket.TCP_KEEPINTVL, 1), (TCP_USER_TIMEOUT, 2000):
        link.setsockopt(socket.IPPROTO_TCP, option, value)
    connection = pymysql.connect(user="race", password="race", database="race", autocommit=True, read_timeout=300,
                                 defer_connect=True)
    connection.connect(link)
    return connection


def main(protocol: str, address: str, file: str) -> None:
    with open(file, "a", buffering=1) as log:
        while os.path.exists(file):
            with suppress(*ERRORS), closing(connect(protocol, address)) as connection:
                while os.path.exists(file):
                    number = time.time_ns() // 1000
                    connection.cursor().execute("INSERT INTO numbers VALUES (%s)", (number,))
                    print(number, time.time(), file=log)
                    time.sleep(PAUSE_SECONDS)
            time.sleep(2 * PAUSE_SECONDS)


if __name__ == "__main__":
    main(*sys.argv[1:])
