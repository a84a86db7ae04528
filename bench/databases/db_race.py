#!/usr/bin/python3
"""A replicated database on three lab hosts under faults, as its clients see it: Patroni beside Mainstay.

    db_race.py patroni|patroni-fast
    db_race.py pgsql|mariadb --package mainstay.deb        (Debian's agents)
    db_race.py script --package mainstay.deb --engine postgresql|mysql --script FILE

One client writes ten numbered rows a second through the service address. Three more try the same on each server
directly, so they find a second primary. A client waits for a commit as long as the server's host answers. Patroni has
no address, so a write to any server counts. The judge asks only the database servers, and never the cluster. It prints
one line of JSON for each fault; see the class Verdict in racing/judge.py.
The exit code is 0 only if no row was lost, no two primaries acknowledged rows, and no fault needed a human.

With `script`, the judge sets up Mainstay with a fence device. It then runs FILE, where `$LAB_TOOL exec HOST ...` works:
    FILE setup               Creates the service at 10.77.0.100, and the database `race` for the user `race` with the
                             password `race`. The user is no superuser. In PostgreSQL it has the role pg_monitor.
    FILE switchover OLD NEW  Moves the primary.
    FILE resume OLD          Undoes a ban or a standby that the switchover needed.
    FILE revive OLD          Does what a human would do if no server is the primary.
    FILE rebuild HOST        Does what a human would do for a server that does not replicate.

eng/install-databases.sh installs the servers, the drivers and Patroni.
A power cut in the lab keeps the page cache, so the judge cannot find a missing fsync.
"""
import argparse
import json
import os
import subprocess
import sys
from collections.abc import Callable
from dataclasses import asdict

from racing.engines import MySql, PostgreSql
from racing.faults import FAULTS, USUAL_FAULTS
from racing.hosts import LAB_TOOL, lab
from racing.judge import Judge, Verdict
from racing.stacks import MariadbAgent, Patroni, PgsqlAgent, Scripted, Stack


def race(stack: Stack, options: argparse.Namespace) -> bool:
    if not options.reuse:
        stack.install()
        stack.set_up()
    if stack.commands:
        effort = {"commands": stack.commands, "on_all_hosts": stack.commands_on_all_hosts, "lines": stack.lines}
        print(json.dumps(effort), flush=True)
    judge = Judge(stack, options.patience)
    verdicts: list[Verdict] = []
    for fault in options.faults * options.repeat:
        if verdicts and verdicts[-1].whole_after is None:
            judge.repair()
        verdicts.append(judge.play(fault))
        print(json.dumps({"stack": options.stack, **asdict(verdicts[-1])}), flush=True)
    return all(verdict.is_good() for verdict in verdicts)


def absolute(path: str) -> str:
    return os.path.abspath(path)


def main() -> int:
    engines = {"postgresql": PostgreSql(), "mysql": MySql()}
    stacks: dict[str, Callable[[argparse.Namespace], Stack]] = {
        "patroni": lambda _: Patroni(ttl=30, loop_wait=10, retry_timeout=10),
        "patroni-fast": lambda _: Patroni(ttl=20, loop_wait=1, retry_timeout=3),
        "pgsql": lambda given: PgsqlAgent(given.package),
        "mariadb": lambda given: MariadbAgent(given.package),
        "script": lambda given: Scripted(given.package, engines[given.engine], given.script),
    }
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("stack", choices=stacks)
    parser.add_argument("--package", type=absolute, help="Mainstay's Debian package, in a folder that the hosts share")
    parser.add_argument("--script", type=absolute)
    parser.add_argument("--engine", choices=engines)
    parser.add_argument("--faults", nargs="+", choices=FAULTS, default=USUAL_FAULTS)
    parser.add_argument("--repeat", type=int, default=1)
    parser.add_argument("--patience", type=float, default=120, help="seconds for the servers to replicate again")
    parser.add_argument("--keep", action="store_true", help="leave the lab up")
    parser.add_argument("--reuse", action="store_true", help="use the lab that --keep has left")
    parser.add_argument("--in-switch", action="store_true", help=argparse.SUPPRESS)
    options = parser.parse_args()
    if not options.stack.startswith("patroni") and not options.package:
        parser.error("this stack needs --package")
    if options.stack == "script" and not (options.script and options.engine):
        parser.error("this stack needs --script and --engine")
    if options.in_switch:
        return 0 if race(stacks[options.stack](options), options) else 1
    if not options.reuse:
        lab("up", "3", "--init", "systemd")
    try:
        again = [sys.executable, os.path.abspath(__file__), "--in-switch", *sys.argv[1:]]
        return subprocess.call([LAB_TOOL, "exec", "sw", *again])
    finally:
        if not options.keep:
            lab("down")


if __name__ == "__main__":
    sys.exit(main())
