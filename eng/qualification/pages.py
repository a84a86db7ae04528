"""Fills the generated blocks of the manual from the results."""
import math
import re
from collections import Counter, defaultdict

from . import Refusal
from .checkout import BLOCK, Checkout
from .parts import Part
from .results import Result, Results, State

SUMMARY = "qualification"

# The rows of the summary, by the subjects of parts.txt.
SUBJECTS = {
    "faults": "Real clusters under faults",
    "work": "Setting up, routine work and tutorials",
    "databases": "[Replicated databases](internals/databases.md)",
    "kernels": "[Storage and watchdogs on real kernels](../lab/VM.md)",
    "takeover": "Moving a running Pacemaker cluster",
    "packages": "Packages, installation and upgrades",
    "conformance": "[Comparisons with Corosync and Pacemaker](internals/conformance.md)",
    "simulation": "[Simulated clusters](internals/reliability.md) and [rings](internals/reliability-ring.md)",
    "benchmarks": "[Benchmarks](internals/benchmarks.md)",
    "ci": "The test suites",
}


class Pages:
    def __init__(self, parts: list[Part], results: Results) -> None:
        self._parts = parts
        self._results = results
        self._valid = {part.name: result for part in parts if (result := results.valid(part.name))}

    def write(self, checkout: Checkout) -> None:
        texts = {page: page.read_text(encoding="utf-8") for page in checkout.pages()}
        filled = {page: self.fill(text) for page, text in texts.items()}
        for page, text in filled.items():
            if text != texts[page]:
                page.write_text(text, encoding="utf-8")

    def fill(self, text: str) -> str:
        def replace(block: re.Match[str]) -> str:
            mark = f"{block['part']}/{block['name']}"
            return f"<!-- {mark}:begin -->\n\n{self._content(block['part'], block['name'])}\n\n<!-- {mark}:end -->"

        return BLOCK.sub(replace, text)

    def _content(self, part: str, name: str) -> str:
        if part == SUMMARY:
            return "\n\n".join([self._verdict(), self._table(), *self._origins(), *self._repetitions()])
        if all(known.name != part for known in self._parts):
            raise Refusal(f"a page has the block {part}/{name}, but parts.txt has no such part: correct one of them")
        if self._results.state(part) is State.FAILED:
            return f"**The part `{part}` has failed on these sources.**"
        if part not in self._valid:
            return f"The part `{part}` has no result for these sources."
        if name not in self._valid[part].blocks:
            raise Refusal(f"a page has the block {part}/{name}, which that part has not published: correct one of them")
        return self._valid[part].blocks[name]

    def _verdict(self) -> str:
        sources = f"The sources with the digest `{self._results.sources[:12]}`"
        builds = {result.packages for result in self._valid.values() if result.sources == self._results.sources}
        if len(builds) > 1:
            sources += f", which were built {len(builds)} times,"
        verdict = f"{sources} are **not qualified**: {len(self._valid)} of {len(self._parts)} parts have passed."
        if len(self._valid) == len(self._parts):
            verdict = f"{sources} are **qualified**: all {len(self._parts)} parts have passed."
        kept = [name for name in self._valid if self._results.state(name) is State.KEPT]
        if not kept:
            return verdict
        return f"{verdict}\n**{len(kept)} of those parts ran on earlier sources.** The second table has the reasons."

    def _table(self) -> str:
        lines = ["| what | how much has passed | parts |", "|---|---|---|"]
        for subject, title in SUBJECTS.items():
            names = [part.name for part in self._parts if part.subject == subject]
            if names:
                # Each benchmark counts something else, and its own section states that.
                results = [self._valid[name] for name in names if name in self._valid]
                amounts = _amounts(results, shows_counts=subject != "benchmarks")
                lines.append(f"| {title} | {amounts} | {self._outcome(names)} |")
        return "\n".join(lines)

    def _outcome(self, names: list[str]) -> str:
        passed = [name for name in names if name in self._valid]
        failed = [name for name in names if self._results.state(name) is State.FAILED]
        rest = len(names) - len(passed) - len(failed)
        phrases = [f"{len(passed)} of {len(names)} passed"]
        if rest:
            phrases.append(f"{rest} not run")
        if failed:
            phrases.append(f"**failed:** {_listed(failed)}")
        return "; ".join(phrases)

    def _origins(self) -> list[str]:
        """Describes each build of the packages. The build of the present sources comes first."""
        builds = defaultdict(list)
        for result in self._valid.values():
            reason = result.kept_for.get(self._results.sources, "")
            builds[reason, result.commit, result.packages].append(result)
        rows = [
            f"| {commit[:8]} | `{packages[:12]}` | {len(results)} | {max(result.date for result in results)} "
            f"| {reason or 'These are the present sources.'} |"
            for (reason, commit, packages), results in sorted(builds.items(), key=lambda build: bool(build[0][0]))]
        if not rows:
            return []
        heading = "| packages of commit | SHA-256 of `SHA256SUMS` | parts | last run | why the results count |"
        machines = sorted({result.hardware for result in self._valid.values()})
        return ["\n".join([heading, "|---|---|---|---|---|", *rows]), f"The machine had {'; or '.join(machines)}."]

    def _repetitions(self) -> list[str]:
        repeated = [name for name, result in self._valid.items() if result.failures]
        if not repeated:
            return []
        return [
            f"These parts failed before they passed on the same sources: {_listed(repeated)}. "
            "[Their results](../evidence) name the causes. The list leaves out failures on earlier sources."]


def _amounts(results: list[Result], shows_counts: bool) -> str:
    if not results:
        return "nothing"
    counts: Counter[str] = Counter()
    for result in results:
        counts.update(result.counts)
    amounts = [f"{number:,} {label}" for label, number in counts.items()] if shows_counts else []
    minutes = math.ceil(sum(result.seconds for result in results) / 60)
    return "; ".join([*amounts, f"{minutes} min in all"])


def _listed(names: list[str]) -> str:
    return ", ".join(f"`{name}`" for name in names)
