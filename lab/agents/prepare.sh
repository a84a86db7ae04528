#!/bin/bash
# prepare.sh UNPACKED KEY AGENT...: runs inside a cluster node of the lab. It copies the unpacked packages into the
# host, configures their services, and puts the recorder in the place of each agent.
set -eu
[ -e /run/lab/node ] || { echo "prepare.sh changes /etc and /usr: run it only inside a lab host" >&2; exit 1; }
here=$(dirname "$0")
unpacked=$1
key=$2
shift 2

cp -a --no-clobber "$unpacked/usr" "$unpacked/etc" /
ldconfig
ln -sf xtables-nft-multi /usr/sbin/iptables
for user in redis dovecot dovenull postgres; do
    id "$user" >/dev/null 2>&1 || useradd --system --user-group "$user"
done
mkdir -p /etc/compared/2 /var/compared/{1,2,pgsql} /var/log/agent-calls /var/{lib,log}/redis /run/{named,redis}
chmod 1777 /var/log/agent-calls
chown redis: /var/{lib,log}/redis /run/redis
chown postgres: /var/compared/pgsql
runuser -u postgres -- /usr/lib/postgresql/15/bin/initdb --no-sync --auth trust /var/compared/pgsql >/dev/null
ip address add "fd77::$(tr -d n </run/lab/node)/64" dev eth0 nodad

# Both stacks read this file and pass its variables on to agents.
echo PCMK_node_action_limit=32 >/etc/default/pacemaker

# MailTo needs a mail program, and no mail may leave the host.
rm -f /usr/bin/mail /usr/bin/mailx
printf '#!/bin/sh\ncat >>/var/log/mail-sent\n' >/usr/bin/mail
chmod +x /usr/bin/mail
ln -s mail /usr/bin/mailx

cd /etc/compared
install -m 600 "$key" ssh-key
printf 'StrictHostKeyChecking no\nUserKnownHostsFile /dev/null\nLogLevel error\n' >/etc/ssh/ssh_config
cat >apache.conf <<END
ServerName localhost
PidFile /run/apache.pid
ErrorLog /var/log/apache.log
Listen 127.0.0.1:8081
User www-data
Group www-data
LoadModule mpm_prefork_module /usr/lib/apache2/modules/mod_mpm_prefork.so
LoadModule authz_core_module /usr/lib/apache2/modules/mod_authz_core.so
LoadModule status_module /usr/lib/apache2/modules/mod_status.so
<Location /server-status>
SetHandler server-status
</Location>
END
cat >dovecot.conf <<END
protocols = none
ssl = no
log_path = /var/log/dovecot.log
END
# The dovecot agent of resource-agents 4.12 does not pass its parameter config_file on.
mkdir -p /etc/dovecot
cp dovecot.conf /etc/dovecot/
rndc-confgen -a -c rndc.key 2>/dev/null
cat >named.conf <<END
include "/etc/compared/rndc.key";
controls { inet 127.0.0.1 allow { localhost; } keys { rndc-key; }; };
options { directory "/tmp"; pid-file "/run/named/named.pid"; recursion no; dnssec-validation no; notify no; };
zone "lab" { type primary; file "/etc/compared/lab.zone"; };
END
printf '@ 60 SOA www root 1 60 60 60 60\n@ 60 NS www\nwww 60 A 10.77.0.1\n' >lab.zone
printf 'pid /run/nginx.pid;\nerror_log /var/log/nginx.log;\nevents {}\nhttp { server { listen 127.0.0.1:8080; } }\n' >nginx.conf
printf 'protected-mode no\ndir /var/lib/redis\nrepl-diskless-sync-delay 0\n' >redis.conf
printf 'pid file = /run/rsyncd.pid\n' >rsyncd.conf
# The rsyncd agent waits neither for the end of its daemon nor for its start. A stopped daemon keeps its port for
# 0.4 s, so a restart would fail or succeed by chance. This script does the waiting for the agent.
cat >start-daemon <<'END'
#!/bin/sh
while pidof rsync >/dev/null; do sleep 0.1; done
rsync "$@" || exit
until [ -s /run/rsyncd.pid ]; do sleep 0.1; done
END
chmod +x start-daemon
printf 'module(load="imuxsock")\n*.* -/var/log/syslog\n' >rsyslog.conf
cat >slapd.conf <<END
include /etc/ldap/schema/core.schema
pidfile /run/slapd.pid
database ldif
directory /var/compared/ldap
suffix "o=lab"
END
mkdir /var/compared/ldap
printf 'dn: o=lab\nobjectClass: organization\no: lab\n' | slapadd -f slapd.conf
cp ./*.conf 2/

# Agents find their library beside themselves, so the real ones keep their depth below the OCF root.
cp -a /usr/lib/ocf/resource.d /usr/lib/ocf/real
mkdir /usr/libexec/real-fence-agents
for agent in "$@"; do
    IFS=: read -r standard first second <<<"$agent"
    if [ "$standard" = stonith ]; then
        path=/usr/sbin/$first
        cp "$path" /usr/libexec/real-fence-agents/
    else
        path=/usr/lib/ocf/resource.d/$first/$second
    fi
    install -m 755 "$here/recorder.sh" "$path"
done
