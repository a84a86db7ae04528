"""The jobs of administrators, against a cluster that answers as each test tells it to."""
import json
import tempfile
import unittest
from functools import partial
from pathlib import Path
from unittest import mock

from labkit import Lab, Result

from .admin import previews, steps
from .admin.facts import element
from .admin.steps import Administrator, Step
from .admin.ways import Way
from .api import step_of
from .event import Change, Mismatch, Verb
from .findings import Rule
from .layout import Layout
from .shell import Interrupted, Shell
from .timeline import Instance, Recording, Role, Service
from .world import World


class StepTests(unittest.TestCase):
    def take(self, stores: str = "ab", calls: str = "start try-a\n", planned: str = "n1", killed: bool = False) -> None:
        """Takes a step that has to store the elements a and b, and to start try-a on n1."""
        journal = Path(self.enterContext(tempfile.TemporaryDirectory()), "calls")
        self.enterContext(mock.patch.object(steps, "EFFECT_SECONDS", 0))
        lab = mock.Mock(Lab)
        lab.path_in.return_value = journal
        lab.execute.return_value = Result(0, "<cib/>", "")

        def change(host: str, line: str) -> str:
            elements = "".join(f'<tag id="{name}"/>' for name in stores)
            lab.execute.return_value = Result(0, f"<cib><configuration>{elements}</configuration></cib>", "")
            journal.write_text(calls)
            if killed:
                raise Interrupted("SIGKILL")
            return ""

        shell = mock.Mock(Shell)
        shell.administer.side_effect = change
        move = {"action": "start", "subject": "try-a", "from": None, "to": planned, "isBlocked": False}
        shell.run.return_value = json.dumps({"moves": [move], "reports": []})
        way = Way("pcs", "change", "preview")
        step = Step((way,), then=[element("a"), element("b")], calls="start a")
        world = World(lab, Layout(("n1",)), Path(), Path())
        Administrator(world, shell, {"via": "n1", "node": "n1"}).complete(step, way, may_be_interrupted=True)

    def test_only_a_true_step_passes(self) -> None:
        self.take()
        for rule, words, take in [
            (Rule.FALSE_WORD, "lacks", partial(self.take, stores="a")),
            (Rule.FALSE_WORD, "nothing did start try-a", partial(self.take, calls="")),
            (Rule.FALSE_WORD, "half a change", partial(self.take, stores="a", killed=True)),
            (Rule.NEEDLESS_INTERRUPTION, "stop try-b", partial(self.take, calls="start try-a\nstop try-b\n")),
            (Rule.FALSE_PREVIEW, "try-a on n2", partial(self.take, planned="n2")),
        ]:
            with self.subTest(words):
                with self.assertRaisesRegex(Mismatch, words) as raised:
                    take()
                self.assertEqual(rule, raised.exception.rule)

    def test_a_signal_may_leave_all_or_nothing(self) -> None:
        for stores in ("", "ab"):
            with self.subTest(stores), self.assertRaises(Interrupted):
                self.take(stores=stores, killed=True)


class TranslationTests(unittest.TestCase):
    def test_a_command_line_becomes_a_step_of_a_task(self) -> None:
        self.assertEqual({"command": "resource group add", "arguments": ["g", "a b"], "options": {"after": "c"}},
                         step_of("pcs resource group add g 'a b' --after=c --wait"))

    def test_the_service_of_a_bundle_follows_its_container(self) -> None:
        services = [Service(name="container"), Service(name="server", needs=("container",))]
        world = World(Lab(), Layout(("n1", "n2")), Path(), Path(), services={each.name: each for each in services},
                      observer=Recording((Instance("container", "n1", Role.STARTED, 0, 1),)))
        moves = [previews.Move("move", "container", "n1", "n2"), previews.Move("restart", "server", "box-0", "box-0")]
        self.assertEqual({Change(Verb.STOP, "server", "n1"), Change(Verb.START, "server", "n2")},
                         {change for change in previews.changes(moves, world) if change.service == "server"})
