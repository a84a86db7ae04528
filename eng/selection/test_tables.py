"""Tests the repository's own tables of areas and parts."""
import re
import subprocess
import unittest
from fnmatch import fnmatchcase
from pathlib import Path

from qualification.parts import Kind, read_parts as read_acceptance_parts

from .areas import innermost_with_tests, is_below, read_areas
from .check_parts import SCRIPTS, find_explicit_tests
from .parts import expected_seconds, find_parts, read_parts
from .plan import MOST_SECONDS, ONE_AREA_SECONDS, make_plan

ROOT = Path(__file__).resolve().parents[2]
AREAS = read_areas(ROOT)
PARTS = read_parts(ROOT)
FILES = subprocess.check_output(["git", "ls-files", "-z"], cwd=ROOT, text=True).split("\0")[:-1]
PATTERNS = [pattern for area in AREAS for pattern in area.paths]


def text_of(*patterns: str) -> str:
    return "\n".join(file.read_text(encoding="utf-8") for pattern in patterns for file in ROOT.glob(pattern))


class TableTests(unittest.TestCase):
    def test_every_file_belongs_to_an_area(self) -> None:
        strays = [file for file in FILES if not any(is_below(file, pattern) for pattern in PATTERNS)]

        self.assertEqual([], strays, "add the folders of these files to an area in tests/areas.txt")

    def test_every_project_of_the_product_has_slow_tests(self) -> None:
        projects = [file for file in FILES if fnmatchcase(file, "src/*.csproj")]

        self.assertEqual([], [file for file in projects if innermost_with_tests(AREAS, file) is None])

    def test_every_path_exists(self) -> None:
        self.assertEqual([], [pattern for pattern in PATTERNS if not any(is_below(file, pattern) for file in FILES)])

    def test_every_part_is_chosen_by_an_area(self) -> None:
        chosen = find_parts(PARTS, [pattern for area in AREAS for pattern in area.tests])

        self.assertEqual([], [part.name for part in PARTS if part not in chosen])

    def test_areas_name_every_survey_and_nothing_else(self) -> None:
        surveys = [part.name for part in read_acceptance_parts(ROOT) if part.kind is Kind.SURVEY]
        patterns = [pattern for area in AREAS for pattern in area.surveys]

        self.assertEqual([], [name for name in surveys if not any(area.needs_survey(name) for area in AREAS)])
        self.assertEqual([], [word for word in patterns if not any(fnmatchcase(name, word) for name in surveys)])

    def test_a_change_in_one_area_keeps_the_time_and_runs_the_first_part_of_that_area(self) -> None:
        for area in (area for area in AREAS if area.tests and area.paths):
            with self.subTest(area=area.name):
                plan = make_plan(PARTS, AREAS, [area.paths[0]])
                choice = plan.choose(plan.preparation_seconds, "commit")
                seconds = plan.preparation_seconds + expected_seconds(choice.selected + choice.fill)

                self.assertLessEqual(seconds, ONE_AREA_SECONDS)
                self.assertIn(find_parts(PARTS, area.tests)[0], choice.selected)

    def test_a_change_to_the_databases_runs_all_their_tests(self) -> None:
        plan = make_plan(PARTS, AREAS, ["src/Mainstay.Databases.Core/Keeping/Rebuilder.cs"])
        choice = plan.choose(plan.preparation_seconds, None)

        self.assertIn("lab-databases", [part.name for part in choice.selected])
        self.assertEqual([], choice.left_out)

    def test_a_change_of_everything_keeps_the_limit_and_names_each_part_that_it_leaves_out(self) -> None:
        plan = make_plan(PARTS, AREAS, FILES)
        choice = plan.choose(plan.preparation_seconds, "commit")

        self.assertLessEqual(plan.preparation_seconds + expected_seconds(choice.selected + choice.fill), MOST_SECONDS)
        self.assertCountEqual(PARTS, choice.selected + choice.left_out)

    def test_every_long_lab_script_is_played_by_an_acceptance_part(self) -> None:
        parts = [part.name for part in read_acceptance_parts(ROOT)]
        named = re.findall(r"host_script '?([\w*-]+\.long)", text_of("eng/acceptance/*.sh"))
        scripts = [file for file in (ROOT / SCRIPTS).glob("*.long") if file.stem not in parts]

        self.assertEqual([], [file.name for file in scripts if not any(file.match(pattern) for pattern in named)])

    def test_every_explicit_test_is_run_by_an_acceptance_part(self) -> None:
        callers = text_of("eng/acceptance/*.sh", "lab/fixtures/*.sh", f"{SCRIPTS}/*.long")
        starts = tuple(re.findall(r"(?:browser |Tests\.)([A-Z][a-z]*_\w+)", callers))
        classes = re.findall(r"--filter-class '\*\.(\w+)' --explicit only", callers)
        tests = find_explicit_tests(ROOT)

        self.assertNotEqual([], tests)
        self.assertEqual([], [method for owner, method in tests if not (owner in classes or method.startswith(starts))])
