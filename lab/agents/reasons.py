"""The differences that are known, each with its reason. Any other difference fails the comparison."""
import re
from collections.abc import Callable
from dataclasses import dataclass

from differences import ABSENT, META, Difference, Kind

ANY = ".*"
NONE = re.escape(ABSENT)


@dataclass(frozen=True)
class Pattern:
    """Regular expressions that have to match the whole of the fields of a difference."""

    kind: Kind
    name: str
    pacemaker: str = ANY
    mainstay: str = ANY
    agent: str = ANY
    phase: str = ANY
    call: str = ANY
    # If this is given, the two values have to be equal after it was applied to them.
    reduce: Callable[[str], object] | None = None

    def matches(self, difference: Difference) -> bool:
        if self.reduce and self.reduce(difference.pacemaker) != self.reduce(difference.mainstay):
            return False
        fields = [(self.name, difference.name), (self.pacemaker, difference.pacemaker),
                  (self.mainstay, difference.mainstay), (self.agent, difference.agent),
                  (self.phase, difference.phase), (self.call, difference.call)]
        return self.kind is difference.kind and all(re.fullmatch(wanted, text, re.DOTALL) for wanted, text in fields)


@dataclass(frozen=True)
class Reason:
    what: str
    why: str
    patterns: list[Pattern]


def without_order_and_numbers(names: str) -> list[str]:
    return sorted(name.partition(":")[0] for name in names.split())


def without_repeated_announcements(calls: str) -> str:
    return re.sub(r"(notify pre-\w+=0)(, \1)+", r"\1", calls)


def without_notifications(calls: str) -> list[str]:
    return [call for call in calls.split(", ") if not call.startswith("notify")]


def without_restart(calls: str) -> list[str]:
    return [call for call in without_notifications(calls) if call not in ("stop=0", "start=0")]


def without_promotion(calls: str) -> list[str]:
    return [call for call in calls.split(", ") if "promote" not in call]


