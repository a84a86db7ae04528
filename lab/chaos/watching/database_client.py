"""The client of a replicated database."""
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from dataclasses import dataclass, field
from typing import ClassVar

# A commit may wait until the primary has given up a silent standby.
PATIENCE_SECONDS = 20


@dataclass(frozen=True)
class RowWriter:
    patience: ClassVar[float] = PATIENCE_SECONDS

    protocol: str
    ip: str
    acknowledged: list[int] = field(default_factory=list, compare=False)

    def send(self) -> str:
        """Raises OSError unless a new row is acknowledged in time. A row that is acknowledged late counts too."""
        worker = ThreadPoolExecutor(max_workers=1)
        writing = worker.submit(self._write)
        worker.shutdown(wait=False)
        writing.result(PATIENCE_SECONDS)
        return "the primary"

    def _write(self) -> None:
        # Only runs with a database need its drivers.
        from labkit import db_writer

        number = time.time_ns() // 1000
        try:
            with closing(db_writer.connect(self.protocol, self.ip, dial_seconds=2)) as connection:
                connection.cursor().execute("INSERT INTO numbers VALUES (%s)", (number,))
                self.acknowledged.append(number)
        except db_writer.ERRORS as error:
            raise ConnectionError(str(error).strip()) from error
