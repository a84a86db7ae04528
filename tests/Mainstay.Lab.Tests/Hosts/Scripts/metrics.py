"""The checks of metrics.txt and known-faults-outage.txt, on a lab host."""
import json
import re
import sys
import urllib.parse
import urllib.request
from collections.abc import Callable
from pathlib import Path

SBD = """#!/bin/sh
[ "$2" = /dev/a ] && printf '%s\\n' 'Header version     : 2.1' 'Timeout (watchdog) : 5' 'Timeout (msgwait)  : 10'
"""
VOLUME = {"volume": 0, "disk-state": "UpToDate", "quorum": True, "read": 11, "written": 12, "al-writes": 13, "bm-writes": 14,
          "upper-pending": 15, "lower-pending": 16}
PEER = {"volume": 0, "peer-disk-state": "Inconsistent", "received": 21, "sent": 22, "pending": 23, "unacked": 24, "percent-in-sync": 99.5}
STATUS = [{"name": "r0", "role": "Primary", "devices": [VOLUME],
           "connections": [{"peer-node-id": 2, "peer-role": "Secondary", "peer_devices": [PEER]}]}]

# The exporter asks for the status, and Mainstay for the events. Both answers describe one state.
DRBD = f"""#!/bin/sh
[ "$1" = events2 ] || exec echo '{json.dumps(STATUS)}'
echo exists resource name:r0 role:Primary
echo exists connection name:r0 peer-node-id:2 connection:Connected role:Secondary
echo exists device name:r0 volume:0 disk:UpToDate size:1000 read:11 written:12 al-writes:13 bm-writes:14 \\
    upper-pending:15 lower-pending:16
echo exists peer-device name:r0 peer-node-id:2 volume:0 peer-disk:Inconsistent received:21 sent:22 out-of-sync:5 \\
    pending:23 unacked:24
echo exists -
"""


def values_of(query: str) -> list[float]:
    url = "http://127.0.0.1:9090/api/v1/query?" + urllib.parse.urlencode({"query": query})
    with urllib.request.urlopen(url) as answer:
        return [float(series["value"][1]) for series in json.load(answer)["data"]["result"]]


def holds(*queries: str) -> None:
    for query in queries:
        if not values_of(query):
            sys.exit("nothing for " + query)


def dashboard(file: str, cluster: str) -> None:
    """A panel that may be empty has a text for that case."""
    panels = json.loads(Path(file).read_text())["panels"]
    panels = [panel for panel in panels if "noValue" not in panel["fieldConfig"]["defaults"]]
    holds(*(target["expr"].replace("$cluster", cluster) for one in panels for target in one["targets"]))


def tiles(file: str, cluster: str) -> None:
    """Prints the figures at the top of the dashboard, each with the colour that its thresholds give it."""
    for panel in json.loads(Path(file).read_text())["panels"]:
        if panel["type"] != "stat":
            continue
        steps = panel["fieldConfig"]["defaults"]["thresholds"]["steps"]
        for value in values_of(panel["targets"][0]["expr"].replace("$cluster", cluster)):
            colours = [step["color"] for step in steps if step["value"] is None or step["value"] <= value]
            print(f"{panel['title']}: {value:g} {colours[-1]}")


def stand_ins() -> None:
    for name, text in {
        "/usr/sbin/sbd": SBD,
        "/sbin/drbdsetup": DRBD,
        "/etc/default/sbd": 'SBD_DEVICE="/dev/a;/dev/b"\n',
        "/var/run/drbd/splitbrain/drbd-split-brain-detected-r0-0": "",
    }.items():
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        Path(name).write_text(text)
        Path(name).chmod(0o755)


def samples(file: str) -> dict[str, float]:
    found = re.findall(r"^(ha_cluster_(?!scrape_duration).*) (\S+)$", Path(file).read_text(), re.MULTILINE)
    # The exporter has no such collectors, and finds no rings in what corosync-cfgtool 3.1 prints.
    return {name: float(value) for name, value in found if not re.search('collector="(manager|health)"|_rings{', name)}


def compare(theirs: str, ours: str) -> None:
    expected, got = samples(theirs), samples(ours)
    differing = [f"{name}: {expected.get(name)} {got.get(name)}" for name in sorted(expected | got) if expected.get(name) != got.get(name)]
    failed = [name for name, value in expected.items() if "scrape_success" in name and value != 1]
    if differing or failed or len(expected) < 100:
        sys.exit("\n".join([f"{len(expected)} samples", *failed, *differing]))


COMMANDS: dict[str, Callable[..., None]] = {
    "holds": holds, "dashboard": dashboard, "tiles": tiles, "stand-ins": stand_ins, "compare": compare}
COMMANDS[sys.argv[1]](*sys.argv[2:])
