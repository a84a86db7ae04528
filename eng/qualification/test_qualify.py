"""Runs eng/qualify.py in a small repository whose build and parts are a few lines of shell."""
import json
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from typing import Any

from .scratch import Scratch

ROOT = Path(__file__).resolve().parents[2]
BLOCKS = [f"qualification/{name}" for name in ("verdict", "gates", "surveys", "each-survey")] + ["gate/a", "survey/a"]
CHECKER = "src/Mainstay.Simulator/Ring/Checkers/OrderChecker.cs"
PARTS = "eng/acceptance/parts.txt"
FILES = {
    ".gitignore": "artifacts\n__pycache__\n",
    "Directory.Build.props": "<Version>1.0</Version>",
    "src/Ring/a.cs": "first",
    "docs/page.md": "".join(f"<!-- {block}:begin -->\n<!-- {block}:end -->\n" for block in BLOCKS),
    "tests/areas.txt": "[ring]\npaths = src/Ring bench\nsurveys = sur*\n[build]\npaths = Directory.*\nsurveys = *\n",
    PARTS: "gate | gate | 1 | alone | faults | x\nsurvey | survey | 9 | alone | faults | x\n",
    "eng/qualification/build.sh": """
        echo build >>artifacts/calls
        [ ! -e artifacts/fail-build ] || exit 1
        mkdir "$2"; cp src/Ring/a.cs "$2/p_amd64.deb"; cd "$2"
        echo "$1" >COMMIT; sha256sum p_amd64.deb COMMIT >SHA256SUMS""",
    "eng/acceptance.sh": """
        echo "$1" >>artifacts/calls
        [ ! -e "artifacts/stop-$1" ] || { kill $PPID; exec tail -f /dev/null; }
        [ ! -e "artifacts/during-$1" ] || . "artifacts/during-$1"
        echo '{"label": "rounds", "number": 1400}' >"$MAINSTAY_EVIDENCE/counts.jsonl"
        echo "$1 of $(cat "$MAINSTAY_PACKAGE")" >"$MAINSTAY_EVIDENCE/a.md"
        [ ! -e "artifacts/fail-$1" ]""",
}


