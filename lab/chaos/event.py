"""What faults and the work of administrators have in common, and the registry of their kinds."""
import importlib
import pkgutil
from dataclasses import dataclass
from enum import Enum, auto
from random import Random
from typing import ClassVar, Self

from labkit import LabError
from labkit.excuses import Excuse

from . import kinds
from .findings import Rule
from .shell import Shell
from .timeline import Role
from .world import World


class Family(Enum):
    FAULT = "faults"
    WORK = "work"           # An administrator changes the CIB, the hosts or the ring.
    RELOAD = "reloads"      # An administrator changes the ring's timeouts, or switches self-fencing.


class Company(Enum):
    """Which events may share the round of a kind. Unless that is ANY, the kind begins its round on a whole cluster."""

    ANY = "any"
    FAULTS = "faults"
    SERVICE_FAULTS = "faults of services"
    NONE = "nothing"


class Harm(Enum):
    """What an event does to its victims, as far as fencing is concerned."""

    NONE = auto()       # The victims stay healthy members.
    LEAVES = auto()     # The victims leave in order. Their votes are gone, but nobody has a reason to fence them.
    FAILS = auto()      # The victims may be fenced.
    CONTEST = auto()    # Two nodes lose each other, and one of them wins. The other one may be fenced.
    UNKNOWN = auto()    # The network is partly connected, so the ring may leave out any of the victims.


@dataclass(frozen=True)
class Licence:
    """Allows instances to end. A field that is None does not narrow it. Services that need them may follow."""

    resource: str | None = None     # The id of a primitive, group, clone or bundle.
    host: str | None = None
    role: Role | None = None
    stays_down: bool = False        # They need not run anywhere until the repair.


@dataclass(frozen=True)
class Impact:
    """What an event may do, from its begin until the cluster is whole again. Its licences can lapse earlier."""

    harm: Harm = Harm.NONE
    victims: tuple[str, ...] = ()           # Unless the harm is NONE, all instances on them may end.
    licences: tuple[Licence, ...] = ()
    unreachable: tuple[str, ...] = ()       # Clients may get no answer from these hosts, although their services stay.
    blocks_recovery: bool = False           # Until the repair, the cluster may be unable to start services elsewhere.
    blocks_changes: bool = False            # Until the repair, healthy nodes may refuse changes or let them wait.
    alarms: bool = False                    # Until the repair, `health` must not say that all is well.
    bad_disks: tuple[str, ...] = ()         # These nodes do not count for the majority that must store a change.
    fragile: tuple[str, ...] = ()           # These hosts may fail if another event hits them or stirs the ring.
    loser: str | None = None                # This node loses the contest, although it may have the lower id.
    hung_disks: tuple[str, ...] = ()        # Their ring daemons stand still when a rebooted node returns.
    restarted_rings: tuple[str, ...] = ()   # Their ring daemons return as after a reboot.
    taken_along: tuple[str, ...] = ()       # The winner of the contest may not reach these hosts, and fence them.
    further_licences: tuple[Licence, ...] = ()      # They apply only if another event may interrupt a service.
    late_licences: tuple[Licence, ...] = ()         # They apply from the repair on, unless a victim has been reset.
    unmanaged: tuple[str, ...] = ()         # Until the repair, the cluster need not recover or watch these services.
    holds_members: bool = False             # Until the repair, a member may neither fence nor connect a remote node.
    stalls_replication: bool = False        # Work on a service with a further licence may find its standby behind.
    excuse: Excuse | None = None            # The harm and the licences are not what a user may expect of the event.

    @property
    def interrupts(self) -> bool:
        return bool(self.licences) or self.harm is not Harm.NONE

    @property
    def disturbs_host(self) -> bool:
        return bool(self.unreachable or self.bad_disks or self.fragile) or self.harm is not Harm.NONE

    @property
    def disturbed(self) -> set[str]:
        """The hosts that the event itself hits. A fragile host is among them only if it is a victim."""
        return {*self.victims, *self.unreachable, *self.bad_disks} if self.disturbs_host else set()


class Verb(Enum):
    START = "start"
    STOP = "stop"
    PROMOTE = "promote"
    DEMOTE = "demote"


@dataclass(frozen=True)
class Change:
    """A part of a preview. A move or a restart is a stop and a start, and a promoted copy is demoted before a stop."""

    verb: Verb
    service: str
    host: str


