"""Runs eng/qualify.py in a small repository whose build and parts are a few lines of shell."""
import json
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from .checkout import Checkout
from .pages import SUBJECTS, Pages
from .parts import Load, Part, expected_minutes, next_part, read_parts
from .results import Results

ROOT = Path(__file__).resolve().parents[2]
BUILD_MINUTES = 40
FILES = {
    ".gitignore": "artifacts\n__pycache__\n",
    "src/product": "first",
    "page.md": "<!-- qualification/summary:begin -->\n<!-- qualification/summary:end -->\n"
               "<!-- one/table:begin -->\n<!-- one/table:end -->\n",
    "eng/acceptance/parts.txt": "one | 1 | alone | faults | x\ntwo | 9 | alone | faults | x\n",
    "eng/qualification/build.sh": """
        echo build >>artifacts/calls
        mkdir "$2"; cp src/product "$2/p_amd64.deb"; cd "$2"
        sha256sum p_amd64.deb >SHA256SUMS; echo "$1" >COMMIT""",
    "eng/acceptance.sh": f"""
        echo "$1" >>artifacts/calls
        [ ! -e "artifacts/stop-$1" ] || {{ kill $PPID; exec tail -f /dev/null; }}
        '{ROOT}/lab/labkit/evidence.py' count 700 rounds
        echo "figures of $(cat "$MAINSTAY_PACKAGE")" | '{ROOT}/lab/labkit/evidence.py' publish table
        [ ! -e "artifacts/fail-$1" ]""",
}


