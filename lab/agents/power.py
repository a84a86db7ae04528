"""The far ends of the fence agents. Each speaks enough of its protocol to switch the real power of a lab host."""
import json
import socket
import ssl
import sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

NODES = ["n1", "n2"]


def power(action: str, node: str) -> bool:
    """Sends "on", "off" or "status" to the lab's power controller. The answer to "status" is true for "on"."""
    with socket.socket(socket.AF_UNIX) as controller:
        controller.connect("/run/lab/ctl.sock")
        controller.sendall(json.dumps({"op": "fence", "action": action, "node": node}).encode() + b"\n")
        answer = json.loads(controller.makefile().readline())
    if not answer["ok"]:
        raise RuntimeError(answer["error"])
    return bool(answer.get("power") == "on")


def virsh(arguments: list[str]) -> None:
    match arguments:
        case ["list", "--all"]:
            print(" Id Name State")
            for number, node in enumerate(NODES):
                print(f" {number} guest-{node}", "running" if power("status", node) else "shut off")
        case ["domstate", guest]:
            print("running" if power("status", guest.removeprefix("guest-")) else "shut off")
        case ["start", guest]:
            power("on", guest.removeprefix("guest-"))
        case ["destroy", guest]:
            power("off", guest.removeprefix("guest-"))
        case _:
            sys.exit(f"error: unknown command {arguments}")


def vboxmanage(arguments: list[str]) -> None:
    match arguments:
        case ["list", "vms" | "runningvms" as which]:
            for node in NODES:
                if which == "vms" or power("status", node):
                    print(f'"{node}" {{uuid-{node}}}')
        case ["startvm", node, *_]:
            power("on", node)
        case ["controlvm", node, "poweroff"]:
            power("off", node)
        case _:
            sys.exit(f"error: unknown command {arguments}")


def chassis(arguments: list[str]) -> None:
    """The chassis control program of ipmi_sim."""
    match arguments:
        case [node, "get", "power"]:
            print(f"power:{int(power('status', node))}")
        case [node, "set", "power", value]:
            power("on" if value == "1" else "off", node)


class Api(BaseHTTPRequestHandler):
    """Redfish, and the API of the Docker engine."""

    def do_GET(self) -> None:
        match self.path.split("/")[1:]:
            case ["redfish", "v1", "Systems", node]:
                self.answer({"PowerState": "On" if power("status", node) else "Off",
                             "Actions": {"#ComputerSystem.Reset": {"target": self.path + "/Reset"}}})
            case [_, "containers", "json?all=1"]:
                self.answer([{"Id": node, "Names": ["/" + node], "Status": "Up" if power("status", node) else "Exited"}
                             for node in NODES])
            case [_, "containers", node, "json"]:
                self.answer({"State": {"Running": power("status", node)}})
            case _:
                self.send_error(404)

    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers.get("Content-Length", "0")))
        match self.path.split("/")[1:]:
            case ["redfish", "v1", "Systems", node, "Reset"]:
                power({"On": "on", "ForceOff": "off"}[json.loads(body)["ResetType"]], node)
                self.answer({})
            case [_, "containers", node, "start" | "kill" as command]:
                power("on" if command == "start" else "off", node)
                self.answer({})
            case _:
                self.send_error(404)

    def answer(self, value: object) -> None:
        body = json.dumps(value).encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


def serve(arguments: list[str]) -> None:
    certificate, key = arguments
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(certificate, key)
    server = ThreadingHTTPServer(("", 443), Api)
    server.socket = tls.wrap_socket(server.socket, server_side=True)
    server.serve_forever()


if __name__ == "__main__":
    commands = {"virsh": virsh, "VBoxManage": vboxmanage, "chassis": chassis, "serve": serve}
    commands[sys.argv[1]](sys.argv[2:])
