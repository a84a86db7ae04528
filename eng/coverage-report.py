#!/usr/bin/env python3
"""Merges the Cobertura files in a folder. Prints the coverage of each project, and writes that of each file."""
import sys
from collections import defaultdict
from itertools import groupby
from pathlib import Path
from xml.etree import ElementTree

SOURCES = Path(__file__).resolve().parent.parent / "src"

# Whether any test has run a line, by its number.
Lines = dict[int, bool]


def read_reports(folder: Path) -> dict[Path, Lines]:
    files: dict[Path, Lines] = defaultdict(lambda: defaultdict(bool))
    for report in folder.glob("*.cobertura.xml"):
        for element in ElementTree.parse(report).iter("class"):
            path = Path(element.attrib["filename"]).resolve()
            if not path.is_relative_to(SOURCES):
                continue
            name = path.relative_to(SOURCES)
            for line in element.findall("lines/line"):
                files[name][int(line.attrib["number"])] |= line.attrib["hits"] != "0"
    return files


def summarize(files: list[Lines]) -> str:
    total = sum(len(lines) for lines in files)
    covered = sum(sum(lines.values()) for lines in files)
    return f"{covered / total:6.1%} of {total:6} lines"


def missed_ranges(lines: Lines) -> str:
    runs = [list(run) for is_covered, run in groupby(sorted(lines), key=lines.get) if not is_covered]
    return " ".join(str(run[0]) if len(run) == 1 else f"{run[0]}-{run[-1]}" for run in runs)


def main(folder: Path) -> None:
    files = read_reports(folder)
    if not files:
        sys.exit(f"No line of the product was measured: read the logs in {folder}")
    for project, paths in groupby(sorted(files), key=lambda path: path.parts[0]):
        print(f"{summarize([files[path] for path in paths])}  {project}")
    print(f"{summarize(list(files.values()))}  in all")

    most_missed_first = sorted(files.items(), key=lambda file: (sum(file[1].values()) - len(file[1]), file[0]))
    rows = [f"{summarize([lines])}  src/{path}  {missed_ranges(lines)}\n" for path, lines in most_missed_first]
    listing = folder / "files.txt"
    listing.write_text("".join(rows), encoding="utf-8")
    print(f"{listing} lists the lines that no test has run.")


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit("Usage: eng/coverage-report.py FOLDER")
    main(Path(sys.argv[1]))
