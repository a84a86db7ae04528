#!/usr/bin/env python3
"""Plays faults and work on a replicated database under a client, which must lose no row. LAB_DIR names the lab.

eng/install-databases.sh installs the servers.
"""
import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from pathlib import Path

from labkit import Lab, evidence, excuses, scenario
from labkit.excuses import Excuse
from scenarios.replicated import (administration, disks, failures, mysql_family, postgresql, rebuilds, replicas,
                                  restores, upgrades)
from scenarios.replicated.cluster import SERVERS, DatabaseCluster

Case = Callable[[DatabaseCluster], None]


@dataclass(frozen=True)
class Layout:
    names: dict[str, str]
    cases: Sequence[Case]
    arbiter: str | None = None
    before_creation: Case | None = None


LAYOUTS = {
    "three": Layout({"n1": "N1.Lab-A.example", "n2": "N2.Lab-B.example", "n3": "n3"}, [
        administration.at_rest, administration.switchover, failures.power_cut, failures.killed_server,
        failures.harmless_crashes, failures.received_beats_applied, failures.backlog_and_blackout,
        failures.degraded_primary_dies, failures.accepted_loss, failures.stale_standby_returns,
        failures.crashes_between_steps, failures.frozen_server, failures.frozen_host, failures.voter_without_manager,
        rebuilds.interrupted_copy, rebuilds.interrupted_rewind, rebuilds.slow_copy, rebuilds.copy_without_room,
        rebuilds.full_disk, administration.hindered_switchover, administration.write_on_standby,
        administration.meddling, administration.maintenance, administration.outdated_orders,
        administration.other_modes, administration.rolling_work, failures.ten_failovers, rebuilds.log_is_gone,
        rebuilds.hidden_write_on_standby, rebuilds.hidden_write_on_former_primary, rebuilds.write_on_former_primary,
        rebuilds.write_at_start, administration.release_and_refusals,
    ]),
    "two": Layout({"n1": "n1", "n2": "n2"}, [
        administration.at_rest, administration.switchover, failures.power_cut, failures.harmless_crashes,
        failures.manager_restarts_alone, failures.primary_loses_its_record, failures.deaf_node,
        administration.new_node,
    ]),
    "arbiter": Layout({"n1": "n1", "n2": "n2"}, [
        failures.power_cut, failures.standby_returns_alone, failures.manager_restarts_alone,
    ], arbiter="n3"),
    "replica": Layout({"n1": "n1", "n2": "n2", "n3": "n3"}, [
        replicas.replica_has_kept_its_data, administration.switchover, failures.power_cut, restores.restored_primary,
        restores.restored_primary_starts_alone, restores.restored_primary_is_cut_off, restores.restored_former_primary,
        restores.only_copy_is_missing, restores.primary_served_outside, rebuilds.failing_rewind,
        rebuilds.without_auto_rebuild,
    ], before_creation=replicas.replicate_by_hand),
    "hardened-mysql": Layout({"n1": "n1", "n2": "n2"}, [
        mysql_family.nothing_to_report, mysql_family.reset_log_unseen, mysql_family.flush_on_standby,
        mysql_family.filters, mysql_family.weakened_settings, mysql_family.persisted_settings, mysql_family.events,
        mysql_family.full_server, mysql_family.changed_settings, mysql_family.routine_work,
        mysql_family.unfit_persisted_setting, mysql_family.persisted_identity, mysql_family.uncopied_rows,
        mysql_family.skipped_change, mysql_family.reset_log, mysql_family.limits_for_clients,
        mysql_family.foreign_source, mysql_family.renamed_relay_log, mysql_family.fleeting_relay_log,
        mysql_family.tls_comes_and_goes, mysql_family.verified_tls,
    ], before_creation=mysql_family.harden),
    "archive": Layout({"n1": "n1", "n2": "n2"}, [
        postgresql.archive_stays_whole, postgresql.limits_follow, postgresql.unfit_setting, postgresql.missing_library,
        postgresql.misspelt_library, postgresql.short_sessions, postgresql.slot_survives,
        postgresql.lost_slot_leaves_no_copy, postgresql.new_parameter, postgresql.verified_tls,
        postgresql.crash_in_backup, postgresql.point_in_time,
    ], before_creation=postgresql.with_archive),
    "disks": Layout({"n1": "n1", "n2": "n2"}, [
        disks.copies_have_the_layout, disks.old_data_stays_whole, rebuilds.ordinary_rejoin,
        rebuilds.hidden_write_on_former_primary, restores.restored_primary, disks.interrupted_move,
        disks.late_tablespace, disks.release_and_return,
    ], before_creation=disks.spread_data),
    "upgrade": Layout({"n1": "n1", "n2": "n2", "n3": "n3"}, [
        upgrades.upgrade_in_place, failures.power_cut, upgrades.new_commands,
    ]),
}

