"""Data that is replaced or removed behind the cluster's back."""
from collections.abc import Iterator
from contextlib import contextmanager

from labkit import expect, expect_text

from .cluster import DatabaseCluster


@contextmanager
def _disabled(cluster: DatabaseCluster) -> Iterator[None]:
    cluster.run("mainstay resource disable race-clone --wait")
    yield
    cluster.run("mainstay resource enable race-clone")


def _snapshot_primary(cluster: DatabaseCluster) -> list[str]:
    """Lets the same primary write on after the snapshot, and returns the hosts with the primary first."""
    primary, *standbys = cluster.await_whole()
    data = cluster.server.data
    with _disabled(cluster):
        cluster.lab.run(primary, f"cp -a {data} {data}.snapshot")
    cluster.await_whole()
    cluster.run(f"mainstay database switchover race {cluster.names[primary]}")
    cluster.await_writes()
    return [primary, *standbys]


def _restore(cluster: DatabaseCluster, host: str) -> None:
    data = cluster.server.data
    with _disabled(cluster):
        cluster.lab.run(host, f"rm -r {data}; mv {data}.snapshot {data}")


def restored_primary(cluster: DatabaseCluster) -> None:
    """The primary has to fetch its own commits from a standby during its election."""
    primary, *_ = _snapshot_primary(cluster)
    _restore(cluster, primary)
    expect(cluster.await_whole()[0] == primary, "the restored node has not won its election")


def restored_primary_starts_alone(cluster: DatabaseCluster) -> None:
    """The primary reuses the numbers of its lost commits. The standbys must notice that, and keep their rows."""
    primary, *standbys = _snapshot_primary(cluster)
    data = cluster.server.data
    names = " ".join(cluster.names[host] for host in standbys)
    with _disabled(cluster):
        cluster.run(f"mainstay node standby {names} --wait")
        cluster.lab.run(primary, f"rm -r {data}; mv {data}.snapshot {data}")
    cluster.await_condition("degraded")
    lost = cluster.lost_rows(primary)
    expect(bool(lost), "the snapshot has all rows")
    cluster.await_writes(len(lost) + 100)
    cluster.run(f"mainstay node unstandby {names}")
    _rebuild_once_held(cluster, standbys, lost)


def restored_primary_is_cut_off(cluster: DatabaseCluster) -> None:
    """The standbys run outside the synchronous set. They reach the primary only after it has reused their numbers."""
    primary, *standbys = _snapshot_primary(cluster)
    data = cluster.server.data

    # A standby that votes too late would otherwise move its data aside, where no query can check it.
    cluster.run("mainstay resource update race auto_rebuild=false --wait")
    cluster.await_whole()
    replicated = cluster.rows(standbys[0])
    cluster.block_port(primary)
    cluster.await_condition("degraded")
    cluster.await_writes()
    cluster.run(f"mainstay node standby {cluster.names[primary]} --wait")
    cluster.lab.run(primary, f"rm -r {data}; mv {data}.snapshot {data}")
    cluster.run(f"mainstay node unstandby {cluster.names[primary]}")
    cluster.await_condition("degraded")
    lost = cluster.lost_rows(primary)
    expect(bool(lost & replicated), "the snapshot has all rows of the standby")
    cluster.await_writes(len(lost) + 100)
    cluster.open_port(primary)
    cluster.forgive(lost - replicated)
    _rebuild_once_held(cluster, standbys, lost & replicated)
    cluster.run("mainstay resource update race auto_rebuild=true --wait")


def _rebuild_once_held(cluster: DatabaseCluster, standbys: list[str], lost: set[str]) -> None:
    for host in standbys:
        cluster.await_activity(host, "held")
    expect(any(lost <= cluster.rows(host) for host in standbys), "no standby has kept the lost rows")
    cluster.forgive(lost)
    for host in standbys:
        cluster.run(f"mainstay database rebuild race {cluster.names[host]} --discard --yes")


def restored_former_primary(cluster: DatabaseCluster) -> None:
    """A standby has to get its own commits from a primary that waits for nobody."""
    former, successor, *_ = _snapshot_primary(cluster)
    cluster.run(f"mainstay database switchover race {cluster.names[successor]}")
    cluster.run("mainstay resource update race replication=asynchronous --wait")
    _restore(cluster, former)
    cluster.await_whole()
    cluster.run("mainstay resource update race replication=synchronous --wait")


def only_copy_is_missing(cluster: DatabaseCluster) -> None:
    """A primary that has committed alone starts without its disk. It is neither rebuilt nor released."""
    primary, *_ = cluster.await_whole()
    data = cluster.server.data
    cluster.block_port(primary)
    cluster.await_condition("degraded")
    cluster.await_writes()
    with _disabled(cluster):
        cluster.lab.run(primary, f"mv {data} {data}.away")
        cluster.open_port(primary)
    cluster.await_activity(primary, "held")
    cluster.await_condition("waiting")
    expect_text("is unfit", cluster.refusal(primary, "mainstay database release race --yes"))
    cluster.lab.run(primary, f"mv -T {data}.away {data}")
