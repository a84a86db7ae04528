#!/usr/bin/env bash
# Installs the database servers for lab/databases.py and bench/databases. It needs root on Debian, and starts nothing.
#
# Usage: eng/install-databases.sh [NAME]...   (without a name, it installs all)
#
# "debian" means PostgreSQL and MariaDB from Debian, and "patroni" is the rival of the benchmarks. postgresql-13,
# postgresql-18, mysql (8.4), mysql-8.0 and mysql-9 come from conda-forge, and need micromamba.
# They go to /srv/mainstay-databases, which lab hosts share with the machine.
set -eu
[ "$(id -u)" = 0 ] || { echo 'eng/install-databases.sh: needs root' >&2; exit 1; }
export DEBIAN_FRONTEND=noninteractive

from_debian() {
    local package missing=()
    for package in "$@"; do
        [ "$(dpkg-query -W -f '${db:Status-Status}' "$package" 2>/dev/null)" = installed ] || missing+=("$package")
    done
    [ ${#missing[@]} -gt 0 ] || return 0
    [ -e /usr/sbin/policy-rc.d ] || printf '#!/bin/sh\nexit 101\n' | install /dev/stdin /usr/sbin/policy-rc.d
    apt-get update -qq
    apt-get install -y -qq --no-install-recommends "${missing[@]}" >/dev/null
}

# Usage: from_conda FOLDER PROGRAM PACKAGE...
from_conda() {
    local folder=/srv/mainstay-databases/$1
    [ ! -x "$folder/bin/$2" ] || return 0
    command -v micromamba >/dev/null || { echo "eng/install-databases.sh: $1 needs micromamba: install it" >&2; exit 1; }
    micromamba create --yes --quiet --prefix "$folder" --channel conda-forge "${@:3}"
}

[ $# -gt 0 ] || set -- debian mysql mysql-8.0 mysql-9 postgresql-13 postgresql-18 patroni
for name in "$@"; do
    case $name in
    debian) from_debian postgresql mariadb-server mariadb-backup pgbackrest python3-psycopg2 python3-pymysql ;;
    patroni) from_debian patroni etcd-server python3-etcd ;;
    mysql) from_conda mysql mysqld mysql-server=8.4 mysql-client=8.4 ;;
    mysql-8.0) from_conda "$name" mysqld mysql-server=8.0.26 mysql-client=8.0.26 ;;
    mysql-9) from_conda "$name" mysqld mysql-server=9 mysql-client=9 ;;
    postgresql-13 | postgresql-18) from_conda "$name" postgres "postgresql=${name#*-}" ;;
    *) sed -n '2,/^set /s/^# \?//p' "$0" >&2; exit 64 ;;
    esac
done
