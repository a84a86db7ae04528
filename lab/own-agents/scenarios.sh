# The scenarios of compare.sh. The part of a name before its first underscore is the agent.
# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154 # compare.sh reads "parameters", and sets "world".

each() {
    local action
    for action in "$@"; do run "$action"; done
}

# Every agent must offer the same parameters and actions, and refuse an action that it does not have.
common() {
    describe_interface
    run nonsense
}

scenario_Dummy_life() {
    common
    each validate-all monitor stop start start monitor reload reload-agent migrate_to monitor migrate_from monitor stop
}

scenario_Dummy_parameters() {
    parameters=("state=/run/my state")
    run start "fail_start_on=$(uname -n)"
    run monitor envfile=/run/d.env
    run reload-agent "fail_start_on=$(uname -n)"
    run stop op_sleep=0.1
    run migrate_from "fail_start_on=$(uname -n)"
    OCF_CHECK_LEVEL=10 run validate-all state=/nowhere/state
    run start state=/nowhere/state
    for code in 0 1 7 8; do
        echo $code >"/run/my state"
        run monitor
    done
    run stop
}

scenario_Dummy_clone() {
    OCF_RESOURCE_INSTANCE=r:1
    run start CRM_meta_globally_unique=false
    run start CRM_meta_globally_unique=true
}

scenario_Stateful_life() {
    common
    each validate-all monitor promote demote stop start start monitor promote monitor promote start stop
    each notify reload-agent demote monitor demote stop monitor
}

scenario_Stateful_parameters() {
    parameters=(state=/run/db)
    run start envfile=/run/s.env
    run notify notify_delay=1
    for content in Master Slave Promoted Unpromoted rubbish ''; do
        echo "$content" >/run/db
        run monitor
    done
    run stop
    OCF_CHECK_LEVEL=10 run validate-all state=/nowhere/state
}

scenario_Stateful_clone() {
    OCF_RESOURCE_INSTANCE=r:1
    run start CRM_meta_globally_unique=false
    run start CRM_meta_globally_unique=true
}

scenario_attribute_life() {
    common
    each validate-all monitor stop start monitor reload migrate_to monitor migrate_from monitor stop monitor
}

scenario_attribute_parameters() {
    parameters=(name=site state=/run/site active_value=up inactive_value=down)
    run start
    echo other >"$world/attributes/site"
    run monitor
    rm "$world/attributes/site"
    each monitor start
    rm /run/site
    each monitor stop
    run validate-all inactive_value=up
    OCF_CHECK_LEVEL=10 run validate-all state=/nowhere/state
    run validate-all state=relative
    touch "$world/cluster-down"
    each start stop
}

scenario_ping_life() {
    parameters=(host_list=127.0.0.1 attempts=1 timeout=1)
    common
    each validate-all monitor stop start monitor reload-agent start stop monitor
}

# The sandbox has no route, so 192.0.2.1 is refused at once.
scenario_ping_parameters() {
    parameters=("host_list=127.0.0.1 192.0.2.1 ::1" attempts=1 timeout=1 name=net multiplier=100 dampen=2s pidfile=/run/p)
    run start
    run monitor failure_score=200
    run monitor failure_score=201
    run monitor host_list=192.0.2.1
    run monitor "options=-s 100" use_fping=0 debug=true
    run stop
    run start failure_score=300
    run stop
    run validate-all host_list=
    OCF_CHECK_LEVEL=10 run validate-all pidfile=/nowhere/p
}

scenario_HealthCPU_life() {
    parameters=(yellow_limit=0 red_limit=0)
    common
    each validate-all monitor stop start monitor
    run monitor yellow_limit=101
    run monitor yellow_limit=101 red_limit=101
    each reload-agent stop monitor
    OCF_CHECK_LEVEL=10 run validate-all state=/nowhere/state
}

scenario_SysInfo_life() {
    common
    # Debian's agent refuses every validation, even with its defaults, so that action is not compared.
    each monitor stop start monitor reload-agent stop monitor
}

