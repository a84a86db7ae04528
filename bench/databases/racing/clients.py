"""The clients, and what they have seen succeed."""
import itertools
import threading
import time
from contextlib import closing, suppress
from dataclasses import dataclass
from typing import Any

from .hosts import DATABASE_ERRORS, HOSTS, SERVICE, WRITE_INTERVAL
from .stacks import Stack


@dataclass(frozen=True)
class Acknowledgement:
    number: int
    host: str | None  # None stands for the service address.
    sent: float
    answered: float


class Clients:
    def __init__(self, stack: Stack) -> None:
        self.stack = stack
        self.numbers = itertools.count(time.time_ns() // 1000)
        self.acknowledgements: list[Acknowledgement] = []
        for host in [*HOSTS, *([None] if stack.has_address else [])]:
            threading.Thread(target=self.keep_writing, args=(host,), daemon=True).start()

    def keep_writing(self, host: str | None) -> None:
        address = HOSTS[host] if host else SERVICE
        while True:
            with suppress(*DATABASE_ERRORS), closing(self.stack.engine.connect(address)) as connection:
                while True:
                    self.write(connection.cursor(), host)
                    time.sleep(WRITE_INTERVAL)
            time.sleep(2 * WRITE_INTERVAL)

    def write(self, cursor: Any, host: str | None) -> None:
        number, sent = next(self.numbers), time.monotonic()
        try:
            if not self.acknowledgements:
                cursor.execute("CREATE TABLE IF NOT EXISTS numbers (number bigint PRIMARY KEY)")
            cursor.execute("INSERT INTO numbers VALUES (%s)", (number,))
            self.acknowledgements.append(Acknowledgement(number, host, sent, time.monotonic()))
        except DATABASE_ERRORS as error:
            if host is None or not self.stack.engine.is_read_only(error):
                raise

    def since(self, moment: float) -> list[Acknowledgement]:
        return sorted((each for each in self.acknowledgements if each.sent >= moment), key=lambda each: each.answered)

    def served_since(self, moment: float) -> list[Acknowledgement]:
        return [each for each in self.since(moment) if each.host is None or not self.stack.has_address]

    def primary(self) -> str | None:
        """The one server that has acknowledged rows in the last seconds, if the service works too."""
        lately = time.monotonic() - 3
        hosts = {each.host for each in self.since(lately) if each.host}
        return hosts.pop() if len(hosts) == 1 and self.served_since(lately) else None

    def pauses(self, moment: float) -> list[float]:
        times = [moment, *(each.answered for each in self.served_since(moment)), time.monotonic()]
        return [later - earlier for earlier, later in itertools.pairwise(times)]

    def saw_two_primaries(self, moment: float) -> bool:
        """Whether one server acknowledged a row between two rows of another that are under 2 s apart."""
        direct = [each for each in self.since(moment) if each.host]
        latest: dict[str | None, float] = {}
        for previous, each in itertools.pairwise(direct):
            latest[previous.host] = previous.answered
            if each.host != previous.host and each.host in latest and each.answered - latest[each.host] < 2:
                return True
        return False
