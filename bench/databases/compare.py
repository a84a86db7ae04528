#!/usr/bin/env python3
"""Races Patroni at its fastest timers against Mainstay's three agents, and prints the median pauses as a table.

The stacks run one after the other. The single verdicts of db_race.py go to the error output.
"""
import argparse
import json
import statistics
import subprocess
import sys
from pathlib import Path

HERE = Path(__file__).resolve().parent
PEER = ["patroni-fast"]
ENGINES = {"postgresql": "postgresql", "mariadb": "mysql", "mysql": "mysql"}


def median_pauses(stack: list[str], faults: list[str], repeat: int) -> list[float]:
    command = [str(HERE / "db_race.py"), *stack, "--repeat", str(repeat), "--faults", *faults]
    race = subprocess.run(command, stdout=subprocess.PIPE, text=True)
    print(race.stdout, end="", file=sys.stderr, flush=True)
    verdicts = [line for line in map(json.loads, race.stdout.splitlines()) if "fault" in line]

    # Mainstay has to pass the judge. The peer only has to give each of its pauses an end.
    has_all_pauses = sum(verdict["new_primary"] is not None for verdict in verdicts) == len(faults) * repeat
    if not has_all_pauses or (race.returncode != 0 and stack != PEER):
        sys.exit(f"{' '.join(stack)} has failed; its verdicts are above")
    return [statistics.median(verdict["longest_pause"] for verdict in verdicts if verdict["fault"] == fault)
            for fault in faults]


def print_row(*cells: str) -> None:
    print(f"| {' | '.join(cells)} |", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--package", type=Path, required=True, help="Mainstay's Debian package")
    parser.add_argument("--faults", nargs="+", default=["power", "switchover"], help="faults of db_race.py")
    parser.add_argument("--repeat", type=int, default=5)
    options = parser.parse_args()
    print_row("stack", *options.faults)
    print_row("---", *["---:"] * len(options.faults))
    peer = median_pauses(PEER, options.faults, options.repeat)
    print_row("Patroni", *(f"{pause:.1f} s" for pause in peer))
    package = str(options.package.resolve())
    for server, engine in ENGINES.items():
        stack = ["script", "--package", package, "--engine", engine, "--script", str(HERE / f"{server}.sh")]
        own = median_pauses(stack, options.faults, options.repeat)
        print_row(server, *(f"{pause:.1f} s ({pause / other:.2f})" for pause, other in zip(own, peer)))


if __name__ == "__main__":
    main()
