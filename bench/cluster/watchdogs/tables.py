"""Formats the results of a run. A ratio is Mainstay's median divided by Pacemaker's."""
import statistics
from collections.abc import Mapping, Sequence

from figures import spread
from labkit.markdown import table

from .clusters import SHAPES, Mainstay, Pacemaker
from .runs import Case, Run

LOSSES = {"power": "It loses power.", "hang": "It is cut off while its manager hangs."}

Figures = Mapping[Case, Sequence[float]]


def describe(run: Run) -> list[str]:
    """Returns the paragraphs of the result."""
    paragraphs = [f"The figures are the medians and ranges of {run.repeat} measurements."]
    has_arbiter = any(SHAPES[case.shape].has_arbiter for case in run.cases)
    paragraphs += [stack.describe(has_arbiter) for stack in run.stacks.values()]
    if run.takeovers:
        paragraphs.append(_takeovers(run))
    if run.outages:
        paragraphs.append(_outages(run))
    if run.silences:
        paragraphs.append(_silences(run))
    return paragraphs


def _takeovers(run: Run) -> str:
    times = {case: [each.seconds for each in found] for case, found in run.takeovers.items()}
    overlaps = {case: [each.overlap_seconds for each in found] for case, found in run.takeovers.items()}
    rows = []
    for part, shape in dict.fromkeys((case.part, case.shape) for case in run.cases if case.part in LOSSES):
        overlap = _cell(run, overlaps, Case(part, shape, Pacemaker.name))
        rows.append([SHAPES[shape].title, LOSSES[part], *_compare(run, times, part, shape), overlap])
    return table(["cluster", "fault of the active node", f"{Pacemaker.title}: takeover, s",
                  f"{Mainstay.title}: takeover, s", "ratio (lower is better)", "Pacemaker: on two nodes, s"], rows)


def _outages(run: Run) -> str:
    longest = {case: found.longest for case, found in run.outages.items()}
    harmful = {case: [min(found.harmful)] for case, found in run.outages.items()}
    rows = []
    for shape in dict.fromkeys(case.shape for case in run.cases if case.part == "outage"):
        title = SHAPES[shape].title
        rows += [[title, "the longest that the busy node survives", *_compare(run, longest, "outage", shape)],
                 [title, "the shortest of those tried that reset any node", *_compare(run, harmful, "outage", shape)]]
    return table(["cluster", "outage of the whole network", f"{Pacemaker.title}, s", f"{Mainstay.title}, s",
                  "ratio (higher is better)"], rows)


def _silences(run: Run) -> str:
    rows = [[fault, spread(seconds, 1)] for fault, seconds in run.silences.items()]
    return table(["fault of one of three nodes", "longest silence of Mainstay's ring, s"], rows)


def _compare(run: Run, figures: Figures, part: str, shape: str) -> list[str]:
    theirs = Case(part, shape, Pacemaker.name)
    ours = Case(part, shape, Mainstay.name)
    return [_cell(run, figures, theirs), _cell(run, figures, ours), _ratio(figures.get(ours), figures.get(theirs))]


def _cell(run: Run, figures: Figures, case: Case) -> str:
    if case in figures:
        return spread(figures[case], 1)
    return "FAILED" if case in run.cases else ""


def _ratio(ours: Sequence[float] | None, theirs: Sequence[float] | None) -> str:
    if not ours or not theirs or statistics.median(theirs) == 0:
        return ""
    return f"{statistics.median(ours) / statistics.median(theirs):.2f}"
