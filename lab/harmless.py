#!/usr/bin/env python3
"""Plays harmless events on the cluster of the first tutorial, under a client. LAB_DIR names the lab."""
import argparse
import sys
from pathlib import Path

from chaos.hosts import lab, shell
from foresight.cluster import CaseFailure
from upkeep import events
from upkeep.cluster import HOSTS
from upkeep.tutorial import SPARE, set_up_tutorial, uninterrupted
from upkeep.upgrade import upgrade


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


def print_evidence() -> None:
    for host in [*HOSTS, SPARE]:
        result = shell(host, "crm_mon -1 -f | grep -v slow; journalctl -n 60 -o short-precise -u 'mainstay-*'")
        print(f"-- {host}\n{result.output}{result.errors}")
    print(lab("events").output)


def main() -> int:
    names = [event.__name__ for event in events.ALL]
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--package", type=Path, required=True, help="the Debian package")
    parser.add_argument("--upgrade-from", type=Path, help="begin with a rolling upgrade from this earlier package")
    parser.add_argument("--in-place", action="store_true", help="first replace the managers under the running service")
    parser.add_argument("--watchdogs", action="store_true", help="let the set-up switch self-fencing on")
    parser.add_argument("--only", nargs="+", choices=names, default=names, help="play only these events")
    parser.add_argument("--keep", action="store_true", help="leave the lab running")
    arguments = parser.parse_args()
    for package in (arguments.package, arguments.upgrade_from):
        if package is not None and not package.is_file():
            parser.error(f"the package {package} does not exist")

    booted = lab("up", "4", "--init", "systemd", "--links", "2")
    if not booted.succeeded:
        sys.exit(f"the lab did not start: {booted.errors}")
    try:
        earlier = arguments.upgrade_from.resolve() if arguments.upgrade_from else None
        play(arguments.package.resolve(), earlier, arguments.in_place, arguments.watchdogs, arguments.only)
    except CaseFailure as failure:
        print_evidence()
        print(f"FAILED: {failure}")
        return 1
    finally:
        if not arguments.keep:
            lab("down")
    return 0


if __name__ == "__main__":
    sys.exit(main())
