"""A blocking RESP2 client."""

import io
import socket
from collections.abc import Callable, Iterable, Sequence
from typing import Any, Self

from .ports import HOST

Request = Iterable[object]


class Refused(Exception):
    """An error reply. `Connection.call` raises it; `read`, `ask` and `ask_all` return it."""


# What a request raises while its server is down, loading or busy.
UNAVAILABLE = (OSError, Refused)


def frame(request: Request) -> bytes:
    words = [word if isinstance(word, bytes) else str(word).encode() for word in request]
    return b"*%d\r\n" % len(words) + b"".join(b"$%d\r\n%s\r\n" % (len(word), word) for word in words)


class Connection:
    """Any failure of the connection is an OSError. `wrap` can add TLS to the socket."""

    def __init__(
        self,
        port: int,
        timeout: float = 60,
        host: str = HOST,
        buffer_bytes: int = 1 << 20,
        wrap: Callable[[socket.socket], socket.socket] = lambda plain: plain,
    ) -> None:
        self.socket = wrap(socket.create_connection((host, port), timeout))
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.replies = io.BufferedReader(self.socket.makefile("rb", 0), buffer_bytes)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def close(self) -> None:
        self.replies.close()
        self.socket.close()

    def call(self, *words: object) -> Any:
        reply = self.ask(*words)
        if isinstance(reply, Refused):
            raise reply
        return reply

    def info(self, *sections: str) -> dict[str, str]:
        return dict(line.split(":", 1) for line in self.call("INFO", *sections).decode().splitlines() if ":" in line)

    def ask(self, *words: object) -> Any:
        return self.ask_all([words])[0]

    def ask_all(self, requests: Sequence[Request]) -> list[Any]:
        self.send(*requests)
        return [self.read() for _ in requests]

    def send(self, *requests: Request) -> None:
        """Sends the requests as one pipeline."""
        self.socket.sendall(b"".join(frame(request) for request in requests))

    def read(self) -> Any:
        line = self.replies.readline()
        if not line.endswith(b"\r\n"):
            raise ConnectionResetError("the server closed the connection")
        kind, rest = line[:1], line[1:-2]
        match kind:
            case b"$" | b"*" if rest == b"-1":
                return None
            case b"$":
                return self._read_bulk(int(rest))
            case b"*":
                return [self.read() for _ in range(int(rest))]
            case b"+":
                return rest
            case b":":
                return int(rest)
            case b"-":
                return Refused(rest.decode(errors="replace"))
        raise ValueError(f"expected a RESP2 reply, got {line[:80]!r}")

    def _read_bulk(self, length: int) -> bytes:
        data = self.replies.read(length + 2)
        if len(data) < length + 2:
            raise ConnectionResetError("the server closed the connection in the middle of a reply")
        return data[:-2]
