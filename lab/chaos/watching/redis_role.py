"""The role of a Redis server, from its own log.

Redis answers no question while its host is frozen or its agent has paused it. But it logs each change of its role
before it confirms the change, and it begins each line with its pid and role.
"""
import re

LOG = "/var/log/redis/redis.log"
_LINE = re.compile(rb"^(\d+):([MS]) ", re.MULTILINE)


class RedisRole:
    def __init__(self, log: str) -> None:
        self._log = log
        self._offset = 0
        self._primary: int | None = None
        self._changes = 0

    def promotion_of(self, pid: int) -> int | None:
        """Returns a number that is new after each promotion, or None if the process is a replica."""
        for writer, role in _LINE.findall(self._read_new_lines()):
            primary = int(writer) if role == b"M" else None
            if primary != self._primary:
                self._primary = primary
                self._changes += 1
        return self._changes if self._primary == pid else None

    def _read_new_lines(self) -> bytes:
        with open(self._log, "rb", buffering=0) as log:
            log.seek(self._offset)
            text = log.readall()
        whole_lines = text[:text.rfind(b"\n") + 1]
        self._offset += len(whole_lines)
        return whole_lines
