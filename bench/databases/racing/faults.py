"""Each fault begins on entry and ends on exit. It yields whether another server must become the primary in between."""
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager

from .engines import others
from .hosts import BOOT_HOLD, lab, on
from .stacks import Stack


@contextmanager
def hosts_stay_down() -> Iterator[None]:
    BOOT_HOLD.touch()
    try:
        yield
    finally:
        BOOT_HOLD.unlink()
        lab("poweron", "all")


@contextmanager
def power(stack: Stack, primary: str, standby: str) -> Iterator[bool]:
    with hosts_stay_down():
        lab("poweroff", primary)
        yield True


@contextmanager
def kill(stack: Stack, primary: str, standby: str) -> Iterator[bool]:
    on(primary, f"kill -9 $(pidof {stack.engine.processes})")
    yield False


@contextmanager
def switchover(stack: Stack, primary: str, standby: str) -> Iterator[bool]:
    stack.switch_over(primary, standby)
    yield True
    stack.resume(primary)


@contextmanager
def cut(stack: Stack, primary: str, standby: str) -> Iterator[bool]:
    """The primary loses both other hosts, but the clients still reach it."""
    with hosts_stay_down():
        for peer in others(primary):
            lab("cut", primary, peer)
        yield True
        lab("heal")


@contextmanager
def lose_standby(stack: Stack, primary: str, standby: str) -> Iterator[bool]:
    with hosts_stay_down():
        lab("poweroff", standby)
        yield False


@contextmanager
def silent_standby(stack: Stack, primary: str, standby: str) -> Iterator[bool]:
    """A lab host closes its connections when it loses power, unlike a real one. So its packets are dropped first."""
    with hosts_stay_down():
        lab("cut", standby)
        lab("poweroff", standby)
        yield False
        lab("heal")


@contextmanager
def blackout(stack: Stack, primary: str, standby: str) -> Iterator[bool]:
    lab("poweroff", "all")
    lab("poweron", "all")
    yield False


@contextmanager
def backlog(stack: Stack, primary: str, standby: str) -> Iterator[bool]:
    """The standbys apply nothing from 5 s before the primary's power cut until 20 s after it, as during a dump."""
    with hosts_stay_down():
        with ExitStack() as undo:
            for host in others(primary):
                stack.engine.hold_replay(host, undo)
            time.sleep(5)
            lab("poweroff", primary)
            time.sleep(20)
        yield True


@contextmanager
def slow_fence(stack: Stack, primary: str, standby: str) -> Iterator[bool]:
    """A network cut, with a fence device that needs 15 s."""
    lab("fencemode", primary, "slow", "15")
    with cut(stack, primary, standby):
        yield True
    lab("fencemode", primary, "ok")


@contextmanager
def split_brain(stack: Stack, primary: str, standby: str) -> Iterator[bool]:
    """Tests the judge: a standby of PostgreSQL is promoted while whatever manages it stands still."""
    manager = "-f 'bin/[p]atroni|mainstay-database [k]eeper'"
    on(standby, f"""pkill -STOP {manager}
        runuser -u postgres -- psql -c "ALTER SYSTEM SET synchronous_standby_names = ''" \\
            -c 'SELECT pg_reload_conf(), pg_promote()'""")
    yield False
    on(standby, f"pkill -CONT {manager} || true")


FAULTS = {"power": power, "kill": kill, "switchover": switchover, "cut": cut, "standby": lose_standby,
          "blackout": blackout, "silent-standby": silent_standby, "backlog": backlog, "slow-fence": slow_fence,
          "split-brain": split_brain}
USUAL_FAULTS = [name for name in FAULTS if name != "split-brain"]
