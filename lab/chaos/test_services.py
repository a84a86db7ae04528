"""Tests of the observer's logic and of the events on real services. They need no lab."""
import shutil
import subprocess
import tempfile
import time
import unittest
from pathlib import Path

from labkit import Lab

from . import services
from .event import Licence
from .kinds.service_faults import BreakService, KillService
from .layout import Layout
from .reports import Status
from .service_rules import doubles
from .services.sets import SETS, Site
from .timeline import Gap, Instance, Recording, Role, Service
from .watching.addresses import AddressFeed
from .watching.clients import fetch_page, write_to_redis
from .watching.daemons import DaemonTable, Process, parse_stat
from .watching.history import History, Sighting
from .watching.redis_role import RedisRole, Term
from .world import World

WEB = Sighting("web", Role.STARTED, 1)
SITE = Site(lambda number: f"10.77.0.{number}", 24, runs_mainstay=True)


def stat(pid: int, name: str, session: int, start: int = 500, state: str = "S") -> str:
    return f"{pid} ({name}) {state} 1 {session} {session} 0 -1 0 0 0 0 0 0 0 0 0 20 0 1 0 {start} 1000 100\n"


class HistoryTests(unittest.TestCase):
    def setUp(self) -> None:
        self.log: list[str] = []
        self.history = History(lambda _, text: self.log.append(text))

    def count_doubles(self) -> int:
        return len(list(doubles({"web": Service(name="web")}, self.history.instances())))

    def test_a_restart_between_two_looks_is_a_new_instance(self) -> None:
        self.history.note_look("n1", {WEB}, 1, 2)
        self.history.note_look("n1", {WEB}, 3, 4)
        self.history.note_look("n1", {WEB._replace(identity=2)}, 5, 6)
        self.assertEqual([Instance("web", "n1", Role.STARTED, 2, 3, 6), Instance("web", "n1", Role.STARTED, 6, 6)],
                         self.history.instances())

    def test_a_move_during_a_slow_look_is_no_double(self) -> None:
        self.history.note_look("n1", {WEB}, 1, 2)
        self.history.note_look("n1", {WEB}, 3, 4)
        self.history.note_look("n2", {WEB}, 3, 9)
        self.history.note_look("n1", set(), 10, 11)
        self.history.note_look("n2", {WEB}, 10, 12)
        self.assertEqual(0, self.count_doubles())

    def test_an_instance_that_is_seen_again_after_another_is_a_double(self) -> None:
        self.history.note_look("n1", {WEB}, 1, 2)
        self.history.note_look("n2", {WEB}, 3, 4)
        self.history.note_look("n1", {WEB}, 5, 6)
        self.assertEqual(1, self.count_doubles())

    def test_news_of_one_service_ends_no_other(self) -> None:
        self.history.note_look("n1", {WEB, WEB._replace(service="ip")}, 1, 2)
        self.history.note_look("n1", set(), 3, 3, only="ip")
        self.assertEqual({"ip": 3, "web": None}, {each.service: each.end for each in self.history.instances()})

    def test_a_gap_lasts_from_the_first_failure_to_the_next_answer(self) -> None:
        self.history.note_answer("web", "n1", 1)
        self.history.note_failure("web", "timed out", 2)
        self.history.note_failure("web", "refused", 3)
        self.assertEqual([Gap("web", 2)], self.history.gaps())
        self.history.note_answer("web", "n2", 4)
        self.history.note_answer("web", "n2", 5)
        self.assertEqual([Gap("web", 2, 4)], self.history.gaps())
        self.assertEqual(["is answered by n1", "gets no answer: timed out", "is answered by n2"],
                         [line.removeprefix("the client of web ") for line in self.log])


class HostTests(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)

    def show(self, text: str) -> None:
        process = self.folder / text.split()[0]
        process.mkdir(exist_ok=True)
        (process / "stat").write_text(text)

    def test_a_name_may_have_brackets(self) -> None:
        self.assertEqual(Process(7, 500, "(a) b)", True), parse_stat(stat(7, "(a) b)", 7)))

    def test_workers_and_zombies_are_no_daemons(self) -> None:
        for text in (stat(7, "nginx", 7), stat(8, "nginx", 7), stat(9, "nginx", 9, state="Z"), stat(10, "cron", 10)):
            self.show(text)
        self.assertEqual([7], [daemon.pid for daemon in DaemonTable(str(self.folder)).look({"nginx"})])

    def test_an_old_process_that_becomes_a_daemon_is_found_and_then_never_missed(self) -> None:
        table = DaemonTable(str(self.folder))
        self.show(stat(7, "sh", 7))
        self.assertFalse(any(table.look({"app"}) for _ in range(50)))
        self.show(stat(7, "app", 7))
        self.assertTrue(any(table.look({"app"}) for _ in range(20)))
        self.assertTrue(all(table.look({"app"}) for _ in range(50)))

    def test_each_promotion_of_redis_is_a_new_one(self) -> None:
        role = RedisRole(str(self.folder / "log"))

        def after(text: str) -> Term:
            with (self.folder / "log").open("a") as log:
                log.write(text)
            return role.latest_term()

        self.assertEqual(Term(1, 17, False), after("17:S Ready\n1"))
        self.assertEqual(Term(2, 17, True), after("7:M MASTER MODE enabled\n"))
        self.assertEqual(Term(2, 17, True), after("17:M a replica connects\n20:C a child saves\n"))
        self.assertEqual(Term(4, 17, True), after("17:S REPLICAOF\n17:M MASTER MODE enabled\n"))
        self.assertEqual(Term(5, 30, False), after("30:S Ready\n"))


