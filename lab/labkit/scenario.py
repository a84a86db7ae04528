"""What every scenario and benchmark needs: common arguments, a lab that is always removed, and an exit code."""
import argparse
import os
import shutil
import signal
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import NoReturn

from . import manual, packaged
from .checks import LabError, expect
from .hosts import ROOT, Hardware, Lab
from .logs import keep_logs


def make_parser(description: str | None, lab: str | None = None) -> argparse.ArgumentParser:
    """Returns a parser with --keep. If `lab` names a default folder, it also has --lab."""
    parser = argparse.ArgumentParser(description=description, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--keep", action="store_true", default=bool(os.environ.get("KEEP")),
                        help="leave the lab up at the end")
    if lab is not None:
        parser.add_argument("--lab", type=Lab, default=lab, metavar="FOLDER", help="the lab's folder (%(default)s)")
    return parser


def add_package_argument(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--package", type=existing_path, metavar="FILE",
                        help="the Debian package (MAINSTAY_PACKAGE, or else the one in artifacts/package)")


def add_programs_argument(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--bin", type=existing_path, default=manual.PROGRAMS, metavar="FOLDER",
                        help="Mainstay's programs (MAINSTAY_PROGRAMS, or else artifacts/bin)")


def existing_path(text: str) -> Path:
    if not os.path.exists(text):
        raise argparse.ArgumentTypeError(f"{text} does not exist")
    return Path(os.path.abspath(text))


def find_package(given: Path | None, built: Path = ROOT / "artifacts" / "package") -> Path:
    """Returns the given package, or that of MAINSTAY_PACKAGE, or the one that eng/package.sh has built."""
    if named := given or os.environ.get("MAINSTAY_PACKAGE"):
        expect(os.path.isfile(named), f"the package {named} is not a file; eng/package.sh builds one")
        return Path(named).resolve()
    found = list(built.glob("*.deb"))
    expect(bool(found), f"{built} has no Debian package; run eng/package.sh, or name one with --package")
    expect(len(found) == 1, f"{built} has several Debian packages; name one with --package")
    return found[0]


@contextmanager
def running(lab: Lab, hardware: Hardware = Hardware(), keep: bool = False) -> Iterator[Lab]:
    """Provides hosts for the length of a block. If the block fails, their logs stay in the folder LAB_DIR-logs."""
    expect(not lab.is_up, f"a lab is already up in {lab.folder}; run 'lab/lab down' or choose another LAB_DIR")
    try:
        lab.up(hardware)
        yield lab
    except Exception:
        if lab.is_up:
            folder = Path(f"{lab.folder}-logs")
            shutil.rmtree(folder, ignore_errors=True)
            print(keep_logs(lab, folder), file=sys.stderr, flush=True)
        raise
    finally:
        if not keep:
            lab.down()


@contextmanager
def default_cluster(description: str | None, hardware: Hardware = Hardware()) -> Iterator[Lab]:
    """Reads the common arguments, and provides the cluster that a user gets."""
    parser = make_parser(description)
    add_package_argument(parser)
    options = parser.parse_args()
    package = find_package(options.package)
    with running(Lab(), hardware, options.keep) as lab:
        packaged.start_default_cluster(lab, package)
        yield lab


def run(main: Callable[[], int | None]) -> NoReturn:
    """Runs a script and exits. SIGTERM acts like Ctrl-C, so that the lab is removed in that case too."""
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        sys.exit(main())
    except LabError as failure:
        sys.exit(f"FAILED: {failure}")
    except KeyboardInterrupt:
        sys.exit(130)
