"""Tests the choice of slow parts, and the check that each slow test has one, on made-up tables."""
import unittest

from .areas import Area
from .check_parts import SlowTest, find_problems
from .parts import Part, expected_seconds, in_batches
from .plan import BATCH_SECONDS, MOST_SECONDS, ONE_AREA_SECONDS, PREPARATION_SECONDS, Plan, Stage, make_plan

LAB = "Mainstay.Lab.Tests"
ROOM = ONE_AREA_SECONDS - PREPARATION_SECONDS


def part(name: str, seconds: int, kind: str = "alone", scripts: tuple[str, ...] = ()) -> Part:
    methods = () if scripts else (f"*.{name}.*",)
    return Part(name, kind, seconds, seconds, LAB, methods, scripts)


def area(name: str, paths: str, tests: str, programs: str = "") -> Area:
    return Area(name, tuple(paths.split()), tuple(tests.split()), (), tuple(programs.split()))


def names(parts: list[Part]) -> list[str]:
    return [part.name for part in parts]


PARTS = [
    part("Fixed", 100), part("Db", 200), part("DbHuge", ROOM), part("DbSmall", 10), part("Takeover", 200),
    *(part(f"Other{number}", 100) for number in range(20))]
AREAS = [
    area("always", "", "Fixed"),
    area("operations", "src/Operations", "Other1"),
    area("databases", "src/Db src/Operations/Db", "Db DbHuge DbSmall", "Web"),
    area("takeover", "src/Takeover", "Takeover"),
    area("manual", "docs", ""),
]


def plan_for(*changed: str) -> Plan:
    return make_plan(PARTS, AREAS, list(changed))


