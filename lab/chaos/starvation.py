"""Measures how well the machine keeps up. The result is evidence for the reader, and excuses no violation."""
import os
import threading
import time
from dataclasses import dataclass

from .shell import clock

TICK_SECONDS = 0.1
STALL_SECONDS = 1


@dataclass(frozen=True)
class Strain:
    """The longest delay of a sleeping thread, and the highest load average."""

    delay: float = 0
    delay_end: float = 0
    load: float = 0

    @property
    def has_stalled(self) -> bool:
        return self.delay >= STALL_SECONDS

    def __str__(self) -> str:
        stall = f", the machine stalled for {self.delay:.1f} s until {clock(self.delay_end)}"
        return f"load {self.load:.0f}{stall if self.has_stalled else ''}"


class StrainMeter:
    def __init__(self) -> None:
        self._strain = Strain()
        self._lock = threading.Lock()

    def start(self) -> None:
        threading.Thread(target=self._run, daemon=True).start()

    def take(self) -> Strain:
        """Returns the worst values since the last call."""
        with self._lock:
            strain = self._strain
            self._strain = Strain()
        return strain

    def _run(self) -> None:
        while True:
            due = time.monotonic() + TICK_SECONDS
            time.sleep(TICK_SECONDS)
            with self._lock:
                worst = self._strain
                delay, end = max((worst.delay, worst.delay_end), (time.monotonic() - due, time.time()))
                self._strain = Strain(delay, end, max(worst.load, os.getloadavg()[0]))