scenario_SysInfo_disks() {
    mkdir -p /tmp/a/b
    /usr/bin/mount -t tmpfs -o size=300m small /tmp/a/b
    parameters=(disks=/tmp/a/b delay=3s)
    run start disk_unit=M min_disk_free=100
    run monitor disk_unit=k min_disk_free=1G
    run monitor disk_unit=G min_disk_free=2
    run validate-all disk_unit=X
    run stop
}

# Usage: interface NAME SPEED [STATE]
interface() {
    mkdir -p "/sys/class/net/$1"
    echo "$2" >"/sys/class/net/$1/speed"
    echo "${3:-up}" >"/sys/class/net/$1/operstate"
    if [ "${3:-up}" = up ]; then echo 1; else echo 0; fi >"/sys/class/net/$1/carrier"
}

scenario_ifspeed_life() {
    interface eth0 10000
    parameters=(iface=eth0)
    common
    each validate-all monitor stop start monitor
    run monitor weight_base=10 name=speed dampen=1
    interface eth0 10000 down
    run monitor
    run monitor iface=missing
    each stop monitor
    run validate-all iface=
}

scenario_ifspeed_address() {
    ip link add eth0 type veth peer name eth1
    ip link set eth0 up
    ip link set eth1 up
    ip address add 192.0.2.1/24 dev eth0
    interface eth0 100
    run start ip=192.0.2.1
    run monitor ip=192.0.2.77
}

scenario_ifspeed_bond() {
    interface eth0 1000
    interface eth1 10000
    interface bond0 11000
    mkdir /sys/class/net/bond0/bonding
    echo 'eth0 eth1' >/sys/class/net/bond0/bonding/slaves
    echo eth1 >/sys/class/net/bond0/bonding/active_slave
    parameters=(iface=bond0)
    for mode in 'active-backup 1' 'balance-rr 0' 'balance-xor 2' 'broadcast 3' '802.3ad 4' 'balance-tlb 5' 'balance-alb 6'; do
        echo "$mode" >/sys/class/net/bond0/bonding/mode
        run start
    done
}

scenario_ifspeed_bridge() {
    local port
    interface br0 1
    interface eth0 1000
    interface eth1 100
    interface eth2 10
    mkdir -p /sys/class/net/br0/{bridge,brif/eth0,brif/eth1,brif/eth2}
    echo 8000.1 >/sys/class/net/br0/bridge/root_id
    echo 1 >/sys/class/net/br0/bridge/stp_state
    for port in /sys/class/net/br0/brif/*; do
        echo 3 >"$port/state"
        echo 8000.1 >"$port/designated_bridge"
    done
    echo 8000.2 >/sys/class/net/br0/brif/eth2/designated_bridge
    parameters=(iface=br0)
    run start
    run monitor "bridge_ports=eth1 eth2"
    echo 4 >/sys/class/net/br0/brif/eth0/state
    run monitor
    run monitor "bridge_ports=eth0 eth2"
}

scenario_controld_life() {
    common
    each validate-all monitor stop start monitor start stop monitor
    run start "args=-q 0"
    run stop
    run validate-all CRM_meta_globally_unique=true
}

scenario_controld_without_fencing() {
    echo false >"$world/property-stonith-enabled"
    run start
    run stop
    run start allow_stonith_disabled=true
}

scenario_controld_faults() {
    touch "$world/no-module"
    run start
    rm "$world/no-module"
    touch "$world/daemon-fails"
    run start
    rm "$world/daemon-fails"
    run start
    echo 'new status wait_messages 0 wait_condition 1 wait fencing' >"$world/dlm_tool-ls"
    run monitor
    touch "$world/fencing-pending"
    run monitor
    rm "$world/dlm_tool-ls"
    run stop
    mkdir -p /sys/kernel/dlm/shared
    each monitor start
}

scenario_ClusterMon_life() {
    common
    each validate-all monitor stop start monitor stop monitor
}

scenario_ClusterMon_parameters() {
    parameters=(pidfile=/run/m.pid htmlfile=/run/m.html)
    run start update=5 "extra_options=-n -r"
    run stop
    run start update=2500
    kill "$(cat /run/m.pid)"
    each monitor stop
    echo 1 >/run/m.pid
    run monitor
    rm /run/m.pid
    run validate-all update=soon
    run validate-all user=nobody-at-all
}
