#!/usr/bin/env python3
"""mainstay-qnetd beside corosync-qnetd under many clusters of five nodes, with TLS and client certificates.

Runs in a network namespace of its own. Needs root, corosync-qnetd, python3-cryptography and eng/native.sh (or MAINSTAY_PROGRAMS).
"""
import argparse
import asyncio
import os
import re
import resource
import ssl
import statistics
import struct
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import rsa
from cryptography.hazmat.primitives.serialization import pkcs12

ROOT = Path(__file__).resolve().parents[2]
sys.path.append(str(ROOT / "lab"))
from labkit import evidence, scenario  # noqa: E402

BIN = os.environ.get("MAINSTAY_PROGRAMS", f"{ROOT}/artifacts/bin")
NODES = [1, 2, 3, 4, 5]
HEARTBEAT = 8
STEADY_SECONDS = 32
SPLITS = 200
# spec/qdevice-wire.md section 1
PREINIT, STARTTLS, INIT, ECHO, NODE_LIST, VOTE_INFO, VOTE_INFO_REPLY = 0, 2, 3, 8, 10, 14, 15
SEQUENCE, NAME, NODE_ID, ALGORITHM, INTERVAL, RING, NODE, LIST_TYPE, VOTE, TIE_BREAKER = 0, 1, 9, 11, 12, 13, 17, 18, 19, 21
FFSPLIT, LMS = 1, 3


def field(kind: int, layout: str, *values: int | bytes) -> bytes:
    return struct.pack(">HH" + layout, kind, struct.calcsize(">" + layout), *values)


def listed(nodes: list[int]) -> bytes:
    return b"".join(field(NODE, "8s", field(NODE_ID, "I", node)) for node in nodes)


class Client:
    """As much of a quorum device as an arbiter sees."""

    def __init__(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        self.reader, self.writer, self.ring, self.voted = reader, writer, b"", asyncio.Event()
        self.tasks: list[asyncio.Task[None]] = []

    def send(self, kind: int, *fields: bytes, sequence: bytes = field(SEQUENCE, "I", 1)) -> None:
        body = sequence + b"".join(fields)
        self.writer.write(struct.pack(">HI", kind, len(body)) + body)

    async def read(self) -> tuple[int, bytes]:
        kind, size = struct.unpack(">HI", await self.reader.readexactly(6))
        return kind, await self.reader.readexactly(size)

    async def enter(self, cluster: int, node: int, context: ssl.SSLContext) -> None:
        self.send(PREINIT, field(NAME, "6s", b"c%05d" % cluster))
        await self.read()
        self.send(STARTTLS)
        await self.writer.start_tls(context)
        self.send(INIT, field(NODE_ID, "I", node), field(ALGORITHM, "H", LMS if cluster % 2 else FFSPLIT),
                  field(INTERVAL, "I", HEARTBEAT * 1000), field(TIE_BREAKER, "BI", 1, 0), field(RING, "IQ", 1, 1))
        await self.read()
        self.tasks = [asyncio.create_task(self.listen()), asyncio.create_task(self.beat())]
        self.send(NODE_LIST, field(LIST_TYPE, "B", 0), listed(NODES))
        self.tell(NODES, 1)

    def tell(self, members: list[int], sequence: int) -> None:
        self.ring = field(RING, "IQ", members[0], sequence)
        self.voted.clear()
        self.send(NODE_LIST, field(LIST_TYPE, "B", 2), self.ring, listed(members))

    async def listen(self) -> None:
        while True:
            kind, body = await self.read()
            if kind == VOTE_INFO:
                self.send(VOTE_INFO_REPLY, sequence=body[:8])
            if field(VOTE, "B", 1) in body and self.ring in body:
                self.voted.set()

    async def beat(self) -> None:
        while True:
            await asyncio.sleep(HEARTBEAT)
            self.send(ECHO)


def certify(folder: Path, count: int) -> list[ssl.SSLContext]:
    """One database for both arbiters, and a certificate for each cluster."""
    environment = {**os.environ, "MAINSTAY_COROSYNC_CONF": f"{folder}/corosync.conf"}
    subprocess.run([f"{BIN}/corosync-qnetd-certutil", "-i"], env=environment, check=True, capture_output=True)
    subprocess.run(["pk12util", "-d", ".", "-o", "../../ca.p12", "-n", "QNet CA", "-W", "ca", "-k", "pwdfile.txt"],
                   cwd=folder / "qnetd/nssdb", check=True, capture_output=True)
    signer, authority, _ = pkcs12.load_key_and_certificates((folder / "ca.p12").read_bytes(), b"ca")
    key, pem, contexts = rsa.generate_private_key(65537, 2048), serialization.Encoding.PEM, []
    (folder / "key").write_bytes(key.private_bytes(pem, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()))
    for cluster in range(count):
        name = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, f"c{cluster:05}")])
        builder = x509.CertificateBuilder(
            authority.subject, name, key.public_key(), x509.random_serial_number(), authority.not_valid_before, authority.not_valid_after)
        (folder / "certificate").write_bytes(builder.sign(signer, hashes.SHA256()).public_bytes(pem))
        contexts.append(ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT))
        contexts[-1].check_hostname, contexts[-1].verify_mode = False, ssl.CERT_NONE
        contexts[-1].load_cert_chain(folder / "certificate", folder / "key")
    return contexts


