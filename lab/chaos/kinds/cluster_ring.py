"""Changes of the ring's links, keys and timeouts. None of them may interrupt a service."""
from dataclasses import dataclass, field, replace
from random import Random
from typing import Self

from ..event import Company, Family
from ..hostwork import commands, effects, facts, steps
from ..hostwork.terminal import Terminal
from ..hostwork.work import RingChange, level_files
from ..layout import Origin
from ..world import World


def _add_second_link(world: World, terminal: Terminal) -> None:
    terminal.run(commands.ADD_LINK, addresses=" ".join(f"{node}={node}-link1" for node in world.layout.nodes))


@dataclass
class LinkChange(RingChange):
    """What a fault of one network may do depends on the links. Those faults claim the ring, as this work does."""

    def has_second_link(self, world: World) -> bool:
        return bool(facts.settings(world.lab, self.via, "ring1_addr"))

    def missing(self, world: World) -> str:
        nodes, links = world.layout.nodes, world.layout.links
        return (effects.same_file(world, facts.CONF)
                or facts.lacking(nodes, f"{links} ports of the ring are open",
                                 lambda node: len(facts.ring_ports(world.lab, node)) == links)
                or facts.lacking(nodes, f"{links} links reach each peer",
                                 lambda node: facts.connected_links(world.lab, node) == links * (len(nodes) - 1)))


@dataclass
class AddLink(LinkChange):
    kind = "add-link"
    weight = 2
    command = commands.ADD_LINK

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        # The command checks the hosts, and refuses different releases.
        may_add = world.layout.links == 1 and world.layout.origin is not Origin.MIXED
        return cls.drawn(world, chance) if may_add else None

    def work(self, world: World, terminal: Terminal) -> None:
        _add_second_link(world, terminal)

    def is_written(self, world: World) -> bool:
        return self.has_second_link(world)

    def note(self, world: World, terminal: Terminal) -> None:
        world.layout = replace(world.layout, links=2)


@dataclass
class DeleteLink(LinkChange):
    kind = "delete-link"
    weight = 2
    command = commands.DELETE_LINK

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        return cls.drawn(world, chance) if world.layout.links == 2 else None

    def is_written(self, world: World) -> bool:
        return not self.has_second_link(world)

    def note(self, world: World, terminal: Terminal) -> None:
        world.layout = replace(world.layout, links=1)


@dataclass
class MoveLink(LinkChange):
    """For another port, the command removes the second link and adds it again."""

    kind = "move-link"
    command = commands.UPDATE_LINK
    port: int

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        # Like the command that adds a link, it refuses different releases.
        may_move = world.layout.links == 2 and world.layout.origin is not Origin.MIXED
        return cls.drawn(world, chance, chance.choice(facts.RING_PORTS[1:])) if may_move else None

    def work(self, world: World, terminal: Terminal) -> None:
        terminal.run(self.command, link=1, option=f"mcastport={self.port}")

    def go_on(self, world: World, terminal: Terminal) -> None:
        level_files(terminal)
        if not self.has_second_link(world):
            _add_second_link(world, terminal)
        self.work(world, terminal)

    def missing(self, world: World) -> str:
        return super().missing(world) or facts.lacking(
            world.layout.nodes, f"port {self.port} is open",
            lambda node: self.port in facts.ring_ports(world.lab, node))


@dataclass
class RotateKey(RingChange):
    kind = "rotate-key"
    command = commands.NEW_KEY
    _old: bytes = field(init=False, default=b"")

    def prepare(self, world: World, terminal: Terminal) -> None:
        self._old = facts.content(world.lab, self.via, facts.RING_KEY)

    def work(self, world: World, terminal: Terminal) -> None:
        terminal.run(self.command, options="")

    def missing(self, world: World) -> str:
        # A ring that went on with the old key would shut out the next node that boots.
        return effects.same_file(world, facts.RING_KEY) or facts.lacking(
            world.layout.nodes, "the key is new",
            lambda node: facts.content(world.lab, node, facts.RING_KEY) != self._old)


@dataclass
class ChangeCipher(RingChange):
    kind = "change-cipher"
    weight = 0.5
    command = commands.UPDATE_RING
    cipher: str
    digest: str

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        cipher = chance.choice(("aes128", "aes192", "aes256"))
        return cls.drawn(world, chance, cipher, chance.choice(("sha256", "sha384", "sha512")))

    def work(self, world: World, terminal: Terminal) -> None:
        terminal.run(self.command, settings=f"crypto cipher={self.cipher} hash={self.digest}")

    def missing(self, world: World) -> str:
        return (effects.in_use(world, "totem.crypto_cipher", self.cipher)
                or effects.in_use(world, "totem.crypto_hash", self.digest))


