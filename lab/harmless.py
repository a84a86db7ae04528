#!/usr/bin/env python3
"""Plays harmless events on a web server's cluster, under a client. LAB_DIR names the lab."""
from pathlib import Path

from labkit import Hardware, excuses, scenario
from labkit.excuses import Excuse
from scenarios.maintenance import events
from scenarios.maintenance.cluster import lab
from scenarios.maintenance.tutorial import excused_gaps, set_up_tutorial, uninterrupted
from scenarios.maintenance.upgrade import upgrade


def play(package: Path, earlier: Path | None, in_place: bool, has_watchdogs: bool, names: list[str]) -> None:
    set_up_tutorial(earlier or package, package, has_watchdogs)
    if earlier:
        if in_place:
            with uninterrupted("upgrade_in_place"):
                events.install_everywhere(package)
        print(f"passed rolling upgrade: {upgrade(package)}", flush=True)
    with uninterrupted("reinstallation"):
        events.install_everywhere(package)
    for event in events.ALL:
        if event.__name__ in names:
            with uninterrupted(event.__name__, cuts_client=event in events.CUTTING_THE_CLIENT):
                event()
    excuses.report({Excuse.CLIENT_CUT_OFF.label: len(excused_gaps)})


def main() -> None:
    names = [event.__name__ for event in events.ALL]
    parser = scenario.make_parser(__doc__)
    scenario.add_package_argument(parser)
    parser.add_argument("--upgrade-from", type=scenario.existing_path, help="begin with an upgrade from this package")
    parser.add_argument("--in-place", action="store_true", help="first replace the managers under the running service")
    parser.add_argument("--watchdogs", action="store_true", help="let the set-up switch self-fencing on")
    parser.add_argument("--only", nargs="+", choices=names, default=names, help="play only these events")
    arguments = parser.parse_args()
    package = scenario.find_package(arguments.package)
    with scenario.running(lab, Hardware(hosts=4, links=2), arguments.keep):
        play(package, arguments.upgrade_from, arguments.in_place, arguments.watchdogs, arguments.only)


if __name__ == "__main__":
    scenario.run(main)
