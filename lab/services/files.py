"""File servers. Each client also stores a file."""
from .service import Service, python, replace_setting, write

SAMBA = Service(
    "samba", ["smbd", "nmbd"], [137, 138, 139, 445], packages=["samba"], client_packages=["smbclient"],
    install="install -d -o nobody /var/share",
    configure=write("/etc/samba/shares.conf", """
        [share]
        path = /var/share
        comment = amber
        guest ok = yes
        read only = no""") + "echo 'include = /etc/samba/shares.conf' >>/etc/samba/smb.conf",
    change=replace_setting("/etc/samba/shares.conf"),
    client="smbclient -N //$ADDRESS/share -c 'put /etc/hostname order'; smbclient -N -L $ADDRESS",
    state=["/var/share", "/var/lib/samba"])

# The server finds its folder as the home of the account "ftp". Debian's default is in /srv, which all hosts share.
VSFTPD = Service(
    "vsftpd", ["vsftpd"], [21], packages=["vsftpd"],
    answers=["vsftpd vsftpd/directory string /var/ftp"],
    install="install -d -o ftp /var/ftp/incoming",
    configure=write("/etc/vsftpd.banner", "amber") + """
        sed -i 's/^anonymous_enable=.*/anonymous_enable=YES/' /etc/vsftpd.conf
        printf '%s\\n' write_enable=YES anon_upload_enable=YES banner_file=/etc/vsftpd.banner >>/etc/vsftpd.conf""",
    change=replace_setting("/etc/vsftpd.banner"),
    client=python("""
        import ftplib, io, uuid
        with ftplib.FTP(address, "anonymous") as server:
            server.storbinary(f"STOR incoming/{uuid.uuid4()}", io.BytesIO(b"order"))
            print(server.getwelcome())"""),
    state=["/var/ftp"])

# No package has /etc/rsyncd.conf. Only a condition of the unit names it, and the server opens it for each client.
RSYNC = Service(
    "rsync", ["rsync"], [873], packages=["rsync"], client_packages=["rsync"],
    install="install -d -o nobody /var/uploads",
    configure=write("/etc/rsyncd.conf", """
        reverse lookup = no
        [uploads]
        path = /var/uploads
        comment = amber
        read only = no
        auth users = anna
        secrets file = /etc/rsyncd.secrets""") + write("/etc/rsyncd.secrets", "anna:lab-password", "600"),
    change=replace_setting("/etc/rsyncd.conf"),
    client="RSYNC_PASSWORD=lab-password rsync /etc/hostname rsync://anna@$ADDRESS/uploads/; rsync rsync://$ADDRESS/",
    state=["/var/uploads"])

SERVICES = [SAMBA, VSFTPD, RSYNC]
