"""Types commands on n1, shows what they print, and checks what they change."""
import os
import re
import shlex

from chaos.services.supplies import make_shared_disk
from labkit import Lab, expect, expect_text
from labkit.hosts import HOST_SCRIPT

DISK = "/dev/shared"
_STATE = "cibadmin -Q -o configuration; cat /etc/corosync/corosync.conf; ls /etc/systemd/system/*.wants; true"


def typed(lab: Lab, command: str, expected: str, code: int = 0) -> str:
    result = lab.execute("n1", "bash", "-c", f"exec 2>&1; {command}", limit=600)
    print(f"n1# {command}\n{result.text}", flush=True)
    expect(result.code == code, f"the exit code is {result.code}, not {code}")
    expect_text(expected, result.text)
    return result.text


def answered(command: str, dialogue: list[tuple[str, str]]) -> str:
    """Returns a command line that runs a command on a terminal, and answers its questions."""
    return shlex.join([str(HOST_SCRIPT.with_name("answer.py")), command, *(text for turn in dialogue for text in turn)])


def unchanging(lab: Lab, command: str, expected: str, code: int = 0) -> None:
    before = lab.execute("n1", "sh", "-c", _STATE).output
    typed(lab, command, expected, code)
    expect(lab.execute("n1", "sh", "-c", _STATE).output == before, f"'{command}' has changed the cluster")


def refused(lab: Lab, command: str, expected: str) -> None:
    unchanging(lab, command, expected, code=1)


def interrupted(lab: Lab, command: str, pattern: str, signal: str) -> str:
    """Sends a signal to a command as soon as a line matches a pattern. Returns all that it has printed."""
    script = f""": >/var/tmp/printed; {command} >/var/tmp/printed 2>&1 &
        tail -n +1 -s 0.02 -f --pid $! /var/tmp/printed | {{ grep -qE {shlex.quote(pattern)}; kill -{signal} $!; }}
        wait; cat /var/tmp/printed"""
    printed = typed(lab, script, "")
    expect(re.search(pattern, printed) is not None, f"'{pattern}' is missing in:\n{printed}")
    return printed


def attach_disk(lab: Lab) -> str:
    """Gives all hosts a disk with ext4, and returns the command that does so again after a boot."""
    number = make_shared_disk(lab)
    command = f"mknod {DISK} b {os.major(number)} {os.minor(number)}"
    lab.run_on(lab.hosts, command)
    return command
