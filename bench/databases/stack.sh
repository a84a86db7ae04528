#!/usr/bin/env bash
# Mainstay's own agents as the stack "script" of db_race.py. Usage: stack.sh SERVER ACTION [HOST...]
set -eu
root=$(cd "$(dirname "$(readlink -f "$0")")/../.." && pwd)
server=$1

case $2 in
setup)
    "$LAB_TOOL" exec all "$root/lab/labkit/database.sh" "$server" install
    "$LAB_TOOL" exec n1 "$root/lab/labkit/database.sh" "$server" fill
    "$LAB_TOOL" exec n1 mainstay database create race --from n1 --address 10.77.0.100 --yes
    ;;
switchover) "$LAB_TOOL" exec "$4" mainstay database switchover race "$4" ;;
resume) ;; # A switchover leaves nothing behind.
revive) "$LAB_TOOL" exec "$3" mainstay database promote race "$3" --accept-data-loss --yes ;;
rebuild) "$LAB_TOOL" exec "$3" mainstay database rebuild race "$3" --yes ;;
*) echo "$0: db_race.py has no action '$2'" >&2; exit 64 ;;
esac
