"""Two administrators edit the same resource at the same time, each through a node and a tool of their own."""
import json
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from random import Random
from typing import Self

from ..admin.facts import Scene, setting
from ..admin.job import delete_all
from ..admin.steps import Administrator, Step
from ..admin.subjects import primitives
from ..admin.ways import pcs
from ..api import Api
from ..event import Event, Family, Mismatch
from ..findings import Rule
from ..shell import COMMAND_SECONDS, Refused, Shell
from ..world import World

EDITS = 8
EDIT = Step(pcs("resource meta {resource} {name}=1"),
            "crm resource meta {resource} set {name} 1",
            "crm configure filter \"sed -z '/ race-0=/!q1; s/ race-0=/ {name}=1&/'\" {resource}",
            "crm_resource -r {resource} --meta -p {name} -v 1")
CONDITIONAL_PUT = "put"


@dataclass
class Race(Event):
    """A tool may refuse an edit because of the other one. But an edit that it has acknowledged must stay."""

    kind = "race"
    family = Family.WORK
    weight = 2

    resource: str
    nodes: tuple[str, ...]
    ways: tuple[str, ...]
    acknowledged: list[str] = field(init=False, default_factory=list)

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        if not primitives(world):
            return None
        return cls(chance.choice(primitives(world)), tuple(chance.choices(world.healthy_nodes, k=2)),
                   tuple(chance.choices([*EDIT.ways, CONDITIONAL_PUT], k=2)))

    def claims(self, world: World) -> set[str]:
        return {self.kind}

    def play(self, world: World, shell: Shell) -> None:
        # The filter of crm puts its attributes next to this one. It fails on a node that has missed it.
        shell.run(self.nodes[0], f"pcs resource meta {self.resource} race-0=1")
        with ThreadPoolExecutor() as pool:
            list(pool.map(lambda person: self._work(world, shell, person), range(len(self.nodes))))
        if not self.acknowledged:
            raise Refused("all edits of both administrators were refused")
        Administrator(world, shell, {"via": self.nodes[0]}).await_earlier_writes()
        if missing := self._missing(world, self.nodes[0]):
            raise Mismatch(Rule.LOST, missing)

    def check(self, world: World, undisturbed: bool) -> str:
        return "".join(self._missing(world, node) for node in world.healthy_nodes)

    def repair(self, world: World, shell: Shell) -> None:
        shell.run(self.nodes[0], delete_all("//nvpair[starts-with(@name, 'race-')]"))

    def _work(self, world: World, shell: Shell, person: int) -> None:
        node, way = self.nodes[person], self.ways[person]
        # A fault that harms no host can still let each request wait for its time limit.
        deadline = time.monotonic() + COMMAND_SECONDS
        for number in range(EDITS):
            name = f"race-{person}-{number}"
            try:
                if way == CONDITIONAL_PUT:
                    self._put(Api(shell, node), name)
                else:
                    values = {"via": node, "resource": self.resource, "name": name}
                    Administrator(world, shell, values).ask(EDIT, EDIT.ways[way])
                self.acknowledged.append(name)
            except Refused:
                if world.harmed or time.monotonic() > deadline:
                    return

    def _put(self, api: Api, name: str) -> None:
        path = f"/configuration/resources/{self.resource}"
        definition = json.loads(api.send(f"GET {path}"))
        definition["meta"] = {**(definition.get("meta") or {}), name: "1"}
        api.send(f"PUT {path} {json.dumps(definition)}", header=f'If-Match: "{definition["version"]}"')

    def _missing(self, world: World, node: str) -> str:
        # For the child of a clone, crm_resource edits the clone.
        top = world.services[self.resource].top
        return Scene(world, node, {}).missing(setting(top, name) for name in self.acknowledged)
