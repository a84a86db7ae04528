"""Tests of the driver that need no lab and no root. Run them with: python3 -m unittest discover -s lab"""
import contextlib
import io
import os
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from . import Event, Hardware, Lab, LabError, Result, packaged, poll, scenario, status, wait_for
from .hosts import HOST_IS_OFF, TIMED_OUT


class FolderLab(Lab):
    """A lab whose hosts are only folders. Their commands run as ordinary children, with the host's name in HOST."""

    def up(self, hardware: Hardware = Hardware()) -> None:
        write(self.folder / "lab.json", f'{{"hosts": {hardware.hosts}}}')
        write(self.folder / "exec", 'export HOST=$1; shift; exec "$@"')
        for name in ["", *self.hosts]:
            write(self.folder / name / "pid", str(os.getpid()))

    def down(self) -> None:
        (self.folder / "pid").unlink()

    def power_off(self, hosts: str) -> None:
        (self.folder / hosts / "pid").unlink()


def write(file: Path, text: str) -> None:
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(text)


class LabTestCase(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.lab = FolderLab(self.folder / "lab")


class WaitTests(unittest.TestCase):
    def test_a_wait_returns_the_first_true_value(self) -> None:
        values = iter(["", "", "n2"])
        self.assertEqual("n2", wait_for("a host", lambda: next(values), pause=0))

    def test_a_wait_ends_at_its_limit_and_names_its_subject(self) -> None:
        self.assertIsNone(poll(lambda: False, limit=0))
        with self.assertRaisesRegex(LabError, "waited 0 s for quorum"):
            wait_for("quorum", lambda: False, limit=0)


class HostTests(LabTestCase):
    def setUp(self) -> None:
        super().setUp()
        self.lab.up()

    def test_a_script_fails_at_its_first_failed_command(self) -> None:
        with self.assertRaisesRegex(LabError, "on n2, .* ended with 1:\nwhy$"):
            self.lab.run("n2", "echo why >&2; false; echo later")
        self.assertEqual("later\n", self.lab.run("n2", "false; echo later; false", check=False))

    def test_input_and_output_belong_to_their_hosts(self) -> None:
        self.assertEqual(["n1\n", "n2\n", "n3\n"], self.lab.run_on(self.lab.hosts, "echo $HOST"))
        self.assertEqual("text", self.lab.run("n1", "cat", stdin="text"))

    def test_a_script_that_hangs_fails_even_without_a_check(self) -> None:
        self.assertEqual(TIMED_OUT, self.lab.try_run("n1", "kill -STOP $$", limit=0).code)
        with self.assertRaisesRegex(LabError, "no end within"):
            self.lab.run("n1", "kill -STOP $$", check=False, limit=0)

    def test_a_host_without_power_runs_nothing_and_has_no_paths(self) -> None:
        self.lab.power_off("n2")
        self.assertEqual(HOST_IS_OFF, self.lab.try_run("n2", "true").code)
        with self.assertRaisesRegex(LabError, "n2 is powered off"):
            self.lab.path_in("n2", "/run")

    def test_a_failed_wait_shows_the_last_output(self) -> None:
        with self.assertRaisesRegex(LabError, "\nn3$"):
            self.lab.until("n3", "echo $HOST; false", limit=0)

    def test_only_whole_events_are_read(self) -> None:
        write(self.lab.folder / "controller.log", "1.5 poweroff n1\nTraceback\n2.5 poweroff n")
        self.assertEqual([Event(1.5, "poweroff n1")], self.lab.events())

    def test_a_node_is_online_only_after_its_join_and_with_quorum(self) -> None:
        text = """<result><summary><current_dc with_quorum="%s"/></summary><nodes>
            <node name="n1" online="true" pending="false"/><node name="n2" online="true" pending="true"/>
            <node name="n3" online="false" pending="false"/></nodes></result>"""
        answers = [Result(0, text % "true", ""), Result(0, text % "false", ""), Result(102, "", "")]
        with mock.patch.object(self.lab, "try_run", side_effect=answers):
            self.assertEqual([{"n1"}, set(), set()], [status.online_nodes(self.lab) for _ in answers])

    def test_the_default_cluster_has_host_names_and_no_settings(self) -> None:
        with mock.patch.object(self.lab, "run", return_value="invitation") as run:
            packaged.start_default_cluster(self.lab, Path("mainstay.deb"))
        scripts = [" ".join(call.args[1].split()) for call in run.call_args_list]
        self.assertIn("mainstay cluster setup lab n1 n2 n3 --enable --start --wait=300", scripts)


class ScenarioTests(LabTestCase):
    def test_a_failure_keeps_the_logs_of_all_hosts_and_removes_the_lab(self) -> None:
        printed = io.StringIO()
        with contextlib.redirect_stderr(printed), self.assertRaisesRegex(LabError, "^lost$"):
            with scenario.running(self.lab):
                for host in self.lab.hosts:
                    write(self.lab.path_on_disk(host, "/var/log/mainstay/manager.log"), f"log of {host}")
                    self.lab.power_off(host)
                raise LabError("lost")
        self.assertFalse(self.lab.is_up)
        for host in ["n1", "n2", "n3"]:
            self.assertEqual(f"log of {host}", (self.folder / "lab-logs" / host / "mainstay/manager.log").read_text())
            self.assertIn(f"log of {host}", printed.getvalue())

    def test_a_second_run_leaves_a_kept_lab_alone(self) -> None:
        with scenario.running(self.lab, keep=True):
            self.assertTrue(self.lab.is_up)
        with self.assertRaisesRegex(LabError, "already up"), scenario.running(self.lab):
            self.fail("the second run has begun")
        self.assertTrue(self.lab.is_up)

    @mock.patch.dict(os.environ, MAINSTAY_PACKAGE="")
    def test_the_built_package_is_the_default_only_if_there_is_one(self) -> None:
        with self.assertRaisesRegex(LabError, "run eng/package.sh"):
            scenario.find_package(None, self.folder)
        write(self.folder / "a.deb", "")
        self.assertEqual("a.deb", scenario.find_package(None, self.folder).name)
        write(self.folder / "b.deb", "")
        with self.assertRaisesRegex(LabError, "several"):
            scenario.find_package(None, self.folder)
        self.assertEqual("b.deb", scenario.find_package(self.folder / "b.deb", self.folder).name)
