"""Work on the node agents: their certificates, their logins, and what they do for each other."""
from collections.abc import Sequence
from dataclasses import dataclass
from random import Random
from typing import Self

from labkit.packaged import PASSWORD

from ..event import Company
from ..hostwork import commands, effects, facts
from ..hostwork.terminal import Terminal
from ..hostwork.work import HostWork, require
from ..world import World

OWN = "/var/tmp/own"


def _serves(world: World, hosts: Sequence[str], certificate: bytes) -> str:
    def is_served(host: str) -> bool:
        served = world.lab.try_run(host, f"openssl s_client -connect {host}:2224 | openssl x509").output.strip()
        return bool(served) and served.encode() in certificate

    return facts.lacking(hosts, "the node agent serves the new certificate", is_served) or effects.trust(world)


@dataclass
class RotateCertificate(HostWork):
    kind = "rotate-certificate"
    weight = 0.7
    command = commands.INSTALL_CERTIFICATE

    def prepare(self, world: World, terminal: Terminal) -> None:
        terminal.run_script(
            "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 365 "
            f"-subj /CN={self.via} -addext subjectAltName=DNS:{self.via} -keyout {OWN}.key -out {OWN}.crt")

    def work(self, world: World, terminal: Terminal) -> None:
        terminal.run(self.command, name=OWN)

    def missing(self, world: World) -> str:
        return _serves(world, [self.via], facts.content(world.lab, self.via, f"{OWN}.crt"))


@dataclass
class ShareCertificate(HostWork):
    kind = "share-certificate"
    weight = 0.3
    command = commands.SHARE_CERTIFICATE

    def missing(self, world: World) -> str:
        certificate = world.lab.path_on_disk(self.via, "/var/lib/pcsd/pcsd.crt").read_bytes()
        return _serves(world, world.layout.nodes, certificate)


@dataclass
class RenewLogins(HostWork):
    """One node revokes the tokens that it has issued, and another logs in there again."""

    kind = "renew-logins"
    weight = 0.3
    company = Company.SERVICE_FAULTS
    reason = "The repair of a host needs the logins that the work withdraws."
    command = commands.LOG_IN
    node: str

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        node = chance.choice(world.layout.nodes)
        return cls.drawn(world, chance, node, not_on=[node])

    def prepare(self, world: World, terminal: Terminal) -> None:
        world.lab.run_on(world.layout.nodes, f"echo hacluster:{PASSWORD} | chpasswd")
        terminal.on(self.node).run(commands.REVOKE_LOGINS)
        if terminal.shell.try_run(self.via, f"mainstay cluster run true {self.node}").succeeded:
            require(f"{self.node} still obeys a token that it has revoked")

    def work(self, world: World, terminal: Terminal) -> None:
        terminal.run(self.command, password=PASSWORD)

    def missing(self, world: World) -> str:
        return effects.trust(world)


@dataclass
class SpreadFile(HostWork):
    """Copies a file to all nodes, and lets each of them copy it once more."""

    kind = "spread-file"
    weight = 0.3
    command = commands.RUN
    number: int

    @classmethod
    def draw(cls, world: World, chance: Random) -> Self | None:
        return cls.drawn(world, chance, chance.randrange(1_000_000))

    def prepare(self, world: World, terminal: Terminal) -> None:
        terminal.run_script(f"printf {self.number} >/etc/spread")

    def work(self, world: World, terminal: Terminal) -> None:
        terminal.run(commands.COPY, file="/etc/spread")
        terminal.run(self.command, script="cp /etc/spread /etc/spread.copy")

    def missing(self, world: World) -> str:
        return facts.lacking(world.layout.nodes, "the file has arrived",
                             lambda node: facts.content(world.lab, node, "/etc/spread.copy") == b"%d" % self.number)
