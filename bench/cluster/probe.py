#!/usr/bin/env python3
"""Asks a web server every 5 ms, and prints the time of each answer that follows a gap.

A new request begins on time even while earlier ones wait, so a request that gets no answer does not blur the result.
The first line is `up TIME`. Each further line is `gap LAST_ANSWER NEXT_ANSWER`. The times are wall-clock seconds.
"""
import selectors
import socket
import struct
import sys
import time
from pathlib import Path

INTERVAL = 0.005
PATIENCE = 0.1
LEAST_GAP = 3 * INTERVAL


class Requests:
    """The requests that wait for their answer, with the time at which each began."""

    def __init__(self, address: str) -> None:
        self._address = address
        self._selector = selectors.DefaultSelector()
        self._began: dict[socket.socket, float] = {}

    def begin(self, now: float) -> None:
        for old in [request for request, began in self._began.items() if now - began > PATIENCE]:
            self._end(old)
        request = socket.socket()
        request.setblocking(False)
        request.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
        request.connect_ex((self._address, 80))
        self._selector.register(request, selectors.EVENT_WRITE, request)
        self._began[request] = now

    def await_answer(self, timeout: float) -> bool:
        answers = [self._advance(key.data, events) for key, events in self._selector.select(timeout)]
        return any(answers)

    def _advance(self, request: socket.socket, events: int) -> bool:
        try:
            if events == selectors.EVENT_WRITE:
                request.send(b"HEAD / HTTP/1.0\r\n\r\n")
                self._selector.modify(request, selectors.EVENT_READ, request)
                return False
            is_answer = request.recv(1024).startswith(b"HTTP/")
        except OSError:
            is_answer = False
        self._end(request)
        return is_answer

    def _end(self, request: socket.socket) -> None:
        self._selector.unregister(request)
        del self._began[request]
        request.close()


def main() -> None:
    # By default, the kernel would ask for a lost neighbour only once a second.
    for setting in Path("/proc/sys/net/ipv4/neigh").glob("*/retrans_time_ms"):
        setting.write_text("20")

    requests = Requests(sys.argv[1])
    last_answer = None
    due = time.time()
    while True:
        now = time.time()
        if now >= due:
            requests.begin(now)
            due = max(due + INTERVAL, now)
        if not requests.await_answer(max(0, due - time.time())):
            continue
        now = time.time()
        if last_answer is None:
            print(f"up {now:.4f}", flush=True)
        elif now - last_answer >= LEAST_GAP:
            print(f"gap {last_answer:.4f} {now:.4f}", flush=True)
        last_answer = now


if __name__ == "__main__":
    main()
