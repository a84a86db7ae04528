"""A container that a unit starts."""
from .service import Service, replace_setting, write
from .web import CURL

ROOT = "/opt/kiosk"

# A lab host has no cgroup controllers, and cannot put an overlay on its overlay.
LAB_SETTINGS = (write("/etc/containers/containers.conf", '[containers]\ncgroups = "disabled"')
                + write("/etc/containers/storage.conf", """
                    [storage]
                    driver = "vfs"
                    runroot = "/run/containers/storage"
                    graphroot = "/var/lib/containers/storage"
                    """) + "rm -rf /var/lib/containers/storage\n")

PODMAN = Service(
    "podman", ["kiosk"], [8090], packages=["podman", "crun", "busybox-static"],
    install=LAB_SETTINGS + f"install -D /bin/busybox {ROOT}/bin/busybox; ln -s busybox {ROOT}/bin/sh\n"
    + write(f"{ROOT}/bin/serve", """
        #!/bin/sh
        trap 'exit 0' TERM
        busybox httpd -f -p 8090 -h /data -c /config/httpd.conf &
        wait""", "755") + write("/var/lib/kiosk/index.html", "kiosk")
    + write("/etc/systemd/system/kiosk.service", f"""
        [Service]
        Type=notify
        NotifyAccess=all
        ExecStart=/usr/bin/podman run --detach --rm --replace --name kiosk --sdnotify=conmon --network=host \\
            --volume /etc/kiosk:/config:ro --volume /var/lib/kiosk:/data --rootfs {ROOT} /bin/serve
        ExecStop=/usr/bin/podman stop --ignore kiosk
        [Install]
        WantedBy=multi-user.target"""),
    configure=write("/etc/kiosk/httpd.conf", ".html:text/amber"),
    change=replace_setting("/etc/kiosk/httpd.conf"),
    client=f"{CURL} http://$ADDRESS:8090/index.html",
    state=["/var/lib/kiosk"])

SERVICES = [PODMAN]
