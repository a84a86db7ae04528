"""The steps of a job, and how an administrator takes one."""
import json
import math
import re
import time
from collections import Counter
from collections.abc import Sequence

from labkit.checks import poll

from ..api import Api
from ..event import Mismatch
from ..findings import Rule
from ..shell import Interrupted, Refused, Shell
from ..world import World
from . import previews
from .calls import Call, Journal, parse_calls, print_calls
from .facts import Fact, Scene, Stored
from .ways import Way, Ways, fill, is_request, typed

EFFECT_SECONDS = 60
HARMED_EFFECT_SECONDS = 5
APPLY_RETRIES = 4
QUIET_SECONDS = 30
_CONFLICTS = ("review the change again", "has changed meanwhile")


class Step:
    """One change, the ways to ask for it, and its effect.

    then      What must be true afterwards.
    calls     All that the agents of the scratch resources must do, such as "stop a, start a other".
    on        The host that gets the command.
    captures  The named groups of this pattern turn the output into placeholders for later steps.
    refusal   The command must fail with these words.
    atomic    A signal leaves all of the change in the configuration, or nothing.
    seconds   The effect may take so long, instead of the usual time.
    """

    def __init__(self, *ways: Ways | str, then: Sequence[Fact] = (), calls: str = "", on: str = "{via}",
                 captures: str = "", refusal: str = "", atomic: bool = True, seconds: float = 0) -> None:
        self.ways = _by_name(ways)
        self.stored = [fact for fact in then if isinstance(fact, Stored)]
        self.effects = [fact for fact in then if not isinstance(fact, Stored)]
        self.calls = calls
        self.on = on
        self.captures = captures
        self.refusal = refusal
        self.atomic = atomic
        self.seconds = seconds


