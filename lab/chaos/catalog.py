"""The product's commands and API routes, read from its generated baselines and reference."""
import functools
import re
import shlex
from collections.abc import Iterator
from dataclasses import dataclass

from labkit.hosts import ROOT

BASELINES = ROOT / "tests" / "Baselines"
REFERENCE = ROOT / "docs" / "reference" / "commands"

# The reference gives each command one sentence for its declared effect. These say that the cluster stays as it is.
HARMLESS_EFFECTS = (
    "The command changes nothing in the cluster.",
    "The command affects only this run of crm.",
    "The command changes your preferences.",
    "The command changes a shadow copy, not the cluster.",
)
SHELL_KEYWORDS = ("!", "{", "do", "then", "else", "if", "until", "while", "exec")


@dataclass(frozen=True)
class Catalog:
    """Names have the forms "mainstay node standby", "crm node online", "cibadmin" and "DELETE /tokens/{name}"."""

    spellings: dict[tuple[str, ...], str]
    routes: frozenset[str]
    harmless: frozenset[str]

    @property
    def changing(self) -> set[str]:
        """All that is not known to be harmless, so a command without a description counts too."""
        return {*self.spellings.values(), *self.routes} - self.harmless

    def names_in(self, script: str) -> set[str]:
        """Returns the commands that a shell script calls, or the route of a request such as "PUT /a/b BODY"."""
        if "dryRun=true" in script:
            return set()
        if request := re.match(r"(GET|PUT|POST|DELETE) /[^ ?]*", script):
            return {route for route in self.routes if re.fullmatch(re.sub(r"{\w+}", "[^/]+", route), request[0])}
        script = re.sub(r"^(.*?) <<'?END'?\n((?:.*\n)*?)END$", _inline_crm_input, script, flags=re.MULTILINE)
        return {name for words in _simple_commands(script) if (name := self._name_of(words))}

    def _name_of(self, words: list[str]) -> str | None:
        program = "mainstay" if words[0] == "pcs" else words[0]
        if "--dry-run" in words or "--help" in words or (program == "mainstay" and "-f" in words):
            return None
        path = (program, *(word for word in words[1:] if not word.startswith("-")))
        beginnings = (path[:length] for length in range(len(path), 0, -1))
        return next((self.spellings[start] for start in beginnings if start in self.spellings), None)


@functools.cache
def load() -> Catalog:
    return parse((BASELINES / "commands.txt").read_text(), (BASELINES / "openapi.txt").read_text())


def parse(commands: str, openapi: str) -> Catalog:
    spellings = dict(spelling for line in commands.splitlines() for spelling in _spellings(line))
    routes = {f"{method} {path}" for path, method in re.findall(r"^(/\S*) ([A-Z]+) ", openapi, re.MULTILINE)}
    crm_levels = {name.rpartition(" ")[0] for name in spellings.values() if name.startswith("crm ")}
    reads = {route for route in routes if route.startswith("GET ")}
    return Catalog(spellings, frozenset(routes), frozenset({*_described_as_harmless(), *crm_levels, *reads}))


def _spellings(line: str) -> Iterator[tuple[tuple[str, ...], str]]:
    written, *details = line.split(" | ")
    if "(" in written:
        return
    # `crm configure` contains these levels a second time.
    name = re.sub(r"^crm configure (?=(cib|cibstatus|history|ra)( |$))", "crm ", written)
    yield tuple(written.split()), name
    for alias, original in (detail.split(" for ") for detail in details if " for " in detail):
        yield tuple(alias if word == original else word for word in written.split()), name


def _described_as_harmless() -> Iterator[str]:
    for page in REFERENCE.glob("*.md"):
        if page.name.startswith("crm-"):
            heading, prefix = r"^\* `(crm(?: [a-z][a-z_-]*(?=[ `]))+)", ""
        else:
            heading, prefix = r"^## (.+)", "" if page.name.startswith("tools-") else "mainstay "
        parts = re.split(heading, page.read_text(), flags=re.MULTILINE)
        for name, text in zip(parts[1::2], parts[2::2]):
            if any(effect in " ".join(text.split()) for effect in HARMLESS_EFFECTS):
                yield prefix + name


def _inline_crm_input(document: re.Match[str]) -> str:
    """Writes each line of a here-document for crm as a command. Some, such as `up`, belong to no level."""
    command, lines = document[1], document[2].splitlines()
    if not command.startswith("crm"):
        return command
    return "\n".join(f"{level} {line}" for line in lines for level in (command, "crm"))


def _simple_commands(script: str) -> Iterator[list[str]]:
    lexer = shlex.shlex(script.replace("\\\n", " ").replace("\n", "\n;") + "\n;", posix=True, punctuation_chars=True)
    lexer.whitespace_split = True
    words: list[str] = []
    for word in lexer:
        if re.fullmatch(r"[;&|()]+", word):
            if words:
                yield words
            words = []
        elif words or not (word in SHELL_KEYWORDS or re.match(r"\w+=", word)):
            words.append(word)
