"""The life of one cluster: it is drawn or read from a script, built, played with and removed."""
import hashlib
import itertools
import pickle
import shutil
import time
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from pathlib import Path
from random import Random

from labkit import Lab, expect, scenario

from . import building, layouts, observer, services
from .campaign import Campaign
from .counts import Counts
from .drawing import Menu, RoundDrawer
from .kinds.service_creation import CreateServices
from .layout import Layout, Wishes
from .script import Play, Rest, Script, Step
from .timeline import Recording
from .world import World

KEPT_WORLD = "world.pickle"


@dataclass(frozen=True)
class Plan:
    seed: int
    minutes: float
    settle_seconds: float
    menu: Menu
    script: Script | None
    stop_file: Path | None = None

    def must_stop(self) -> bool:
        return self.stop_file is not None and self.stop_file.exists()


def results_folder(lab: Lab) -> Path:
    return Path(f"{lab.folder}-nemesis")


def draw_layout(seed: int, wishes: Wishes) -> Layout:
    layout = layouts.draw(Random(f"{seed}/cluster"), wishes)
    names = ("app", wishes.database) if wishes.database else services.draw(layout, Random(f"{seed}/services"))
    return replace(layout, services=tuple("protected" if name == "app" and layout.guided else name for name in names))


def play_new(world: World, plan: Plan, keep: bool) -> Counts:
    shutil.rmtree(world.folder, ignore_errors=True)
    world.folder.mkdir(parents=True)
    with scenario.running(world.lab, building.hardware(world.layout), keep):
        building.build(world)
        services.create(world)
        opening = [*building.opening(world), *map(CreateServices, services.missing_sets(world))]
        return _play(world, plan, [[Play(event), Rest()] for event in opening])


def play_kept(lab: Lab, plan: Plan) -> Counts:
    folder = results_folder(lab)
    kept = folder / KEPT_WORLD
    expect(lab.is_up and kept.exists(), f"no run has left its lab up in {lab.folder}; play one with --keep first")
    world = World(lab=lab, **pickle.loads(kept.read_bytes()))
    earlier = folder / f"before-{time.strftime('%Y%m%d-%H%M%S')}"
    earlier.mkdir()
    for pattern in ("round*", "growth", "script.txt", "counts.json", "commands.log"):
        for result in list(folder.glob(pattern)):
            result.rename(earlier / result.name)
    return _play(world, plan, [])


def _play(world: World, plan: Plan, opening: list[list[Step]]) -> Counts:
    counts = Counts()
    counts.add(f"seeds/{'a script' if plan.script else plan.seed}")
    digest = hashlib.sha256(world.package.read_bytes()).hexdigest()
    counts.add(f"packages/{world.package.name} (SHA-256 {digest[:12]})")
    world.observer = observer.start(world)
    try:
        campaign = Campaign(world, counts, plan.seed, plan.settle_seconds)
        rounds: Iterable[Iterable[Step]] = plan.script.rounds if plan.script else _draw_rounds(world, plan, opening)
        campaign.run(itertools.takewhile(lambda _: not plan.must_stop(), rounds))
    finally:
        world.observer.stop()
        _keep_world(world)
    return counts


def _keep_world(world: World) -> None:
    fields = vars(replace(world, observer=Recording(), harmed=frozenset()))
    # The lab holds the caller's environment, which does not belong among the results.
    del fields["lab"]
    (world.folder / KEPT_WORLD).write_bytes(pickle.dumps(fields))


def _draw_rounds(world: World, plan: Plan, opening: list[list[Step]]) -> Iterator[Iterable[Step]]:
    deadline = time.monotonic() + 60 * plan.minutes
    yield from opening
    for number in itertools.count(1):
        if time.monotonic() >= deadline:
            return
        yield RoundDrawer(world, plan.menu, f"{plan.seed}/{number}").steps()
