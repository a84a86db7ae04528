#!/usr/bin/env bash
# Gives a lab host a database server, as an administrator would have it before 'mainstay database create'.
#
#   database.sh SERVER install   prepares the server, and adds the command 'sql', which runs statements as its administrator
#   database.sh SERVER fill      starts it, and creates the database "race" for the user "race" with the password "race"
#
# SERVER is postgresql, postgresql-13, postgresql-18, mariadb, mysql, mysql-8.0 or mysql-9.
# eng/install-databases.sh installs the programs.
set -eu
[ -e /run/lab/node ] || { echo "$0: this script runs only inside a lab host; use 'lab exec'" >&2; exit 1; }
server=$1
programs=/srv/mainstay-databases/$server/bin
cd /

write_client() { printf '#!/bin/sh\ncd /\nexec %s\n' "$1" | install /dev/stdin /usr/local/bin/sql; }

# Usage: write_unit USER COMMAND
write_unit() {
    [ -d "$programs" ] || { echo "$programs is missing: run 'eng/install-databases.sh $server'" >&2; exit 1; }
    printf '[Service]\nUser=%s\nExecStart=%s\nKillMode=mixed\n' "$1" "$2" >"/etc/systemd/system/$unit.service"
    systemctl daemon-reload
}

install_server() {
    case $server in
    postgresql*) install -d -o postgres /run/postgresql ;;&
    postgresql*) write_client 'setpriv --reuid=postgres /usr/lib/postgresql/15/bin/psql -XqAt -v ON_ERROR_STOP=1 "$@"' ;;&
    mariadb | mysql*) install -d -o mysql /run/mysqld ;;&
    postgresql-*) write_unit postgres "$programs/postgres -D /var/lib/pgsql/data" ;;
    mariadb) write_client 'mariadb -N "$@"' ;;
    mysql*)
        rm -rf /etc/mysql /var/lib/mysql
        cat >/etc/my.cnf <<END
[mysqld]
datadir=/var/lib/mysql
socket=/run/mysqld/mysqld.sock
skip-name-resolve
loose_innodb_redo_log_capacity=16M
# The empty server that receives a copy must not follow these settings into the real data.
innodb_data_home_dir=/var/lib/mysql/
innodb_log_group_home_dir=/var/lib/mysql
END
        # This build of conda-forge does not find its own files.
        [ "$server" != mysql-8.0 ] ||
            printf 'plugin_dir=%s/lib/plugin\nlc_messages_dir=%s/share/mysql\n' "${programs%/bin}" "${programs%/bin}" >>/etc/my.cnf
        write_unit mysql "$programs/mysqld"
        write_client "$programs/mysql -N -uroot -S /run/mysqld/mysqld.sock \"\$@\""
        ;;
    esac
}

fill() {
    local access='host race race samenet scram-sha-256'
    case $server in
    postgresql) echo "$access" >>/etc/postgresql/15/main/pg_hba.conf ;;
    postgresql-*)
        # As on Enterprise Linux, the configuration lies in the data folder.
        install -d -o postgres /var/lib/pgsql
        runuser -u postgres -- "$programs/initdb" --no-sync --auth-local=peer --auth-host=scram-sha-256 /var/lib/pgsql/data >/dev/null
        echo "unix_socket_directories = '/run/postgresql'" >>/var/lib/pgsql/data/postgresql.conf
        if [ "$server" = postgresql-13 ]; then
            # Debian keeps the statistics in a folder that each boot removes.
            install -d -o postgres /run/postgresql/statistics
            echo "stats_temp_directory = '/run/postgresql/statistics'" >>/var/lib/pgsql/data/postgresql.conf
        fi
        echo "$access" >>/var/lib/pgsql/data/pg_hba.conf
        ;;
    mariadb) printf '[mysqld]\nskip-name-resolve\n' >/etc/mysql/mariadb.conf.d/70-lab.cnf ;;
    mysql*)
        install -d -o mysql -g mysql /var/lib/mysql
        "$programs/mysqld" --user=mysql --initialize-insecure
        ;;
    esac
    systemctl start "$unit"
    timeout 120 bash -c 'until sql <<<"SELECT 1" >/dev/null 2>&1; do sleep 0.5; done'
    case $server in
    postgresql*) sql <<<"CREATE ROLE race LOGIN PASSWORD 'race' IN ROLE pg_monitor; CREATE DATABASE race OWNER race;" ;;
    *) sql <<<"CREATE DATABASE race; CREATE USER race IDENTIFIED BY 'race'; GRANT ALL ON race.* TO race;" ;;
    esac
}

case $server in
postgresql) unit=postgresql@15-main ;;
mysql*) unit=mysql-8 ;;
*) unit=$server ;;
esac
case $2 in
install) install_server ;;
fill) fill ;;
*) sed -n 's/^#   //p' "$0" >&2; exit 64 ;;
esac
