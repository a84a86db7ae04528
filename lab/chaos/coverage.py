"""Which of the commands and routes that change a cluster the nemesis plays, and why it leaves out the others."""
from collections.abc import Iterable, Mapping
from fnmatch import fnmatchcase

from .admin.job import Job
from .catalog import Catalog
from .event import all_kinds
from .hostwork import coverage as hostwork

_BOOTH = ("create", "delete", "destroy", "disable", "enable", "pull", "restart", "setup", "start", "stop", "sync",
          "ticket add", "ticket delete", "ticket grant", "ticket revoke")

# Each key is a list of names or shell patterns.
EXCUSES = {
    **hostwork.EXCUSES,
    ", ".join(f"mainstay booth {command}" for command in _BOOTH):
        "Booth needs a second cluster and an arbitrator. The nemesis plays the tickets without it.",
    "mainstay stonith update-scsi-devices":
        "Lab hosts have no SCSI disks.",
    "POST /openid, DELETE /openid, mainstay api openid forget":
        "The lab has no OpenID Connect provider.",
    "crm configure erase":
        "It deletes all services and the fencing, so no rule would be left to judge.",
    "crm configure schema":
        "A running cluster refuses any schema but the one that it has.",
    "POST /host-checks, POST /reports":
        "They only read.",
    "POST /tasks/*/answer":
        "The nemesis types the guided commands. The host script wizard-forms.long answers them in a browser.",
    "mainstay health accept, mainstay health unaccept":
        "They would hide the findings that the nemesis judges. The host script health.txt runs them.",
    "mainstay database create, mainstay database switchover, mainstay database rebuild, mainstay database reload, "
    "mainstay database restart, mainstay database rotate-password":
        "Only runs with --database play them.",
    "mainstay volume switchover, mainstay volume resize, mainstay volume verify, mainstay volume rebuild, "
    "mainstay volume inspect, mainstay volume promote, mainstay volume release, mainstay volume delete, "
    "mainstay volume create":
        "They need DRBD, which only the virtual machines of lab/vmlab have.",
    "mainstay database promote, mainstay database release":
        "They lose rows or end the service on purpose. lab/databases.py plays them.",
    "mainstay cluster add, mainstay cluster replace":
        "The nemesis plays their single steps. lab/guided.py plays and interrupts the commands.",
    "mainstay unprotect":
        "The nemesis keeps its services to the end. lab/guided.py plays and interrupts the command.",
    "mainstay sync":
        "The nemesis edits no file of a service. The host script sync.txt plays the command, with a node that is away.",
    "mainstay notify add, mainstay notify remove, mainstay notify test":
        "They change neither the CIB nor a service. The host script notifications.txt runs them under faults.",
    "mainstay agent-service":
        "Only a built-in agent starts it.",
    "mainstay demo, mainstay manual, fence_mainstay_process":
        "They serve the demo and developers, and do not touch an installed cluster.",
}


def played(catalog: Catalog) -> set[str]:
    """Reads the names from the very lines that the events send."""
    jobs = [kind for kind in all_kinds().values() if issubclass(kind, Job) and kind.weight > 0]
    lines = {*hostwork.command_lines(), *(line for job in jobs for line in job.command_lines())}
    return {name for line in lines for name in catalog.names_in(line)}


def patterns(excuses: Mapping[str, str]) -> list[str]:
    return [pattern for key in excuses for pattern in key.split(", ")]


def matches(pattern: str, names: Iterable[str]) -> set[str]:
    return {name for name in names if fnmatchcase(name, pattern)}


def neglected(catalog: Catalog) -> set[str]:
    unplayed = catalog.changing - played(catalog)
    return unplayed.difference(*(matches(pattern, unplayed) for pattern in patterns(EXCUSES)))
