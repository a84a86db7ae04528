"""The event that plays a table of steps."""
import time
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from random import Random
from typing import ClassVar, Self

from ..event import Change, Event, FalseWord, Family, Mismatch
from ..shell import Shell
from ..world import World
from . import previews
from .facts import Scene, pair
from .steps import Administrator, Step
from .ways import Way, fill

# Some tools end a state by writing its opposite. That would override what a later job sets on a group or a node.
_OPPOSITES = {"target-role": "Started", "is-managed": "true", "maintenance": "false", "standby": "off"}


@dataclass
class Job(Event):
    """The administrator takes the steps in turn. The repair takes `undo`, unless its facts hold already.

    A job with one step returns at once, and the round judges its effect and its preview. A job with several steps
    judges each before it takes the next.
    """

    family = Family.WORK
    interruptible = True
    steps: ClassVar[Sequence[Step]]
    undo: ClassVar[Step | None] = None
    claimed: ClassVar[tuple[str, ...]] = ()

    via: str
    node: str = ""
    other: str = ""
    resource: str = ""
    ways: tuple[str, ...] = ()      # The way of each step that has several. The default is the first one.
    signalled: int = 1              # The number of the step that gets the script's signal.

    values: dict[str, str] = field(init=False, default_factory=dict, compare=False)
    begin: float = field(init=False, default=0, compare=False)

    def __post_init__(self) -> None:
        self.values = {"via": self.via, "node": self.node, "other": self.other, "resource": self.resource}
        for step, name in zip(self.choices(), self.ways):
            if name not in step.ways:
                raise ValueError(f"the way '{name}' is none of: {', '.join(step.ways)}")

    @classmethod
    def subjects(cls, world: World) -> list[dict[str, str]]:
        """Returns the possible values of node, other and resource. Without any, the job does not fit the cluster."""
        return [{}]

    @classmethod
    def terminals(cls, world: World) -> list[str]:
        """Returns the nodes on which the administrator may work."""
        return world.healthy_nodes

    @classmethod
    def all_steps(cls) -> list[Step]:
        return [*cls.steps, cls.undo] if cls.undo else list(cls.steps)

    @classmethod
    def choices(cls) -> list[Step]:
        return [step for step in dict.fromkeys(cls.all_steps()) if len(step.ways) > 1]

    @classmethod
    def command_lines(cls) -> Iterator[str]:
        return (line for step in cls.all_steps() for way in step.ways.values() for line in (way.line, way.preview))

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        subjects = cls.subjects(world)
        if not subjects or not cls.terminals(world):
            return None
        subject = chance.choice(subjects)
        return cls(chance.choice(cls.terminals(world)),
                   subject.get("node", ""), subject.get("other", ""), subject.get("resource", ""),
                   ways=tuple(chance.choice(list(step.ways)) for step in cls.choices()),
                   signalled=chance.randint(1, len(cls.steps)))

    def claims(self, world: World) -> set[str]:
        return {fill(claim, self.values) for claim in self.claimed} or {self.kind}

    def preview(self, world: World, shell: Shell) -> set[Change] | None:
        if len(self.steps) > 1:
            return None
        moves = Administrator(world, shell, self.values).preview(self.steps[0], self._way(self.steps[0]))
        return None if moves is None else previews.changes(moves, world)

    def play(self, world: World, shell: Shell) -> None:
        administrator = Administrator(world, shell, self.values)
        take = administrator.ask if len(self.steps) == 1 else administrator.complete
        self.begin = time.time()
        for number, step in enumerate(self.steps, start=1):
            take(step, self._way(step), may_be_interrupted=number == self.signalled)

    def check(self, world: World, undisturbed: bool) -> str:
        last = self.steps[-1]
        for node in world.healthy_nodes:
            if missing := Scene(world, node, self.values).missing(last.stored):
                return missing
        if undisturbed and len(self.steps) == 1:
            return Scene(world, self.via, self.values, self.begin).missing(last.effects)
        return ""

    def repair(self, world: World, shell: Shell) -> None:
        administrator = Administrator(world, shell, self.values)
        administrator.await_earlier_writes()
        undo = self.undo
        if undo and (not undo.stored or administrator.look(undo).missing(undo.stored)):
            try:
                administrator.ask(undo, self._way(undo))
            except Mismatch as mismatch:
                raise FalseWord(str(mismatch)) from None
        self.tidy_up(world, shell)
        administrator.await_rest(self.via)

    def tidy_up(self, world: World, shell: Shell) -> None:
        paths = [f"//{pair(name, value)}" for name, value in _OPPOSITES.items()]
        shell.run(self.via, delete_all(*paths))

    def _way(self, step: Step) -> Way:
        chosen = dict(zip(self.choices(), self.ways))
        return step.ways[chosen.get(step, next(iter(step.ways)))]


class Overwriting(Job):
    """As the first base class, this marks a job that writes an older configuration back."""

    def meets(self, world: World, later: Event) -> bool:
        # The agents of replicated services store their primary in the configuration, and the job would undo that.
        has_replicas = any(service.is_promotable for service in world.services.values())
        impact = later.impact(world)
        return super().meets(world, later) and not (has_replicas and (impact.interrupts or impact.fragile))


def delete_all(*paths: str) -> str:
    xpath = "|".join(paths)
    return f'cibadmin --delete-all --force --xpath "{xpath}"'
