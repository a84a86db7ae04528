#!/usr/bin/env python3
"""Imitates vCenter, oVirt, Proxmox VE and Redfish boards for Debian's fence agents. It switches the lab's hosts.

Usage, in the lab's switch: mock_devices.py CERTIFICATE KEY LOG
LOG gets a line for each request that comes without TLS. The program ends with the lab.
"""
import base64
import json
import re
import ssl
import sys
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import unquote

sys.path.insert(0, str(Path(__file__).parents[2]))
from labkit import Lab  # noqa: E402

LAB = Lab()
LOGIN = "Basic " + base64.b64encode(b"admin:secret").decode()


def is_on(host: str) -> bool:
    return LAB.process_of(host) is not None


def switch(host: str, on: bool) -> None:
    if on:
        LAB.power_on(host)
    else:
        LAB.power_off(host)


def vcenter(path: str) -> str:
    if match := re.search(r"/vm/(n\d)/power/(\w+)", path):
        switch(match[1], match[2] == "start")
    hosts = re.findall(r"names=(n\d)", path) or LAB.hosts
    machines = [{"vm": name, "name": name, "power_state": f"POWERED_{'ON' if is_on(name) else 'OFF'}"}
                for name in hosts]
    return json.dumps({"value": "session" if path.endswith("/session") else machines})


def ovirt(path: str) -> str:
    if match := re.search(r"/vms/(n\d)/(\w+)", path):
        switch(match[1], match[2] == "start")
    hosts = re.findall(r"name=(n\d)", path) or LAB.hosts
    return "".join(f'<vm id="{name}"><name>{name}</name><status>{"up" if is_on(name) else "down"}</status></vm>'
                   for name in hosts)


def proxmox(path: str) -> object:
    if path.endswith("/ticket"):
        return {"ticket": "ticket", "CSRFPreventionToken": "token"}
    if path.endswith("/nodes"):
        return [{"node": "pve"}]
    if match := re.search(r"/qemu/10(\d)/status/(\w+)", path):
        if match[2] != "current":
            switch(f"n{match[1]}", match[2] == "start")
        return {"status": "running" if is_on(f"n{match[1]}") else "stopped"}
    # The ids are numbers, on which the list of Debian 12's agent fails.
    return [{"vmid": 100 + int(name[1:]), "name": name, "status": "running"} for name in LAB.hosts]


def redfish(host: str, body: str) -> str:
    if body:
        switch(host, json.loads(body)["ResetType"] == "On")
    return json.dumps({
        "Systems": {"@odata.id": "/redfish/v1/Systems"},
        "Members": [{"@odata.id": "/redfish/v1/Systems/1"}],
        "PowerState": "On" if is_on(host) else "Off",
        "Actions": {"#ComputerSystem.Reset": {"target": "/redfish/v1/Systems/1/Reset"}},
    })


class Device(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        body = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        if not isinstance(self.connection, ssl.SSLSocket):
            with open(sys.argv[3], "a") as log:
                print(self.path, file=log)
        is_known = self.headers["Authorization"] == LOGIN or "password=secret" in body or "Cookie" in self.headers
        answer = (self.answer(unquote(self.path), body) if is_known else "{}").encode()
        self.send_response(200 if is_known else 401)
        self.send_header("Content-Length", str(len(answer)))
        self.end_headers()
        self.wfile.write(answer)

    do_POST = do_DELETE = do_GET

    def answer(self, path: str, body: str) -> str:
        if path.startswith("/rest"):
            return vcenter(path)
        if path.startswith("/ovirt"):
            return ovirt(path)
        if path.startswith("/api2"):
            return json.dumps({"data": proxmox(path)})
        # The last digit of a board's address is the number of its host.
        return redfish(f"n{self.headers['Host'].split(':')[0][-1]}", body)

    def log_message(self, format: str, *args: object) -> None:
        pass


def main() -> None:
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(sys.argv[1], sys.argv[2])
    for port in (80, 443, 8006):
        server = ThreadingHTTPServer(("", port), Device)
        if port != 80:
            server.socket = tls.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, daemon=True).start()
    while LAB.is_up:
        time.sleep(1)


if __name__ == "__main__":
    main()
