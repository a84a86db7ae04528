"""One service on its way through a run, and what has gone wrong with it."""
import shlex
import textwrap
from dataclasses import dataclass

from labkit import Lab, Result, poll

from .service import Service

FIRST = "n1"
STEP_SECONDS = 300
CLIENT_SECONDS = 20
SHOWN_LINES = 40


@dataclass(frozen=True)
class Failure:
    step: str
    output: str

    def __str__(self) -> str:
        end = "\n".join(self.output.strip().splitlines()[-SHOWN_LINES:])
        return f"  {self.step}:\n{textwrap.indent(end, '    ')}"


class Trial:
    """Keeps failures instead of raising them, so that the other services go on."""

    def __init__(self, service: Service, lab: Lab, address: str, is_verbose: bool = False) -> None:
        self.service = service
        self.address = address
        self.failures: list[Failure] = []
        self.has_ended = False
        self._lab = lab
        self._is_verbose = is_verbose

    @property
    def client_host(self) -> str:
        return self._lab.hosts[-1]

    def note(self, step: str, output: str) -> None:
        """Notes a failure after which the later steps still mean something."""
        self.failures.append(Failure(step, output))

    def end(self, step: str, output: str) -> None:
        self.note(step, output)
        self.has_ended = True

    def run(self, step: str, host: str, script: str) -> str:
        """Returns the output of a script. If that fails, the service takes no further step."""
        if self.has_ended or not script:
            return ""
        result = self._execute(host, script, STEP_SECONDS)
        if self._is_verbose:
            print(f"{self.service.name}: {step} on {host}\n{textwrap.indent(result.text, '    ')}", flush=True)
        if not result.succeeded:
            self.end(step, f"{result.text}\n(exit status {result.code} on {host})")
        return result.text

    def ask(self, step: str, is_changed: bool, limit: float) -> None:
        """Repeats the client until it sees the old or the new setting."""
        if self.has_ended:
            return
        wanted = self.service.after if is_changed else self.service.before
        answers: list[Result] = []

        def is_right() -> bool:
            answer = self._execute(self.client_host, self.service.client, CLIENT_SECONDS)
            answers.append(answer)

            # A client that printed the new setting from the start would prove nothing later.
            is_early = not is_changed and self.service.after in answer.output
            return answer.succeeded and wanted in answer.output and not is_early

        if not poll(is_right, limit, pause=1):
            self.end(step, f"{answers[-1].text}\n(exit status {answers[-1].code}; expected '{wanted}')")

    def result(self) -> str:
        if not self.failures:
            return f"ok      {self.service.name}"
        steps = "; ".join(failure.step for failure in self.failures)
        return "\n".join([f"FAILED  {self.service.name}: {steps}", *map(str, self.failures)])

    def _execute(self, host: str, script: str, limit: int) -> Result:
        variables = {"ADDRESS": self.address, "CLIENT": self._lab.address_of(self.client_host),
                     "HANDOUT": f"/var/tmp/{self.service.name}.handout"}
        settings = [f"{name}={value}" for name, value in variables.items()]
        return self._lab.execute(host, "env", *settings, "timeout", limit, "bash", "-ec", script, limit=limit + 10)

    def pass_handout(self) -> None:
        if handout := self.run("handout", FIRST, self.service.handout):
            self.run("handout", self.client_host, f"echo {shlex.quote(handout)} >$HANDOUT")
