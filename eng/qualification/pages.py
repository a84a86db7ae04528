"""Fills the generated blocks of the manual from the results."""
import math
import re
from collections import Counter, defaultdict

from . import Refusal
from .checkout import BLOCK, Checkout
from .parts import Kind, Part
from .results import Result, Results
from .standing import Standing, State

# The blocks of docs/evidence.md have this word where the others have the name of a part.
SUMMARY = "qualification"

# The rows of the summary, by the subjects of parts.txt.
SUBJECTS = {
    "suites": "The test suites",
    "packages": "Packages, installation and upgrades",
    "simulation": "[Simulated clusters](internals/reliability.md) and [rings](internals/reliability-ring.md)",
    "faults": "Real clusters under faults",
    "work": "Setting up, routine work and tutorials",
    "databases": "[Replicated databases](internals/databases.md)",
    "kernels": "[Storage and watchdogs on real kernels](../lab/VM.md)",
    "takeover": "Moving a running Pacemaker cluster",
    "conformance": "[Comparisons with Corosync and Pacemaker](internals/conformance.md)",
    "benchmarks": "[Benchmarks](internals/benchmarks.md)",
}


def describe_verdict(version: str, standings: dict[Part, Standing]) -> str:
    """Only this block depends on the present sources. The others show the last results, whether they count or not."""
    gates = [standing.state for part, standing in standings.items() if part.kind is Kind.GATE]
    if all(standing.state.counts for standing in standings.values()):
        verdict = f"**Version {version} is qualified.** All {len(gates)} gates have passed, and no survey is due."
        return "\n".join([verdict, *_tested_packages(standings)])

    sentences = [f"**Version {version} is not qualified for a release.**"]
    passed = gates.count(State.PASSED)
    if passed == len(gates):
        sentences.append("Its gates have passed, but some surveys have no result that counts.")
    elif passed or State.FAILED in gates:
        sentences.append(f"Of its {len(gates)} gates, {passed} have passed.")
    else:
        sentences.append("Its gates have not run on the present sources.")
    if failed := [part.name for part, standing in standings.items() if standing.state.has_failed]:
        sentences.append(f"These parts failed in their last run: {_listed(failed)}.")
    return " ".join(sentences)


def _tested_packages(standings: dict[Part, Standing]) -> list[str]:
    results = [standing.result for part, standing in standings.items() if part.runs_for_each_build]
    builds = sorted({(result.commit, result.packages) for result in results if result})
    return [
        f"The packages are of commit {commit[:8]}, and their file `SHA256SUMS` has the SHA-256 `{checksum}`."
        for commit, checksum in builds]


class Pages:
    def __init__(self, parts: list[Part], results: Results, verdict: str) -> None:
        self._parts = parts
        self._results = {part.name: result for part in parts if (result := results.read(part.name))}
        self._verdict = verdict

    def write(self, checkout: Checkout) -> None:
        texts = {page: page.read_text(encoding="utf-8") for page in checkout.pages()}
        filled = {page: self.fill(text) for page, text in texts.items()}
        for page, text in filled.items():
            if text != texts[page]:
                page.write_text(text, encoding="utf-8")

    def fill(self, text: str) -> str:
        def replace(block: re.Match[str]) -> str:
            part, name = block["part"], block["name"]
            content = self._summary(name) if part == SUMMARY else self._published(part, name)
            return f"<!-- {part}/{name}:begin -->\n\n{content}\n\n<!-- {part}/{name}:end -->"

        return BLOCK.sub(replace, text)

    def _published(self, part: str, name: str) -> str:
        if all(known.name != part for known in self._parts):
            raise Refusal(f"a page has the block {part}/{name}, but parts.txt has no such part: correct one of them")
        result = self._results.get(part)
        if result is None:
            return f"The part `{part}` has no result."
        origin = f"on {result.date} with version {result.version} (commit {result.commit[:8]})"
        if not result.has_passed:
            return f"**The part `{part}` failed {origin}.**"
        if name not in result.blocks:
            raise Refusal(f"a page has the block {part}/{name}, which that part has not published: correct one of them")
        return f"{result.blocks[name]}\n\nThis ran {origin}.\nThe machine had {result.hardware}."

    def _summary(self, name: str) -> str:
        match name:
            case "verdict":
                return self._verdict
            case "gates":
                return self._totals(Kind.GATE)
            case "surveys":
                return self._totals(Kind.SURVEY)
            case "each-survey":
                return self._each_survey()
        raise Refusal(f"a page has the unknown block {SUMMARY}/{name}: use verdict, gates, surveys or each-survey")

    def _totals(self, kind: Kind) -> str:
        parts = [part for part in self._parts if part.kind is kind]
        results = {part.name: self._results[part.name] for part in parts if part.name in self._results}
        lines = [f"| what | version | last run | {kind.plural} | how much has passed |", "|---|---|---|---|---|"]
        for subject in SUBJECTS:
            by_version = defaultdict(list)
            for part in parts:
                if part.subject == subject and part.name in results:
                    by_version[results[part.name].version].append(results[part.name])
            lines += [_row(subject, version, group) for version, group in sorted(by_version.items())]

        paragraphs = ["\n".join(lines)]
        if missing := [part.name for part in parts if part.name not in results]:
            paragraphs.append(f"These {kind.plural} have no result yet: {_listed(missing)}.")
        if repeated := [name for name, result in results.items() if result.has_passed and result.failures]:
            paragraphs.append(
                f"These {kind.plural} failed before they passed on the same sources: {_listed(repeated)}. "
                "[Their results](../evidence) name the causes.")
        if machines := sorted({result.hardware for result in results.values()}):
            paragraphs.append(f"The machine had {'; or '.join(machines)}.")
        return "\n\n".join(paragraphs)

    def _each_survey(self) -> str:
        lines = ["| survey | what runs | result | version | date |", "|---|---|---|---|---|"]
        surveys = [part for part in self._parts if part.kind is Kind.SURVEY]
        for part in sorted(surveys, key=lambda survey: survey.name):
            cells = ["none", "", ""]
            if result := self._results.get(part.name):
                cells = ["passed" if result.has_passed else "**failed**", result.version, result.date]
            lines.append(f"| `{part.name}` | {part.description} | {' | '.join(cells)} |")
        return "\n".join(lines)


def _row(subject: str, version: str, results: list[Result]) -> str:
    passed = [result for result in results if result.has_passed]
    outcome = f"{len(passed)} passed"
    if len(passed) < len(results):
        outcome += f", **{len(results) - len(passed)} failed**"

    # Each benchmark counts something else, and its own section states that.
    amounts = _amounts(passed, shows_counts=subject != "benchmarks")
    return f"| {SUBJECTS[subject]} | {version} | {max(result.date for result in results)} | {outcome} | {amounts} |"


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
