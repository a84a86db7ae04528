"""Faults of hosts, servers and keepers. Each case begins and ends with a whole database."""
import random

from labkit import expect, expect_text, wait_for

from .cluster import DatabaseCluster

KILL_KEEPER = "pkill -KILL -f 'mainstay-database [k]eeper'"
KILL_MANAGER = "systemctl kill --kill-who=main -s KILL mainstay-manager"


def power_cut(cluster: DatabaseCluster) -> None:
    """The primary dies with a commit that no standby has, so it cannot simply follow."""
    primary, *_ = cluster.await_whole()
    cluster.lose_with_surplus(primary)
    cluster.switch_on(primary)


def received_beats_applied(cluster: DatabaseCluster) -> None:
    primary, ahead, behind = cluster.await_whole()
    cluster.run(f"mainstay constraint location race-clone rule constraint-id=behind role=Promoted score=300 "
                f"'#uname' eq {cluster.names[behind]}")
    cluster.hold_replay(ahead)
    cluster.await_writes()
    cluster.block_port(behind)
    cluster.await_writes()
    cluster.switch_off(primary)
    cluster.open_port(behind)
    cluster.await_failover(primary)
    cluster.lab.run(ahead, "mainstay constraint delete behind")
    cluster.switch_on(primary)


def backlog_and_blackout(cluster: DatabaseCluster) -> None:
    """The log also has a change that is larger than a client's packet may be."""
    primary, *standbys = cluster.await_whole()
    cluster.sql(primary, f"""CREATE TABLE large (text {cluster.choose('text', 'longtext')});
        INSERT INTO large VALUES (REPEAT('a', 9000000)); UPDATE large SET text = REPEAT('b', 9000000);
        DROP TABLE large""")
    cluster.await_whole()
    for host in standbys:
        cluster.hold_replay(host)
    cluster.await_writes(60)
    cluster.switch_off(*cluster.hosts)
    cluster.switch_on(*standbys)
    cluster.await_failover(primary)
    cluster.switch_on(primary)


def _lose_degraded_primary(cluster: DatabaseCluster) -> list[str]:
    primary, *standbys = cluster.await_whole()
    cluster.block_port(primary)
    cluster.await_condition("degraded")
    cluster.await_writes()
    cluster.switch_off(primary)
    cluster.expect_waiting_for(primary)
    return [primary, *standbys]


def degraded_primary_dies(cluster: DatabaseCluster) -> None:
    primary, standby, *_ = _lose_degraded_primary(cluster)
    expect_text("The cluster waits for the last primary", cluster.lab.try_run(standby, "mainstay health").output)
    expect_text("The cluster waits for the last primary", cluster.lab.run(standby, "mainstay explain race | xargs -0"))
    cluster.switch_on(primary)


def accepted_loss(cluster: DatabaseCluster) -> None:
    primary, standby, *_ = _lose_degraded_primary(cluster)
    cluster.lab.run(standby, f"mainstay database promote race {cluster.names[standby]} --accept-data-loss --yes")
    lost = cluster.lost_rows(standby)
    cluster.forgive(lost)
    cluster.await_writes(60)
    cluster.switch_on(primary)
    cluster.await_activity(primary, "held")
    expect(bool(lost) and lost <= cluster.rows(primary), "the former primary has not kept the lost rows")
    cluster.run(f"mainstay database rebuild race {cluster.names[primary]} --yes")
    cluster.lab.run(primary, f"ls -d {cluster.server.data}.mainstay/kept-*")


def stale_standby_returns(cluster: DatabaseCluster) -> None:
    for partner in 0, 1:
        *others, stale = cluster.await_whole()
        cluster.switch_off(stale)
        cluster.await_activity(stale, "offline")
        cluster.lab.until(others[0], "mainstay database status | grep 'the other nodes would have no quorum'")
        cluster.await_writes()
        cluster.switch_off(*others)
        cluster.switch_on(stale, others[partner])
        expect(cluster.await_failover(stale) == others[partner], "the node with all rows was not promoted")
        cluster.switch_on(others[1 - partner])


def standby_returns_alone(cluster: DatabaseCluster) -> None:
    primary, standby = cluster.await_whole()
    cluster.switch_off(standby)
    cluster.await_condition("degraded")
    cluster.await_writes()
    cluster.switch_off(primary)
    cluster.switch_on(standby)
    cluster.lab.until(standby, "mainstay quorum status | grep -E 'Quorate: +Yes'")
    cluster.expect_waiting_for(primary)
    cluster.switch_on(primary)


def deaf_node(cluster: DatabaseCluster) -> None:
    """The second of two nodes hears nothing, and the fence device is slow. The first one must still win alone."""
    cluster.await_whole()
    seen = len(cluster.lab.events())
    cluster.lab.set_fence_mode("n1,n2", "slow 3")
    cluster.lab.command("cut", "n1", "--oneway")
    wait_for("a fencing", lambda: any(event.text == "fence reboot n2 done" for event in cluster.lab.events()[seen:]))
    cluster.lab.heal()
    cluster.lab.set_fence_mode("n1,n2", "ok")
    cluster.await_whole()
    resets = [event.text for event in cluster.lab.events()[seen:] if event.text.startswith("fence reboot n1")]
    expect(not resets, f"n1 was fenced too: {resets}")


def voter_without_manager(cluster: DatabaseCluster) -> None:
    """The node keeps the quorum of the others up, but stores no record. So nobody may promise a failover."""
    primary, voter, _ = cluster.await_whole()
    cluster.lab.run(voter, "systemctl stop mainstay-manager")
    cluster.lab.until(primary, "mainstay database status | grep 'No failover is possible.*too few managers'")
    cluster.lab.until(primary, "mainstay health | grep 'too few managers'")
    cluster.await_writes()
    cluster.lab.run(voter, "systemctl start mainstay-manager")


