#!/bin/sh
# Boot script of the PostgreSQL fixture's hosts, before Mainstay's own (databases.sh). A primary that crashed takes part again only when it
# has its successor's data: the cluster would start a database while the fixture replaces its files.
if [ "${1:-}" != start ] || [ ! -e /var/lib/pgsql/tmp/PGSQL.lock ]; then exec /etc/lab/boot.mainstay "$@"; fi
{
    while [ -e /var/lib/pgsql/tmp/PGSQL.lock ]; do sleep 0.2; done
    sleep 1
    while pgrep -x pg_basebackup >/dev/null; do sleep 0.2; done
    exec /etc/lab/boot.mainstay start
} >/dev/null 2>&1 </dev/null &
