"""The tables of the manual, and the list of differences that have no known reason."""
from collections import defaultdict

from catalog import SUBJECTS
from differences import Difference, Kind, significant_calls
from reasons import REASONS, reason_for
from recording import CLUSTER, Phase


def row(*cells: str) -> str:
    return "| " + " | ".join(cells) + " |\n"


def cell(differences: list[Difference], *kinds: Kind) -> str:
    reasons = [reason_for(difference) for difference in differences if difference.kind in kinds]
    if None in reasons:
        return "**differs**"
    numbers = [str(number) for number, reason in enumerate(REASONS, 1) if reason in reasons]
    return "same but for " + ", ".join(numbers) if numbers else "same"


def tables(mainstay: list[Phase], differences: list[Difference]) -> str:
    calls = significant_calls(mainstay)
    text = row("Agent", "Calls compared", "First change", "Calls", "Environment and input", "Outcome")
    text += "|---|---:|---|---|---|---|\n"
    for subject in SUBJECTS:
        own = [difference for difference in differences if difference.agent == subject.agent]
        count = sum(len(some) for place, some in calls.items() if place.agent == subject.agent)
        first_change = [call.action for place, some in calls.items() for call in some
                        if place.agent == subject.agent and place.phase == "reloadable"]
        reaction = next((action for action in first_change if action.startswith("reload")), "restart")
        text += row(f"`{subject.agent}`", str(count), reaction, cell(own, Kind.CALLS),
                    cell(own, Kind.ENVIRONMENT, Kind.PROCESS, Kind.INPUT), cell(own, Kind.OUTCOME))
    shared = [difference for difference in differences if difference.agent == CLUSTER]
    text += row("node attributes and power", "", "", "", "", cell(shared, Kind.OUTCOME))
    text += "\n" + row("Number", "Difference", "Reason") + "|---:|---|---|\n"
    for number, reason in enumerate(REASONS, 1):
        text += row(str(number), reason.what, reason.why)
    return text


def listing(unexplained: list[Difference]) -> str:
    """Prints equal differences once, with the first place where each was seen."""
    groups: dict[tuple[Kind, str, str, str], list[Difference]] = defaultdict(list)
    for difference in unexplained:
        groups[difference.kind, difference.name, difference.pacemaker, difference.mainstay].append(difference)
    text = ""
    for first, *others in groups.values():
        place = ", ".join(filter(None, [first.agent, first.phase, first.call]))
        more = f" and {len(others)} more" if others else ""
        text += f"{first.kind.value}: {first.name} ({place}{more})\n"
        text += f"    Pacemaker: {first.pacemaker!r}\n    Mainstay:  {first.mainstay!r}\n"
    return text + f"{len(unexplained)} unexplained differences"
