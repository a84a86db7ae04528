"""The kernel's messages about the addresses of all hosts.

One netlink socket hears all hosts, so the messages arrive in the order of the changes, however late they are read.
That order shows even the shortest time in which two hosts had one address.
"""
import errno
import itertools
import os
import socket
import struct
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass

from . import namespaces

_SOL_NETLINK = 270
_NETLINK_LISTEN_ALL_NSID = 8
_NETLINK_GET_STRICT_CHK = 12
_SO_RCVBUFFORCE = 33
_RTMGRP_IPV4_IFADDR = 0x10
_RTMGRP_IPV6_IFADDR = 0x100
_NLM_F_REQUEST = 1
_NLM_F_DUMP = 0x300
_NLMSG_ERROR = 2
_RTM_NEWADDR = 20
_RTM_DELADDR = 21
_RTM_GETADDR = 22
_RTM_NEWNSID = 88
_NETNSA_NSID = 1
_NETNSA_PID = 2
_IFA_ADDRESS = 1
_IFA_TARGET_NETNSID = 10

_HEADER = struct.Struct("IHHII")
_ADDRESS_HEADER = struct.Struct("BBBBI")
_ATTRIBUTE_HEADER = struct.Struct("HH")
_NUMBER = struct.Struct("i")


@dataclass(frozen=True)
class Assignment:
    ip: str
    prefix_length: int
    interface: int


@dataclass(frozen=True)
class AddressChange:
    network: int
    assignment: Assignment
    is_added: bool


class AddressFeed:
    def __init__(self) -> None:
        with ThreadPoolExecutor(1) as other_thread:
            self._socket = other_thread.submit(_open_socket).result()
        self._networks = itertools.count(1)
        self._changes: list[AddressChange] = []

    def fileno(self) -> int:
        return self._socket.fileno()

    def follow(self, pid: int) -> int:
        """Returns the number under which the network of a process is reported, beginning with its present addresses."""
        network = next(self._networks)
        self._request(_RTM_NEWNSID, 0, bytes(4) + _attribute(_NETNSA_NSID, network) + _attribute(_NETNSA_PID, pid))
        for family in (socket.AF_INET, socket.AF_INET6):
            query = _ADDRESS_HEADER.pack(family, 0, 0, 0, 0) + _attribute(_IFA_TARGET_NETNSID, network)
            self._request(_RTM_GETADDR, _NLM_F_DUMP, query)
        return network

    def take_changes(self) -> list[AddressChange]:
        self._receive()
        changes = self._changes
        self._changes = []
        return changes

    def close(self) -> None:
        self._socket.close()

    def _request(self, kind: int, flags: int, body: bytes) -> None:
        self._socket.send(_HEADER.pack(_HEADER.size + len(body), kind, _NLM_F_REQUEST | flags, 0, 0) + body)
        self._receive()

    def _receive(self) -> None:
        while True:
            try:
                packet, control, _, _ = self._socket.recvmsg(65536, socket.CMSG_SPACE(_NUMBER.size))
            except BlockingIOError:
                return
            origin = control[0][2] if control else None
            self._changes.extend(_parse(packet, origin))


def _open_socket() -> socket.socket:
    # The numbers of other networks belong to the listener's network. In one of its own, nobody else assigns any.
    namespaces.enter_empty_network()
    listener = socket.socket(socket.AF_NETLINK, socket.SOCK_RAW | socket.SOCK_NONBLOCK, socket.NETLINK_ROUTE)
    listener.setsockopt(_SOL_NETLINK, _NETLINK_LISTEN_ALL_NSID, 1)
    listener.setsockopt(_SOL_NETLINK, _NETLINK_GET_STRICT_CHK, 1)
    listener.setsockopt(socket.SOL_SOCKET, _SO_RCVBUFFORCE, 8 << 20)
    listener.bind((0, _RTMGRP_IPV4_IFADDR | _RTMGRP_IPV6_IFADDR))
    return listener


def _attribute(kind: int, number: int) -> bytes:
    return _ATTRIBUTE_HEADER.pack(_ATTRIBUTE_HEADER.size + _NUMBER.size, kind) + _NUMBER.pack(number)


def _parse(packet: bytes, origin: bytes | None) -> Iterator[AddressChange]:
    for kind, body in _split(packet, _HEADER):
        if kind == _NLMSG_ERROR:
            code = -_NUMBER.unpack_from(body)[0] or errno.EPROTO
            raise OSError(code, f"netlink: {os.strerror(code)}")
        if kind not in (_RTM_NEWADDR, _RTM_DELADDR):
            continue
        family, prefix_length, _, _, interface = _ADDRESS_HEADER.unpack_from(body)
        attributes = dict(_split(body[_ADDRESS_HEADER.size:], _ATTRIBUTE_HEADER))
        network = attributes.get(_IFA_TARGET_NETNSID, origin)
        if network is not None:
            assignment = Assignment(socket.inet_ntop(family, attributes[_IFA_ADDRESS]), prefix_length, interface)
            yield AddressChange(_NUMBER.unpack(network)[0], assignment, kind == _RTM_NEWADDR)


def _split(data: bytes, header: struct.Struct) -> Iterator[tuple[int, bytes]]:
    """Returns the kind and body of each message or attribute. The headers of both begin with a length and a kind."""
    offset = 0
    while offset < len(data):
        length, kind = header.unpack_from(data, offset)[:2]
        yield kind, data[offset + header.size:offset + length]
        offset += (length + 3) & ~3
