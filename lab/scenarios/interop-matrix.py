#!/usr/bin/env python3
"""Plays every fault on every transport in rings of Mainstay and Corosync (docs/internals/conformance.md).

It needs root, the lab, and a build of tests/Mainstay.Lab.Tests. To repeat single cells, run InteropMatrixTests with
MAINSTAY_MATRIX=TRANSPORT/MIX/FAULT.
"""
import argparse
import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from labkit import ROOT, evidence, expect, scenario  # noqa: E402

TESTS = ROOT / "artifacts/build/bin/Mainstay.Lab.Tests/debug/Mainstay.Lab.Tests"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("mix", choices=("2c1m", "1c2m", "3c", "3m"), help="how many nodes run Corosync and Mainstay")
    mix = parser.parse_args().mix
    expect(TESTS.exists(), f"{TESTS} does not exist; run 'dotnet build tests/Mainstay.Lab.Tests'")
    with tempfile.NamedTemporaryFile("r") as results:
        environment = dict(os.environ, MAINSTAY_LABS="1", MAINSTAY_MATRIX=f"*/{mix}/*",
                           MAINSTAY_MATRIX_RESULTS=results.name)
        command = [str(TESTS), "--no-ansi", "--fail-skips", "on", "--filter-class", "*.InteropMatrixTests"]
        # After a signal, subprocess.run would kill the tests before they have removed their lab.
        tests = subprocess.Popen(command, env=environment)
        try:
            code = tests.wait()
        finally:
            tests.wait()
        cells = [json.loads(line) for line in results]
    for cell in cells:
        print("passed" if cell["failure"] is None else "FAILED", f"{cell['transport']}/{mix}/{cell['scenario']}")
    expect(code == 0, f"the tests have ended with code {code}; their output is above")
    expect(bool(cells), "the tests have recorded no cell")
    evidence.count(len(cells), "combinations of transport and fault")


if __name__ == "__main__":
    scenario.run(main)
