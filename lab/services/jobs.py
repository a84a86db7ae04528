"""An administrator's own programs and units. The programs are on all nodes, but most units only on the first."""
from .service import Service, python, replace_setting, write

UNITS = "/etc/systemd/system"

TIMER = Service(
    "timer", ["report.timer"], [],
    install=write("/usr/local/bin/report", """
        #!/bin/bash
        echo "$1 from $HOSTNAME" >/dev/udp/$CLIENT/7001""", "755"),
    configure=write(f"{UNITS}/report.timer", """
        [Timer]
        OnCalendar=*:*:0/5
        AccuracySec=100ms
        [Install]
        WantedBy=timers.target""") + write(f"{UNITS}/report.service", """
        [Service]
        Type=oneshot
        Environment=TITLE=amber
        ExecStart=/usr/local/bin/report $TITLE"""),
    change=write(f"{UNITS}/report.service.d/override.conf", "[Service]\nEnvironment=TITLE=violet"),
    client=python("""
        reports = socket.socket(type=socket.SOCK_DGRAM)
        reports.bind(("", 7001))
        print(reports.recv(100))"""))

# The client leaves an order through the socket. The path unit starts the job, which sends a receipt.
PATH = Service(
    "path", ["orders.path", "inbox.socket"], [7002],
    install="mkdir -p /var/spool/orders\n" + write("/usr/local/bin/take-orders", """
        #!/bin/bash
        . /etc/orders.conf
        for order in /var/spool/orders/*; do
            rm "$order"
            echo "$RECEIPT" >/dev/udp/$CLIENT/7002
        done""", "755"),
    configure=write("/etc/orders.conf", "RECEIPT=amber") + write(f"{UNITS}/orders.path", """
        [Path]
        DirectoryNotEmpty=/var/spool/orders
        [Install]
        WantedBy=multi-user.target""") + write(f"{UNITS}/orders.service", """
        [Unit]
        StartLimitIntervalSec=0
        [Service]
        Type=oneshot
        ExecStart=/usr/local/bin/take-orders""") + write(f"{UNITS}/inbox.socket", """
        [Socket]
        ListenStream=7002
        Accept=yes
        [Install]
        WantedBy=sockets.target""") + write(f"{UNITS}/inbox@.service", """
        [Service]
        ExecStart=/usr/bin/mktemp --tmpdir=/var/spool/orders"""),
    change=replace_setting("/etc/orders.conf"),
    client=python("""
        receipts = socket.socket(type=socket.SOCK_DGRAM)
        receipts.bind(("", 7002))
        order = socket.create_connection((address, 7002))
        print(receipts.recv(100))"""),
    state=["/var/spool/orders"])

SOCKET = Service(
    "socket", ["quote.socket"], [7003],
    configure=write("/etc/quote.txt", "amber") + write(f"{UNITS}/quote.socket", """
        [Socket]
        ListenStream=7003
        Accept=yes
        [Install]
        WantedBy=sockets.target""") + write(f"{UNITS}/quote@.service", """
        [Service]
        ExecStart=/bin/cat /etc/quote.txt
        StandardOutput=socket"""),
    change=replace_setting("/etc/quote.txt"),
    client=python("print(socket.create_connection((address, 7003)).recv(100))"))

# The environment file names a second file, which the program reads once and closes.
TEMPLATE = Service(
    "template", ["app@blue"], [7004],
    install="useradd --system --uid 901 --user-group app\n" + write("/usr/local/bin/app", """
        #!/usr/bin/python3
        import os, pathlib, socket
        greeting = pathlib.Path(os.environ["GREETING_FILE"]).read_text().strip()
        visits = open(os.environ["STATE_DIRECTORY"] + "/visits", "a", buffering=1)
        server = socket.create_server(("", int(os.environ["PORT"])))
        while True:
            client, peer = server.accept()
            print(peer, file=visits)
            client.sendall(f"{greeting} {os.environ['COLOUR']}".encode())
            client.close()""", "755") + write(f"{UNITS}/app@.service", """
        [Service]
        User=app
        EnvironmentFile=/etc/app/%i.env
        StateDirectory=app/%i
        ExecStart=/usr/local/bin/app
        [Install]
        WantedBy=multi-user.target"""),
    configure=write("/etc/app/blue.env", "PORT=7004\nCOLOUR=amber\nGREETING_FILE=/usr/local/etc/greeting", "600")
    + write("/usr/local/etc/greeting", "hello", "640") + "chgrp app /usr/local/etc/greeting",
    change=replace_setting("/etc/app/blue.env"),
    client=python("print(socket.create_connection((address, 7004)).recv(100))"),
    before="hello amber", after="hello violet",
    state=["/var/lib/app/blue"])

SERVICES = [TIMER, PATH, SOCKET, TEMPLATE]
