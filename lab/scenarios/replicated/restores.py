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


def _accept_restore(cluster: DatabaseCluster, primary: str) -> None:
    cluster.await_activity(primary, "held")
    cluster.await_condition("waiting")
    expect_text("replaced by older or other data", cluster.run("mainstay database status || true"))
    cluster.run(f"mainstay database promote race {cluster.names[primary]} --accept-data-loss --yes")
    cluster.await_condition("degraded")


def restored_primary(cluster: DatabaseCluster) -> None:
    """A standby takes over, and the restored data stays beside a new copy."""
    primary, *_ = _snapshot_primary(cluster)
    _restore(cluster, primary)
    expect(cluster.await_whole()[0] != primary, "the restored node has won an election")
    cluster.lab.until(primary, "mainstay health | grep 'MiB of old data'")


def primary_served_outside(cluster: DatabaseCluster) -> None:
    """PostgreSQL takes a commit while somebody runs it by hand. A standby then takes over, and no rewind may follow."""
    primary, *_ = cluster.await_whole()
    with _disabled(cluster):
        cluster.run(f"mainstay node standby {cluster.names[primary]} --wait")
        cluster.lab.run(primary, f"""rm -f {cluster.server.data}/standby.signal
            program=$(crm_resource -r race -g program); settings=$(crm_resource -r race -g config)
            control="runuser -u postgres -- $(dirname $program)/pg_ctl -D {cluster.server.data}"
            $control -o --config_file=$settings -l /dev/null start; sql race -c 'INSERT INTO numbers VALUES (8)'
            $control stop""")
    cluster.await_failover(primary)
    cluster.run(f"mainstay node unstandby {cluster.names[primary]}")
    cluster.lab.until(primary, "mainstay database status | grep 'changes that the primary lacks'")
    expect("8" in cluster.rows(primary), f"{primary} has not kept its own row")
    cluster.run(f"mainstay database rebuild race {cluster.names[primary]} --discard --yes")


def restored_primary_starts_alone(cluster: DatabaseCluster) -> None:
    """The primary waits for an order, and then reuses the numbers of its lost commits. The standbys keep their rows."""
    primary, *standbys = _snapshot_primary(cluster)
    data = cluster.server.data
    names = " ".join(cluster.names[host] for host in standbys)
    with _disabled(cluster):
        cluster.run(f"mainstay node standby {names} --wait")
        cluster.lab.run(primary, f"rm -r {data}; mv {data}.snapshot {data}")
    _accept_restore(cluster, primary)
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
    _accept_restore(cluster, primary)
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
