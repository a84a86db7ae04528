"""The role of a Redis server, from its own log.

Redis answers no question while its host is frozen or its agent has paused it. But it logs each change of its role
before it confirms the change, and it begins each line with its pid and role.
"""
import re
from typing import NamedTuple

# The log must not outlast a boot, after which its pids belong to other processes.
LOG = "/run/redis/redis.log"
_LINE = re.compile(rb"^(\d+):([MS]) ", re.MULTILINE)


class Term(NamedTuple):
    """A time in which one server has one role."""

    number: int
    pid: int
    is_primary: bool


class RedisRole:
    def __init__(self, log: str) -> None:
        self._log = log
        self._offset = 0
        self._term = Term(0, 0, False)

    def latest_term(self) -> Term:
        for pid, role in _LINE.findall(self._read_new_lines()):
            term = Term(self._term.number, int(pid), role == b"M")
            if term != self._term:
                self._term = term._replace(number=term.number + 1)
        return self._term

    def _read_new_lines(self) -> bytes:
        try:
            with open(self._log, "rb", buffering=0) as log:
                log.seek(self._offset)
                text = log.readall()
        except FileNotFoundError:
            return b""
        whole_lines = text[:text.rfind(b"\n") + 1]
        self._offset += len(whole_lines)
        return whole_lines
