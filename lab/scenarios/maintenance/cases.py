"""What can happen during rolling work and drills. Each case begins and ends with a whole cluster."""
import json
import shlex

from labkit import expect, expect_text, wait_for
from labkit.packaged import USE_API

from .cluster import HOSTS, ROLLING, Command, boot_of, fencing_events, lab, wait_for_agent, wait_for_state

# This shell command holds the work until the case lets it go on, so that a fault always hits the same step.
HELD = "echo began | tee -a /var/tmp/runs; until [ -e /var/tmp/go ]; do sleep 1; done"
RUN_HELD = f"{ROLLING} run '{HELD}'"
RECORD = "crm_attribute --name mainstay-routine"


def forget_runs() -> None:
    for host in HOSTS:
        lab.run(host, "rm -f /var/tmp/runs /var/tmp/go")


def runs_on(host: str) -> int:
    return len(lab.try_run(host, "cat /var/tmp/runs").output.splitlines())


def hold_at_n2() -> Command:
    driver = Command("n1", f"{RUN_HELD} n2")
    wait_for("the command to begin on n2", lambda: runs_on("n2") == 1 or driver.has_ended(), pause=1)
    if driver.has_ended():
        expect(False, f"the work has ended early:\n{driver.output()}")
    return driver


def finish_on(host: str, runs: int) -> None:
    lab.run("n2", "touch /var/tmp/go")
    Command(host, f"{ROLLING} resume").expect(0, "has finished on n2")
    expect(runs_on("n2") == runs, f"the command ran {runs_on('n2')} times instead of {runs}")


def ctrl_c() -> None:
    driver = hold_at_n2()
    driver.signal("INT")
    driver.expect(130, "the work has stopped at n2 while running the command")
    Command("n3", f"{ROLLING} status").expect(0, "run: stopped")
    finish_on("n3", runs=1)


def killed_driver_and_edited_plan() -> None:
    driver = hold_at_n2()
    expect("Rolling work" not in lab.try_run("n3", "mainstay health").output, "running work counts as stopped")
    driver.signal("KILL")
    driver.expect(137)
    expect_text("Rolling work or a drill has stopped", Command("n3", "mainstay health").output())
    lab.until("n1", "mainstay status | grep 'Rolling work or a drill has stopped'")

    genuine = lab.run("n3", f"{RECORD} --query --quiet").strip()
    edited = genuine.replace('"kind":"Run"', '"kind":"RunAndReboot"')
    lab.run("n3", f"{RECORD} --update {shlex.quote(edited)}")
    Command("n3", f"{ROLLING} resume --force").expect(1, "was edited")
    lab.run("n3", f"{RECORD} --update {shlex.quote(genuine)}")
    finish_on("n3", runs=1)


def two_administrators_and_abort() -> None:
    commands = [Command(host, f"{RUN_HELD} n2 n1 n3") for host in ("n1", "n3")]
    wait_for("one command to be refused", lambda: any(command.has_ended() for command in commands), pause=1)
    winner, loser = sorted(commands, key=Command.has_ended)
    loser.expect(1, "is unfinished at n2")
    lab.until("n2", "test -e /var/tmp/runs")
    Command("n3", "mainstay drill n1 --yes").expect(1, "is unfinished at n2")
    Command("n3", f"{ROLLING} resume --force").expect(1, "is still doing this work")
    Command("n3", f"{ROLLING} abort").expect(0, "as soon as n2 is in service")
    lab.run("n2", "touch /var/tmp/go")
    winner.expect(1, "aborted the work after 1 of 3 nodes")
    expect([runs_on(host) for host in HOSTS] == [0, 1, 0], "the command did not run just once, on n2")


def api_progress_and_forced_abort() -> None:
    lab.run("n1", "mainstay api token create routines admin scopes=read,hosts >/var/tmp/token")
    script = f"{USE_API}set -o pipefail; {RUN_HELD} n2 2>&1 | tee /var/tmp/terminal"
    client = Command("n1", f"bash -c {shlex.quote(script)}")
    lab.until("n1", "grep 'n2| began' /var/tmp/terminal")
    tasks = json.loads(lab.run("n1", f"{USE_API}mainstay api get /tasks"))
    expect([task["state"] for task in tasks] == ["running"], f"the work is not the one running task: {tasks}")

    Command("n3", f"{ROLLING} abort --force").expect(0, "n2 stays in standby")
    printed = client.expect(1, "somebody has aborted this work")
    expect(printed.count("n2| began") == 1, "the progress was printed again at the end")
    lab.run("n2", "touch /var/tmp/go")
    lab.run("n1", "mainstay cluster start n2 --wait=120; mainstay node unstandby n2")
    lab.run("n1", "mainstay api token delete routines")


def node_dies_in_its_turn() -> None:
    driver = hold_at_n2()
    lab.reboot("n2")
    driver.expect(1, "n2 has rebooted before the command ended")
    finish_on("n1", runs=2)