class PlanTests(unittest.TestCase):
    def test_a_change_gets_the_parts_of_its_area_and_what_does_not_fit_is_named(self) -> None:
        plan = plan_for("src/Db/Keeper.cs", "docs/databases.md")
        choice = plan.choose(plan.preparation_seconds, None)

        self.assertEqual(["Fixed", "Db", "DbSmall"], names(choice.selected))
        self.assertEqual(["Simulator"], plan.assemblies)
        self.assertEqual(ONE_AREA_SECONDS, plan.limit_seconds)
        self.assertIn("eng/test.sh DbHuge", choice.describe())

    def test_only_the_innermost_area_counts_and_a_longer_name_is_another_folder(self) -> None:
        self.assertEqual(["databases"], [area.name for area in plan_for("src/Operations/Db/Create.cs").changed])
        self.assertEqual(["operations"], [area.name for area in plan_for("src/Operations/Dbus/Call.cs").changed])

    def test_areas_take_turns_and_a_changed_test_comes_first(self) -> None:
        plan = plan_for("src/Db/Keeper.cs", "src/Takeover/Run.cs", f"tests/{LAB}/Ring/Other7.cs")

        selected = plan.choose(plan.preparation_seconds, None).selected

        self.assertEqual(["Fixed", "Other7", "Db", "Takeover", "DbSmall"], names(selected))

    def test_what_the_last_run_has_left_out_follows_the_parts_of_the_change_or_stays_owed(self) -> None:
        plan = make_plan(PARTS, AREAS, ["src/Takeover/Run.cs"], owed=["DbHuge", "Other3", "Deleted"])

        choice = plan.choose(plan.preparation_seconds, None)

        self.assertEqual(["Fixed", "Takeover", "Other3"], names(choice.selected))
        self.assertEqual(["DbHuge"], names(choice.left_out))

    def test_a_slow_machine_drops_the_fill_but_keeps_the_tests_of_the_change(self) -> None:
        choice = plan_for("src/Db/Keeper.cs").choose(ONE_AREA_SECONDS, "commit")

        self.assertEqual(["Fixed", "Db", "DbSmall"], names(choice.selected))
        self.assertEqual([], choice.fill)

    def test_a_very_slow_machine_runs_only_the_fixed_parts(self) -> None:
        choice = plan_for("src/Db/Keeper.cs").choose(MOST_SECONDS, "commit")

        self.assertEqual(["Fixed"], names(choice.selected))
        self.assertEqual(["Db", "DbHuge", "DbSmall"], names(choice.left_out))

    def test_a_run_that_falls_behind_drops_the_fill_and_then_parts_of_the_change_but_no_fixed_one(self) -> None:
        plan = plan_for("src/Db/Keeper.cs", "src/Takeover/Run.cs")
        choice = plan.choose(plan.preparation_seconds, "commit")

        def first_batches(elapsed: int) -> list[list[str]]:
            batches = [stage.next_batch([], elapsed) for stage in plan.stages(choice)]
            return [names(list(batch.parts)) for batch in batches if batch]

        self.assertEqual(3, len(first_batches(plan.preparation_seconds)))
        self.assertEqual([["Fixed"], ["Db", "Takeover", "DbSmall"]], first_batches(ONE_AREA_SECONDS))
        self.assertEqual([["Fixed"], ["Db", "DbSmall"]], first_batches(MOST_SECONDS - 300))
        self.assertEqual([["Fixed"]], first_batches(MOST_SECONDS + 1))

    def test_a_stage_runs_each_part_once_in_short_batches_and_a_long_part_alone(self) -> None:
        stage = Stage(PARTS, until=10 * MOST_SECONDS)
        settled: list[Part] = []

        while batch := stage.next_batch(settled, elapsed=0):
            self.assertTrue(expected_seconds(batch.parts) <= BATCH_SECONDS or names(list(batch.parts)) == ["DbHuge"])
            settled += batch.parts

        self.assertCountEqual(PARTS, settled)

    def test_the_hash_fills_the_remaining_time_and_reaches_every_part_that_can_fit(self) -> None:
        plan = plan_for("docs/index.md")
        filled = set()
        for seed in map(str, range(50)):
            choice = plan.choose(PREPARATION_SECONDS, seed)
            self.assertEqual(choice, plan.choose(PREPARATION_SECONDS, seed))
            self.assertIn(expected_seconds(choice.selected + choice.fill), range(ROOM - 100, ROOM + 1))
            filled.update(names(choice.fill))

        self.assertEqual(set(names(PARTS)) - {"Fixed", "DbHuge"}, filled)

    def test_labs_of_one_kind_share_their_lanes(self) -> None:
        quiet = [part(str(number), 60, "quiet") for number in range(7)]

        self.assertEqual(120, expected_seconds(quiet))
        self.assertEqual(150, expected_seconds([*quiet, part("Busy", 30, "busy")]))

    def test_labs_run_in_one_call_with_their_classes_and_scripts(self) -> None:
        [batch] = in_batches([part("Db", 1), part("web", 1, "busy", ("web.txt", "crm.txt"))])

        self.assertEqual(
            ["bash", "eng/test.sh", "--no-build", "--project", LAB, "lab",
             "--filter-method", "*.Db.*", "*.HostScriptTests.What_an_administrator_types_has_its_effect"],
            batch.command(builds=False))
        self.assertEqual({"MAINSTAY_SCRIPTS": "web.txt crm.txt"}, batch.environment())


class MembershipTests(unittest.TestCase):
    parts = [part("Db", 1), part("web", 1, scripts=("web.txt",))]
    tests = [SlowTest("lab", LAB, "Lab.Db.It_fails_over")]

    def test_a_complete_table_has_no_problem(self) -> None:
        self.assertEqual([], find_problems(self.parts, self.tests, ["web.txt"]))

    def test_a_new_class_a_new_script_and_a_new_slow_project_are_named(self) -> None:
        new = [SlowTest("lab", LAB, "Lab.New.It_works"), SlowTest("long", "Mainstay.Cib.Tests", "Cib.Db.It_is_slow")]

        problems = find_problems(self.parts, self.tests + new, ["web.txt", "new.txt"])

        self.assertEqual(
            [f"{name} belongs to no part: add it to one" for name in (new[0].method, new[1].method, "new.txt")],
            problems)

    def test_stale_and_double_entries_are_named(self) -> None:
        double = Part("again", "busy", 1, 1, LAB, ("*.Db.It*",), ())

        problems = find_problems([*self.parts, double], self.tests, [])

        self.assertEqual([
            "Lab.Db.It_fails_over belongs to Db and again: leave it in one",
            "the part web names web.txt, which does not exist: remove it"], problems)
