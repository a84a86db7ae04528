"""Compares what the product says about a service with its declaration."""
import json
import re
from collections.abc import Collection, Sequence
from dataclasses import dataclass

from .service import Service

LOCAL_DATA = "local-data"


@dataclass(frozen=True)
class Finding:
    code: str
    about: frozenset[str]
    text: str


def read_warnings(report: str) -> list[Finding]:
    """Returns the findings of `health` that are graver than a notice."""
    warnings = []
    for finding in json.loads(report)["findings"]:
        if finding["severity"] in ("warning", "critical", "unknown"):
            about = frozenset(finding[key] for key in ("resource", "subject") if finding.get(key))
            lines = [message["text"] for message in (finding["summary"], *finding.get("evidence", []))]
            text = f"{finding['severity']} {finding['code']}: " + "\n  ".join(lines)
            warnings.append(Finding(finding["code"], about, text))
    return warnings


def about(findings: Sequence[Finding], resources: Collection[str]) -> list[Finding]:
    return [finding for finding in findings if not finding.about.isdisjoint(resources)]


def unnamed_state(service: Service, plan: str) -> list[str]:
    """Returns the state folders that the plan lacks. A file in a folder does not name that folder."""
    paths = {path.rstrip("./") for path in re.findall(r"/[\w@./-]+", plan)}
    return [folder for folder in service.state if folder not in paths]


def objections(service: Service, findings: Sequence[Finding]) -> list[str]:
    """Returns what is wrong with the warnings about a healthy service."""
    def is_right(finding: Finding) -> bool:
        may_have_state = bool(service.state) or any(folder in finding.text for folder in service.doubtful_state)
        return finding.code == LOCAL_DATA and may_have_state

    wrong = [finding.text for finding in findings if not is_right(finding)]
    if service.state and all(finding.code != LOCAL_DATA for finding in findings):
        wrong.append(f"no finding {LOCAL_DATA}, although the service has state in {', '.join(service.state)}")
    return wrong
