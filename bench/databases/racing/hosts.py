"""The hosts of the lab."""
import os
import subprocess
import time
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import TypeVar

import psycopg2  # type: ignore[import]
import pymysql  # type: ignore[import]

LAB_TOOL = os.environ.setdefault("LAB_TOOL", str(Path(__file__).resolve().parents[3] / "lab" / "lab"))
BOOT_HOLD = Path(os.environ.get("LAB_DIR", "/srv/lab")) / "boot-hold"
HOSTS = {"n1": "10.77.0.1", "n2": "10.77.0.2", "n3": "10.77.0.3"}
SERVICE = "10.77.0.100"
SWITCH = "10.77.0.254"
DATABASE_ERRORS = (OSError, psycopg2.Error, pymysql.Error)
WRITE_INTERVAL = 0.1
Result = TypeVar("Result")


def run(*words: str) -> None:
    result = subprocess.run(words, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=400)
    if result.returncode != 0:
        raise RuntimeError(f"{' '.join(words)[:300]}: {(result.stdout + result.stderr)[-1500:]}")


def lab(*words: str) -> None:
    run(LAB_TOOL, *words)


def on(hosts: str, command: str) -> None:
    lab("exec", hosts, "bash", "-ec", command)


def wait_for(condition: Callable[[], Result], seconds: float) -> Result | None:
    end = time.monotonic() + seconds
    while time.monotonic() < end:
        with suppress(*DATABASE_ERRORS):
            if result := condition():
                return result
        time.sleep(1)
    return None