class Administrator:
    def __init__(self, world: World, shell: Shell, values: dict[str, str]) -> None:
        self._world = world
        self._shell = shell
        self._values = values
        self._values["device"] = world.layout.device
        self._journal = Journal(world)

    def preview(self, step: Step, way: Way) -> list[previews.Move] | None:
        if not way.preview or step.refusal:
            return None
        host = self._host(step)
        answer = self._send(host, Way("preview", way.preview))
        if "preview-inspection-outdated" in answer:
            # An administrator follows the preview's advice. Otherwise few previews could be judged.
            self._shell.run(host, "mainstay health >/dev/null || true")
            answer = self._send(host, Way("preview", way.preview))
        return previews.parse(answer)

    def ask(self, step: Step, way: Way, may_be_interrupted: bool = False) -> str:
        """Runs the command, and checks the configuration. Returns the output."""
        if step.refusal:
            output = self._expect_refusal(step, way)
        elif may_be_interrupted:
            output = self._send_with_signal(step, way)
        else:
            output = self._send_with_retries(step, way)
        if missing := self.look(step).missing(step.stored):
            raise self._mismatch(Rule.FALSE_WORD, way, missing)
        captured = re.search(step.captures, output)
        if captured is None:
            raise self._mismatch(Rule.FALSE_WORD, way, f"the output lacks {step.captures}: {output}")
        self._values.update(captured.groupdict())
        return output

    def complete(self, step: Step, way: Way, may_be_interrupted: bool = False) -> None:
        """Also waits for the cluster, and compares the calls of the agents with the table and with the preview."""
        expected = parse_calls(step.calls, self._values)
        moves = self.preview(step, way)
        begin = time.time()
        output = self.ask(step, way, may_be_interrupted)
        if way.waits and (late := expected - self._journal.unjudged()):
            raise self._mismatch(Rule.FALSE_WORD, way, f"it returned without {print_calls(late)}", may_come_later=True)

        def missing() -> str:
            if calls := expected - self._journal.unjudged():
                return f"nothing did {print_calls(calls)}"
            return self.look(step, begin, output).missing(step.effects)

        sent = time.monotonic()
        # A fault can harm the cluster during the wait, which shortens it.
        poll(lambda: not missing() or time.monotonic() > sent + self._effect_seconds(step), math.inf, pause=0.3)
        if absent := missing():
            raise self._mismatch(Rule.FALSE_WORD, way, absent, may_come_later=True)
        self.await_rest(self._host(step))
        self._judge_calls(way, expected, moves)

    def look(self, step: Step, since: float = 0, output: str = "") -> Scene:
        return Scene(self._world, self._host(step), self._values, since, output)

    def await_rest(self, host: str) -> None:
        """Waits until the cluster reports that it is idle. An action after that counts against the next step."""
        self._shell.run(host, "crm_resource --wait")

    def await_earlier_writes(self) -> None:
        """A command that was ended may have left its change on the way. Changes from one node keep their order."""
        self._shell.run(self._values["via"], "cibadmin --bump", limit=30)

    def _effect_seconds(self, step: Step) -> float:
        # The effect counts only on an undisturbed cluster, so a harmed one is not worth a long wait.
        return HARMED_EFFECT_SECONDS if self._world.harmed else step.seconds or EFFECT_SECONDS

    def _judge_calls(self, way: Way, expected: Counter[Call], moves: list[previews.Move] | None) -> None:
        happened = self._journal.take()
        if needless := happened - expected:
            raise self._mismatch(Rule.NEEDLESS_INTERRUPTION, way, f"the cluster also did {print_calls(needless)}")
        if moves is not None and (difference := previews.compare(moves, happened, self._world)):
            raise self._mismatch(Rule.FALSE_PREVIEW, way, difference)

    def _expect_refusal(self, step: Step, way: Way) -> str:
        try:
            self._send_with_retries(step, way)
        except Refused as refusal:
            if not re.search(step.refusal, str(refusal).partition(" ended with ")[2]):
                raise
            return str(refusal)
        raise self._mismatch(Rule.FALSE_WORD, way, "it reported success, although it had to fail")

    def _send_with_signal(self, step: Step, way: Way) -> str:
        before = self.look(step).missing(step.stored)
        try:
            return self._send_with_retries(step, way, may_be_interrupted=True)
        except Interrupted as interruption:
            self.await_earlier_writes()
            after = self.look(step).missing(step.stored)
            if step.atomic and after not in ("", before):
                raise Mismatch(Rule.FALSE_WORD, f"{interruption}, and left half a change: {after}") from None
            raise

    def _send_with_retries(self, step: Step, way: Way, may_be_interrupted: bool = False) -> str:
        """`apply` refuses if anybody has changed anything since its preview. The manual says to try again."""
        for _ in range(APPLY_RETRIES if "mainstay apply" in way.line else 0):
            try:
                return self._send(self._host(step), way, may_be_interrupted)
            except Refused as refusal:
                if not any(words in str(refusal) for words in _CONFLICTS):
                    raise
            # On a busy machine, the command can take longer than the writer's pause each time.
            self._world.quiet_until = time.time() + QUIET_SECONDS
        return self._send(self._host(step), way, may_be_interrupted)

    def _send(self, host: str, way: Way, may_be_interrupted: bool = False) -> str:
        line = fill(way.line, self._values)
        api = Api(self._shell, host)
        # A task outlives its caller, so a signal would not end the work of these two kinds.
        if way.tool == "client":
            return self._shell.run(host, api.environment() + line)
        if is_request(line):
            answer = api.send(line, fill(way.token, self._values))
            if way.tool == "task" and json.loads(answer)["state"] != "succeeded":
                raise Refused(f"on {host}, '{line}' has not finished: {answer}")
            return answer
        return self._shell.administer(host, line) if may_be_interrupted else self._shell.run(host, line)

    def _host(self, step: Step) -> str:
        return fill(step.on, self._values)

    def _mismatch(self, rule: Rule, way: Way, detail: str, may_come_later: bool = False) -> Mismatch:
        return Mismatch(rule, f"after '{fill(way.line, self._values)[:250]}', {detail}", may_come_later)


def _by_name(choices: Sequence[Ways | str]) -> dict[str, Way]:
    """A script names a way by its tool. Further ways with the same tool get a number, as in crm2."""
    counts: Counter[str] = Counter()
    named = {}
    for choice in choices:
        ways = typed(choice) if isinstance(choice, str) else choice
        for way in ways:
            counts[way.tool] += 1
            number = counts[way.tool]
            named[way.tool if number == 1 else f"{way.tool}{number}"] = way
    return named
