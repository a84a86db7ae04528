"""Runs parts of tests/parts.txt. eng/test.sh calls this module when its argument is no suite."""
import argparse
import sys
from pathlib import Path

from . import SelectionError
from .parts import find_parts, in_batches, read_parts


def main() -> int:
    parser = argparse.ArgumentParser(prog="eng/test.sh", description=__doc__)
    parser.add_argument("parts", nargs="+", metavar="PART", help="a name or a pattern, such as 'lab-ring-*'")
    parser.add_argument("--no-build", action="store_true")
    options = parser.parse_args()
    root = Path(__file__).resolve().parents[2]
    try:
        parts = find_parts(read_parts(root), options.parts)
    except SelectionError as error:
        print(f"eng/test.sh: {error}", file=sys.stderr)
        return 64

    failed = [batch for batch in in_batches(parts) if not batch.run(root, builds=not options.no_build)]
    for batch in failed:
        print(f"A test has failed in: {' '.join(part.name for part in batch.parts)}", file=sys.stderr)
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
