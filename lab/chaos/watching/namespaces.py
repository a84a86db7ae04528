"""Moves the calling thread to another network. Python has these calls only from version 3.12 on."""
import ctypes
import os
from pathlib import Path

_CLONE_NEWNET = 0x40000000
_LIBC = ctypes.CDLL(None, use_errno=True)


def enter_network_of(process: Path) -> None:
    with (process / "ns" / "net").open() as namespace:
        _require(_LIBC.setns(namespace.fileno(), _CLONE_NEWNET))


def enter_empty_network() -> None:
    _require(_LIBC.unshare(_CLONE_NEWNET))


def _require(result: int) -> None:
    if result != 0:
        code = ctypes.get_errno()
        raise OSError(code, f"cannot change the network namespace: {os.strerror(code)}")
