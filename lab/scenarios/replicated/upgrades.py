"""A database that an earlier release has created."""
from labkit import expect, wait_for

from .cluster import DatabaseCluster


def _ask_all(cluster: DatabaseCluster, command: str) -> list[str]:
    return [cluster.lab.run(host, command) for host in cluster.hosts]


def _upgrade(cluster: DatabaseCluster, host: str) -> None:
    """The package replaces the keeper, and leaves all servers running."""
    server = f"pgrep --oldest -x {cluster.server.process}"
    keeper = "pgrep -f 'mainstay-database [k]eeper'"
    servers = _ask_all(cluster, server)
    old_keeper = cluster.lab.run(host, keeper).strip()
    cluster.lab.run(host, f"dpkg --install {cluster.package}", limit=300)
    cluster.lab.until(host, f"{keeper} | grep -vx {old_keeper}")
    cluster.await_whole()
    expect(_ask_all(cluster, server) == servers, f"the upgrade of {host} has restarted a server")


def upgrade_in_place(cluster: DatabaseCluster) -> None:
    """The primary moves in both directions between the releases, and no node takes a copy."""
    first, second, third = cluster.await_whole()
    data = f"stat --format '%i %W' {cluster.server.data}/{cluster.choose('base', 'race')}"
    folders = _ask_all(cluster, data)
    _upgrade(cluster, second)
    expect(cluster.status(second).get("losesNoCommit") is None, "the verdict vouches for keepers that check nothing")
    for target in second, third:
        cluster.lab.run(second, f"mainstay database switchover race {cluster.names[target]}")
        cluster.await_whole()
    _upgrade(cluster, third)
    _upgrade(cluster, first)
    wait_for("the promise", lambda: cluster.status().get("losesNoCommit"), limit=60, pause=1)
    expect(_ask_all(cluster, data) == folders, "a node has taken a copy")
    expect(cluster.fencings() == 0, "a node was fenced")


def new_commands(cluster: DatabaseCluster) -> None:
    primary, *_ = cluster.await_whole()
    for command in "reload race", "rotate-password race --yes", "restart race --yes":
        cluster.lab.run(primary, f"mainstay database {command}", limit=400)
    cluster.lab.run(primary, f"mainstay sync race --from {cluster.names[primary]} --yes")
