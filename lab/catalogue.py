#!/usr/bin/env python3
"""Protects real Debian services, changes their configuration, and lets their clients check them after a power cut.

Each service is configured only on the first of two nodes, so the cluster must bring its files to the other.
Services whose ports collide get clusters of their own. lab/README.md describes the steps.
"""
import argparse
import time
from collections.abc import Sequence
from pathlib import Path

from labkit import Hardware, Lab, LabError, evidence, scenario
from services import CATALOGUE
from services.batch import Batch, split
from services.packages import PackageCache
from services.service import Service
from services.trial import Trial

FIRST_ADDRESS = 100


def read_options() -> argparse.Namespace:
    parser = scenario.make_parser(__doc__)
    scenario.add_package_argument(parser)
    names = [service.name for service in CATALOGUE]
    parser.add_argument("--only", nargs="+", choices=names, default=names, metavar="NAME",
                        help=f"play only these of {', '.join(names)}")
    parser.add_argument("--plain", action="store_true", help="prove the declarations on one host, without a cluster")
    parser.add_argument("--verbose", action="store_true", help="print the output of each step")
    parser.add_argument("--cache", type=Path, default=Path("/srv/lab-packages"), metavar="FOLDER",
                        help="the folder for Debian's packages, which the hosts must see (%(default)s)")
    return parser.parse_args()


def play(services: Sequence[Service], options: argparse.Namespace, keep: bool) -> tuple[list[Trial], list[str]]:
    """Returns the trials of one batch, and the warnings that belong to none of them."""
    lab = Lab()
    package = None if options.plain else scenario.find_package(options.package)
    trials = [Trial(service, lab, lab.address(FIRST_ADDRESS + CATALOGUE.index(service)), options.verbose)
              for service in services]
    try:
        with scenario.running(lab, Hardware(hosts=2 if options.plain else 3, enabled_units=True), keep):
            batch = Batch(lab, trials, PackageCache(options.cache))
            if package is not None:
                return trials, batch.play_cluster(package)
            batch.play_plain()
    except LabError as failure:
        for trial in trials:
            if not trial.has_ended:
                trial.end("the lab", str(failure))
    return trials, []


def main() -> int:
    options = read_options()
    began = time.monotonic()
    services = [service for service in CATALOGUE if service.name in options.only]
    PackageCache(options.cache).download(
        name for service in services for name in (*service.packages, *service.client_packages))

    trials: list[Trial] = []
    warnings: list[str] = []
    batches = split(services)
    for batch in batches:
        played, unexpected = play(batch, options, keep=options.keep and batch is batches[-1])
        print(*(trial.result() for trial in played), *(f"FAILED  the cluster: {text}" for text in unexpected),
              sep="\n", flush=True)
        trials += played
        warnings += unexpected

    failed = [trial.service.name for trial in trials if trial.failures]
    passed = len(trials) - len(failed)
    print(f"{passed} of {len(trials)} services have passed in {time.monotonic() - began:.0f} s.")
    if failed:
        print(f"To repeat the others, add: --only {' '.join(failed)}")
    if not options.plain:
        evidence.count(passed, "real services")
    return 1 if failed or warnings else 0


if __name__ == "__main__":
    scenario.run(main)
