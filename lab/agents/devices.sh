#!/bin/bash
# devices.sh prepare UNPACKED KEY | start | stop: runs inside the lab host that holds the fence devices.
# They are a BMC (ipmi_sim), an SSH server with hypervisor commands, and the HTTPS server of power.py.
set -eu
[ -e /run/lab/node ] || { echo "devices.sh changes /etc and /usr: run it only inside a lab host" >&2; exit 1; }
here=$(dirname "$0")
state=/var/lib/devices

prepare() {
    cp -a --no-clobber "$1/usr" "$1/etc" /
    ldconfig
    id sshd >/dev/null 2>&1 || useradd --system sshd
    mkdir -p $state/bmc /run/sshd
    cd $state
    for command in virsh VBoxManage chassis; do
        printf '#!/bin/sh\nexec /usr/bin/python3 -B %s/power.py %s "$@"\n' "$here" $command >/usr/local/bin/$command
        chmod +x /usr/local/bin/$command
    done
    cp "$2.pub" authorized_keys
    ssh-keygen -q -t ed25519 -N '' -f host-key
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=bmc \
        -keyout tls.key -out tls.crt 2>/dev/null
    printf 'HostKey %s/host-key\nAuthorizedKeysFile %s/authorized_keys\nStrictModes no\n' $state $state >sshd.conf
    # The hosts share the home directories with the machine, so no session may write a history there.
    printf 'SetEnv HOME=%s\nPrintLastLog no\n' $state >>sshd.conf
    usermod --password '*' root
    cat >lan.conf <<END
name "bmc"
set_working_mc 0x20
startlan 1
addr 10.77.0.3 623
priv_limit admin
allowed_auths_admin none md5 straight
guid a123456789abcdefa123456789abcdef
endlan
chassis_control "/usr/local/bin/chassis n1"
user 2 true "admin" "secret" admin 10 none md5 straight
END
    cat >bmc.emu <<END
mc_setbmc 0x20
mc_add 0x20 0 no-device-sdrs 0x23 9 8 0x9f 0x1291 0xf02 persist_sdr
mc_enable 0x20
END
}

serve() {
    "$@" </dev/null >>/var/log/devices.log 2>&1 &
    echo $! >>/run/devices.pids
}

listening() {
    [ "$(ss -Hlntu '( sport = :22 or sport = :443 or sport = :623 )' | wc -l)" = 3 ]
}

case $1 in
prepare)
    prepare "$2" "$3"
    ;;
start)
    cd $state
    serve ipmi_sim -n -c lan.conf -f bmc.emu -s bmc
    serve /usr/sbin/sshd -D -4 -e -f $state/sshd.conf
    serve /usr/bin/python3 -B "$here/power.py" serve tls.crt tls.key
    until listening; do sleep 0.2; done
    ;;
stop)
    xargs kill </run/devices.pids
    rm /run/devices.pids
    ;;
esac
