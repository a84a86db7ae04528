#!/usr/bin/env python3
"""Prints the time of each test project and the slowest tests, from xUnit's XML reports."""
import argparse
import re
from pathlib import Path
from xml.etree import ElementTree


def seconds_of(test: ElementTree.Element) -> float:
    """Returns the time of a test, without the time for which a lab test waited for its turn."""
    queued = re.search(r"queued-ms=(\d+)", test.findtext("output", ""))
    waited = int(queued[1]) / 1000 if queued else 0
    return max(0.0, float(test.get("time", "0")) - waited)


def print_slowest(title: str, times: list[tuple[float, str]], count: int) -> None:
    print(title)
    for seconds, name in sorted(times, reverse=True)[:count]:
        print(f"{seconds:8.1f} s  {name[:160]}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path, help="the folder that holds the reports")
    parser.add_argument("--count", type=int, default=20)
    options = parser.parse_args()
    projects: list[tuple[float, str]] = []
    tests: list[tuple[float, str]] = []
    for report in options.folder.glob("*.xml"):
        for assembly in ElementTree.parse(report).iter("assembly"):
            times = [(seconds_of(test), test.get("name", "")) for test in assembly.iter("test")]
            projects.append((sum(seconds for seconds, _ in times), Path(assembly.get("name", "")).stem))
            tests += times
    if not tests:
        parser.error(f"{options.folder} holds no report of a test")
    print_slowest("The sum of the test times in each project:", projects, len(projects))
    print_slowest(f"The {options.count} slowest tests:", tests, options.count)


if __name__ == "__main__":
    main()
