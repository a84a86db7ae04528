"""A client of a web server, outside the cluster."""
import select
import time
from collections.abc import Iterator
from contextlib import contextmanager

from .checks import WAIT_SECONDS, expect
from .hosts import ROOT, SWITCH, Lab


@contextmanager
def gaps_of(lab: Lab, address: str) -> Iterator[list[float]]:
    """Asks for the web page during the block. Afterwards, the list has the lengths of the gaps."""
    gaps: list[float] = []
    with lab.start(SWITCH, ROOT / "lab" / "vipprobe.py", address, "--timeout", 2000, capture=True) as client:
        assert client.stdout is not None
        try:
            has_printed, _, _ = select.select([client.stdout], [], [], WAIT_SECONDS)
            expect(bool(has_printed), "the client gets no first answer")
            yield gaps

            # The client reports a gap only at its next answer, and its present request may still have to time out.
            lab.until(SWITCH, f"curl --noproxy '*' -sSfm 2 -o /dev/null {address}")
            time.sleep(3)
            expect(client.poll() is None, "the client has ended early")
        finally:
            client.terminate()
        gaps += [float(line.split()[2]) for line in client.stdout if line.startswith("down ")]
