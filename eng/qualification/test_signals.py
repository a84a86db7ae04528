import signal
import unittest
from collections.abc import Callable

from qualification.signals import stop_deferred


class SignalTests(unittest.TestCase):
    def handle_hangup(self, handler: Callable[..., None] | signal.Handlers) -> None:
        previous = signal.signal(signal.SIGHUP, handler)
        self.addCleanup(signal.signal, signal.SIGHUP, previous)

    def test_a_stop_takes_effect_after_the_block(self) -> None:
        events = []
        self.handle_hangup(lambda *_: events.append("stopped"))
        with stop_deferred():
            signal.raise_signal(signal.SIGHUP)
            events.append("started")
        self.assertEqual(["started", "stopped"], events)

    def test_an_ignored_signal_stays_ignored_for_children(self) -> None:
        self.handle_hangup(signal.SIG_IGN)
        with stop_deferred():
            self.assertIs(signal.SIG_IGN, signal.getsignal(signal.SIGHUP))
