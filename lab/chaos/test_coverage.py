"""Every command and route that changes a cluster is played by the nemesis, or excused with a reason."""
import ast
import unittest
from pathlib import Path

from . import catalog, coverage
from .hostwork import commands
from .hostwork.terminal import Command


class CoverageTests(unittest.TestCase):
    def test_each_changing_command_is_played_or_excused(self) -> None:
        self.assertEqual(set(), coverage.neglected(catalog.load()),
                         "add a step to a table in lab/chaos/kinds, or a reason to lab/chaos/coverage.py")

    def test_a_new_command_or_route_is_neglected(self) -> None:
        new = {"mainstay resource teleport", "mainstay constraint order shuffle", "crm node nap", "crm_new"}
        grown = catalog.parse(
            (catalog.BASELINES / "commands.txt").read_text() + "\n".join(new),
            (catalog.BASELINES / "openapi.txt").read_text() + "/pets PATCH | a\n/pets GET | b\n")
        self.assertEqual({*new, "PATCH /pets"}, coverage.neglected(grown) - coverage.neglected(catalog.load()))

    def test_each_excuse_is_needed(self) -> None:
        played = coverage.played(catalog.load())
        for pattern in coverage.patterns(coverage.EXCUSES):
            with self.subTest(pattern):
                excused = coverage.matches(pattern, catalog.load().changing)
                self.assertTrue(excused, "no such command changes a cluster")
                self.assertEqual(set(), excused & played)

    def test_events_use_each_command_for_hosts(self) -> None:
        folder = Path(__file__).parent
        files = [*folder.glob("kinds/*.py"), *folder.glob("hostwork/*.py")]
        used = {node.attr for file in files for node in ast.walk(ast.parse(file.read_text()))
                if isinstance(node, ast.Attribute) and isinstance(node.value, ast.Name) and node.value.id == "commands"}
        self.assertEqual(set(), {name for name, value in vars(commands).items() if isinstance(value, Command)} - used)

    def test_only_a_real_call_counts(self) -> None:
        for script, names in {
            "pcs resource remove a; A=1 crm --force node standby": {"mainstay resource delete", "crm node standby"},
            "pcs constraint order set a b": {"mainstay constraint order set"},
            "crm configure <<'END'\ntag t a\ncommit\nEND": {"crm configure tag", "crm configure commit"},
            "DELETE /configuration/tags/a?force=true": {"DELETE /configuration/tags/{name}"},
            "DELETE /configuration/tags/a?dryRun=true": set(),
            "pcs -f draft.xml resource delete a": set(),
            "mainstay undo --dry-run": set(),
            "echo pcs cluster stop # ; pcs cluster kill": set(),
        }.items():
            with self.subTest(script):
                self.assertEqual(names, catalog.load().names_in(script) & catalog.load().changing)