ONLY_POSTGRESQL: list[Case] = [rebuilds.failing_rewind, disks.late_tablespace, restores.primary_served_outside]
NOT_POSTGRESQL: list[Case] = [rebuilds.hidden_write_on_standby, rebuilds.hidden_write_on_former_primary]
ONLY_SERVER: dict[Case, str] = {
    postgresql.slot_survives: "postgresql-18", postgresql.lost_slot_leaves_no_copy: "postgresql-18",
    postgresql.point_in_time: "postgresql", postgresql.crash_in_backup: "postgresql-13",
    rebuilds.write_at_start: "mariadb", rebuilds.write_on_former_primary: "mysql",
    mysql_family.persisted_settings: "mysql", mysql_family.unfit_persisted_setting: "mysql",
    mysql_family.persisted_identity: "mysql", mysql_family.uncopied_rows: "mysql",
    mysql_family.tls_comes_and_goes: "mariadb",
}


def play(cluster: DatabaseCluster, case: Case) -> None:
    print(f"-- {case.__name__}", flush=True)
    began = time.time()
    case(cluster)
    cluster.await_whole()
    pause = cluster.longest_pause(began)
    print(f"passed {case.__name__} in {time.time() - began:.0f} s; the longest pause was {pause:.1f} s", flush=True)
    evidence.count(1, "scenarios")


def main() -> None:
    names = sorted({case.__name__ for layout in LAYOUTS.values() for case in layout.cases})
    parser = scenario.make_parser(__doc__)
    scenario.add_package_argument(parser)
    parser.add_argument("server", choices=SERVERS)
    parser.add_argument("--layout", choices=LAYOUTS, default="three", help="the nodes of the cluster (%(default)s)")
    parser.add_argument("--only", nargs="*", choices=names, metavar="CASE", help=f"of {', '.join(names)}")
    parser.add_argument("--resume", choices=names, metavar="CASE", help="go on with this case in a lab that was kept")
    parser.add_argument("--upgrade-from", type=Path, metavar="FILE", help="the first package of the layout 'upgrade'")
    options = parser.parse_args()
    if (options.layout == "upgrade") != (options.upgrade_from is not None):
        parser.error("the layout 'upgrade' and --upgrade-from need each other")
    layout = LAYOUTS[options.layout]
    if options.layout == "archive" and not SERVERS[options.server].is_postgresql:
        parser.error("the layout 'archive' needs PostgreSQL")
    cases = [case for case in layout.cases if options.only is None or case.__name__ in options.only]
    unfit = NOT_POSTGRESQL if SERVERS[options.server].is_postgresql else ONLY_POSTGRESQL
    cases = [case for case in cases if case not in unfit]
    cases = [case for case in cases if ONLY_SERVER.get(case, options.server) == options.server]
    if options.only and len(cases) < len(options.only):
        parser.error(f"the layout '{options.layout}' does not have all these cases for {options.server}")
    cluster = DatabaseCluster(Lab(), SERVERS[options.server], scenario.find_package(options.package), layout.names)
    if options.resume:
        play_all(cluster, cases[[case.__name__ for case in cases].index(options.resume):])
        return
    with scenario.running(cluster.lab, keep=options.keep):
        cluster.build_cluster(layout.arbiter, options.upgrade_from)
        if layout.before_creation:
            layout.before_creation(cluster)
        cluster.create()
        play_all(cluster, cases)


def play_all(cluster: DatabaseCluster, cases: Sequence[Case]) -> None:
    with cluster.under_load():
        for case in cases:
            play(cluster, case)
    excuses.report({Excuse.GIVEN_UP_ROWS.label: cluster.forgiven_count})


if __name__ == "__main__":
    scenario.run(main)
