import math
import signal
import unittest
from collections.abc import Callable
from unittest import mock

from qualification.parts import Kind, Load, Part
from qualification.runner import Runner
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

    def test_a_part_is_stopped_although_the_signal_comes_during_its_start(self) -> None:
        job = mock.Mock()

        def start_job(*_arguments: object) -> mock.Mock:
            signal.raise_signal(signal.SIGHUP)
            return job

        self.handle_hangup(signal.default_int_handler)
        self.enterContext(mock.patch("qualification.runner.Job", start_job))
        self.enterContext(mock.patch("builtins.print"))
        runner = Runner(mock.Mock(), mock.Mock(), mock.Mock(), failures={})
        with self.assertRaises(KeyboardInterrupt):
            runner.run([Part("one", Kind.GATE, 1, Load.SHARED, "suites", "")], jobs=1, deadline=math.inf)
        job.process.stop.assert_called_once()
