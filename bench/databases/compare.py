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

sys.path.append(str(Path(__file__).resolve().parents[2] / "lab"))
from labkit import Lab, evidence, expect, scenario  # noqa: E402

HERE = Path(__file__).resolve().parent
PEER = ["patroni-fast"]
ENGINES = {"postgresql": "postgresql", "mariadb": "mysql", "mysql": "mysql"}
SERVER_TITLES = {"postgresql": "PostgreSQL", "mariadb": "MariaDB", "mysql": "MySQL"}
FAULT_TITLES = {"power": "power cut of the primary"}


def median_pauses(stack: list[str], faults: list[str], repeat: int) -> list[float]:
    command = [str(HERE / "db_race.py"), *stack, "--repeat", str(repeat), "--faults", *faults]
    lab = Lab()
    expect(not lab.is_up, f"a lab is already up in {lab.folder}; run 'lab/lab down' or choose another LAB_DIR")
    try:
        race = subprocess.run(command, stdout=subprocess.PIPE, text=True)
    finally:
        # An interrupted race is killed before it can remove its lab.
        lab.down()
    print(race.stdout, end="", file=sys.stderr, flush=True)
    verdicts = [line for line in map(json.loads, race.stdout.splitlines()) if "fault" in line]

    # Mainstay has to pass the judge. The peer only has to give each of its pauses an end.
    has_all_pauses = sum(verdict["new_primary"] is not None for verdict in verdicts) == len(faults) * repeat
    if not has_all_pauses or (race.returncode != 0 and stack != PEER):
        sys.exit(f"{' '.join(stack)} has failed; its verdicts are above")
    return [statistics.median(verdict["longest_pause"] for verdict in verdicts if verdict["fault"] == fault)
            for fault in faults]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--package", type=Path, required=True, help="Mainstay's Debian package")
    parser.add_argument("--faults", nargs="+", default=["power", "switchover"], help="faults of db_race.py")
    parser.add_argument("--repeat", type=int, default=5)
    options = parser.parse_args()
    head = ["stack", *(FAULT_TITLES.get(fault, fault) for fault in options.faults)]
    rows = [head, ["---"] * len(head)]
    peer = median_pauses(PEER, options.faults, options.repeat)
    rows.append(["Patroni with PostgreSQL", *(f"{pause:.1f} s" for pause in peer)])
    package = str(options.package.resolve())
    for server, engine in ENGINES.items():
        stack = ["script", "--package", package, "--engine", engine, "--script", str(HERE / f"{server}.sh")]
        own = median_pauses(stack, options.faults, options.repeat)
        cells = [f"{pause:.1f} s ({pause / other:.2f})" for pause, other in zip(own, peer)]
        rows.append([f"Mainstay with {SERVER_TITLES[server]}", *cells])
    results = [f"The figures are medians of {options.repeat} faults. The ratio to Patroni stands in brackets.",
               "\n".join(f"| {' | '.join(row)} |" for row in rows)]
    print(*results, sep="\n\n")
    evidence.publish("figures", *results)
    evidence.count(len(ENGINES) * len(options.faults) * options.repeat, "faults without a lost row")


if __name__ == "__main__":
    scenario.run(main)
