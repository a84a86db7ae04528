#!/usr/bin/env python3
"""Compares the schedulers on new seeds of every kind of input (docs/internals/conformance-fuzz.md)."""
import argparse
import math
import random
import shlex
import subprocess
import sys
from collections import Counter
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from engines import CRASHED, FAILED, REFUSED  # noqa: E402
from labkit import evidence, expect, markdown, scenario  # noqa: E402
from run import REFERENCE, STATE, compare  # noqa: E402

SIZES = {"random": 600, "events": 600, "guests": 400, "unfencing": 300, "anonymous": 100}

SAME = "identical"
DETAILS = "same decisions, other details"
DECISIONS = "other decisions"
NO_REFERENCE = "no plan from Pacemaker"
NO_PLAN = "no plan from Mainstay"
COLUMNS = (SAME, DETAILS, DECISIONS, NO_REFERENCE, NO_PLAN)
COLUMN_OF = {"same": SAME, "decision": DECISIONS, CRASHED: NO_REFERENCE, REFUSED: NO_REFERENCE, FAILED: NO_PLAN}

# The schedulers are known to differ on a few inputs, so new seeds cannot be required to give identical plans.
HIGHEST_SHARES = {NO_PLAN: 0, DECISIONS: 0.005, DETAILS: 0.04, NO_REFERENCE: 0.1}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seed", type=int, default=random.randrange(10**9), help="the first seed (a random one)")
    parser.add_argument("--scale", type=float, default=1, help="multiply the number of inputs (1)")
    parser.add_argument("--reference", type=scenario.existing_path, default=REFERENCE, help="Pacemaker's crm_simulate")
    scenario.add_programs_argument(parser)
    options = parser.parse_args()
    print(f"first seed {options.seed}", flush=True)
    version = subprocess.check_output([options.reference, "--version"], text=True).splitlines()[0]
    mainstay = shlex.join([str(options.bin / "mainstay"), "simulate"])

    totals: Counter[str] = Counter()
    rows: list[list[str | int]] = []
    for kind, size in SIZES.items():
        seeds = list(range(options.seed, options.seed + math.ceil(size * options.scale)))
        counts: Counter[str] = Counter()
        for verdict, found in compare(kind, seeds, shlex.quote(str(options.reference)), mainstay).items():
            counts[COLUMN_OF.get(verdict, DETAILS)] += len(found)
        rows.append([f"`{kind}`", *(counts[column] for column in COLUMNS)])
        totals += counts

    table = markdown.table(["kind of input", *COLUMNS], rows)
    print(table)
    expect(totals[SAME] > 0, "no plan was identical; check --scale and --reference")
    for column, share in HIGHEST_SHARES.items():
        expect(totals[column] <= share * totals.total(), f"more than {share:.1%} have '{column}'; see {STATE}")
    evidence.publish("results", table, f"The plans were compared with {version}, from the seed {options.seed} on.")
    evidence.count(totals.total() - totals[NO_REFERENCE], "compared plans")
    evidence.count(totals[DECISIONS], "with other decisions")


if __name__ == "__main__":
    scenario.run(main)
