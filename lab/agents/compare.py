#!/usr/bin/python3
"""Takes Debian's real agents through their life on Pacemaker and on Mainstay, and compares the two. See README.md."""
import os
import sys
import time
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
import equipment  # noqa: E402
import recording  # noqa: E402
import report  # noqa: E402
from catalog import SUBJECTS  # noqa: E402
from differences import compare, significant_calls  # noqa: E402
from labkit import Hardware, Lab, evidence, expect, scenario  # noqa: E402
from life import Life  # noqa: E402
from reasons import reason_for  # noqa: E402

STACKS = ["pacemaker", "mainstay"]


def record(stack: str, work: Path, programs: Path, keep: bool) -> None:
    """Runs one stack. Its recording is replaced only by that of a run that reaches its end."""
    lab = Lab(work / f"lab-{stack}", equipment.CLEAN_ENVIRONMENT)
    phases: list[recording.Phase] = []
    started = time.monotonic()
    unpacked = equipment.unpack_packages(work)
    lab.down()
    with scenario.running(lab, Hardware(systemd=False), keep):
        equipment.equip(lab, work, unpacked)
        equipment.start_stack(lab, stack, programs)
        for phase in Life(lab).phases():
            print(f"{stack}: {phase.name}: {len(phase.calls)} calls, {time.monotonic() - started:.0f} s", flush=True)
            phases.append(phase)
            recording.save(phases, work / f"{stack}.unfinished.json")
        os.replace(work / f"{stack}.unfinished.json", work / f"{stack}.json")


def main() -> int:
    parser = scenario.make_parser(__doc__)
    parser.add_argument("--work", type=Path, default=Path("/srv/lab-agents"),
                        help="folder for the labs, packages and recordings (default: %(default)s)")
    scenario.add_programs_argument(parser)
    parser.add_argument("--run", nargs="*", choices=STACKS, default=STACKS,
                        help="stacks to run (default: both); for the others, the last recording is used")
    options = parser.parse_args()

    work = options.work.resolve()
    work.mkdir(parents=True, exist_ok=True)
    for stack in options.run:
        record(stack, work, options.bin.resolve(), options.keep)
    for stack in STACKS:
        if not (work / f"{stack}.json").exists():
            sys.exit(f"{work} has no recording of {stack}: make one with --run {stack}")

    pacemaker, mainstay = (recording.load(work / f"{stack}.json") for stack in STACKS)
    differences = list(compare(pacemaker, mainstay))
    unexplained = [difference for difference in differences if reason_for(difference) is None]
    tables = report.tables(mainstay, differences)
    print(tables)
    print(report.listing(unexplained))
    called = {place.agent for place, calls in significant_calls(mainstay).items() if calls}
    uncalled = [subject.agent for subject in SUBJECTS if subject.agent not in called]
    expect(not uncalled, f"the recording in {work} has no call of {', '.join(uncalled)}")
    evidence.publish("results", tables)
    evidence.count(len(SUBJECTS), "agents")
    return 1 if unexplained else 0


if __name__ == "__main__":
    scenario.run(main)
