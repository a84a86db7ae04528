#!/usr/bin/env bash
# MySQL 8.4 for db_race.py. 'eng/install-databases.sh mysql' installs it.
exec bash "$(dirname "$(readlink -f "$0")")/stack.sh" mysql "$@"
