"""Gives situations to the shipped alert rules, inhibit rules and dashboard. Usage: metrics_rules.py FOLDER"""
import json
import socket
import subprocess
import sys
import tempfile
import time
import urllib.request
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

MINUTES = 40
NODES = ("n1", "n2", "n3")
Labels = dict[str, str]


@dataclass(frozen=True)
class Series:
    name: str
    labels: Labels
    values: str = f"1x{MINUTES}"    # One for each minute, in the notation of promtool.


@dataclass
class Situation:
    """It is judged in its last minute."""

    name: str
    series: list[Series]
    sent: list[Labels]
    inhibited: list[Labels] = field(default_factory=list)
    tiles: dict[str, list[tuple[str, float]]] = field(default_factory=dict)
    is_green: bool = False
    summaries: dict[str, str] = field(default_factory=dict)


def constant(value: float) -> str:
    return f"{value:g}x{MINUTES}"


def answers(metric: str, given: str, **labels: str) -> list[Series]:
    return [Series(metric, {"answer": each, **labels}, constant(each == given)) for each in ("yes", "no", "unknown")]


def view(node: str, runs: dict[str, str], survives: str, online: tuple[str, ...] = NODES) -> list[Series]:
    """What one node exports. The nodes that are not online are lost and not fenced."""
    whole = next(answer for answer in ("no", "unknown", "yes") if answer in runs.values())
    series = [Series("up", {}), Series("ha_cluster_corosync_quorate", {}, constant(len(online) > 1)),
              Series("ha_cluster_pacemaker_stonith_enabled", {}),
              *answers("mainstay_cluster_runs", whole), *answers("mainstay_cluster_survives", survives)]
    for service, answer in runs.items():
        series += answers("mainstay_service_runs", answer, service=service)
        series += answers("mainstay_service_survives", survives, service=service)
    for other in NODES:
        for status, holds in (("online", other in online), ("unclean", other not in online)):
            labels = {"node": other, "status": status, "type": "member"}
            series.append(Series("ha_cluster_pacemaker_nodes", labels, constant(holds)))
    return on(node, *series)


def on(node: str, *series: Series) -> list[Series]:
    return [Series(each.name, {**each.labels, "instance": node}, each.values) for each in series]


def off(*nodes: str) -> list[Series]:
    return [Series("up", {"instance": node}, constant(0)) for node in nodes]


def finding(code: str, **labels: str) -> Series:
    return Series("mainstay_health_finding", {"code": code, "severity": "critical", **labels})


def database(writable: bool, failover: bool) -> list[Series]:
    return [Series("mainstay_database_writable", {"database": "db"}, constant(writable)),
            Series("mainstay_database_failover_possible", {"database": "db"}, constant(failover))]


def root_cause(kind: str, cause: str) -> Series:
    return Series("mainstay_root_cause", {"kind": kind, "cause": cause, "consequence": "web waits."})


def blocker(service: str, kind: str) -> Series:
    return Series("mainstay_service_blocker", {"service": service, "kind": kind})


def critical(name: str, **labels: str) -> Labels:
    return {"alertname": f"Cluster{name}", "cluster": "c", "severity": "critical", **labels}


def warning(name: str, **labels: str) -> Labels:
    return {**critical(name, **labels), "severity": "warning"}


