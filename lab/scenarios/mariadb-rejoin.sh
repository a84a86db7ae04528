#!/bin/sh
# Gives this host's MariaDB the data of the primary if it does not follow it: a primary that was cut off has transactions that nobody
# else has, and no replica may keep those. Usage: mariadb-rejoin.sh ADDRESS-OF-THE-PRIMARY (databases.sh runs it on every host)
set -eu
primary=$1 here=$(hostname) data=/var/lib/mysql socket=/run/mysqld/rejoin.sock

follows() {
    [ "$(mariadb -Ne 'SELECT @@read_only' 2>/dev/null)" != 0 ] || return 0       # the primary itself
    mariadb -e 'SHOW SLAVE STATUS\G' 2>/dev/null | grep -c -E 'Slave_(IO|SQL)_Running: Yes' | grep -qx 2
}

for _ in 1 2 3 4 5; do
    if follows; then exit 0; fi
    sleep 2
done

echo "$here does not follow the primary: its data is replaced"
pcs node standby "$here"
while pidof mariadbd >/dev/null; do sleep 0.2; done
rm -f "$data"/bin.*
forget_replication() { rm -f "$data"/master.info "$data"/multi-master.info "$data"/relay-log.info "$data"/*relay-bin*; }
forget_replication
mkdir -p /run/mysqld
chown mysql: /run/mysqld
mariadbd --no-defaults --user=mysql --datadir="$data" --socket="$socket" --skip-networking --skip-slave-start \
    --innodb-log-file-size=16M >/var/log/mysql/rejoin.log 2>&1 &
until mariadb-admin --socket="$socket" ping >/dev/null 2>&1; do sleep 0.2; done
{
    echo 'DROP DATABASE IF EXISTS t;'
    mariadb-dump --host="$primary" --user=repl --password=repl --single-transaction --gtid --master-data=1 --databases t
} | mariadb --socket="$socket"
mariadb-admin --socket="$socket" shutdown
wait
forget_replication      # but for the position, which is in a table; the cluster's server names its files otherwise
pcs node unstandby "$here"
