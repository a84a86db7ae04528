#!/bin/sh
# The pcs that the PostgreSQL fixture uses (databases.sh). It takes a host out of standby and then replaces its data, which the cluster
# would have started a database on by then: the host stays in standby until its failures are cleaned up, the last thing it does.
waiting=/run/mainstay/standby-ends
case "$1 $2" in
"node unstandby")
    echo "$3" >"$waiting"
    exit 0
    ;;
"resource cleanup")
    [ ! -s "$waiting" ] || pcs node unstandby "$(cat "$waiting")"
    rm -f "$waiting"
    ;;
esac
exec pcs "$@"
