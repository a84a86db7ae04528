#!/bin/sh
# Installs Debian's Postfix on this lab host. It takes mail for ops@example.com only with STARTTLS and the login joe.
# Usage: postfix.sh PASSWORD FOLDER. The certificate of its authority is written to FOLDER/ca.pem.
set -eu
[ -e /run/lab/node ] || { echo "$0: this script runs only inside a lab host" >&2; exit 1; }
packages=/opt/mainstay-lab/packages
name=$(hostname)

echo 'postfix postfix/main_mailer_type select No configuration' | debconf-set-selections
DEBIAN_FRONTEND=noninteractive dpkg --install "$packages/postfix.deb"
dpkg-deb --extract "$packages/sasl2-bin.deb" /var/tmp/sasl
echo "$1" | /var/tmp/sasl/usr/sbin/saslpasswd2 -p -c -u "$name" joe
chgrp postfix /etc/sasldb2
useradd ops

cd /etc/postfix
new_certificate() { openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 "$@"; }
new_certificate -subj /CN=authority -keyout ca.key -out "$2/ca.pem"
new_certificate -subj "/CN=$name" -keyout server.key -out server.pem -CA "$2/ca.pem" -CAkey ca.key \
    -addext "subjectAltName=DNS:$name" -addext basicConstraints=CA:FALSE
echo 'mech_list: PLAIN LOGIN' >sasl/smtpd.conf
cat >main.cf <<END
compatibility_level = 3.6
myhostname = $name
mydestination = example.com
inet_protocols = ipv4
alias_maps =
smtpd_peername_lookup = no
smtpd_tls_security_level = encrypt
smtpd_tls_chain_files = /etc/postfix/server.key, /etc/postfix/server.pem
smtpd_sasl_auth_enable = yes
smtpd_sasl_authenticated_header = yes
smtpd_sasl_local_domain = $name
cyrus_sasl_config_path = /etc/postfix/sasl
smtpd_client_restrictions = permit_sasl_authenticated, reject
END
postconf -M 'submission/inet=submission inet n - n - - smtpd'
postconf -M 'submissions/inet=submissions inet n - n - - smtpd -o smtpd_tls_wrappermode=yes'
postconf -F '*/*/chroot=n'
postfix start
