"""The cases in which a judge of the lab sees what its rule forbids and lets it pass, and how campaigns report them.

A test keeps docs/internals/excuses.md equal to this list. The simulators have a list of their own.
"""
from collections.abc import Mapping
from dataclasses import dataclass
from enum import Enum

from . import evidence, markdown


@dataclass(frozen=True)
class KnownFault:
    """The harm is real, and docs/known-faults.md has a row of this name."""

    row: str


@dataclass(frozen=True)
class Entry:
    campaign: str               # The script whose judges use it.
    rule: str
    case: str
    basis: KnownFault | str     # A text is the reason. It also says if the excuse is wider than it should be.


_RESET_OR_END = "healthy-reset, needless-interruption, stuck"
_END = "needless-interruption, stuck"


class Excuse(Enum):
    NAMED_LICENCE = Entry(
        "nemesis.py", _END,
        "A service on a healthy host is interrupted or down, and an event of the round has named it or that host.",
        "The event kills, moves, disables or changes it. Too wide: the licence lasts until the end of the round.")
    UNREACHABLE_HOST = Entry(
        "nemesis.py", _END,
        "A client gets no answer from a host that is paused or cut off, while the service stays there.",
        "The cluster is meant to wait out such a pause.")
    NO_MAJORITY = Entry(
        "nemesis.py", _RESET_OR_END,
        "A healthy host is reset or a service is down, while the hosts that no event has hit hold no majority.",
        "Nodes without quorum must stop. Too wide: the events need not overlap in time.")
    STRANDED_REMOTE = Entry(
        "nemesis.py", _RESET_OR_END,
        "A remote node is reset or its services stop, while every member has failed, has left or is in standby.",
        "No member can run the connection.")
    LEAVING_BESIDE_FAULT = Entry(
        "nemesis.py", "healthy-reset",
        "A node that leaves in order is reset while another host is gone.",
        "It may lose quorum before it has stopped its resources. Too wide: nothing checks that it did.")
    RECOVERY_BLOCKED = Entry(
        "nemesis.py", "stuck",
        "A service is down before the repair, while fencing may be impossible.",
        "The cluster must not start a service before its last host is fenced.")
    EITHER_OF_TWO = Entry(
        "nemesis.py", _RESET_OR_END,
        "Two nodes lose each other, and one of them is reset or loses its services.",
        "One of them must be fenced. Too wide: the lower id should win, but either may.")
    DATABASE_WAITS = Entry(
        "nemesis.py", _END,
        "A replicated database is down after two events, or after a fault of two hosts or of one of two nodes.",
        "It waits rather than lose a write. Too wide: nothing checks that a complete copy is missing.")
    REPLICATION_DISTURBED = Entry(
        "nemesis.py", _END,
        "Redis is down after an event that may interrupt services, beside a fault of its link or of a node's disk.",
        "Redis replicates over the first link, and its agent must store a change to promote.")
    DEMOTED_AT_MANAGER_RESTART = Entry(
        "nemesis.py", _END,
        "A healthy primary is demoted because systemd has replaced the manager on its node.",
        KnownFault("primary-demoted-at-manager-restart"))
    HANG_MEETS_WATCHDOG = Entry(
        "nemesis.py", _RESET_OR_END,
        "A node with a watchdog is reset or loses its services because its manager hangs.",
        KnownFault("stalled-manager"))
    FRAGILE_HOST = Entry(
        "nemesis.py", _RESET_OR_END,
        "A host with a restarted manager, a failing disk or hanging look-ups goes down beside a second fault.",
        "A second fault can delay the manager or need the disk. Too wide: any fault of any host counts.")
    PARTIAL_CUT = Entry(
        "nemesis.py", _RESET_OR_END,
        "Any host is reset or any service is down, while the network is partly connected.",
        "The nemesis cannot know which nodes the ring leaves out. Too wide: it allows everything.")
    REFUSED_WORK = Entry(
        "nemesis.py", "stuck, false-preview",
        "The cluster refuses valid work beside another event, or work whose kind may always be refused.",
        "A refusal can be the safe answer. Too wide: nothing checks its reason.")
    MISMATCH_BESIDE_EVENT = Entry(
        "nemesis.py", "false-word, needless-interruption, false-preview",
        "A job sees a missing effect or a wrong call of an agent, beside another event that has an impact.",
        "The other event may be the cause. Too wide: nothing checks that it is.")
    PREVIEW_BESIDE_EVENT = Entry(
        "nemesis.py", "false-preview",
        "The changes of a round differ from a preview, beside another event that has an impact.",
        "The preview could not know of the later event.")
    MEASURED_FINDING = Entry(
        "nemesis.py", "false-word",
        "`health` warns of slow operations, long pauses or a recent crash of a database on a whole cluster.",
        "Such a finding can be true after faults or on a busy machine.")
    SPARED_MANAGER = Entry(
        "nemesis.py", "needless-interruption",
        "Precaution: in a cluster of two releases, a kill or a hang of a manager spares the earlier one.",
        "A restarted manager of 0.3.0 stops an `ocf:mainstay:Address` that its node holds.")
    BOOT_ORDER = Entry(
        "nemesis.py", "lost",
        "Precaution: of two nodes, the repair boots the one without power before it starts the other's daemons.",
        KnownFault("forked-configuration"))
    LONG_REMOTE_TIMEOUT = Entry(
        "nemesis.py", "healthy-reset",
        "Precaution: in each round with a remote node, its monitor has a timeout that outlasts every pause.",
        KnownFault("remote-connection-lost"))
    CLIENT_CUT_OFF = Entry(
        "harmless.py", "no interruption",
        "The client gets no answer for less than 3 s during an event that cuts its network.",
        "No client can reach a host without a network.")
    GIVEN_UP_ROWS = Entry(
        "databases.py", "no row is lost",
        "An acknowledged row is missing after a forced promotion or the restore of a backup.",
        "The administrator has given it up.")
    MISSED_DEFECT = Entry(
        "predictions.py", "defects are found",
        "`health` does not name a planted defect that makes a failover fail.",
        "No check can find every defect. The campaign fails if it misses more than one in twenty.")

    @property
    def label(self) -> str:
        """Its name in reports."""
        return self.name.lower().replace("_", "-")


def summary(counts: Mapping[str, int]) -> str:
    """The line that a campaign prints. The simulators print the same form."""
    used = ", ".join(f"{name} {number}" for name, number in sorted(counts.items()) if number)
    return f"excuses: {sum(counts.values())}" + (f" ({used})" if used else "")


def publish(counts: Mapping[str, int]) -> None:
    """Adds the counts of a campaign, by the names of the excuses, to its evidence."""
    evidence.count(sum(counts.values()), "excused cases")
    rows = [(f"`{name}`", number) for name, number in sorted(counts.items()) if number]
    evidence.publish("results", markdown.table(["excuse", "uses"], rows) if rows else "No excuse was used.")


def report(counts: Mapping[str, int]) -> None:
    print(summary(counts), flush=True)
    publish(counts)
