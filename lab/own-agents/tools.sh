#!/usr/bin/env bash
# Stands in for the tool under whose name it is called. Attributes are files in /run/world/attributes, and the other
# files of /run/world tell a tool what to answer. Calls that change something else are listed in /run/world/calls.
world=/run/world
tool=${0##*/}

record() { echo "$tool $*" >>$world/calls; }

attribute_tool() {
    local options name='' action=query value='' delay='' default='' is_quiet='' section=''
    local letters=n:v:U:B:d:DQGqS:l:N:t: words=name:,update:,update-both:,delay:,delete,query,quiet,lifetime:,node:,type:
    options=$(getopt -o "${letters}p" -l "$words,default:,promotion" -- "$@") || exit 64
    eval "set -- $options"
    [ "$tool" != crm_master ] || name=master-r
    while [ "$1" != -- ]; do
        case $1 in
        -n | --name) name=$2; shift ;;
        -v | -U | -B | --update | --update-both) action=update; value=$2; shift ;;
        -d | --delay) delay=$2; shift ;;
        -t | --type) section=$2; shift ;;
        --default) default=$2; shift ;;
        -S | -l | -N | --lifetime | --node) shift ;;
        -p | --promotion) name=master-r ;;
        -D | --delete) action=delete ;;
        -q | --quiet) is_quiet=yes ;;
        esac
        shift
    done
    [ ! -e $world/cluster-down ] || exit 102

    local file=$world/attributes/$name
    [ "$section" != crm_config ] || file=$world/property-$name
    case $action in
    update) printf '%s\n%s\n' "$value" "${delay:+after $delay}" >"$file" ;;
    delete) rm -f "$file" ;;
    query)
        [ -e "$file" ] || [ -n "$default" ] || exit 105
        value=$(head -n 1 "$file" 2>/dev/null || echo "$default")
        if [ "$tool" = attrd_updater ]; then
            echo "name=\"$name\" host=\"n1\" value=\"$value\""
        elif [ -n "$is_quiet" ]; then
            echo "$value"
        else
            echo "scope=status name=$name value=$value"
        fi
        ;;
    esac
}

# A copy of sleep under the daemon's name is what the agents look for in the process table.
start_daemon() {
    install -D /usr/bin/sleep "$world/daemons/$tool"
    (exec -a "$tool" setsid "$world/daemons/$tool" 600) >/dev/null 2>&1 </dev/null &
    until pgrep -f "^$tool 600" >/dev/null; do sleep 0.01; done
}

crm_mon() {
    local options pid_file='' page='' interval='' others=()
    options=$(getopt -o p:di:h:nr -l pid-file:,daemonize,interval:,output-as:,output-to: -- "$@") || exit 64
    eval "set -- $options"
    while [ "$1" != -- ]; do
        case $1 in
        -p | --pid-file) pid_file=$2; shift ;;
        -i | --interval) interval=$2; shift ;;
        -h | --output-to) page=$2; shift ;;
        --output-as) shift ;;
        *) others+=("${1/--daemonize/-d}") ;;
        esac
        shift
    done
    record "every ${interval%s} to $page ${others[*]}"
    setsid perl -e 'sleep 600' crm_mon -p "$pid_file" >/dev/null 2>&1 </dev/null &
    echo $! >"$pid_file"
}

case $tool in
attrd_updater | crm_attribute | crm_master) attribute_tool "$@" ;;
crm_node) if [[ $1 = -i || $1 = --cluster-id ]]; then echo 1; else echo n1; fi ;;
crm_mon) crm_mon "$@" ;;
stonith_admin)
    if [[ $* = *--reboot* ]]; then
        record "$@"
    elif [ -e $world/fencing-pending ]; then
        echo '<fence_event action="reboot" target="n2" status="pending" extended-status="pending"/>'
    fi
    ;;
dlm_controld)
    record "$@"
    [ ! -e $world/daemon-fails ] || exit 1
    mkdir -p /sys/kernel/config/dlm/cluster/comms/1
    echo 1 >/sys/kernel/config/dlm/cluster/comms/1/local
    echo 10.77.0.1 >/sys/kernel/config/dlm/cluster/comms/1/addr_list
    start_daemon
    ;;
dlm_tool) cat "$world/dlm_tool-$1" 2>/dev/null || true ;;
modprobe) [ -e $world/no-module ] || mkdir -p "/sys/kernel/config/${1/configfs/}" ;;
# Debian's SysInfo takes the load from a fixed column, which holds a word after some running times of the machine.
uptime) echo ' 12:00:00 up 2 days,  1:07,  0 user,  load average: 0.10, 0.20, 0.30' ;;
mount) [ $# -gt 0 ] || echo 'none on /sys/kernel/config type configfs (rw)' ;;
esac