REASONS = [
    Reason("`OCF_RESKEY_crm_feature_set` is 3.20.5, not 3.16.1.",
           "Mainstay reports the feature set of Pacemaker 3.",
           [Pattern(Kind.ENVIRONMENT, "OCF_RESKEY_crm_feature_set", r"3\.16\.1", r"3\.20\.5")]),
    Reason("The node attribute `#feature-set` is missing.",
           "Pacemaker uses it to show nodes of different versions. Mainstay's managers exchange their versions "
           "directly.",
           [Pattern(Kind.OUTCOME, "attribute #feature-set on n.", mainstay=NONE)]),
    Reason("The variables that name Pacemaker's log file and syslog facility are not set.",
           "Without them an agent logs to standard error, and Mainstay writes that to the manager's log. "
           "An agent in Python then logs only warnings and errors. For syslog, set `HA_LOGFACILITY=daemon` in "
           "`/etc/default/mainstay-agents`.",
           [Pattern(Kind.ENVIRONMENT, "(HA|PCMK)_(logfile|logfacility)|HA_LOGFILE|HA_LOGFACILITY", mainstay=NONE)]),
    Reason("`HA_mcp`, `HA_quorum_type`, their `PCMK_` twins, `PCMK_debug`, `PCMK_watchdog` and `OCF_OUTPUT_FORMAT` "
           "are not set.",
           "They are settings of Pacemaker's own daemons.",
           [Pattern(Kind.ENVIRONMENT, "(HA|PCMK)_(mcp|quorum_type)|PCMK_(debug|watchdog)|OCF_OUTPUT_FORMAT",
                    mainstay=NONE)]),
    Reason("Mainstay sets `MAINSTAY_` variables, and the working directory is `/var/lib/mainstay/cores`.",
           "The variables lead the tools to the daemons, and tell the manager which action has started a process.",
           [Pattern(Kind.ENVIRONMENT, "MAINSTAY_(ACTION|MANAGER_SOCKET|RING_SOCKET)", pacemaker=NONE),
            Pattern(Kind.PROCESS, "directory", "/var/lib/pacemaker/cores", "/var/lib/mainstay/cores")]),
    Reason("`meta-data` runs as root and without `OCF_RESOURCE_INSTANCE`.",
           "Mainstay has one daemon where Pacemaker has several, and it asks for an agent, not for a resource.",
           [Pattern(Kind.PROCESS, "user", "hacluster", "root", call="meta-data=0"),
            Pattern(Kind.ENVIRONMENT, "PCMK_service", "pacemaker-controld", "pacemaker-execd", call="meta-data=0"),
            Pattern(Kind.ENVIRONMENT, "OCF_RESOURCE_INSTANCE", mainstay=NONE, call="meta-data=0")]),
    Reason("The copies of a clone have other numbers, and the lists in notifications have another order.",
           "The copies of an anonymous clone are numbered again in each plan, on both stacks.",
           [Pattern(Kind.ENVIRONMENT, META + "clone", "[01]", "[01]"),
            Pattern(Kind.ENVIRONMENT, META + "notify_.*_(uname|resource)", reduce=without_order_and_numbers)]),
    Reason("Pacemaker sends the same `pre` notification several times.",
           "Pacemaker repeats it after each aborted transition. Mainstay repeats it at most once.",
           [Pattern(Kind.CALLS, "n.", reduce=without_repeated_announcements)]),
    Reason("The same actions of a clone are spread over other plans, and so its notifications differ.",
           "Notifications describe the plan that runs, and on both stacks other events interrupt plans at "
           "arbitrary moments. The actions themselves still have to be the same on each node.",
           [Pattern(Kind.CALLS, "n.", phase="create|reloadable|fixed|fail|move", reduce=without_notifications),
            Pattern(Kind.ENVIRONMENT, META + "notify_(?!available|all).*_(uname|resource)",
                    phase="create|reloadable|fixed|fail|move")]),
    Reason("After a cleanup, Mainstay announces a start that does not follow.",
           "The plan contains the start until the probe has found the copy, and Mainstay does not hold the "
           "notification back.",
           [Pattern(Kind.CALLS, "n2", "", "notify pre-start=0(, notify pre-start=0)*", phase="clean up")]),
    Reason("The record of a stop has no digest for reloads.",
           "A stopped resource is never reloaded.",
           [Pattern(Kind.OUTCOME, "op-(force-restart|restart-digest) of last_0 on n1", mainstay=NONE, phase="move")]),
    Reason("A probe that finds nothing may lack the digest for reloads.",
           "Mainstay waits at most a second for an agent's first meta-data. The start records the digest.",
           [Pattern(Kind.OUTCOME, "op-(force-restart|restart-digest) of last_0 on n2", mainstay=NONE,
                    phase="create|monitor|reloadable|fixed|fail")]),
    Reason("The record of a failed action has other digests for reloads and secrets.",
           "Pacemaker leaves the reload digest out of a failed demote. Its digest of a device's failed start differs "
           "from that of a good start with the same parameters. Mainstay records both like any other result.",
           [Pattern(Kind.OUTCOME, "op-(force-restart|restart-digest) of last_failure_0 on n1", pacemaker=NONE),
            Pattern(Kind.OUTCOME, "op-secure-digest of last_failure_0 on n1", agent="stonith:.*")]),
    Reason("The digest of a value that contains `ü>` differs.",
           "Pacemaker 2.1.5 does not escape a special character that follows a non-ASCII one. Mainstay uses the rule "
           "of Pacemaker 3. Such a resource is restarted or reloaded once after a migration from 2.1.5.",
           [Pattern(Kind.OUTCOME, "op-digest of .*", "[0-9a-f]+", "[0-9a-f]+", agent="ocf:heartbeat:Dummy",
                    phase="(?!create|monitor).*")]),
    Reason("A failed fence device has the status \"error\" and an exit reason.",
           "Mainstay shows the agent's last message, so that the status says why the device has failed.",
           [Pattern(Kind.OUTCOME, "op-status of last_failure_0 on n1", "0", "4", agent="stonith:.*"),
            Pattern(Kind.OUTCOME, "exit-reason of last_failure_0 on n1", pacemaker=NONE, agent="stonith:.*")]),
    Reason("A failed action has an exit reason although its agent has set none.",
           "Mainstay shows the line of the agent's output or of the journal that names the failure.",
           [Pattern(Kind.OUTCOME, "exit-reason of .*", pacemaker=NONE)]),
    Reason("Pacemaker promotes a copy again after it has reloaded it.",
           "A reload is recorded as a start, so the copy counts as unpromoted until its next monitor. Mainstay plans "
           "only when that monitor has answered.",
           [Pattern(Kind.CALLS, "n.", agent="ocf:pacemaker:Stateful", phase="reloadable", reduce=without_promotion),
            Pattern(Kind.OUTCOME, "operation of last_0 on n1", "promote", "start", agent="ocf:pacemaker:Stateful",
                    phase="reloadable")]),
    Reason("A fence agent gets its target as `plug`, not as `port`.",
           "Pacemaker 3 does the same. The agents take both names.",
           [Pattern(Kind.INPUT, "plug", pacemaker=NONE), Pattern(Kind.INPUT, "port", mainstay=NONE)]),
    Reason("The first `list` has the parameters that the device was created with.",
           "Mainstay reads a device's targets when the device is registered. Pacemaker waits until it has to fence.",
           [Pattern(Kind.INPUT, "api_version|power_wait", mainstay=NONE, call="list=0")]),
    Reason("After a change of coordinator, the history of a migrated resource still has its first probe.",
           "Pacemaker rewrites the history then, with only the last action. The resource's state is the same.",
           [Pattern(Kind.OUTCOME, ".* of last_0 on n2", pacemaker=NONE, phase="lose a node|fence with .*",
                    agent="ocf:heartbeat:Dummy|ocf:pacemaker:(Dummy|attribute)")]),
    Reason("A resource that has migrated is stopped with its present parameters.",
           "Pacemaker stops it with those of its first probe on that node. Mainstay uses those that it runs with.",
           [Pattern(Kind.ENVIRONMENT, "OCF_RESKEY_(fake|state|active_value)", phase="delete", call="stop=0",
                    agent="ocf:heartbeat:Dummy|ocf:pacemaker:(Dummy|attribute)")]),
    Reason("The promotion score of Redis differs.",
           "The agent computes it from the number of clients and from the role at its last monitor.",
           [Pattern(Kind.OUTCOME, "attribute master-redis on n.", r"\d+", r"\d+")]),
    Reason("`op-secure-params` has another order, and is missing with its digest from some results.",
           "Only the simulation of a CIB whose secrets were removed reads them. Mainstay writes them where a secret "
           "is set, and does not delay a result to wait for the agent's meta-data.",
           [Pattern(Kind.OUTCOME, "op-secure-(params|digest) of .*", mainstay=NONE),
            Pattern(Kind.OUTCOME, "op-secure-params of .*", "  password passwd  ", "  passwd password  "),
            Pattern(Kind.OUTCOME, "op-secure-params of .*", "  password user  ", "  user password  ")]),
    Reason("After a change of a fixed parameter, Pacemaker demotes and promotes a copy without restarting it.",
           "The agent changes its promotion score while it demotes, which aborts the transition. Pacemaker's next plan "
           "no longer has the restart, so the copy keeps the old parameter. Mainstay restarts it.",
           [Pattern(Kind.CALLS, "n.", pacemaker=ANY + "demote=0" + ANY, mainstay=ANY + "stop=0, start=0" + ANY,
                    agent=".*:Stateful", phase="reloadable|fixed", reduce=without_restart),
            Pattern(Kind.ENVIRONMENT, "OCF_RESKEY_state", pacemaker=NONE, agent=".*:Stateful", phase="fail",
                    call="stop=0")]),
]


def reason_for(difference: Difference) -> Reason | None:
    for reason in REASONS:
        if any(pattern.matches(difference) for pattern in reason.patterns):
            return reason
    return None