def _confirm_to_new_manager(cluster: DatabaseCluster, primary: str, standby: str) -> None:
    cluster.lab.run(primary, KILL_MANAGER)
    cluster.lab.until(primary, f"mainstay stonith confirm {standby} --yes")
    cluster.lab.set_fence_mode(standby, "ok")


def manager_restarts_alone(cluster: DatabaseCluster) -> None:
    """The primary's manager restarts after it has seen the loss of the only standby, and before the fencing."""
    primary, standby = cluster.await_whole()
    cluster.lab.set_fence_mode(standby, "fail")
    cluster.switch_off(standby)
    cluster.lab.until(primary, "mainstay status | grep -i unclean")
    _confirm_to_new_manager(cluster, primary, standby)
    cluster.await_writes()
    cluster.switch_on(standby)


def primary_loses_its_record(cluster: DatabaseCluster) -> None:
    """The primary's manager has missed the loss of the only standby, so its successor cannot trust the record."""
    primary, standby = cluster.await_whole()
    cluster.lab.set_fence_mode(standby, "fail")
    cluster.lab.run(primary, "systemctl kill --kill-who=main --signal=STOP mainstay-manager")
    cluster.switch_off(standby)
    cluster.lab.until(primary, "corosync-quorumtool -s | grep -E '^Nodes: +1'")
    _confirm_to_new_manager(cluster, primary, standby)
    cluster.lab.until(primary, "mainstay database status | grep 'mainstay database promote'")
    cluster.lab.until(primary, f"mainstay database promote race {primary} --accept-data-loss --yes")
    cluster.await_writes()
    cluster.switch_on(standby)


def crashes_between_steps(cluster: DatabaseCluster) -> None:
    """The simulator crashes at every step. Here, each crash follows a change of the real record."""
    await_record = "grep -q -m1 'Recorded' <(timeout 60 journalctl -f -n 0 -t mainstay-database-race)"
    for crash in KILL_KEEPER, KILL_MANAGER, "power":
        primary, *standbys = cluster.await_whole()
        leaving = " ".join(cluster.names[host] for host in standbys[:random.randint(1, len(standbys))])
        for verb in "standby", "unstandby":
            change = f"(sleep 0.5; mainstay node {verb} {leaving}) >/dev/null 2>&1 &"
            cluster.lab.run(primary, f"{change} {await_record}; {'true' if crash == 'power' else crash}")
            if crash == "power" and verb == "unstandby":
                cluster.lab.power_off(primary)
            cluster.await_writes(60)
    primary, standby, *_ = cluster.await_whole()
    change = f"(sleep 0.5; mainstay database switchover race {cluster.names[standby]}) >/dev/null 2>&1 &"
    cluster.lab.run(standby, f"{change} {await_record}")
    cluster.lab.power_off(standby)


def harmless_crashes(cluster: DatabaseCluster) -> None:
    """Neither a keeper, a manager nor the package takes a server with it."""
    hosts = cluster.await_whole()
    find_server = f"pgrep --oldest -x {cluster.server.process}"
    servers = cluster.lab.run_on(hosts, find_server)
    for crash in KILL_KEEPER, KILL_MANAGER, f"dpkg --install {cluster.package}", "mainstay resource refresh race":
        for host in hosts[:2]:
            cluster.lab.run(host, crash)
            cluster.await_writes(40)
            expect(cluster.await_whole() == hosts, f"'{crash}' on {host} has moved the primary")
            expect(cluster.lab.run_on(hosts, find_server) == servers, f"'{crash}' on {host} has restarted a server")


def killed_server(cluster: DatabaseCluster) -> None:
    primary, *_ = cluster.await_whole()
    cluster.signal_server(primary, "KILL", only_main=True)
    wait_for("the crash to be counted", lambda: cluster.copy_of(primary).get("crashes"))
    expect(cluster.await_whole()[0] == primary, "the first crash has moved the primary")
    cluster.signal_server(primary, "KILL")
    cluster.lab.until(primary, "mainstay status | grep 'the server has ended'")
    cluster.await_whole()
    cluster.run("mainstay resource cleanup race")


def frozen_server(cluster: DatabaseCluster) -> None:
    primary, *_ = cluster.await_whole()
    cluster.signal_server(primary, "STOP")
    cluster.await_failover(primary)
    cluster.run("mainstay resource cleanup race")


def frozen_host(cluster: DatabaseCluster) -> None:
    """The fence device fails, and an administrator wrongly confirms that the host is off."""
    primary, standby, *_ = cluster.await_whole()
    cluster.lab.set_fence_mode(primary, "fail")
    cluster.lab.freeze(primary)
    cluster.lab.until(standby, "mainstay status | grep -i unclean")
    cluster.lab.run(standby, f"mainstay stonith confirm {cluster.names[primary]} --yes")
    wait_for("a new primary", lambda: cluster.status(standby).get("primary") not in (None, cluster.names[primary]))
    cluster.lab.thaw(primary)
    late = cluster.lab.try_run(primary, "timeout 8 sql race <<<'INSERT INTO numbers VALUES (1)'")
    expect(not late.succeeded, "the former primary has acknowledged a commit")
    cluster.lab.set_fence_mode(primary, "ok")
    cluster.lab.reboot(primary)


def ten_failovers(cluster: DatabaseCluster) -> None:
    for _ in range(10):
        primary, *_ = cluster.await_whole()
        cluster.lab.power_off(primary)
        cluster.await_failover(primary)