class AddressFeedTests(unittest.TestCase):
    def new_network(self) -> int:
        holder = self.enterContext(subprocess.Popen(
            ["unshare", "--net", "sh", "-c", "echo; exec cat"], stdin=subprocess.PIPE, stdout=subprocess.PIPE))
        if not (holder.stdout and holder.stdout.readline()):
            self.skipTest("a network namespace needs root")
        return holder.pid

    def test_the_changes_of_two_hosts_keep_their_order_although_they_are_read_late(self) -> None:
        def change(pid: int, verb: str, ip: str) -> None:
            subprocess.run(["nsenter", f"--target={pid}", "--net", "ip", "address", verb, ip, "dev", "lo"], check=True)

        one = self.new_network()
        other = self.new_network()
        change(one, "add", "192.0.2.1/32")
        feed = AddressFeed()
        self.addCleanup(feed.close)
        hosts = {feed.follow(pid): pid for pid in (one, other)}
        change(other, "add", "192.0.2.1/32")
        change(one, "delete", "192.0.2.1/32")
        change(other, "delete", "192.0.2.1/32")
        self.assertEqual([(one, True), (other, True), (one, False), (other, False)],
                         [(hosts[each.network], each.is_added) for each in feed.take_changes()])


class ClientTests(unittest.TestCase):
    def test_a_missing_page_is_no_answer(self) -> None:
        request = fetch_page("10.77.0.100", 80)
        self.assertEqual("n2", request.host_in(b"HTTP/1.1 200 OK\r\nX-Host: n2\r\n\r\n"))
        self.assertRaises(OSError, request.host_in, b"HTTP/1.1 404 Not Found\r\nX-Host: n2\r\n\r\n")

    def test_the_refusal_of_a_replica_is_no_answer(self) -> None:
        request = write_to_redis("10.77.0.104")
        rest = b"\r\n*2\r\n$12\r\nsyslog-ident\r\n$2\r\nn3\r\n+OK\r\n"
        self.assertEqual("n3", request.host_in(b":41" + rest))
        self.assertRaises(OSError, request.host_in, b"-READONLY You can't write" + rest)


class ServiceTests(unittest.TestCase):
    def world_with_nginx(self, since: float) -> World:
        world = World(Lab(), Layout(("n1", "n2")), Path(), Path())
        services.register(world, SETS["web"].define(SITE))
        world.observer = Recording((Instance("web-server", "n2", Role.STARTED, since, since),))
        return world

    def test_a_crash_excuses_only_the_service_where_it_runs(self) -> None:
        impact = KillService("web-server", "n1").impact(self.world_with_nginx(since=0))
        self.assertEqual((Licence("web-server", "n2"),), impact.licences)

    def test_a_start_that_may_fail_excuses_the_partners_too(self) -> None:
        group = [Licence(name, "n2") for name in ("web-fs", "web-ip", "web-server")]
        self.assertCountEqual(group, BreakService("web-server").impact(self.world_with_nginx(since=0)).licences)
        starting = self.world_with_nginx(since=time.time() + 3600)
        self.assertCountEqual(group, KillService("web-server").impact(starting).licences)

    def test_a_client_depends_on_every_service(self) -> None:
        for service_set in SETS.values():
            members = service_set.define(SITE).services
            used = {name for member in members if member.request for name in (member.name, *member.needs)}
            self.assertEqual({member.name for member in members}, used)

    def test_pacemaker_gets_no_agent_of_mainstay(self) -> None:
        site = Site(SITE.address, 24, runs_mainstay=False)
        for service_set in SETS.values():
            script = service_set.define(site).script
            self.assertEqual(service_set.needs_mainstay, "mainstay" in script.replace("mainstay-local-data", ""))

    def test_a_resource_in_a_bundle_is_shown_on_the_host_of_its_container(self) -> None:
        status = Status("n1", """<result><nodes><node name="box-0" id_as_resource="box-podman-0"/></nodes><resources>
            <resource id="box-server" role="Started"><node name="box-0"/></resource>
            <resource id="box-podman-0" role="Started"><node name="n2"/></resource></resources></result>""")
        self.assertEqual(["n2"], status.hosts_of("box-server", Role.STARTED))
