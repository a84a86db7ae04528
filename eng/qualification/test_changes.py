"""Checks which differences between two commits count."""
import tempfile
import unittest
from pathlib import Path

from .changes import Changes, changes_between
from .git import Git
from .scratch import Scratch

SPEC = "packaging/rpm/mainstay.spec"
LOCK = "src/A/packages.lock.json"
PROPS = "Directory.Build.props"
TUTORIAL = "docs/tutorials/a.md"
FILES = {
    TUTORIAL: "Install it.\n\n```console\nn1# apt-get install ./mainstay_0.4.0_amd64.deb\n```\n",
    "src/A/a.cs": "int a;",
    SPEC: "Name: a\n%changelog\n* Sun Jan 03 2027 - %{version}\n",
    LOCK: '"Mainstay.Cib": "[0.4.0, )", "Other": "[1.0.0, )"',
    PROPS: "<Version>0.4.0</Version>",
}


class ChangeTests(unittest.TestCase):
    def setUp(self) -> None:
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.scratch = Scratch(self.root)
        self.first = self.scratch.commit(FILES)

    def changes(self, files: dict[str, str]) -> Changes:
        return changes_between(Git(self.root), self.first, self.scratch.commit(files))

    def test_comments_checkers_dates_and_the_manual_are_no_changes(self) -> None:
        self.assertEqual(Changes([], []), self.changes({
            "src/A/a.cs": "// b\nint a;",
            "src/Mainstay.Simulator/Manager/Checkers/HostTroubles.cs": "int b;",
            "src/Mainstay.Simulator/Databases/DatabaseChecker.cs": "int b;",
            SPEC: FILES[SPEC].replace("Sun Jan 03", "Mon Jan 04") + "- More.\n",
            "packaging/debian/changelog": "b", "CHANGELOG.md": "b", "docs/concepts/b.md": "b", "packaging/man/b.8": "b"
        }))

    def test_the_rest_of_the_simulator_and_checkers_of_other_programs_count(self) -> None:
        paths = ["src/Mainstay.Cib/Checkers/RuleChecker.cs", "src/Mainstay.Simulator/Manager/SimHost.cs"]
        self.assertEqual(Changes(paths, paths), self.changes(dict.fromkeys(paths, "int b;")))

    def test_a_section_after_the_changelog_of_the_rpm_counts(self) -> None:
        self.assertEqual([SPEC], self.changes({SPEC: FILES[SPEC] + "%post\nb\n"}).of_product)

    def test_a_new_version_outdates_only_the_gates(self) -> None:
        changes = self.changes({name: FILES[name].replace("0.4.0", "0.5.0") for name in (PROPS, LOCK)})
        self.assertEqual(Changes([PROPS, LOCK], []), changes)

    def test_another_version_of_a_dependency_counts(self) -> None:
        self.assertEqual(Changes([LOCK], [LOCK]), self.changes({LOCK: FILES[LOCK].replace("1.0.0", "2.0.0")}))

    def test_a_file_outside_the_product_can_only_select_surveys(self) -> None:
        self.assertEqual(Changes([], ["bench/b.py"]), self.changes({"bench/b.py": "b = 1"}))

    def test_a_changed_test_outdates_nothing(self) -> None:
        self.assertEqual(Changes([], []), self.changes({"tests/A.Tests/a.cs": "int b;"}))

    def test_only_the_commands_of_a_tutorial_count(self) -> None:
        reworded = FILES[TUTORIAL].replace("Install it", "Get it").replace("0.4.0", "0.5.0")
        self.assertEqual(Changes([], []), self.changes({TUTORIAL: reworded}))
        self.assertEqual(Changes([], [TUTORIAL]), self.changes({TUTORIAL: reworded.replace("apt-get", "apt")}))

    def test_a_moved_file_counts_in_both_places(self) -> None:
        self.scratch.git("mv", "src/A/a.cs", "src/ü b.cs")
        self.assertEqual(["src/A/a.cs", "src/ü b.cs"], self.changes({}).for_surveys)

    def test_a_new_empty_file_and_a_new_mode_count(self) -> None:
        (self.root / SPEC).chmod(0o755)
        self.assertEqual([SPEC, "src/b"], self.changes({"src/b": ""}).of_product)

    def test_bytes_that_are_no_text_count(self) -> None:
        (self.root / "src/b").write_bytes(b"\xfe")
        self.first = self.scratch.commit({})
        (self.root / "src/b").write_bytes(b"\xff")
        self.assertEqual(["src/b"], self.changes({}).of_product)
