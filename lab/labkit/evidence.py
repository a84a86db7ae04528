#!/usr/bin/env python3
"""Hands the figures of an acceptance part to eng/qualify.py, which puts them into the manual.

Without MAINSTAY_EVIDENCE, nothing is kept. A shell script calls this file as a program:
  evidence.py count NUMBER LABEL
  evidence.py publish NAME <MARKDOWN
"""
import json
import os
import sys
from pathlib import Path

VARIABLE = "MAINSTAY_EVIDENCE"
COUNTS_FILE = "counts.jsonl"


def publish(name: str, *paragraphs: str) -> None:
    """Keeps the text for the manual's block of this name. Further calls add to it."""
    _append(f"{name}.md", "".join(f"{paragraph.strip()}\n\n" for paragraph in paragraphs))


def count(number: int, label: str) -> None:
    """Notes how much was tested, such as 75 "rounds of faults". The numbers of one label are added up."""
    _append(COUNTS_FILE, json.dumps({"label": label, "number": number}) + "\n")


def _append(name: str, text: str) -> None:
    folder = os.environ.get(VARIABLE)
    if not folder:
        return
    with Path(folder, name).open("a", encoding="utf-8") as file:
        file.write(text)


def main() -> None:
    match sys.argv[1:]:
        case ["count", number, label]:
            count(int(number), label)
        case ["publish", name]:
            publish(name, sys.stdin.read())
        case _:
            sys.exit(__doc__)


if __name__ == "__main__":
    main()