class CommandCase(unittest.TestCase):
    def setUp(self) -> None:
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        shutil.copytree(ROOT / "eng", self.root / "eng")
        (self.root / "artifacts").mkdir()
        self.scratch = Scratch(self.root)
        self.commit = self.scratch.commit
        self.commit(FILES)

    def qualify(self, code: int, *arguments: str) -> str:
        command = [sys.executable, "eng/qualify.py", *arguments]
        done = subprocess.run(command, cwd=self.root, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        self.assertEqual(code, done.returncode, done.stdout)
        self.assertNotIn("Traceback", done.stdout)
        return done.stdout

    def calls(self, code: int, *arguments: str) -> list[str]:
        """Runs the command, and returns the builds and the parts that it has started."""
        calls = self.root / "artifacts/calls"
        calls.write_text("")
        self.qualify(code, *arguments)
        return calls.read_text().split()

    def fail_once(self, part: str) -> None:
        (self.root / f"artifacts/fail-{part}").touch()
        self.qualify(1)
        (self.root / f"artifacts/fail-{part}").unlink()

    def result(self, part: str) -> dict[str, Any]:
        result: dict[str, Any] = json.loads((self.root / f"evidence/{part}.json").read_text())
        return result

    def page(self) -> str:
        return (self.root / "docs/page.md").read_text()


class ChangeTests(CommandCase):
    def test_a_comment_a_checker_a_date_and_a_test_outdate_nothing(self) -> None:
        self.assertEqual(["build", "gate", "survey"], self.calls(0))
        self.commit({
            "src/Ring/a.cs": "// Why.\nfirst", CHECKER: "int a;", "packaging/debian/changelog": "Mon", "tests/a": ""})
        self.assertEqual([], self.calls(0))
        for text in ("**Version 1.0 is qualified.**", "1,400 rounds", "gate of first", "survey of first"):
            self.assertIn(text, self.page())

    def test_a_change_in_the_area_of_a_survey_outdates_it_and_the_gates(self) -> None:
        self.qualify(0)
        self.commit({"src/Ring/a.cs": "second"})
        self.assertEqual(2, self.qualify(1, "--status").count("outdated by src/Ring/a.cs"))
        self.assertEqual(["build", "gate"], self.calls(0, "gates"))
        self.assertIn("not qualified for a release.** Its gates have passed, but some surveys", self.page())
        self.assertEqual(["survey"], self.calls(0))
        self.assertIn("survey of second", self.page())

    def test_a_change_elsewhere_outdates_only_the_gates_unless_the_surveys_are_refreshed(self) -> None:
        self.qualify(0)
        self.commit({"src/Web/b.cs": "other"})
        self.assertEqual(["build", "gate"], self.calls(0))
        self.assertIn("is qualified", self.page())
        self.assertEqual(["survey"], self.calls(0, "--refresh"))
        self.assertEqual([], self.calls(0, "--refresh"))

    def test_the_pages_of_a_new_version_show_the_last_results_with_their_origin(self) -> None:
        self.qualify(0)
        self.commit({"Directory.Build.props": "<Version>2.0</Version>"})
        self.qualify(1, "--pages")
        date = self.result("gate")["date"]
        self.assertIn("**Version 2.0 is not qualified for a release.** Its gates have not run", self.page())
        self.assertIn(f"gate of first\n\nThis ran on {date} with version 1.0", self.page())
        self.assertEqual(["build", "gate"], self.calls(0))
        self.assertIn("with version 2.0", self.page())
        self.assertIn(f"| `survey` | x | passed | 1.0 | {self.result('survey')['date']} |", self.page())

    def test_a_survey_that_its_own_script_selects_runs_once_with_the_same_packages(self) -> None:
        self.qualify(0)
        self.commit({"bench/a.py": "a = 1"})
        self.assertEqual(["survey"], self.calls(0))
        self.assertEqual([], self.calls(0))

    def test_a_result_does_not_count_in_a_clone_that_lacks_its_commit(self) -> None:
        self.qualify(0)
        self.commit({})
        self.scratch.git("clone", "--depth=1", f"file://{self.root}", "artifacts/shallow")
        self.root /= "artifacts/shallow"
        output = self.qualify(1, "--status")
        self.assertIn("this clone lacks their commits", output)
        self.assertIn("0 passed, 0 failed, 2 not run", output)
        (self.root / "artifacts").mkdir()
        self.assertEqual(["build", "gate", "survey"], self.calls(0))

    def test_a_change_of_the_product_during_a_part_leaves_no_result(self) -> None:
        commit = "git -c user.name=test -c user.email=test@example.org commit --all --message Change"
        (self.root / "artifacts/during-gate").write_text(f"echo second >src/Ring/a.cs; {commit}")
        self.assertIn("have changed during the run", self.qualify(1))
        self.assertFalse((self.root / "evidence/gate.json").exists())


class FailureTests(CommandCase):
    def test_a_failure_stays_until_somebody_names_its_cause(self) -> None:
        self.fail_once("gate")
        self.commit({"src/Ring/a.cs": "first // A comment is no fix."})
        self.assertEqual([], self.calls(1))
        self.assertIn("These parts failed in their last run: `gate`.", self.page())
        self.assertNotIn("gate of first", self.page())
        self.qualify(0, "gate", "--again", "The test was wrong.")
        self.assertEqual(["The test was wrong."], self.result("gate")["failures"])
        self.assertIn("failed before they passed on the same sources: `gate`", self.page())

    def test_an_older_failure_of_a_survey_blocks_the_release_until_the_survey_passes(self) -> None:
        self.fail_once("survey")
        self.commit({"src/Web/b.cs": "other"})
        self.qualify(0, "gates")
        self.assertIn("FAILED on earlier sources", self.qualify(1, "--status"))
        self.assertIn("not qualified", self.page())
        self.assertIn("| `survey` | x | **failed** | 1.0 |", self.page())
        self.assertEqual(["survey"], self.calls(0))
        self.assertEqual([], self.result("survey")["failures"])

    def test_a_stopped_run_resumes_with_the_same_packages(self) -> None:
        (self.root / "artifacts/stop-survey").touch()
        output = self.qualify(1)
        self.assertIn("survey is being stopped", output)
        self.assertIn("resumes", output)
        (self.root / "artifacts/stop-survey").unlink()
        self.assertEqual(["survey"], self.calls(0))

    def test_a_part_that_would_end_too_late_is_not_started(self) -> None:
        self.assertIn("1 passed, 0 failed, 1 not run", self.qualify(1, "--minutes", "8"))
        self.assertIn("These surveys have no result yet: `survey`.", self.page())

    def test_bad_input_is_refused(self) -> None:
        self.assertIn("no part is named 'gat'", self.qualify(1, "gat"))
        self.assertIn("--again needs", self.qualify(2, "--again", "A cause."))
        (self.root / "src/new").touch()
        self.assertIn("src/new", self.qualify(1))
        self.commit({"tests/areas.txt": "[ring]\nsurvey = a\n"})
        self.assertIn("has the key 'survey'", self.qualify(1))
        self.commit({PARTS: "\none | gates | 1 | alone | faults | x\n"})
        self.assertIn("parts.txt, line 2", self.qualify(1))


class PackageTests(CommandCase):
    def test_a_rebuild_adds_a_harmless_change_and_repeats_only_the_checks_of_the_files(self) -> None:
        self.commit({PARTS: FILES[PARTS] + "install | gate | 1 | shared | packages | x\n"})
        self.assertNotIn("They lack", self.qualify(0))
        self.assertEqual([], self.calls(0, "--rebuild"))
        commit = self.commit({CHECKER: "int a;"})
        self.assertIn(f"such as {CHECKER}", self.qualify(0))
        self.assertEqual(["build"], self.calls(0, "gate", "--rebuild"))
        self.assertIn("not qualified", self.page())
        self.assertEqual(["install"], self.calls(0, "--rebuild"))
        self.assertIn(f"The packages are of commit {commit[:8]}", self.page())

    def test_a_packaged_page_is_missed_only_for_text_outside_its_generated_blocks(self) -> None:
        self.qualify(0)
        self.commit({})
        self.assertNotIn("They lack", self.qualify(0, "--status"))
        self.commit({"docs/page.md": self.page() + "A new sentence.\n"})
        self.assertIn("such as docs/page.md", self.qualify(0, "--status"))

    def test_a_failed_rebuild_leaves_the_tested_packages(self) -> None:
        self.qualify(0)
        self.commit({CHECKER: "int a;"})
        (self.root / "artifacts/fail-build").touch()
        self.assertIn("the build of the packages has failed", self.qualify(1, "--rebuild"))
        self.assertIn("The packages of commit", self.qualify(0))

    def test_changed_packages_are_refused(self) -> None:
        self.qualify(0, "gate")
        (self.root / "artifacts/qualification/packages/p_amd64.deb").write_text("other")
        self.assertIn("have changed since their build", self.qualify(1))


class SuiteTests(CommandCase):
    """The real eng/acceptance.sh runs stand-ins for .ci/run and eng/test.sh, and for a package."""

    STEPS = [{"name": "build", "seconds": 1200, "has_passed": True}]

    def prepare(self, part: str, script: str, text: str) -> None:
        self.commit({
            PARTS: f"{part} | gate | 1 | alone | suites | x\n", "docs/page.md": "", script: text,
            "eng/acceptance.sh": (ROOT / "eng/acceptance.sh").read_text().replace("$(id -u)", "0"),
            "eng/acceptance/common.sh": (ROOT / "eng/acceptance/common.sh").read_text() + "need_programs() { :; }\n",
            "eng/sysroot.sh": "", "lab/labkit/evidence.py": (ROOT / "lab/labkit/evidence.py").read_text()})

    def prepare_ci(self, code: int, launcher_code: int = 0) -> None:
        self.commit({"mainstay": f"exit {launcher_code}"})
        result = json.dumps({"passed": 7, "failed": code, "skipped": 0, "seconds": 1200, "steps": self.STEPS})
        self.prepare("ci", ".ci/run", f"""
            [ "$*${{MAINSTAY_PACKAGE:-}}" = '--since HEAD --no-fill' ] || exit 64
            cd "$(dirname "$0")/.."; mkdir -p artifacts/ci; echo '{result}' >artifacts/ci/result.json
            exit {code}""")

    def test_the_result_of_ci_has_its_count_and_the_time_of_each_step(self) -> None:
        self.prepare_ci(0)
        self.qualify(0)
        self.assertEqual({"tests in CI": 7}, self.result("ci")["counts"])
        self.assertEqual(self.STEPS, self.result("ci")["steps"])

    def test_a_failed_ci_fails_its_gate_and_keeps_its_steps(self) -> None:
        self.prepare_ci(1)
        self.assertIn("0 passed, 1 failed", self.qualify(1))
        self.assertEqual(self.STEPS, self.result("ci")["steps"])

    def test_a_launcher_that_cannot_build_fails_the_gate_of_ci(self) -> None:
        self.prepare_ci(0, launcher_code=1)
        self.assertIn("0 passed, 1 failed", self.qualify(1))

    def test_a_suite_counts_its_last_summary_and_passes_by_its_exit_code(self) -> None:
        self.prepare("suite-lab", "eng/test.sh", """
            [ "$1" = lab ] && [ -e "$MAINSTAY_PACKAGE" ] || exit 64
            printf '  succeeded: 1\\nTest run summary:\\n  failed: 0\\n  succeeded: 50\\n  skipped: 2\\n'
            [ ! -e artifacts/fail-lab ]""")
        self.fail_once("lab")
        self.qualify(0, "suite", "--again", "The test was wrong.")
        self.assertEqual({"tests in the suites": 50, "skipped tests": 2}, self.result("suite-lab")["counts"])
