#!/usr/bin/env bash
# Debian's PostgreSQL for db_race.py. SERVER=postgresql-18 selects that of eng/install-databases.sh.
exec bash "$(dirname "$(readlink -f "$0")")/stack.sh" "${SERVER:-postgresql}" "$@"
