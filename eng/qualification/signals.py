"""Handles the signals that stop a run."""
import signal
from collections.abc import Iterator
from contextlib import contextmanager

STOP_SIGNALS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)


@contextmanager
def stop_deferred() -> Iterator[None]:
    """Delays a stop until the block has ended. It uses no signal mask, because children would inherit that."""
    received: list[int] = []
    handlers = {number: signal.getsignal(number) for number in STOP_SIGNALS}
    for number, handler in handlers.items():
        # nohup ignores a signal, and children must inherit that.
        if handler is not signal.SIG_IGN:
            signal.signal(number, lambda caught, _frame: received.append(caught))
    try:
        yield
    finally:
        for number, handler in handlers.items():
            signal.signal(number, handler)
        if received:
            signal.raise_signal(received[0])
