"""How events run commands."""
import time
from dataclasses import dataclass
from pathlib import Path

from labkit import Lab, LabError, Result
from labkit.hosts import TIMED_OUT

COMMAND_SECONDS = 120
_KILLED = (137, -9)


class Refused(LabError):
    """A command did not report success."""


class Interrupted(Refused):
    """The nemesis sent a signal to a command before it had ended."""


@dataclass(frozen=True)
class Interruption:
    signal: str
    seconds: float


class Shell:
    """Runs the commands of one event, and appends them and their output to a transcript."""

    def __init__(self, lab: Lab, transcript: Path, interruption: Interruption | None = None) -> None:
        self._lab = lab
        self._transcript = transcript
        self._interruption = interruption

    def administer(self, host: str, script: str, limit: float = COMMAND_SECONDS, stdin: str = "") -> str:
        """Runs the main command of an administrator's event. Unlike `run`, the script of events may interrupt it."""
        if self._interruption is None:
            return self.run(host, script, limit, stdin)
        result = self._execute(host, script, self._interruption, limit, stdin)
        if result.code in (TIMED_OUT, *_KILLED):
            raise Interrupted(f"SIG{self._interruption.signal} ended '{script.strip()}' on {host}")
        return _output_of(result, f"on {host}, '{script.strip()}'")

    def run(self, host: str, script: str, limit: float = COMMAND_SECONDS, stdin: str = "") -> str:
        """Returns the output of a Bash script in a host or the switch. Raises Refused if one of its commands fails."""
        return _output_of(self.try_run(host, script, limit, stdin), f"on {host}, '{script.strip()}'")

    def try_run(self, host: str, script: str, limit: float = COMMAND_SECONDS, stdin: str = "") -> Result:
        # The limit applies inside the host, so that no command lives on into a later round.
        return self._execute(host, script, Interruption("TERM", limit), 3, stdin)

    def lab(self, *words: object) -> str:
        """Runs a command of the lab tool. Raises Refused if it fails."""
        command = " ".join(map(str, ("lab", *words)))
        begin = time.time()
        result = self._lab.try_command(*words)
        self._record(begin, f"# {command}", result)
        return _output_of(result, f"'{command}'")

    def _execute(self, host: str, script: str, end: Interruption, grace: float, stdin: str) -> Result:
        begin = time.time()
        timeout = ("timeout", f"--signal={end.signal}", f"--kill-after={grace}", end.seconds)
        result = self._lab.execute(host, *timeout, "bash", "-ec", script, limit=end.seconds + grace + 2, stdin=stdin)
        self._record(begin, f"{host}# {script.strip()}", result)
        return result

    def _record(self, begin: float, command: str, result: Result) -> None:
        ending = f"[exit code {result.code} after {time.time() - begin:.1f} s]"
        lines = [f"{clock(begin)} {command}", result.text, ending]
        with self._transcript.open("a") as transcript:
            transcript.write("".join(f"{line}\n" for line in lines if line))


def clock(moment: float) -> str:
    """Prints a time as the journals do."""
    return f"{time.strftime('%T', time.localtime(moment))}.{int(moment % 1 * 1000):03}"


def _output_of(result: Result, what: str) -> str:
    if not result.succeeded:
        raise Refused(f"{what} ended with {result.code}: {result.text}")
    return result.output
