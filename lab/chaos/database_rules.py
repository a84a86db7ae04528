"""What a replicated database must fulfil when its cluster is whole."""
import json
from collections.abc import Iterator

from .findings import Rule, Violation
from .services.model import Database
from .timeline import Role
from .world import World

# After these kinds of event, an administrator has to rebuild a node or to choose the primary.
KINDS_NEEDING_A_HUMAN = ("add-node", "join-node", "reinstall-host", "replace-node", "restore", "config-restore")


def databases(world: World) -> list[Database]:
    return [service for service in list(world.services.values()) if isinstance(service, Database)]


def unready_copies(world: World) -> Iterator[Violation]:
    for database in databases(world):
        command = f"mainstay database status {database.name} --output-format json"
        answer = world.lab.try_run(world.layout.nodes[0], command, limit=20)
        if not answer.succeeded:
            yield Violation(Rule.STUCK, f"{database.name} has no status: {answer.text}")
            continue
        for copy in json.loads(answer.output)[0]["copies"]:
            if copy["activity"] != "serving" and not (copy["activity"] == "replicating" and copy["isCandidate"]):
                yield Violation(Rule.STUCK, f"{database.name} on {copy['node']} is not ready: {copy}")


def lost_rows(world: World) -> Iterator[Violation]:
    for database in databases(world):
        promised = set(database.writer.acknowledged)
        for host in world.hosts_of(database.name, Role.PROMOTED):
            answer = world.lab.try_run(host, "sql race <<<'SELECT number FROM numbers'", limit=60)
            if not answer.succeeded:
                yield Violation(Rule.STUCK, f"the rows on {host} cannot be read: {answer.text}")
            elif lost := promised - set(map(int, answer.output.split())):
                yield Violation(Rule.LOST, f"{host} lacks {len(lost)} acknowledged rows, such as {min(lost)}")