def situations() -> Iterator[Situation]:
    well = {"web": "yes", "db": "yes"}
    down = {"web": "no", "db": "no"}
    unknown = {"web": "unknown", "db": "unknown"}
    db = {"database": "db", "service": "db"}
    healthy = [each for node in NODES for each in (*view(node, well, "yes"), *on(node, *database(True, True)))]
    yield Situation("healthy", healthy, sent=[], is_green=True, tiles={
        "Is everything running?": [("{}", 2)], "Databases": [('{database="db"}', 3)], "Root cause": [],
        "Services known to run": [('{part="2",whole="2"}', 1)]})

    yield Situation(
        "two of three nodes are off",
        [*off("n1", "n2"), *view("n3", down, "no", online=("n3",)), *on(
            "n3", root_cause("quorum", "n3 has no quorum."), blocker("web", "quorum"), blocker("db", "quorum"),
            *database(False, False), finding("no-quorum"), finding("node-unclean", node="n1"),
            finding("node-unclean", node="n2"), finding("service-down", resource="web"),
            finding("storage-fails", node="n3"))],
        sent=[critical("Outage"), critical("HealthCritical", code="storage-fails", node="n3")],
        inhibited=[
            critical("WithoutQuorum", instance="n3"), critical("DatabaseDown", **db), warning("DatabaseDegraded", **db),
            critical("HealthCritical", code="no-quorum"),
            critical("HealthCritical", code="service-down", resource="web"),
            *(critical("ServiceDown", service=service, cause="cluster") for service in down),
            *(alert for node in ("n1", "n2") for alert in (
                warning("NodeNotScraped", instance=node), warning("NodeOffline", node=node),
                critical("NodeUnclean", node=node), critical("HealthCritical", code="node-unclean", node=node)))],
        tiles={"Is everything running?": [("{}", 1)], "Nodes online": [('{part="1",whole="3"}', 1 / 3)],
               "Services known to run": [('{part="0",whole="2"}', 0)], "Databases": [('{database="db"}', 1)],
               "Root cause": [('{cause="n3 has no quorum.",consequence="web waits."}', 1)]},
        summaries={"ClusterOutage": "n3 has no quorum. web waits."})

    yield Situation(
        "one service waits for a maintenance, and another has failed",
        [each for node in NODES for each in (*view(node, down, "no"), *on(
            node, root_cause("maintenance", "web is in maintenance."), blocker("web", "maintenance"),
            blocker("db", "failure")))],
        sent=[critical("Outage"), critical("ServiceDown", service="db", cause="service")],
        inhibited=[critical("ServiceDown", service="web", cause="cluster")])

    yield Situation(
        "a minority sees an emergency while all services run",
        [*view("n1", unknown, "unknown", online=("n1",)), *on("n1", root_cause("quorum", "n1 has no quorum.")),
         *view("n2", well, "yes"), *view("n3", well, "yes")],
        sent=[critical("WithoutQuorum", instance="n1"), critical("NodeUnclean", node="n2"),
              critical("NodeUnclean", node="n3")],
        is_green=True, tiles={"Is everything running?": [("{}", 2)]})

    yield Situation(
        "nothing is monitored",
        [each for node in NODES for each in (*view(node, unknown, "no"), *on(node, *database(True, True)))],
        sent=[alert for service in unknown for alert in (
            warning("ServiceUnknown", service=service, question="runs"), warning("ServiceAtRisk", service=service))],
        tiles={"Is everything running?": [("{}", 0)], "Databases": [('{database="db"}', 0)]})

    yield Situation(
        "no manager runs",
        on("n1", *answers("mainstay_cluster_runs", "unknown"), *answers("mainstay_cluster_survives", "unknown")),
        sent=[warning("ServiceUnknown", question="runs")])

    yield Situation(
        "all nodes are off", off(*NODES), sent=[critical("Unreachable")],
        inhibited=[warning("NodeNotScraped", instance=node) for node in NODES],
        tiles={"Is everything running?": [("{}", 0)], "Nodes with quorum": [('{part="0",whole="3"}', 0)]})

    yield Situation("there are no data", [], sent=[], tiles={"Is everything running?": [("{}", 0)]})

    for minute, is_recent in ((MINUTES - 5, True), (MINUTES - 20, False)):
        primary = {"resource": "db", "role": "promoted", "status": "active"}
        alerts = [warning("NodeFenced", node="n1"), warning("PrimaryChanged", resource="db", node="n2")]
        yield Situation(
            f"n1 was fenced in minute {minute}, and returned at once",
            [*healthy, *on(
                "n2", Series("mainstay_fencing_done_timestamp_seconds", {"node": "n1"}, f"_x{minute} {60 * minute}x30"),
                Series("ha_cluster_pacemaker_resources", {**primary, "node": "n1"}, f"1x{minute - 1} stale"),
                Series("ha_cluster_pacemaker_resources", {**primary, "node": "n2"}, f"_x{minute} 1x30"))],
            sent=alerts if is_recent else [], is_green=True)


def selector(name: str, labels: Labels) -> str:
    return name + "{" + ",".join(f'{key}="{value}"' for key, value in labels.items()) + "}"


def expect(query: str, samples: list[tuple[str, float]]) -> dict[str, Any]:
    return {"expr": query, "eval_time": f"{MINUTES}m",
            "exp_samples": [{"labels": labels, "value": value} for labels, value in samples]}


def green_parts(panel: dict[str, Any], query: str) -> Iterator[str]:
    """Returns a query for each range of values that the panel paints green."""
    steps = panel["fieldConfig"]["defaults"].get("thresholds", {}).get("steps", [])
    if steps and steps[0]["color"] == "green":
        sys.exit(f"the panel '{panel['title']}' is green without data")
    for step, following in zip(steps, [*steps[1:], {"value": "Inf"}]):
        if step["color"] == "green":
            yield f"count(({query}) >= {step['value']} < {following['value']})"