def processor(pid: int) -> float:
    return sum(map(int, Path(f"/proc/{pid}/stat").read_text().split()[13:15])) / os.sysconf("SC_CLK_TCK")


async def split(clients: list[Client], delay: float) -> float:
    """Milliseconds from the news of a split 3:2 until all three have the vote."""
    await asyncio.sleep(delay)
    begun = time.monotonic()
    for node, client in zip(NODES, clients):
        client.tell(NODES[:3] if node <= 3 else NODES[3:], 2)
    await asyncio.wait_for(asyncio.gather(*(client.voted.wait() for client in clients[:3])), 30)
    return (time.monotonic() - begun) * 1000


async def measure(pid: int, contexts: list[ssl.SSLContext]) -> dict[str, float]:
    clusters = []
    for number, context in enumerate(contexts):
        clusters.append([Client(*await asyncio.open_connection("127.0.0.1", 5403)) for _ in NODES])
        await asyncio.gather(*(client.enter(number, node, context) for node, client in zip(NODES, clusters[-1])))
    connecting = processor(pid)
    await asyncio.sleep(STEADY_SECONDS)
    figures = {"processor to admit all, s": connecting, "processor at rest, %": (processor(pid) - connecting) * 100 / STEADY_SECONDS}
    times = await asyncio.gather(*(split(clients, number / 20) for number, clients in enumerate(clusters[:SPLITS])))
    if any(task.done() for clients in clusters for client in clients for task in client.tasks):
        raise SystemExit("the arbiter has dropped a client: the figures would not count")
    figures["most memory resident, MiB"] = int(re.findall(r"VmHWM:\s+(\d+)", Path(f"/proc/{pid}/status").read_text())[0]) / 1024
    for name, own in ("ffsplit", times[::2]), ("lms", times[1::2]):
        figures |= {f"vote with {name}, median, ms": statistics.median(own), f"vote with {name}, slowest of {len(own)}, ms": max(own)}
    for client in sum(clusters, []):
        client.writer.transport.abort()
    return figures


def run(program: str, folder: Path, contexts: list[ssl.SSLContext]) -> dict[str, float]:
    control = folder / Path(program).name
    settings = f"nss_db_dir={folder}/qnetd/nssdb,local_socket_file={control},lock_file={folder}/lock"
    environment = {**os.environ, "MAINSTAY_STATE_DIR": f"{folder}/state"}
    with subprocess.Popen([program, "-f", "-S", settings], env=environment, stderr=subprocess.DEVNULL) as daemon:
        try:
            while daemon.poll() is None and not subprocess.check_output(["ss", "-Hltn"]):
                time.sleep(0.1)
            return asyncio.run(measure(daemon.pid, contexts))
        finally:
            daemon.kill()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--clusters", type=int, default=1000)
    parser.add_argument("--inside", action="store_true", help=argparse.SUPPRESS)
    options = parser.parse_args()
    if not options.inside:
        os.execvp("unshare", ["unshare", "--net", sys.executable, *sys.argv, "--inside"])
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    resource.setrlimit(resource.RLIMIT_NOFILE, resource.getrlimit(resource.RLIMIT_NOFILE)[1:] * 2)
    with tempfile.TemporaryDirectory(dir="/var/tmp") as folder:
        contexts = certify(Path(folder), options.clusters)
        real, ours = (run(program, Path(folder), contexts) for program in ("corosync-qnetd", f"{BIN}/mainstay-qnetd"))
    table = "\n".join(["| | corosync-qnetd | mainstay-qnetd | ratio |", "|---|---|---|---|",
                       *(f"| {name} | {real[name]:.1f} | {ours[name]:.1f} | {ours[name] / max(real[name], 0.01):.2f} |" for name in real)])
    results = [f"The figures come from a single run with {options.clusters} clusters.", table]
    print(*results, sep="\n\n")
    evidence.publish("figures", *results)
    evidence.count(options.clusters, "clusters at one arbiter")


if __name__ == "__main__":
    scenario.run(main)