@dataclass
class ChangeWindow(RingChange):
    kind = "change-window"
    weight = 0.5
    command = commands.SET_TOTEM
    messages: int

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        return cls.drawn(world, chance, chance.randint(40, 100))

    def work(self, world: World, terminal: Terminal) -> None:
        terminal.run(self.command, name="window_size", value=self.messages)

    def missing(self, world: World) -> str:
        return effects.in_use(world, "runtime.config.totem.window_size", self.messages)


@dataclass
class EditFile(ChangeWindow):
    """The administrator edits the file on one node, copies it to the others, and reloads it."""

    kind = "edit-ring-file"
    command = commands.RELOAD

    def prepare(self, world: World, terminal: Terminal) -> None:
        terminal.run_script(f"sed -i -e /window_size/d -e '/^totem/a window_size: {self.messages}' {facts.CONF}")

    def work(self, world: World, terminal: Terminal) -> None:
        level_files(terminal)


@dataclass
class NewUuid(RingChange):
    kind = "new-uuid"
    weight = 0.2
    command = commands.NEW_UUID
    _old: list[str] = field(init=False, default_factory=list)

    def prepare(self, world: World, terminal: Terminal) -> None:
        self._old = facts.settings(world.lab, self.via, "cluster_uuid")

    def missing(self, world: World) -> str:
        return effects.same_file(world, facts.CONF) or facts.lacking(
            world.layout.nodes, "the UUID is new",
            lambda node: facts.settings(world.lab, node, "cluster_uuid") not in ([], self._old))


@dataclass
class ChangeTimeouts(RingChange):
    kind = "timeouts"
    family = Family.RELOAD
    weight = 2
    command = commands.UPDATE_RING
    token: int
    consensus: int | None = None

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        if world.has_failover_goal:
            return None
        token = chance.choice(world.tokens)
        consensus = steps.token_of_ring(token, len(world.layout.hosts)) * 3 // 2
        return cls.drawn(world, chance, token, chance.choice((None, consensus)))

    def prepare(self, world: World, terminal: Terminal) -> None:
        # Until the change is complete, a fault may meet the old or the new timeouts.
        token = steps.token_of_ring(self.token, len(world.layout.nodes))
        world.tolerated_pause = min(world.tolerated_pause, self.token / 1000)
        world.reform_seconds = max(world.reform_seconds, (token + (self.consensus or token * 1.2)) / 1000)

    def work(self, world: World, terminal: Terminal) -> None:
        terminal.run(self.command, settings=f"totem token={self.token} consensus={self.consensus or ''}")

    def missing(self, world: World) -> str:
        token = steps.token_of_ring(self.token, len(world.layout.nodes))
        return (effects.in_use(world, "runtime.config.totem.token", token)
                or effects.in_use(world, "runtime.config.totem.consensus", self.consensus or token * 12 // 10))

    def finish(self, world: World, terminal: Terminal) -> None:
        steps.note_timeouts(world)


@dataclass
class SetFailoverGoal(RingChange):
    """Without seconds, it removes the goal. The command refuses a goal that the hosts cannot meet."""

    kind = "failover-goal"
    family = Family.RELOAD
    weight = 0.5
    company = Company.SERVICE_FAULTS
    reason = "The judges learn the new timeouts of the ring only when the command has ended."
    valid_refusal = "these hosts cannot fail over in"
    command = commands.SET_GOAL
    seconds: int | None = None

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        if world.has_failover_goal:
            return cls.drawn(world, chance)
        if world.layout.remote and not world.layout.has_fence_device:
            # The command refuses, because a remote node does not report the timing of its watchdog.
            return None
        # These goals tolerate a pause of some seconds, which hosts on shared processors need.
        if not world.layout.has_fence_device:
            return cls.drawn(world, chance, 100 if len(world.layout.nodes) != 3 else 50)
        return cls.drawn(world, chance, chance.choice((12, 16)))

    def work(self, world: World, terminal: Terminal) -> None:
        terminal.run(self.command, goal=f"{self.seconds}s" if self.seconds else "default")

    def go_on(self, world: World, terminal: Terminal) -> None:
        level_files(terminal)
        terminal.run(self.command, goal="default")

    def note(self, world: World, terminal: Terminal) -> None:
        world.has_failover_goal = bool(facts.settings(world.lab, self.via, "failover_goal"))
        steps.note_timeouts(world)

    def missing(self, world: World) -> str:
        if world.has_failover_goal != bool(self.seconds):
            return "corosync.conf does not have the goal that was asked for"
        if self.seconds and world.tolerated_pause >= self.seconds:
            return f"the ring alone needs {world.tolerated_pause} s to notice a loss"
        token = steps.token_of_ring(round(world.tolerated_pause * 1000), len(world.layout.nodes))
        return effects.in_use(world, "runtime.config.totem.token", token) or effects.membership(world)