def test_of(situation: Situation, panels: list[dict[str, Any]]) -> dict[str, Any]:
    firing = [(selector("ALERTS", {**alert, "alertstate": "firing"}), 1.0)
              for alert in (*situation.sent, *situation.inhibited)]
    checks = [expect('ALERTS{alertstate="firing"}', firing)]
    queries = {panel["title"]: panel["targets"][0]["expr"].replace("$cluster", "c") for panel in reversed(panels)}
    checks += [expect(queries[title], samples) for title, samples in situation.tiles.items()]
    tiles = [panel for panel in panels if panel["type"] == "stat"]
    green = [part for tile in tiles for part in green_parts(tile, queries[tile["title"]])]
    checks.append(expect(f"sgn({' or '.join(green)})", [("{}", 1)] if situation.is_green else []))
    summaries = [{"alertname": name, "eval_time": f"{MINUTES}m", "exp_alerts": [
        {"exp_labels": {"cluster": "c", "severity": "critical"}, "exp_annotations": {"summary": summary}}]}
        for name, summary in situation.summaries.items()]
    series = [{"series": selector(each.name, {**each.labels, "cluster": "c"}), "values": each.values}
              for each in situation.series]
    return {"name": situation.name, "interval": "1m", "input_series": series, "promql_expr_test": checks,
            "alert_rule_test": summaries}


def check_prometheus(shipped: Path, scratch: Path) -> None:
    panels = json.loads((shipped / "dashboard.json").read_text())["panels"]
    tests = {"rule_files": [str(shipped / "rules.yml")], "tests": [test_of(each, panels) for each in situations()]}
    (scratch / "tests.yml").write_text(json.dumps(tests))
    subprocess.run(["promtool", "check", "rules", shipped / "rules.yml"], check=True)
    subprocess.run(["promtool", "test", "rules", scratch / "tests.yml"], check=True)


def call(url: str, body: object = None) -> Any:
    data = None if body is None else json.dumps(body).encode()
    request = urllib.request.Request(url, data, {"Content-Type": "application/json"})
    deadline = time.monotonic() + 30
    while True:
        try:
            with urllib.request.urlopen(request) as answer:
                return json.loads(answer.read() or "null")
        except OSError:
            if time.monotonic() > deadline:
                raise
            time.sleep(0.1)


def wrongly_sent(url: str) -> list[str]:
    """Each situation is a cluster of its own, so an alert must also leave those of other clusters alone."""
    alerts = call(f"{url}?inhibited=false")
    found = {json.dumps(alert["labels"], sort_keys=True) for alert in alerts}
    wanted = {json.dumps({**alert, "cluster": each.name}, sort_keys=True)
              for each in situations() for alert in each.sent}
    return [*(f"sent: {alert}" for alert in found - wanted), *(f"inhibited: {alert}" for alert in wanted - found)]


def check_alertmanager(shipped: Path, scratch: Path) -> None:
    with socket.create_server(("127.0.0.1", 0)) as probe:
        address = f"127.0.0.1:{probe.getsockname()[1]}"
    configuration = scratch / "alertmanager.yml"
    rules = (shipped / "inhibit-rules.yml").read_text()
    configuration.write_text(f"route: {{receiver: nobody}}\nreceivers: [{{name: nobody}}]\n{rules}")
    server = subprocess.Popen([
        "prometheus-alertmanager", f"--config.file={configuration}", f"--storage.path={scratch}", "--log.level=error",
        f"--web.listen-address={address}", "--cluster.listen-address="])
    try:
        url = f"http://{address}/api/v2/alerts"
        call(url, [{"labels": {**alert, "cluster": each.name}}
                   for each in situations() for alert in (*each.sent, *each.inhibited)])
        # Alertmanager learns of the inhibiting alerts in the background.
        deadline = time.monotonic() + 10
        while wrong := wrongly_sent(url):
            if time.monotonic() > deadline:
                sys.exit("\n".join(wrong))
            time.sleep(0.1)
    finally:
        server.terminate()
        server.wait()


def main() -> None:
    shipped = Path(sys.argv[1]).resolve()
    with tempfile.TemporaryDirectory() as scratch:
        check_prometheus(shipped, Path(scratch))
        check_alertmanager(shipped, Path(scratch))


if __name__ == "__main__":
    main()
