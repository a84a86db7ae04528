"""Requests to the API of a node. They are written as one line, such as 'PUT /configuration/tags/a {"members": []}'."""
import json
import shlex
import threading
import time

from . import catalog
from .shell import Refused, Shell

TOKEN_FILE = "/var/tmp/nemesis-token"
TASK_SECONDS = 100

# Other events replace the certificates of the lab's hosts, so the nemesis does not check them.
CURL = "curl -sS --insecure --noproxy '*' --fail-with-body"

_renewal = threading.Lock()


class Api:
    def __init__(self, shell: Shell, node: str) -> None:
        self._shell = shell
        self._node = node

    def send(self, request: str, token: str = "", header: str = "") -> str:
        """Returns the body of a successful answer, or raises Refused. The default token has all scopes."""
        method, path, *body = request.split(" ", 2)
        words = ["-X", method, f"https://{self._node}:2224/api/v1{path}"]
        words += ["--json", *body] if body else []
        words += ["-H", header] if header else []
        bearer = token or f"$(cat {TOKEN_FILE})"
        script = f'{CURL} -H "Authorization: Bearer {bearer}" {shlex.join(words)}'
        try:
            return self._shell.run(self._node, script)
        except Refused as refusal:
            if token or "not-signed-in" not in str(refusal):
                raise
        # The node has no token yet, or a restore has made the cluster forget it.
        with _renewal:
            create = f"mainstay api token create nemesis-{time.time_ns()} admin"
            self._shell.run(self._node, f"{create} >{TOKEN_FILE}.new; mv {TOKEN_FILE}.new {TOKEN_FILE}")
        return self._shell.run(self._node, script)

    def environment(self) -> str:
        """Returns a line after which `mainstay` and `pcs` use the API."""
        self.send("GET /session")
        return (f"export MAINSTAY_API=https://{self._node}:2224 MAINSTAY_TOKEN=$(cat {TOKEN_FILE})"
                " MAINSTAY_FINGERPRINT=$(mainstay host fingerprint)\n")


def post(path: str, /, **body: object) -> str:
    return f"POST {path} {json.dumps(body)}"


def step_of(line: str) -> dict[str, object]:
    """Turns a command line of pcs into a step of a task. The value of an option must follow an equals sign."""
    [name] = catalog.load().names_in(line)
    command = name.split()[1:]
    words = shlex.split(line)[1 + len(command):]
    options = [word[2:].partition("=") for word in words if word.startswith("--")]
    return {"command": " ".join(command),
            "arguments": [word for word in words if not word.startswith("--")],
            "options": {option: value for option, _, value in options if option != "wait"}}
