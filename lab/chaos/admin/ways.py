"""The ways in which an administrator can ask for one and the same change."""
import json
import re
import shlex
from dataclasses import dataclass

from ..api import TASK_SECONDS, post, step_of


@dataclass(frozen=True)
class Way:
    tool: str
    line: str               # A shell script or a request to the API, with placeholders such as {node}.
    preview: str = ""       # A script or a request that prints the plan as JSON.
    waits: bool = False     # It promises that the cluster has acted when it returns.
    token: str = ""


Ways = tuple[Way, ...]


def is_request(line: str) -> bool:
    return line.startswith(("GET /", "PUT /", "POST /", "DELETE /"))


def typed(*lines: str, tool: str = "") -> Ways:
    """The lines are used as they stand. By default, the way is named after the last line's program."""
    tool = tool or lines[-1].split()[0].partition("=")[0].lower()
    return (Way(tool, "\n".join(lines), waits="--wait" in lines[-1]),)


def pcs(command: str, waits: bool = False, has_preview: bool = True) -> Ways:
    """A command of pcs is also a command of mainstay, and a step of a task."""
    steps = [step_of(f"pcs {command}")]
    preview = post("/previews", steps=steps) if has_preview else ""
    waits = waits or "--wait" in command
    return (Way("pcs", f"pcs {command}", preview, waits),
            Way("mainstay", f"mainstay {command}", preview, waits),
            Way("task", post(f"/tasks?wait={TASK_SECONDS}", version="*", steps=steps), preview, waits=has_preview))


def task(**change: object) -> Ways:
    request = post(f"/tasks?wait={TASK_SECONDS}", version="*", **change)
    return (Way("task", request, post("/previews", **change), waits=True),)


def client(command: str) -> Ways:
    """The command line as a client of the API."""
    return (Way("client", f"mainstay api run {command}", pcs(command)[0].preview, waits=True),)


def apply(*definitions: str) -> Ways:
    text = "\n".join(definitions)
    line = f"mainstay apply - <<<{shlex.quote(text)}"
    return (Way("apply", line, post("/previews", text=text), waits=True), *task(text=text))


def configure(*lines: str, ending: str = "commit") -> Ways:
    return (Way("crm", "\n".join(["crm configure <<'END'", *lines, ending, "END"])),)


def define(*definitions: str) -> Ways:
    """New objects in the language of crm."""
    return (*configure(*definitions), *apply(*definitions))


def redefine(*definitions: str) -> Ways:
    text = shlex.quote("\n".join(definitions))
    return (Way("crm", f"crm configure load update - <<<{text}"), *apply(*definitions))


def put(path: str, /, **definition: object) -> Ways:
    return _write("PUT", path, f" {json.dumps(definition)}")


def delete(path: str) -> Ways:
    return _write("DELETE", path, "")


def fill(text: str, values: dict[str, str]) -> str:
    return re.sub(r"{([a-z_]+)}", lambda placeholder: values[placeholder[1]], text)


def _write(method: str, path: str, body: str) -> Ways:
    request = f"{method} /configuration/{path}"
    separator = "&" if "?" in path else "?"
    return (Way(method.lower(), request + body, f"{request}{separator}dryRun=true{body}", waits=True),)
