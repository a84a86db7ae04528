"""Plays many clusters, each in a process and a lab of its own."""
import os
import shutil
import subprocess
import time
from collections import deque
from collections.abc import Callable, Sequence
from contextlib import suppress
from pathlib import Path

from labkit import Lab

from .counts import Counts
from .life import results_folder

POLL_SECONDS = 1

_VERDICTS = {0: "no violation", 1: "VIOLATIONS"}


class Fleet:
    def __init__(self, lab: Lab, command: Sequence[str]) -> None:
        """The command plays one cluster when it is given a seed."""
        self.counts = Counts()
        self.unfinished: list[int] = []
        self._lab = lab
        self._command = command
        self._folder = results_folder(lab)
        self._running: dict[int, subprocess.Popen[bytes]] = {}

    def run(self, seeds: Sequence[int], jobs: int, must_stop: Callable[[], bool]) -> None:
        shutil.rmtree(self._folder, ignore_errors=True)
        self._folder.mkdir(parents=True)
        waiting = deque(seeds)
        try:
            while waiting or self._running:
                if must_stop():
                    waiting.clear()
                if waiting and len(self._running) < jobs and not self._is_building():
                    self._start(waiting.popleft())
                time.sleep(POLL_SECONDS)
                for seed in [seed for seed, process in self._running.items() if process.poll() is not None]:
                    self._collect(seed)
                self._save_totals()
        finally:
            for process in self._running.values():
                process.terminate()
            for seed in list(self._running):
                self._collect(seed)
            self._save_totals()

    def _save_totals(self) -> None:
        """The file also counts the finished rounds of the clusters that still play."""
        totals = Counts()
        totals.numbers.update(self.counts.numbers)
        for seed in self._running:
            with suppress(FileNotFoundError):
                totals.add_file(results_folder(self._lab_of(seed)) / "counts.json")
        totals.save(self._folder / "counts.json")

    def _is_building(self) -> bool:
        """Several installations at once would starve the clusters that already run."""
        return any(not (results_folder(self._lab_of(seed)) / "script.txt").exists() for seed in self._running)

    def _lab_of(self, seed: int) -> Lab:
        return Lab(f"{self._lab.folder}-{seed}")

    def _start(self, seed: int) -> None:
        environment = {**os.environ, "LAB_DIR": str(self._lab_of(seed).folder)}
        with (self._folder / f"{seed}.log").open("w") as log:
            # In a session of its own, the process gets only one signal after Ctrl-C, and can remove its lab.
            self._running[seed] = subprocess.Popen(
                [*self._command, f"--seed={seed}"], env=environment, stdout=log, stderr=log, start_new_session=True)

    def _collect(self, seed: int) -> None:
        code = self._running.pop(seed).wait()
        lab = self._lab_of(seed)
        target = self._folder / str(seed)
        for source, destination in ((results_folder(lab), target), (Path(f"{lab.folder}-logs"), target / "logs")):
            if source.exists():
                shutil.move(source, destination)
        with suppress(OSError):
            lab.folder.rmdir()
        if (target / "counts.json").exists():
            self.counts.add_file(target / "counts.json")
        if code not in _VERDICTS:
            self.unfinished.append(seed)
        print(f"{time.strftime('%T')} seed {seed}: {_VERDICTS.get(code, 'NOT FINISHED')}; see {target}.log", flush=True)