def driver_dies() -> None:
    hold_at_n2()
    lab.power_off("n1")
    wait_for_state("n3", "interrupted")

    # With n2, the cluster has its quorum again and fences n1, which switches that host on.
    lab.run("n2", "touch /var/tmp/go; mainstay cluster start")
    wait_for_agent("n1")
    lab.until("n3", "crm_mon -1 | grep -F 'OFFLINE: [ n1 ]'")
    Command("n3", f"{ROLLING} resume").expect(1, "would lose its quorum without n2")
    lab.run("n1", "mainstay cluster start --wait=120")
    finish_on("n3", runs=1)


def third_node_dies() -> None:
    driver = hold_at_n2()
    lab.power_off("n3")
    lab.until("n1", "crm_mon -1 | grep 'WITHOUT quorum'")
    lab.run("n2", "touch /var/tmp/go")
    driver.expect(1, "'mainstay cluster start n2' brings back the vote")
    lab.run("n1", "mainstay cluster start n2")
    wait_for_agent("n3")
    lab.until("n1", "crm_mon -1 | grep -F 'OFFLINE: [ n3 ]'")
    lab.run("n3", "mainstay cluster start --wait=120")
    finish_on("n1", runs=1)


def ctrl_c_in_a_drill() -> None:
    lab.set_fence_mode("n2", "slow 10")
    driver = Command("n1", "mainstay drill n2 --yes")
    lab.until("n3", "crm_mon -1 | grep 'of n2 pending'")
    driver.signal("INT")
    driver.expect(130, "may still fence n2")
    lab.set_fence_mode("n2", "ok")
    lab.until("n3", "crm_mon -1 | grep 'n2: OFFLINE'")
    Command("n3", f"{ROLLING} abort").expect(0, "n2 stays in standby")
    expect("fence-proven" not in lab.run("n3", "pcs node attribute n2"), "an aborted drill has left a proof")
    wait_for_agent("n2")
    lab.run("n1", "mainstay cluster start n2 --wait=120; mainstay node unstandby n2")


def driver_dies_in_a_drill() -> None:
    boot = boot_of("n2")
    lab.set_fence_mode("n2", "slow 10")
    Command("n1", "mainstay drill n2 --yes")
    lab.until("n3", "crm_mon -1 | grep 'of n2 pending'")
    lab.power_off("n1")
    lab.set_fence_mode("n2", "ok")
    wait_for_state("n3", "interrupted")
    wait_for("n2 to be fenced", lambda: lab.try_run("n2", "true").succeeded and boot_of("n2") != boot, pause=1)

    # Nobody has seen the result of that fencing, so the cluster repeats it when n2 brings the quorum back.
    lab.until("n2", "mainstay cluster start --wait=30 && crm_mon -1 >/run/status && ! grep pending /run/status")
    wait_for_agent("n1")
    lab.until("n3", "crm_mon -1 | grep -F 'OFFLINE: [ n1 ]'")
    lab.run("n1", "mainstay cluster start --wait=120")
    expect("fence-proven" not in lab.run("n3", "pcs node attribute n2"), "an unfinished drill has left a proof")
    Command("n3", f"{ROLLING} resume").expect(0, "n2 was fenced by 'power'")
    expect_text("mainstay-fence-proven", lab.run("n3", "pcs node attribute n2"))


def arbiter_run_and_reboot() -> None:
    boots = {node: boot_of(node) for node in ("n1", "n2")}
    fenced = fencing_events()

    # A session from outside can block the reboot of a lab host: the shutdown stops it, and nobody reaps its shell.
    lab.run("n1", f"systemd-run {ROLLING} run 'echo ran >>/var/tmp/runs' --reboot")
    lab.until("n2", f"{ROLLING} status | grep 'n2: done' && test -e /var/tmp/runs")
    wait_for_state("n2", "finished")
    Command("n2", f"{ROLLING} status").expect(0, "--reboot: finished")
    for node, boot in boots.items():
        expect(runs_on(node) == 1 and boot_of(node) != boot, f"{node} has not run the command once and rebooted")
    expect(fencing_events() == fenced, f"a node was fenced: {fencing_events()}")


def arbiter_drill() -> None:
    fenced = fencing_events()
    Command("n2", "mainstay drill n1 --yes").expect(0, "n1 was fenced by 'power'")
    expect(fencing_events() != fenced, "the lab has seen no fencing")


def arbiter_is_down() -> None:
    lab.run("n3", "systemctl stop mainstay-qnetd")
    lab.until("n1", "corosync-quorumtool -s | grep 'Total votes: *2'")
    Command("n1", f"{ROLLING} restart --force").expect(1, "would lose its quorum")
    lab.run("n3", "systemctl start mainstay-qnetd")


ON_THREE_NODES = [
    ctrl_c, killed_driver_and_edited_plan, two_administrators_and_abort, api_progress_and_forced_abort,
    node_dies_in_its_turn, driver_dies, third_node_dies, ctrl_c_in_a_drill, driver_dies_in_a_drill]
WITH_ARBITER = [arbiter_run_and_reboot, arbiter_drill, arbiter_is_down]
