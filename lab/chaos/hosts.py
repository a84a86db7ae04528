"""Access to the hosts of the lab that LAB_DIR names."""
import importlib.machinery
import importlib.util
import subprocess
from dataclasses import dataclass
from pathlib import Path
from types import ModuleType

TOOL = Path(__file__).resolve().parents[1] / "lab"


@dataclass(frozen=True)
class Result:
    succeeded: bool
    output: str
    errors: str


def _load_tool() -> ModuleType:
    loader = importlib.machinery.SourceFileLoader("labtool", str(TOOL))
    spec = importlib.util.spec_from_loader(loader.name, loader)
    assert spec is not None
    module = importlib.util.module_from_spec(spec)
    loader.exec_module(module)
    return module


# Entering a host through the loaded tool saves a start of Python for each command.
_tool = _load_tool()
LAB_DIR = Path(_tool.LAB_DIR)


def _run(command: list[str], limit: float) -> Result:
    try:
        done = subprocess.run(command, capture_output=True, text=True, timeout=limit, stdin=subprocess.DEVNULL)
    except subprocess.TimeoutExpired:
        return Result(False, "", f"no end within {limit} s")
    return Result(done.returncode == 0, done.stdout, done.stderr)


def lab(*words: str) -> Result:
    """Runs a command of the lab tool."""
    return _run([str(TOOL), *words], 300)


def shell(host: str, script: str, limit: float = 60) -> Result:
    """Runs a script in a host. The script fails if the host is off."""
    try:
        prefix = _tool.enter(host)
    except SystemExit as refusal:
        return Result(False, "", str(refusal))
    return _run([*prefix, "bash", "-c", script], limit)


def path_in(host: str, path: str) -> Path:
    """Returns the path by which this process reaches a file of a running host."""
    return Path(_tool.inside(host, path))


class EventLog:
    """The log of the lab's controller, which records power, fencing and watchdog events."""

    def __init__(self) -> None:
        self._position = 0

    def new_lines(self) -> list[str]:
        with (LAB_DIR / "controller.log").open("rb") as log:
            log.seek(self._position)
            unread = log.read()
        complete = unread[:unread.rfind(b"\n") + 1]
        self._position += len(complete)
        return complete.decode().splitlines()
