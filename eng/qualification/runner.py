"""Builds the packages, and runs parts against them."""
import datetime
import json
import os
import platform
import re
import signal
import subprocess
import tempfile
import time
from collections import Counter
from contextlib import ExitStack, suppress
from pathlib import Path

from . import Refusal
from .checkout import Build, Checkout
from .parts import Part, has_room
from .results import Result, Results, Step
from .signals import stop_deferred

POLL_SECONDS = 0.1
CLEANUP_SECONDS = 120

# Many variables select other programs, fewer cases or fixed seeds, so a part inherits only those of the machine.
INHERITED = re.compile(
    r"PATH|HOME|USER|LANG|TMPDIR|MAINSTAY_SHARED|VMLAB_CACHE|NODE_EXTRA_CA_CERTS"
    r"|(DOTNET|MSBUILD|NUGET|MAMBA|CONDA|SSL).*|.*_(PROXY|CA_BUNDLE)", re.IGNORECASE)


class Process:
    """A script in a process group of its own, so that it can be ended with its children."""

    def __init__(self, command: list[str], log: Path, **variables: str) -> None:
        inherited = {name: value for name, value in os.environ.items() if INHERITED.fullmatch(name)}
        with log.open("w") as output:
            self.child = subprocess.Popen(
                ["bash", *command], env=inherited | variables, stdin=subprocess.DEVNULL, stdout=output,
                stderr=subprocess.STDOUT, start_new_session=True)

    def stop(self) -> None:
        for number in (signal.SIGTERM, signal.SIGKILL):
            with suppress(ProcessLookupError):
                os.killpg(self.child.pid, number)
            with suppress(subprocess.TimeoutExpired):
                self.child.wait(CLEANUP_SECONDS)


def build_packages(checkout: Checkout) -> Build:
    commit = checkout.commit()
    folder = checkout.package_folder(commit)
    log = checkout.work / "build.log"
    if not folder.exists():
        print(f"Building all packages. The log is {log}.", flush=True)
        script = checkout.root / "eng/qualification/build.sh"
        with ExitStack() as cleanup:
            with stop_deferred():
                process = Process([str(script), commit, str(folder)], log)
                cleanup.callback(process.stop)
            process.child.wait()
    if not folder.exists():
        raise Refusal(f"the build of the packages has failed: read {log}")
    checkout.choose_packages(folder)
    build = checkout.find_build()
    if build is None:
        raise Refusal("the product's sources have changed during the build: start it again")
    return build


def describe_hardware() -> str:
    model = re.search(r"model name\s*: (.*)", Path("/proc/cpuinfo").read_text())
    memory = os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE") / 2**30
    system = platform.freedesktop_os_release()["PRETTY_NAME"]
    processor = model[1] if model else platform.machine()
    return f"{len(os.sched_getaffinity(0))} processors ({processor}), {memory:.0f} GiB of memory, {system}"


class Job:
    """One run of one part."""

    def __init__(self, checkout: Checkout, build: Build, part: Part) -> None:
        self.part = part
        self.log = checkout.work / f"{part.name}.log"
        self._build = build
        self._version = checkout.version()
        self._tests_commit = checkout.commit()
        self._figures = Path(tempfile.mkdtemp(prefix=f"{part.name}.figures-", dir=checkout.work))
        self._began = time.monotonic()
        self.process = Process(
            [str(checkout.root / "eng/acceptance.sh"), part.name], self.log,
            MAINSTAY_PACKAGE=str(build.package), MAINSTAY_EVIDENCE=str(self._figures), PYTHONUNBUFFERED="1")

    def poll(self) -> Result | None:
        seconds = round(time.monotonic() - self._began)
        code = self.process.child.poll()
        if code is None:
            if seconds < self.part.limit_seconds:
                return None
            print(f"{self.part.name} has not ended in {seconds // 60} minutes, and is stopped.", flush=True)
            self.process.stop()
        blocks = {file.stem: file.read_text(encoding="utf-8").strip() for file in sorted(self._figures.glob("*.md"))}
        return Result(
            has_passed=code == 0, version=self._version, commit=self._build.commit,
            packages=self._build.checksum, tests_commit=self._tests_commit, date=str(datetime.date.today()),
            seconds=seconds, hardware=describe_hardware(), counts=self._read_counts(), blocks=blocks, failures=[],
            steps=self._read_steps())

    def _read_steps(self) -> list[Step]:
        path = self._figures / "steps.json"
        steps: list[Step] = json.loads(path.read_text(encoding="utf-8")) if path.exists() else []
        return steps

    def _read_counts(self) -> dict[str, int]:
        path = self._figures / "counts.jsonl"
        counts: Counter[str] = Counter()
        for line in path.read_text(encoding="utf-8").splitlines() if path.exists() else []:
            entry = json.loads(line)
            counts[entry["label"]] += entry["number"]
        return dict(counts)


class Runner:
    """Starts parts in their order. An interrupted part leaves no result, so the next run starts it again."""

    def __init__(self, checkout: Checkout, build: Build, results: Results, failures: dict[str, list[str]]) -> None:
        """`failures` has the causes of the earlier failures, for each part that is repeated on the same product."""
        self._checkout = checkout
        self._build = build
        self._results = results
        self._failures = failures
        self._running: list[Job] = []

    def run(self, parts: list[Part], jobs: int, deadline: float) -> None:
        waiting = list(parts)
        try:
            while waiting or self._running:
                waiting = [part for part in waiting if time.monotonic() + 60 * part.minutes <= deadline]
                if not waiting or not has_room(waiting[0], [job.part for job in self._running], jobs):
                    self._collect()
                    continue
                part = waiting.pop(0)
                print(f"{part.name} starts, and should take {part.minutes} min.", flush=True)
                # A stop between the start of a job and its entry in the list would leave the job running.
                with stop_deferred():
                    self._running.append(Job(self._checkout, self._build, part))
        finally:
            for job in self._running:
                print(f"{job.part.name} is being stopped.", flush=True)
                job.process.stop()

    def _require_same_product(self) -> None:
        """Some parts compile the checkout, so a change would give them a result for the wrong commit."""
        self._checkout.require_committed()
        if not self._checkout.has_product_of(self._build.commit):
            raise Refusal("the product's sources have changed during the run: start it again")

    def _collect(self) -> None:
        time.sleep(POLL_SECONDS)
        for job in list(self._running):
            result = job.poll()
            if result is None:
                continue
            self._require_same_product()
            result.failures = self._failures.get(job.part.name, [])
            self._results.write(job.part.name, result)
            self._running.remove(job)
            verdict = "passed" if result.has_passed else "FAILED"
            print(f"{job.part.name} has {verdict} after {result.seconds} s. The log is {job.log}.", flush=True)
