#!/usr/bin/env python3
"""Plays live scenarios on a cluster and compares what it did with what Pacemaker did. See README.md."""
import glob
import os
import shutil
import sys
import time
from pathlib import Path

sys.path.append(os.path.dirname(os.path.dirname(os.path.realpath(__file__))))
from labkit import Hardware, evidence               # noqa: E402
from labkit.logs import keep_logs                   # noqa: E402
from labkit.scenario import make_parser, run, running   # noqa: E402
from live.lab import HERE, LiveLab                  # noqa: E402
from live.outposts import DAEMONS, Outposts         # noqa: E402
from live.player import Failed, Player              # noqa: E402
from live.scenario import Scenario                  # noqa: E402


def play(lab, scenario, recording, clean):
    """-> (differences, is the cluster still clean, further notes)"""
    p = Player(lab, scenario, recording)
    if not recording and not p.expected and ".*" not in scenario.free:
        return ["nothing is recorded for this text of the scenario (--record)"], clean, []
    try:
        p.prepare(clean)
    except (Failed, RuntimeError) as e:
        return ["before the first step: %s" % e], False, []
    wrong = []
    try:
        p.play()
    except Failed as e:
        what = e.args[0] if isinstance(e.args[0], list) else [e.args[0]]
        wrong = ["at '%s' (%d): %s" % (p.line, len(p.points), w) for w in what]
    except RuntimeError as e:
        wrong = ["at '%s': %s" % (p.line, e)]
    always, own = p.judge()
    found = always + wrong + ([] if wrong else own)
    if recording and not found:
        scenario.save(p.points)
    if found:
        shutil.copy(lab.dir + "/log", "%s/%s.log" % (lab.dir, scenario.name))
    return found, p.leaves_clean() and not wrong, p.notes


def equip(lab, scenarios, daemon):
    """Gives the lab remote hosts and containers where scenarios want them -> {scenario: what this machine lacks for it}"""
    lacking = {s.name: "needs podman" for s in scenarios if s.bundles and not shutil.which("podman")}
    wanting = [s for s in scenarios if s.outposts and s.name not in lacking]
    try:
        lab.outposts = Outposts(lab, HERE, daemon, any(s.bundles for s in wanting)) if wanting else None
    except RuntimeError as e:
        lacking.update({s.name: str(e) for s in wanting})
    return lacking


def main():
    a = make_parser(__doc__)
    a.add_argument("--stack", choices=("corosync", "mainstay"), required=True)
    a.add_argument("--only", action="append", help="a scenario, or else the beginning of names; may be repeated")
    a.add_argument("--record", action="store_true", help="write down what this stack does; again: keep only what is the same")
    a.add_argument("--cases", default=HERE + "/scenarios", help="folder of scenarios")
    a.add_argument("--bin", help="Mainstay's artifacts/bin")
    a.add_argument("--remote", choices=DAEMONS, default="pacemaker", help="whose daemon and tools remote hosts and guests have")
    a.add_argument("--init", choices=("mini", "systemd"), default="mini", help="PID 1 of the hosts")
    a.add_argument("--skip", action="append", default=[], help="leave out names that begin so; may be repeated")
    a.add_argument("--verbose", action="store_true", help="all differences, not only the first")
    a = a.parse_args()
    if "mainstay" in (a.stack, a.remote) and not a.bin:
        sys.exit("mainstay needs --bin")
    scenarios = [Scenario(f, a.stack) for f in sorted(glob.glob(a.cases + "/*.txt"))]
    if a.only:
        beginnings = tuple(set(a.only) - {s.name for s in scenarios})
        scenarios = [s for s in scenarios if s.name in a.only or s.name.startswith(beginnings)]
    scenarios = [s for s in scenarios if not s.name.startswith(tuple(a.skip))]
    for s in [s for s in scenarios if "needs orderly-stop" in s.config and a.remote == "pacemaker"]:
        print("skip %-34s the daemon of 2.1.5 cannot stop in order: --remote pacemaker3 or mainstay" % s.name)
        scenarios.remove(s)
    for s in [s for s in scenarios if "needs own-daemon" in s.config and a.remote != "mainstay"]:
        print("skip %-34s needs --remote mainstay" % s.name)
        scenarios.remove(s)
    for s in [s for s in scenarios if "needs own-manager" in s.config and a.stack != "mainstay"]:
        print("skip %-34s needs --stack mainstay" % s.name)
        scenarios.remove(s)
    for s in [s for s in scenarios if "needs systemd" in s.config and a.init != "systemd"]:
        print("skip %-34s needs --init systemd" % s.name)
        scenarios.remove(s)
    if not scenarios:
        sys.exit("no scenarios")
    lab, clean, bad, begin = LiveLab(a.stack, a.bin), False, [], time.time()
    lacking = equip(lab, scenarios, a.remote)
    with running(lab, Hardware(5 if lab.outposts else 3, systemd=a.init == "systemd"), a.keep):
        lab.install()
        for s in scenarios:
            t = time.time()
            wrong, clean, notes = ([lacking[s.name]], clean, []) if s.name in lacking else play(lab, s, a.record, clean)
            print("%s %-34s %3.0f s%s" % ("FAIL" if wrong else "pass", s.name, time.time() - t, "  " + wrong[0] if wrong else ""))
            for line in (wrong[1:] if a.verbose else []) + (["note: " + n for n in notes] if wrong or a.verbose else []):
                print("       " + line)
            sys.stdout.flush()
            bad += [s.name] if wrong else []
            if wrong and s.name not in lacking:
                logs = Path(lab.dir, s.name + "-logs")
                shutil.rmtree(logs, ignore_errors=True)
                keep_logs(lab, logs)
    n = len(scenarios)
    print("%d of %d pass on %s, %.0f s, %.0f s each" % (n - len(bad), n, a.stack, time.time() - begin, (time.time() - begin) / n))
    evidence.count(n, "scenarios")
    sys.exit(1 if bad else 0)


if __name__ == "__main__":
    run(main)
