#!/usr/bin/env bash
# Debian's MariaDB for db_race.py.
exec bash "$(dirname "$(readlink -f "$0")")/stack.sh" mariadb "$@"
