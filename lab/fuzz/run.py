#!/usr/bin/env python3
"""Gives clusters to the scheduler of Pacemaker 3 and to Mainstay's, and compares the plans (docs/internals/conformance-fuzz.md)."""

import argparse
import collections
import pathlib
import sys
import xml.etree.ElementTree as ET

from engines import KINDS, OK, ROOT, Engines, difference, input_text
from inputs import INPUTS
from shrink import shrink

STATE = pathlib.Path(ROOT, "artifacts", "fuzz")
REFERENCE = f"{ROOT}/artifacts/pacemaker3/bin/crm_simulate"
BATCH = 50
Difference = tuple[list[str], list[str]]


def seeds_of(text: str) -> list[int]:
    ranges = [part.split("-") for part in text.split(",")]
    return [seed for ends in ranges for seed in range(int(ends[0]), int(ends[-1]) + 1)]


def gravest(found: Difference) -> str:
    kinds = {fact.split()[0] for fact in found[0] + found[1]}
    return next((kind for kind in KINDS if kind in kinds), "failed")


def keep(engines: Engines, name: str, root: ET.Element, found: Difference, seconds: float) -> None:
    if seconds:
        root = shrink(engines, root, [{fact for fact in side if fact.startswith(gravest(found))} for side in found], seconds)
        found = difference(engines.ask_reference([input_text(root)])[0], engines.ask_mainstay([input_text(root)])[0])
        name += "-small"
    ET.indent(root)
    (STATE / f"{name}.xml").write_text(input_text(root) + "\n", encoding="utf-8")
    lines = [f"{side} {fact}\n" for side, facts in zip(("reference", "mainstay"), found) for fact in facts]
    (STATE / f"{name}.txt").write_text("".join(lines), encoding="utf-8")


def compare(kind: str, all_seeds: list[int], reference: str, mainstay: str, shrink_seconds: float = 0) -> dict[str, list[int]]:
    """Returns the seeds of each verdict, and keeps the inputs that differ."""
    make = INPUTS[kind]
    STATE.mkdir(parents=True, exist_ok=True)
    engines = Engines(reference, mainstay, STATE / "facts.db")
    verdicts = collections.defaultdict(list)
    try:
        for first in range(0, len(all_seeds), BATCH):
            seeds = all_seeds[first:first + BATCH]
            roots = [make(seed) for seed in seeds]
            texts = [input_text(root) for root in roots]
            for seed, root, theirs, ours in zip(seeds, roots, engines.ask_reference(texts), engines.ask_mainstay(texts)):
                found = difference(theirs, ours)
                verdicts[gravest(found) if found else "same" if theirs.state == OK else theirs.state].append(seed)
                if found:
                    keep(engines, f"{kind}-{seed}", root, found, shrink_seconds)
    finally:
        engines.close()
    return verdicts


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("inputs", choices=INPUTS)
    parser.add_argument("seeds", type=seeds_of, help="such as 1-500,731")
    parser.add_argument("--shrink", type=float, default=0, metavar="SECONDS", help="reduce each input that differs")
    parser.add_argument("--reference", default=REFERENCE, help="see lab/fetch-pacemaker3.sh")
    parser.add_argument("--mainstay", default=f"{ROOT}/mainstay simulate")
    options = parser.parse_args()
    verdicts = compare(options.inputs, options.seeds, options.reference, options.mainstay, options.shrink)
    different = verdicts.keys() & {*KINDS, "failed"}
    for verdict, seeds in sorted(verdicts.items()):
        print(f"{verdict}: {len(seeds)}", ",".join(map(str, seeds[:40])) if verdict in different else "")
    return 1 if different else 0


if __name__ == "__main__":
    sys.exit(main())
