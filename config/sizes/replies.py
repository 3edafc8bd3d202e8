"""Digests raw replies without parsing them. No test value starts with `-` or contains a line break."""

import selectors
import zlib
from collections.abc import Sequence

from bench.memory_bench.client import Client, Failure
from lib.resp import Refused

END_REQUEST = b"*2\r\n$4\r\nECHO\r\n$5\r\n<end>\r\n"
END = b"$5\r\n<end>\r\n"
READ_BYTES = 256 << 10
EXCERPT_BYTES = 24
MAX_ERROR_BYTES = 200


class Digest:
    """With `unordered`, the reply is one array whose groups of that many strings may come in any order."""

    def __init__(self, unordered: int = 0) -> None:
        self.length = 0
        self._unordered = unordered
        self._checksum = 0
        self._head = b""
        self._tail = b"\n"
        self._pieces: list[bytes] = []

    def add(self, piece: bytes) -> bool:
        """Returns whether END has arrived. Raises an error reply, also one inside an array."""
        window = self._tail + piece
        if b"-" in piece and (start := window.find(b"\n-")) >= 0:
            raise Refused(window[start + 1 : start + MAX_ERROR_BYTES].split(b"\r")[0].decode(errors="replace"))
        self.length += len(piece)
        self._tail = window[-len(END) :]
        if self._unordered:
            self._pieces.append(piece)
        else:
            self._head += piece[: EXCERPT_BYTES - len(self._head)]
            self._checksum = zlib.crc32(piece, self._checksum)
        return self._tail == END

    def __str__(self) -> str:
        head, checksum = self._head, self._checksum
        if self._unordered:
            head, *lines = b"".join(self._pieces).removesuffix(END).splitlines()
            groups = zip(*[iter(lines)] * (2 * self._unordered))
            checksum = sum(map(zlib.crc32, map(b" ".join, groups)))
        return f"{self.length:,} bytes that start with {head!r}, checksum {checksum:x}"


def read_all(clients: Sequence[Client], unordered: int = 0) -> list[str]:
    """Reads from all clients at once, so that none is a slow reader, until each has received END."""
    digests = {client: Digest(unordered) for client in clients}
    timeout = clients[0].socket.gettimeout()
    closed: list[Digest] = []
    with selectors.DefaultSelector() as selector:
        for client in clients:
            selector.register(client.socket, selectors.EVENT_READ, client)
        while waiting := len(selector.get_map()):
            if not (events := selector.select(timeout)):
                raise Failure(f"{waiting} of {len(clients)} clients received nothing for {timeout} s")
            for key, _ in events:
                if not (piece := _receive(key.data)):
                    closed.append(digests[key.data])
                if not piece or digests[key.data].add(piece):
                    selector.unregister(key.fileobj)
    if closed:
        raise Failure(f"{len(closed)} of {len(clients)} clients were closed, one after {closed[0].length:,} bytes")
    return list(map(str, digests.values()))


def exchange(clients: Sequence[Client], requests: bytes, unordered: int = 0) -> list[str]:
    """Every client sends all requests before any reply is read. Their uploads advance side by side."""
    view = memoryview(requests + END_REQUEST)
    for start in range(0, len(view), READ_BYTES):
        for client in clients:
            try:
                client.socket.sendall(view[start : start + READ_BYTES])
            except ConnectionError:
                Digest().add(_receive(client))  # An error reply explains more than the broken pipe.
                raise
    return read_all(clients, unordered)


def _receive(client: Client) -> bytes:
    try:
        return client.socket.recv(READ_BYTES)
    except ConnectionError:
        return b""
