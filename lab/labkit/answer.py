#!/usr/bin/env python3
"""Runs a shell command on a terminal, and answers its questions.

Usage: answer.py COMMAND [QUESTION ANSWER]...

Each answer is typed when the output ends with its question and a colon. It is shown with a return sign, as in the
tutorials.
"""
import os
import pty
import re
import sys

CONTROL_SEQUENCE = re.compile(rb"\x1b(\[[0-9?;]*[A-Za-z]|=)")


def read(terminal: int, size: int = 4096) -> bytes:
    try:
        return os.read(terminal, size)
    except OSError:
        # Linux reports the end of a terminal as an error.
        return b""


def skip_echo(terminal: int) -> None:
    """Mainstay echoes an answer itself. For a password, it echoes only the end of the line."""
    while read(terminal, 1) not in (b"\n", b""):
        pass


def main() -> int:
    command, *dialogue = sys.argv[1:]
    child, terminal = pty.fork()
    if child == 0:
        os.execvp("bash", ["bash", "-c", f"stty -echo cols 120\n{command}"])
    printed = b""
    while output := read(terminal):
        os.write(1, output)
        printed += output
        if dialogue and CONTROL_SEQUENCE.sub(b"", printed).endswith(f"{dialogue[0]}: ".encode()):
            _, answer, *dialogue = dialogue
            os.write(1, f"{answer}⏎\n".encode())
            os.write(terminal, f"{answer}\n".encode())
            skip_echo(terminal)
            printed = b""
    return os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])


if __name__ == "__main__":
    sys.exit(main())
