"""Measures what requests and commands cost a lab cluster."""
import statistics
import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass

from labkit import Lab

IDLE_SAMPLE_SECONDS = 2


@dataclass(frozen=True)
class Cost:
    """The milliseconds of one request or command."""

    processor: float
    elapsed: float


class Meter:
    """Counts all processes of all hosts, and subtracts what the idle cluster uses in the same time."""

    def __init__(self, lab: Lab, repeat: int) -> None:
        self._lab = lab
        self._repeat = repeat
        self._counters = [lab.path_in(host, "/sys/fs/cgroup/cpu.stat") for host in lab.hosts]
        self._token = lab.run("n1", "mainstay api token create bench admin").strip()
        lab.run("n1", "mainstay metrics enable /var/tmp/metrics")
        self._scrape_token = lab.run("n1", "cat /var/tmp/metrics/token").strip()
        self._idle_share = 0.0
        idle = self.measure(lambda: time.sleep(IDLE_SAMPLE_SECONDS))
        self._idle_share = idle.processor / idle.elapsed

    def measure(self, work: Callable[[], object], count: int = 1, prepare: Callable[[], object] = tuple) -> Cost:
        """Returns the median cost of one of the `count` things that the work does."""
        samples = []
        for _ in range(self._repeat):
            prepare()
            before = self._processor_ms()
            begun = time.monotonic()
            work()
            elapsed = 1000 * (time.monotonic() - begun)
            samples.append(Cost(self._processor_ms() - before - self._idle_share * elapsed, elapsed))
        return Cost(statistics.median(sample.processor for sample in samples) / count,
                    statistics.median(sample.elapsed for sample in samples) / count)

    def send(self, paths: Sequence[str], body: str | None = None, keeps_connection: bool = False) -> None:
        """Sends requests to n1 from the switch, so that the client's own work is not counted."""
        is_scrape = paths[0] == "/metrics"
        root = f"https://{self._lab.address_of('n1')}:2224{'' if is_scrape else '/api/v1'}"
        headers = [f"Authorization: Bearer {self._scrape_token if is_scrape else self._token}",
                   f"Connection: {'keep-alive' if keeps_connection else 'close'}"]
        options = ["-sSk", "--fail", "--fail-early", "--no-sessionid", "--noproxy", "*", "-H", "@-"]
        if body is not None:
            options += ["--json", body]
        answer = self._lab.execute("sw", "curl", *options, *(root + path for path in paths), stdin="\n".join(headers))
        answer.require(f"the request for {paths[0]}")

    def requests(self, *paths: str, count: int = 10, body: str | None = None, keeps_connection: bool = False) -> Cost:
        self.send(paths, body)
        return self.measure(lambda: self.send(paths * count, body, keeps_connection), count)

    def first_request(self, path: str) -> Cost:
        """A new caller has no worker yet."""
        return self.measure(lambda: self.send([path]), prepare=self._change_caller)

    def command(self, line: str, count: int = 4) -> Cost:
        return self.measure(lambda: self._lab.run("n1", f"{line}\n" * count), count)

    def _change_caller(self) -> None:
        self._token = self._lab.run("n1", f"mainstay api token create bench-{time.time_ns()} admin").strip()

    def _processor_ms(self) -> float:
        return sum(int(counter.read_text().split()[1]) for counter in self._counters) / 1000
