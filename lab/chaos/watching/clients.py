"""The requests of outside clients. Each one uses a new connection, and learns which host has answered."""
import re
import socket
from dataclasses import dataclass
from typing import ClassVar

TIMEOUT_SECONDS = 2


@dataclass(frozen=True)
class Request:
    patience: ClassVar[float] = TIMEOUT_SECONDS

    ip: str
    port: int
    question: bytes
    good_answer: bytes      # A regular expression, whose group is the name of the host.

    def send(self) -> str:
        """Returns the host that has answered. Raises OSError without a good answer."""
        answer = b""
        with socket.socket(socket.AF_INET6 if ":" in self.ip else socket.AF_INET) as connection:
            connection.settimeout(TIMEOUT_SECONDS)
            connection.connect((self.ip, self.port))
            connection.sendall(self.question)
            while part := connection.recv(4096):
                answer += part
        return self.host_in(answer)

    def host_in(self, answer: bytes) -> str:
        match = re.match(self.good_answer, answer, re.DOTALL)
        if match is None:
            raise ConnectionError(f"the answer begins with {answer[:40]!r}")
        return match[1].decode()


def fetch_page(ip: str, port: int) -> Request:
    return Request(ip, port, b"GET /index.html HTTP/1.0\r\n\r\n", rb"HTTP/1\.1 200 .*\r\nX-Host: (\S+)\r\n")


def write_to_redis(ip: str) -> Request:
    """Only a primary takes the write. Each server has the name of its host in the setting syslog-ident."""
    question = b"INCR visits\r\nCONFIG GET syslog-ident\r\nQUIT\r\n"
    return Request(ip, 6379, question, rb":\d+\r\n.*syslog-ident\r\n\$\d+\r\n(\S+)\r\n")
