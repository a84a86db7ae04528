"""Mail servers."""
from .service import Service, python, replace_setting, write

# The server reads only the table that postmap has compiled.
POSTFIX = Service(
    "postfix", ["postfix"], [25], packages=["postfix"],
    answers=["postfix postfix/main_mailer_type select Internet Site", "postfix postfix/mailname string shop.test"],
    configure=write("/etc/postfix/access", "former@shop.test 550 Write to amber") + """
        postmap /etc/postfix/access
        postconf myhostname=mail.shop.test mydestination=shop.test smtpd_peername_lookup=no \\
            'smtpd_recipient_restrictions=check_recipient_access hash:/etc/postfix/access'""",
    change=replace_setting("/etc/postfix/access") + "postmap /etc/postfix/access",
    client=python("""
        import smtplib
        with smtplib.SMTP(address, local_hostname="client.test") as server:
            print(server.sendmail("buyer@client.test", ["root@shop.test", "former@shop.test"], "Subject: order"))"""),
    state=["/var/spool/postfix"])

DOVECOT = Service(
    "dovecot", ["dovecot"], [143, 993], packages=["dovecot-imapd"],
    install="useradd --system --uid 900 --user-group vmail; install -d -o vmail -g vmail /var/vmail",
    configure=write("/etc/dovecot/conf.d/99-shop.conf", """
        mail_location = maildir:/var/vmail/%n
        mail_uid = vmail
        mail_gid = vmail
        login_greeting = amber""")
    + write("/etc/dovecot/users", "anna:{PLAIN}lab-password::::/var/vmail/anna", "640") + """
        chgrp dovecot /etc/dovecot/users
        sed -i '/^!include auth-system/s/^/#/; /^#!include auth-passwdfile/s/#//' /etc/dovecot/conf.d/10-auth.conf""",
    change=replace_setting("/etc/dovecot/conf.d/99-shop.conf"),
    client=python("""
        import imaplib
        with imaplib.IMAP4_SSL(address) as server:
            server.login("anna", "lab-password")
            assert server.append("INBOX", None, None, b"Subject: order")[0] == "OK"
            print(server.welcome)"""),
    state=["/var/vmail"])

SERVICES = [POSTFIX, DOVECOT]