class CommandTests(unittest.TestCase):
    def setUp(self) -> None:
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        shutil.copytree(ROOT / "eng", self.root / "eng")
        (self.root / "artifacts").mkdir()
        self.git("init")
        self.commit(FILES)

    def test_a_finished_run_is_not_repeated_for_a_changed_test(self) -> None:
        self.qualify(0)
        self.commit({"tests/new": ""})
        self.qualify(0)
        self.assertEqual(["build", "one", "two"], self.calls())
        for text in ("**qualified**", "1,400 rounds", "figures of first"):
            self.assertIn(text, self.page())

    def test_a_stopped_run_resumes_with_the_same_packages(self) -> None:
        (self.root / "artifacts/stop-two").touch()
        output = self.qualify(1)
        self.assertIn("two is being stopped", output)
        self.assertIn("resumes", output)
        (self.root / "artifacts/stop-two").unlink()
        self.qualify(0)
        self.assertEqual(["build", "one", "two", "two"], self.calls())

    def test_a_result_of_other_sources_does_not_count(self) -> None:
        self.qualify(0)
        self.commit({"src/product": "second"})
        self.qualify(1, "--pages")
        self.assertIn("**not qualified**", self.page())
        self.assertNotIn("figures of first", self.page())
        self.qualify(0)
        self.assertIn("figures of second", self.page())

    def test_a_reason_keeps_a_result_only_until_the_next_change(self) -> None:
        self.qualify(0)
        self.commit({"src/product": "second"})
        self.qualify(0, "one", "--keep", "Only a help text has changed.")
        self.assertIn("| Only a help text has changed. |", self.page())
        self.assertIn("**1 of those parts ran on earlier sources.**", self.page())
        self.assertIn("kept from other sources (commit ", self.qualify(0, "one", "--status"))
        self.commit({"src/product": "third"})
        self.qualify(1, "one", "--status")
        self.qualify(0, "one", "--keep", "Only two help texts have changed.")
        self.assertIn("| Only two help texts have changed. |", self.page())

    def test_a_failure_stays_until_somebody_names_its_cause(self) -> None:
        (self.root / "artifacts/fail-one").touch()
        self.qualify(1)
        (self.root / "artifacts/fail-one").unlink()
        self.qualify(1, "one")
        self.assertEqual(["build", "one", "two"], self.calls())
        self.assertIn("**failed:** `one`", self.page())
        self.qualify(0, "one", "--again", "The test was wrong.")
        self.assertEqual(["The test was wrong."], json.loads((self.root / "evidence/one.json").read_text())["failures"])

    def test_a_failure_cannot_be_kept(self) -> None:
        (self.root / "artifacts/fail-two").touch()
        self.qualify(1)
        self.commit({"src/product": "second"})
        self.assertIn("nothing was kept", self.qualify(1, "one", "two", "--keep", "A reason."))
        self.qualify(1, "one", "--status")

    def test_only_text_outside_the_generated_blocks_outdates_a_packaged_page(self) -> None:
        self.commit({"docs/page.md": FILES["page.md"]})
        self.assertNotIn("They lack", self.qualify(0))
        self.commit({"docs/page.md": FILES["page.md"] + "A new sentence.\n"})
        self.assertIn("such as docs/page.md", self.qualify(0))

    def test_changed_packages_are_refused(self) -> None:
        self.qualify(0, "one")
        next(self.root.glob("artifacts/qualification/*/p_amd64.deb")).write_text("other")
        self.assertIn("have changed since their build", self.qualify(1))

    def test_uncommitted_sources_are_refused(self) -> None:
        (self.root / "src/new").touch()
        self.assertIn("src/new", self.qualify(1))

    def test_a_part_that_would_end_too_late_is_not_started(self) -> None:
        self.assertIn("1 passed, 0 failed, 1 not run", self.qualify(1, "--minutes", "8"))

    def test_a_background_part_has_the_lowest_priority(self) -> None:
        self.commit({
            "eng/acceptance/parts.txt": "one | 1 | background | faults | x\n",
            "eng/acceptance.sh": f"nice | '{ROOT}/lab/labkit/evidence.py' publish table"})
        self.qualify(0)
        self.assertIn("\n19\n", self.page())

    def qualify(self, code: int, *arguments: str) -> str:
        command = [sys.executable, "eng/qualify.py", *arguments]
        done = subprocess.run(command, cwd=self.root, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        self.assertEqual(code, done.returncode, done.stdout)
        self.assertNotIn("Traceback", done.stdout)
        return done.stdout

    def commit(self, files: dict[str, str]) -> None:
        for name, text in files.items():
            (self.root / name).parent.mkdir(exist_ok=True)
            (self.root / name).write_text(text)
        self.git("add", "--all")
        self.git("-c", "user.name=test", "-c", "user.email=test@example.org", "commit", "--message", "Change")

    def git(self, *arguments: str) -> None:
        subprocess.run(["git", *arguments], cwd=self.root, check=True, capture_output=True)

    def calls(self) -> list[str]:
        return (self.root / "artifacts/calls").read_text().split()

    def page(self) -> str:
        return (self.root / "page.md").read_text()


class OrderTests(unittest.TestCase):
    alone = Part("alone", 5, Load.ALONE, "faults")
    shared = Part("shared", 10, Load.SHARED, "faults")
    background = Part("background", 8, Load.BACKGROUND, "faults")

    def test_a_background_part_has_a_place_of_its_own(self) -> None:
        self.assertIs(self.background, next_part([self.shared, self.background], [self.shared], jobs=1))
        self.assertIs(self.shared, next_part([self.background, self.shared], [self.background], jobs=1))

    def test_a_part_that_runs_alone_has_no_company(self) -> None:
        self.assertIsNone(next_part([self.alone, self.shared], [self.background], jobs=3))
        self.assertIsNone(next_part([self.background, self.shared], [self.alone], jobs=3))
        self.assertIs(self.alone, next_part([self.alone, self.shared], [], jobs=3))

    def test_the_expected_time_is_that_of_the_longest_lane(self) -> None:
        self.assertEqual(15, expected_minutes([self.background, self.shared, self.alone]))
        self.assertEqual(21, expected_minutes([self.background, self.background, self.shared, self.alone]))


class RepositoryTests(unittest.TestCase):
    def test_the_expected_times_fit_into_twelve_hours(self) -> None:
        self.assertLessEqual(BUILD_MINUTES + expected_minutes(read_parts(ROOT)), 12 * 60)

    def test_the_summary_has_a_row_for_each_part(self) -> None:
        self.assertEqual(set(SUBJECTS), {part.subject for part in read_parts(ROOT)})

    def test_each_block_of_the_manual_belongs_to_a_part(self) -> None:
        pages = Pages(read_parts(ROOT), Results(ROOT / "evidence", sources="none"))
        for page in Checkout(ROOT).pages():
            text = pages.fill(page.read_text(encoding="utf-8"))
            filled = text.count("has no result for these sources") + text.count("**not qualified**")
            self.assertEqual(text.count(":begin -->\n"), filled, page)
