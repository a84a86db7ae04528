#!/bin/sh
# An OCF agent whose service is one process, so that a test can look at what it has inherited.
pidfile=/run/${OCF_RESOURCE_INSTANCE:-}.pid
case $1 in
start)
    sleep infinity >/dev/null 2>&1 &
    echo $! >"$pidfile"
    ;;
stop)
    [ ! -e "$pidfile" ] || kill "$(cat "$pidfile")"
    rm -f "$pidfile"
    ;;
monitor) [ -e "$pidfile" ] && kill -0 "$(cat "$pidfile")" || exit 7 ;;
meta-data)
    echo '<resource-agent name="Sleeper"><version>1.0</version><parameters/><actions>'
    printf '<action name="%s" timeout="30s"/>\n' start stop
    echo '<action name="monitor" timeout="30s" interval="10s"/></actions></resource-agent>'
    ;;
validate-all) ;;
*) exit 3 ;;
esac
