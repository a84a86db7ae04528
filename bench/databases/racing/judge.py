"""Plays one fault, and judges its outcome."""
import os
import random
import time
from dataclasses import dataclass
from functools import partial

from .clients import Clients
from .faults import FAULTS
from .hosts import BOOT_HOLD, HOSTS, wait_for
from .stacks import Stack


@dataclass(frozen=True)
class Verdict:
    fault: str
    old_primary: str
    new_primary: str | None     # None: no server accepted writes until a human came.
    longest_pause: float        # The seconds without a successful write.
    all_pauses: float           # The sum of the pauses above one second, including those while a server returns.
    acknowledged: int
    lost: int                   # Acknowledged rows that the primary lacks at the end.
    differing: int              # Rows in which a replicating standby differs from the primary.
    two_primaries: bool
    whole_after: float | None   # The seconds from the fault's end until all replicate. None: not by themselves.
    left_behind: list[str]
    load: float

    def is_good(self) -> bool:
        return self.whole_after is not None and not (self.lost or self.differing or self.two_primaries)


class Judge:
    def __init__(self, stack: Stack, patience: float) -> None:
        self.stack = stack
        self.engine = stack.engine
        self.patience = patience
        self.clients = Clients(stack)
        self.known_losses: set[int] = set()

    def is_current(self, host: str) -> bool:
        """Whether the server has a row from about two seconds ago."""
        recent = self.clients.since(time.monotonic() - 2)
        return bool(recent and self.engine.query(host, f"SELECT 1 FROM numbers WHERE number = {recent[0].number}"))

    def left_behind(self) -> list[str]:
        return [host for host in HOSTS if not wait_for(partial(self.is_current, host), 5)]

    def is_whole(self) -> bool:
        primary = self.clients.primary()
        if primary is None:
            return False
        return all(map(self.is_current, HOSTS)) and bool(self.engine.synchronous_standbys(primary))

    def await_primary(self) -> str:
        if (primary := wait_for(self.clients.primary, 120)) is None:
            raise RuntimeError("no single server accepts writes")
        return primary

    def compare_rows(self, standbys: list[str]) -> tuple[int, int]:
        """Counts the newly lost rows, and the rows in which the standbys differ. Rows on their way do not count."""
        primary = self.await_primary()
        promised = {each.number for each in self.clients.acknowledgements}
        time.sleep(3)
        copies = [self.engine.rows(host) for host in standbys if host != primary]
        present = self.engine.rows(primary)
        lost = promised - present - self.known_losses
        self.known_losses |= lost
        return len(lost), sum(len(copy - present) + len((promised & present) - copy) for copy in copies)

    def play(self, fault: str) -> Verdict:
        if not wait_for(self.is_whole, 180):
            raise RuntimeError(f"before the fault {fault}, these servers do not replicate: {self.left_behind()}")
        # The stack records its synchronous standby, and the fault hits its timers at a random point.
        time.sleep(random.uniform(8, 14))
        old = self.await_primary()
        standby = self.engine.synchronous_standbys(old)[0]
        began = time.monotonic()
        with FAULTS[fault](self.stack, old, standby) as must_move:
            struck = time.monotonic()
            unwanted = (None, old) if must_move else (None,)
            wait_for(lambda: self.clients.served_since(struck) and self.clients.primary() not in unwanted, 90)
            time.sleep(5)
            ended = time.monotonic() if BOOT_HOLD.exists() or must_move else struck
        is_whole = wait_for(self.is_whole, self.patience)
        whole_after = round(time.monotonic() - ended, 1) if is_whole else None
        new = self.clients.primary()
        pauses = self.clients.pauses(began)
        behind = [] if is_whole else self.left_behind()
        if new is None and not is_whole:
            self.stack.revive(old)
        lost, differing = self.compare_rows([host for host in HOSTS if host not in behind])
        return Verdict(fault, old, new, round(max(pauses), 1), round(sum(pause for pause in pauses if pause > 1), 1),
                       len(self.clients.since(began)), lost, differing, self.clients.saw_two_primaries(began),
                       whole_after, behind, round(os.getloadavg()[0], 1))

    def repair(self) -> None:
        primary = self.await_primary()
        for host in self.left_behind():
            if host != primary:
                self.stack.rebuild(host)
