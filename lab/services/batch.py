"""Plays services whose ports do not collide on one set of hosts. The last host is the client."""
import shlex
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from xml.etree import ElementTree

from labkit import Lab, LabError, packaged, status

from . import judge
from .packages import PackageCache
from .service import Service
from .trial import FIRST, STEP_SECONDS, Trial
from .web import ORIGIN_PORT

ANSWER_SECONDS = 30
FAILOVER_SECONDS = 150


def split(services: Sequence[Service]) -> list[list[Service]]:
    """Returns few batches of similar size, in each of which no two services have the same port."""
    def rivals(service: Service, others: Sequence[Service]) -> int:
        return sum(not set(service.ports).isdisjoint(other.ports) for other in others)

    batches: list[list[Service]] = []
    for service in sorted(services, key=lambda service: -rivals(service, services)):
        if free := [batch for batch in batches if not rivals(service, batch)]:
            min(free, key=len).append(service)
        else:
            batches.append([service])
    return batches


class Batch:
    def __init__(self, lab: Lab, trials: Sequence[Trial], cache: PackageCache) -> None:
        self._lab = lab
        self._trials = trials
        self._cache = cache
        self._nodes = lab.hosts[:-1]
        self._client = lab.hosts[-1]

    def play_plain(self) -> None:
        """Proves the declarations on one host, without Mainstay."""
        self._install()
        self._configure()
        for trial in self._trials:
            trial.run("address", FIRST, "ip address add $ADDRESS/24 dev eth0")
        self._ask("client before the change", is_changed=False)
        for trial in self._trials:
            trial.run("change", FIRST, trial.service.change)
            units = shlex.join(trial.service.units)
            trial.run("reload", FIRST, f"systemctl daemon-reload; systemctl reload-or-restart {units}")
        self._ask("client after the change", is_changed=True)

    def play_cluster(self, package: Path) -> list[str]:
        """Returns the new warnings that belong to no service."""
        self._install()
        _say("starting the cluster")

        # The ring must outlast the pauses of a machine that runs all these servers twice.
        packaged.start_cluster(self._lab, self._nodes, package, "totem token=10000 --without-watchdog")
        packaged.add_fence_device(self._lab)
        status.await_idle(self._lab)
        known = {finding.code for finding in self._warnings()}
        self._configure()

        _say("protecting")
        for trial in self._trials:
            self._protect(trial)
        self._ask("client before the change", is_changed=False)

        _say("changing")
        for trial in self._trials:
            trial.run("change", FIRST, trial.service.change)
            self._sync(trial, "sync of the change")
        self._ask("client after the change", is_changed=True)
        others = self._judge_health()
        self._cut_power()
        return [finding.text for finding in others if finding.code not in known]

    def _install(self) -> None:
        _say(f"installing {', '.join(trial.service.name for trial in self._trials)}")
        packaged.prepare(self._lab, self._lab.hosts)
        with ThreadPoolExecutor() as pool:
            list(pool.map(self._install_on, self._lab.hosts))
        self._lab.run(self._client, "mkdir /var/tmp/origin; systemd-run --unit origin"
                                    f" python3 -m http.server --directory /var/tmp/origin {ORIGIN_PORT}")

    def _install_on(self, host: str) -> None:
        def installation(services: Sequence[Service]) -> str:
            if host == self._client:
                return self._cache.installation(name for service in services for name in service.client_packages)
            return self._cache.installation((name for service in services for name in service.packages),
                                            (answer for service in services for answer in service.answers))

        # One call is much faster. Single calls are needed only to tell whose package has failed.
        if not self._lab.try_run(host, installation([trial.service for trial in self._trials]), 900).succeeded:
            for trial in self._trials:
                trial.run("packages", host, installation([trial.service]))
        if host != self._client:
            for trial in self._trials:
                trial.run("installation", host, trial.service.install)

    def _configure(self) -> None:
        _say("configuring")
        for trial in self._trials:
            units = shlex.join(trial.service.units)
            trial.run("configuration", FIRST, trial.service.configure)
            trial.run("start", FIRST, f"""
                systemctl daemon-reload
                systemctl enable --no-reload {units}
                systemctl restart {units} || {{ journalctl -n 20 $(printf -- '-u %s ' {units}); false; }}""")
            trial.pass_handout()

    def _protect(self, trial: Trial) -> None:
        service = trial.service
        plan = trial.run("protect", FIRST, f"mainstay protect {shlex.join(service.units)} --name {service.name}"
                                           f" --address $ADDRESS --from {FIRST} --sync --yes")
        if not trial.has_ended and (unnamed := judge.unnamed_state(service, plan)):
            trial.note("state folders", f"{plan}\n(protect does not name {', '.join(unnamed)})")
        self._sync(trial, "first sync")

    def _sync(self, trial: Trial, step: str) -> None:
        trial.run(step, FIRST, f"mainstay sync {trial.service.name} --yes")

    def _judge_health(self) -> list[judge.Finding]:
        """Returns the warnings that belong to no service."""
        _say("checking the health")
        self._lab.try_run(FIRST, "crm_resource --wait -T 60", 90)
        warnings = self._warnings()
        groups = ElementTree.fromstring(self._lab.run(FIRST, "cibadmin --query --scope resources"))
        others = list(warnings)
        for trial in self._trials:
            name = trial.service.name
            members = [member.attrib["id"] for member in groups.iterfind(f"group[@id='{name}']/primitive")]
            own = judge.about(warnings, [name, *members])
            others = [finding for finding in others if finding not in own]
            if not trial.has_ended and (objections := judge.objections(trial.service, own)):
                trial.note("health", "\n".join(objections))
        return others

    def _warnings(self) -> list[judge.Finding]:
        report = self._lab.try_run(FIRST, "mainstay health --output-format json", STEP_SECONDS)
        if not report.output.startswith("{"):
            raise LabError(f"'mainstay health' has printed no report:\n{report.text}")
        return judge.read_warnings(report.output)

    def _cut_power(self) -> None:
        for trial in self._trials:
            if not trial.has_ended and (holders := status.holders_of(self._lab, trial.address)) != [FIRST]:
                trial.end("place before the power cut", f"{trial.address} is on {holders}, and not only on {FIRST}")
        playing = [trial for trial in self._trials if not trial.has_ended]
        if not playing:
            return

        # Fencing switches the node on again. Its cluster stays down, so only the other node can answer.
        _say(f"cutting the power of {FIRST}")
        self._lab.run(FIRST, "mainstay cluster disable")
        self._lab.power_off(FIRST)
        self._ask("client after the power cut", is_changed=True, limit=FAILOVER_SECONDS)
        survivor = self._nodes[1]
        for trial in playing:
            if trial.has_ended:
                shown = self._lab.try_run(survivor, f"mainstay explain {trial.service.name}")
                trial.note("the cluster's account", shown.text)
            else:
                # A job or a DHCP server would also answer without the address, from a copy outside the cluster.
                trial.run("place after the power cut", survivor, f"""
                    ip -brief address | grep -F " $ADDRESS/"
                    systemctl is-active {shlex.join(trial.service.units)}""")

    def _ask(self, step: str, is_changed: bool, limit: float = ANSWER_SECONDS) -> None:
        with ThreadPoolExecutor(len(self._trials)) as pool:
            for asking in [pool.submit(trial.ask, step, is_changed, limit) for trial in self._trials]:
                asking.result()


def _say(text: str) -> None:
    print(f"-- {text}", flush=True)
