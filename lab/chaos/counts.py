"""The counts of a run, in a form that can be added up."""
import json
from collections import Counter
from pathlib import Path

from labkit.excuses import Excuse

from .event import Family
from .findings import Rule

_REPORTED_GROUPS = (
    "faults", "work", "reloads", "interrupted", "refused", "judged", "growth", "resets", "excuses", "violations")
_EXCUSES = sorted(excuse.label for excuse in Excuse if excuse.value.campaign == "nemesis.py")


class Counts:
    """Numbers by name. A name such as "faults/cut" belongs to the group before the slash."""

    def __init__(self) -> None:
        self.numbers: Counter[str] = Counter({f"violations/{rule.value}": 0 for rule in Rule})

    def add(self, name: str, amount: int = 1) -> None:
        self.numbers[name] += amount

    def add_excuse(self, excuse: Excuse) -> None:
        self.add(f"excuses/{excuse.label}")

    def add_file(self, path: Path) -> None:
        self.numbers.update(json.loads(path.read_text()))

    def save(self, path: Path) -> None:
        draft = path.with_suffix(".new")
        draft.write_text(json.dumps(self.numbers, indent=1, sort_keys=True) + "\n")
        draft.replace(path)

    def group(self, name: str) -> dict[str, int]:
        prefix = name + "/"
        return {key[len(prefix):]: number for key, number in sorted(self.numbers.items()) if key.startswith(prefix)}

    def violations(self) -> int:
        return sum(self.group("violations").values())

    def events(self) -> int:
        """Counts the events that took place. A refused event did not."""
        groups = [*(family.value for family in Family), "interrupted"]
        return sum(sum(self.group(name).values()) for name in groups)

    def verdict_rows(self) -> list[tuple[str, str]]:
        rows = []
        for phase, reports in self.group("reports").items():
            judged = self.numbers[f"judged/verdicts {phase}"]
            shares = ", ".join(f"{question} {self._unknown_share(f'{question} {phase}')}"
                               for question in ("runs", "survives"))
            rows.append((f"verdicts {phase}", f"{judged} judged in {reports} reports; unknown: {shares}"))
        survivals = self.group("survivals")
        tested = sum(number for name, number in survivals.items() if name.startswith("tested"))
        details = ", ".join(f"{name} {number}" for name, number in survivals.items())
        return [*rows, ("tested survivals", f"{tested} ({details})" if details else "0")]

    def _unknown_share(self, name: str) -> str:
        answers = self.group(name)
        total = sum(answers.values())
        return f"{100 * answers.get('unknown', 0) / max(total, 1):.1f} % of {total}"

    def report(self) -> str:
        seconds = self.group("seconds")
        minutes = ", ".join(f"{layout} {number / 60:.1f}" for layout, number in seconds.items())
        lines = [
            f"packages: {', '.join(self.group('packages'))}",
            f"seeds: {', '.join(self.group('seeds'))}",
            f"clusters: {self.numbers['clusters']}",
            f"hours: {sum(seconds.values()) / 3600:.2f}",
            f"minutes: {sum(seconds.values()) / 60:.1f} ({minutes})",
            f"rounds: {self.numbers['rounds']}",
            f"rounds in which the machine stalled: {self.numbers['stalled rounds']}",
            f"events: {self.events()}",
            f"acknowledged changes: {self.numbers['changes']}",
        ]
        lines += [f"{name}: {result}" for name, result in self.verdict_rows()]
        for name in _REPORTED_GROUPS:
            group = self.group(name)
            kinds = ", ".join(f"{kind} {number}" for kind, number in group.items())
            if name == "excuses":
                lines.append(f"unused excuses: {', '.join(each for each in _EXCUSES if not group.get(each))}")
            lines.append(f"{name}: {sum(group.values())}" + (f" ({kinds})" if group else ""))
        return "\n".join(lines)
