#!/usr/bin/env python3
"""Asks a real cluster for a prediction, applies the fault or the change, and compares. LAB_DIR names the lab."""
import json
import time
from collections import Counter
from fnmatch import fnmatchcase
from pathlib import Path

from labkit import LabError, evidence, excuses, markdown, scenario
from labkit.excuses import Excuse
from labkit.logs import keep_logs
from labkit.packaged import USE_API
from scenarios.predictions.blind_defects import BLIND_DEFECTS
from scenarios.predictions.cases import CASES, Case
from scenarios.predictions.cluster import Cluster, from_all_hosts, lab, services
from scenarios.predictions.defects import DEFECTS
from scenarios.predictions.readiness import HARDWARE, ReadinessCluster
from scenarios.predictions.services import SERVICES, Defect

# A service that has not returned by then counts as lost. The wait for a watchdog is the longest part.
RECOVERY_SECONDS = 45

# The share of the planted defects that the health check has to name.
FOUND_SHARE = 0.95


def play_loss(case: Case) -> str:
    answer = lab.try_run("n1", "mainstay check resilience --lose n2 --output-format json", 200)
    if not answer.output:
        raise LabError(f"the check gave no answer: {answer.errors}")
    is_called_safe = json.loads(answer.output)["scenarios"][0]["safe"]
    before = services()
    lab.power_off("n2")
    deadline = time.monotonic() + RECOVERY_SECONDS
    while (lost := before - services()) and time.monotonic() < deadline:
        time.sleep(1)
    summary = f"predicted {'safe' if is_called_safe else 'not safe'}, lost {sorted(lost)}"
    if is_called_safe == bool(lost) or bool(lost) != case.ends_badly:
        raise LabError(f"{summary}\n{answer.output}")
    return summary


def agent_calls(preview: str) -> list[str]:
    """Translates the actions of a preview into the lines that the agents would log."""
    calls = []
    for line in preview.splitlines():
        words = line.split()
        if len(words) < 3 or line.startswith(" ") or words[1] == "power":
            continue
        action, resource, origin = words[:3]
        if action in ("move", "restart", "recover"):
            calls += [f"stop {resource} {origin}", f"start {resource} {words[-1]}"]
        elif action in ("start", "stop", "promote", "demote"):
            calls.append(f"{action} {resource} {origin}")
    return calls


def comparable(calls: list[str]) -> list[str]:
    """The agents choose the node of a promotion, and the preview says so."""
    return sorted(call.rsplit(" ", 1)[0] if call.startswith("promote") else call for call in calls)


def play_change(case: Case) -> str:
    lab.run("n1", "mainstay health", check=False)
    predicted = comparable(agent_calls(lab.run("n1", f"{USE_API}mainstay api preview {case.command}")))
    from_all_hosts("rm -f /run/witness.log")
    task = lab.try_run("n1", f"{USE_API}mainstay api run {case.command}", 200)
    if task.succeeded == case.ends_badly or (case.ends_badly and "the change is stored" not in task.errors):
        raise LabError(f"the task has the wrong result:\n{task.output}{task.errors}")
    if case.ends_badly:
        return task.errors.strip()

    # Nothing waits here, because a task ends only after its actions.
    happened = comparable(from_all_hosts("cat /run/witness.log"))
    if not happened or predicted != happened:
        raise LabError(f"predicted {predicted}, happened {happened}")
    return f"all {len(happened)} actions as predicted"


def play(cluster: Cluster, case: Case) -> bool:
    try:
        cluster.reset(case.has_arbiter)
        lab.run("n1", f"{case.prepare}\npcs status wait 120")
        hosts, script = case.defect
        for host in hosts.split():
            lab.run(host, script)
        summary = play_change(case) if case.command else play_loss(case)
    except LabError as failure:
        logs = keep_logs(lab, Path(f"{lab.folder}-logs", case.name))
        print(f"FAILED {case.name}: {failure}\n{logs}", flush=True)
        return False
    print(f"passed {case.name}: {summary}", flush=True)
    return True


def play_defect(cluster: ReadinessCluster, defect: Defect) -> str:
    """Returns one word for the result. A case without a script shows that the sound service does fail over."""
    try:
        outcome = cluster.play(defect)
    except LabError as failure:
        logs = keep_logs(lab, Path(f"{lab.folder}-logs", defect.name))
        print(f"FAILED {defect.name}: {failure}\n{logs}", flush=True)
        return "FAILED"
    if not defect.plant:
        result = "FAILED" if outcome.has_harmed or outcome.warnings else "sound"
    elif not outcome.has_harmed:
        result = "HARMLESS"
    elif outcome.warnings:
        result = "warning"
    else:
        result = "notice" if outcome.notices else "MISSED"
    print(f"{result} {defect.name}", *outcome.warnings, *outcome.notices, *outcome.failures.splitlines(),
          sep="\n    ", flush=True)
    return result


def play_defects(package: Path, patterns: list[str], keep: bool) -> int:
    sets = {
        "controls": [Defect(f"{service.name}-sound", service, plant="") for service in SERVICES],
        "defects": DEFECTS,
        "blind defects": BLIND_DEFECTS,
    }
    results: dict[str, Counter[str]] = {}
    with scenario.running(lab, HARDWARE, keep=keep):
        cluster = ReadinessCluster(lab)
        cluster.set_up(package)
        for title, defects in sets.items():
            chosen = [defect for defect in defects if any(fnmatchcase(defect.name, pattern) for pattern in patterns)]
            results[title] = Counter(play_defect(cluster, defect) for defect in chosen)
    for title, counts in results.items():
        print(f"{title}: {dict(counts)}")
    total = sum(results.values(), Counter[str]())
    found = total["warning"] + total["notice"]
    evidence.count(found, "planted defects found")
    evidence.count(total["MISSED"], "not found")
    rows = [(title, counts["warning"], counts["notice"], counts["MISSED"])
            for title, counts in results.items() if title != "controls"]
    evidence.publish("results", markdown.table(["cases", "warning", "only a notice", "not reported"], rows),
                     f"{total['sound']} services without a defect failed over, and gave no warning.")
    excuses.report({Excuse.MISSED_DEFECT.label: total["MISSED"]})
    is_valid = total.total() > 0 and total["FAILED"] + total["HARMLESS"] == 0
    return 0 if is_valid and found >= FOUND_SHARE * (found + total["MISSED"]) else 1


def main() -> int:
    parser = scenario.make_parser(__doc__)
    scenario.add_package_argument(parser)
    parser.add_argument("--only", nargs="+", choices=[case.name for case in CASES], help="play only these cases")
    parser.add_argument("--defects", nargs="*", metavar="PATTERN",
                        help="plant defects in real services instead: all, or those whose names match")
    arguments = parser.parse_args()
    package = scenario.find_package(arguments.package)
    if arguments.defects is not None:
        return play_defects(package, arguments.defects or ["*"], arguments.keep)
    with scenario.running(lab, keep=arguments.keep):
        cluster = Cluster()
        cluster.set_up(package)
        results = [play(cluster, case) for case in CASES if not arguments.only or case.name in arguments.only]
    print(f"{results.count(True)} of {len(results)} cases passed")
    evidence.count(len(results), "predictions")
    return 0 if results and all(results) else 1


if __name__ == "__main__":
    scenario.run(main)
