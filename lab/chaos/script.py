"""The text form of a run: a cluster, and rounds of steps. lab/NEMESIS.md describes it."""
import re
import shlex
from collections.abc import Mapping
from dataclasses import dataclass, field

from .event import Event
from .layout import Layout
from .shell import Interruption
from .words import from_words, to_words

END_OF_ROUND = "repair"
FAILED = "FAILED"


@dataclass(frozen=True)
class Play:
    event: Event
    in_background: bool = False
    interruption: Interruption | None = None

    def __str__(self) -> str:
        line = shlex.join([self.event.kind, *to_words(self.event)])
        if self.interruption:
            line += f" !{self.interruption.signal}@{self.interruption.seconds:g}"
        return f"{line} &" if self.in_background else line


@dataclass(frozen=True)
class Sleep:
    seconds: float

    def __str__(self) -> str:
        return f"sleep {self.seconds:g}"


@dataclass(frozen=True)
class Rest:
    """Waits until the cluster has dealt with the events so far, and judges it while they are still in place."""

    def __str__(self) -> str:
        return "rest"


@dataclass(frozen=True)
class Survival:
    """Asks whether a service would survive the loss of its host. After a yes, that host is lost."""

    service: str        # The service that has the client.

    def __str__(self) -> str:
        return f"survival {self.service}"


Step = Play | Sleep | Rest | Survival


@dataclass
class Script:
    layout: Layout
    rounds: list[list[Step]] = field(default_factory=list)


def cluster_line(layout: Layout) -> str:
    return shlex.join(["cluster", *to_words(layout)])


def failed_rounds(text: str) -> str:
    """Shortens the script that a run has written, in which an empty line precedes each round."""
    cluster, *rounds = text.strip().split("\n\n")
    return "\n\n".join([cluster, *(each for each in rounds if f"\n# {FAILED}" in each)])


def parse(text: str, kinds: Mapping[str, type[Event]]) -> Script:
    """Raises ValueError with the number of the first wrong line."""
    layout = None
    rounds: list[list[Step]] = [[]]
    for number, line in enumerate(text.splitlines(), 1):
        try:
            words = shlex.split(line, comments=True)
            if not words:
                continue
            if layout is None:
                layout = _parse_cluster(words)
            elif words == [END_OF_ROUND]:
                rounds.append([])
            else:
                rounds[-1].append(_parse_step(words, kinds))
        except ValueError as error:
            raise ValueError(f"line {number}: {error}") from error
    if layout is None:
        raise ValueError("the script is empty; begin it with a line such as 'cluster nodes=n1,n2,n3'")
    return Script(layout, [steps for steps in rounds if steps])


def _parse_cluster(words: list[str]) -> Layout:
    if words[0] != "cluster":
        raise ValueError("a script must begin with a line such as 'cluster nodes=n1,n2,n3'")
    return from_words(Layout, words[1:])


def _parse_step(words: list[str], kinds: Mapping[str, type[Event]]) -> Step:
    name, *arguments = words
    if words == ["rest"]:
        return Rest()
    if name == "sleep":
        if not re.fullmatch(r"\d+(\.\d+)?", " ".join(arguments)):
            raise ValueError("sleep needs a number of seconds")
        return Sleep(float(arguments[0]))
    if name == "survival":
        if len(arguments) != 1:
            raise ValueError("survival needs the name of a service that has a client, such as web-server")
        return Survival(arguments[0])
    if name not in kinds:
        raise ValueError(f"'{name}' is no kind of event; 'nemesis.py --list' prints them")
    interruptions = [_parse_interruption(word) for word in arguments if word.startswith("!")]
    event = from_words(kinds[name], [word for word in arguments if word != "&" and not word.startswith("!")])
    if interruptions and not event.interruptible:
        raise ValueError(f"{name} cannot be interrupted")
    return Play(event, "&" in arguments, interruptions[0] if interruptions else None)


def _parse_interruption(word: str) -> Interruption:
    match = re.fullmatch(r"!(INT|TERM|HUP|KILL)@(\d+(\.\d+)?)", word)
    if match is None:
        raise ValueError(f"'{word}' is no interruption; write it like !INT@0.5, or with TERM, HUP or KILL")
    return Interruption(match[1], float(match[2]))
