"""An administrator's commands, and the tools through which they are given."""
import json
from dataclasses import dataclass
from enum import Enum

from labkit import wait_for

from ..api import Api
from ..shell import Shell

# On a busy machine, the takeover of three nodes has needed ten minutes.
COMMAND_SECONDS = 2400

# An administrator gives up after this time if a fault lets a command wait.
PATIENCE_SECONDS = 180


class Tool(Enum):
    MAINSTAY = "mainstay"
    PCS = "pcs"
    CRM = "crm"
    API = "api"
    NATIVE = "native"       # The tools of Corosync and Pacemaker.
    RING = "ring"           # `mainstay ring`, which talks to the ring daemon directly.


@dataclass(frozen=True)
class Command:
    """The words that follow `mainstay` or `pcs`, and whole lines for the other tools. All may have {fields}."""

    words: str
    crm: str | None = None
    native: str | None = None
    ring: str | None = None
    has_api: bool = True
    takes_file: bool = False    # A client of the API must then say that it means the files of the node.

    @property
    def tools(self) -> list[Tool]:
        return list(self.lines)

    @property
    def lines(self) -> dict[Tool, str]:
        plain = f"mainstay {self.words}"
        remote = f"mainstay api run {self.words}" if self.takes_file else plain
        lines = {Tool.MAINSTAY: plain, Tool.PCS: f"pcs {self.words}", Tool.CRM: self.crm,
                 Tool.API: remote if self.has_api else None, Tool.NATIVE: self.native, Tool.RING: self.ring}
        return {tool: line for tool, line in lines.items() if line}

    def line(self, tool: Tool) -> str:
        """A tool that lacks the command leaves it to `mainstay`."""
        return self.lines.get(tool, self.lines[Tool.MAINSTAY])


@dataclass(frozen=True)
class Terminal:
    """An administrator who works on one host with one tool."""

    shell: Shell
    host: str
    tool: Tool = Tool.MAINSTAY
    may_be_interrupted: bool = False
    limit: float = COMMAND_SECONDS

    def on(self, host: str) -> "Terminal":
        return Terminal(self.shell, host, limit=self.limit)

    def run(self, command: Command, **fields: object) -> str:
        script = command.line(self.tool).format(**fields)
        if self.tool is Tool.API and command.has_api:
            script = f"{Api(self.shell, self.host).environment()}{script}"
        return self.run_script(script)

    def await_tasks(self) -> None:
        """A task of the API goes on after a signal has ended its client."""
        if self.tool is Tool.API:
            wait_for(f"the tasks of {self.host} to end", lambda: not self._has_task(), self.limit, pause=3)

    def run_script(self, script: str) -> str:
        run = self.shell.administer if self.may_be_interrupted else self.shell.run
        return run(self.host, script, self.limit)

    def _has_task(self) -> bool:
        tasks = json.loads(Api(self.shell, self.host).send("GET /tasks"))
        return any(task["state"] == "running" for task in tasks)