class FalseWord(Exception):
    """A command has reported success, and what it promises for the moment of its return is not so."""


class Mismatch(LabError):
    """An event has seen a rule broken. If another event of the round explains that, this counts as a refusal."""

    def __init__(self, rule: Rule, detail: str, may_come_later: bool = False) -> None:
        super().__init__(detail)
        self.rule = rule
        self.may_come_later = may_come_later


_KINDS: dict[str, type["Event"]] = {}


@dataclass
class Event:
    """A fault, or a piece of an administrator's work.

    A kind is a dataclass that derives from this one and sets `kind`. Its fields are the arguments that a script shows.
    What it must remember between its methods goes into fields with init=False. The campaign calls the methods in the
    order in which they stand here.
    """

    kind: ClassVar[str]
    family: ClassVar[Family] = Family.FAULT
    weight: ClassVar[float] = 1                 # How often it is drawn, compared with the others of its family.
    company: ClassVar[Company] = Company.ANY
    reason: ClassVar[str] = ""                  # Why its company is not ANY.
    is_service_fault: ClassVar[bool] = False    # It ends an instance once, and leaves its host alone.
    may_overlap: ClassVar[bool] = True          # The next event may begin before its commands have ended.
    interruptible: ClassVar[bool] = False       # Its repair copes with a signal to the command of `Shell.administer`.
    valid_refusal: ClassVar[str] = ""           # A refusal that matches this pattern needs no other event as its cause.
    licence_lapses: ClassVar[bool] = True       # It has done its harm once the cluster has come to rest.
    repair_interrupts: ClassVar[bool] = False   # Its repair needs its licences too.
    minds_failures: ClassVar[bool] = False      # It rightly stops or goes another way if any service fails.
    needs_node_agents: ClassVar[bool] = False   # Its effect needs the node agents, their look-ups and their clocks.
    heals_itself: ClassVar[bool] = False        # The arbiter gives its vote again without a repair.
    pauses_writer: ClassVar[bool] = False       # The nemesis makes no changes of its own from here to the repair's end.

    def __init_subclass__(cls) -> None:
        if "kind" not in vars(cls):
            return
        if cls.kind in _KINDS:
            raise TypeError(f"two kinds of event are named {cls.kind}")
        if cls.company is not Company.ANY and not cls.reason:
            raise TypeError(f"{cls.kind} must say why it meets only {cls.company.value}")
        _KINDS[cls.kind] = cls

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        """Chooses arguments, or returns None if the kind does not fit the cluster now. It changes nothing."""
        raise NotImplementedError

    def claims(self, world: World) -> set[str]:
        """Names what no other event of the round may claim, because one would undo the effect of the other."""
        return set()

    def meets(self, world: World, later: "Event") -> bool:
        """Whether another event may follow in the same round."""
        if self.company is Company.SERVICE_FAULTS:
            return later.is_service_fault
        return self.company is Company.ANY or (self.company is Company.FAULTS and later.family is Family.FAULT)

    def impact(self, world: World) -> Impact:
        """Says what the event and its repair may do, as narrowly as is known without asking the cluster."""
        return Impact()

    def rests_writer(self, world: World) -> bool:
        return self.pauses_writer

    def precaution(self, world: World) -> Excuse | None:
        """Says whether the event was drawn so that it avoids a known harm."""
        return None

    def preview(self, world: World, shell: Shell) -> set[Change] | None:
        """Asks the cluster what the event would do. Returns None if the kind has no preview."""
        return None

    def play(self, world: World, shell: Shell) -> None:
        """Returns if the event has reported success, and raises Refused or FalseWord otherwise."""
        raise NotImplementedError

    def check(self, world: World, undisturbed: bool) -> str:
        """Returns what is missing of the effect of a successful play, or an empty text. It is asked repeatedly.

        The event is undisturbed if no other event of the round has any impact. Only then can it know where services
        must run.
        """
        return ""

    def repair(self, world: World, shell: Shell) -> None:
        """Ends whatever keeps the cluster from being whole, also after a play that was refused or interrupted.

        It is called again if it raises Refused.
        """


def all_kinds() -> dict[str, type[Event]]:
    for module in pkgutil.iter_modules(kinds.__path__):
        if not module.name.startswith("test_"):
            importlib.import_module(f"{kinds.__name__}.{module.name}")
    return dict(sorted(_KINDS.items()))
