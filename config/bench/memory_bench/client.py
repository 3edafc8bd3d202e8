"""A Redis client for prebuilt pipelines and large values."""
from typing import NamedTuple

from lib.resp import Connection, Refused

REPLY_SECONDS = 120
CONNECT_SECONDS = 10


class Failure(Exception):
    """Ends a scenario as failed."""


ERRORS = (Failure, Refused, OSError)


class Address(NamedTuple):
    host: str
    port: int
    password: str = ""


class Client(Connection):
    def __init__(self, address: Address, timeout: float = REPLY_SECONDS) -> None:
        super().__init__(address.port, CONNECT_SECONDS, address.host, buffer_bytes=1 << 16)
        self.socket.settimeout(timeout)
        if address.password:
            self.call("AUTH", address.password)

    def call_with_value(self, words: list[str], value: bytes) -> None:
        """Sends the value as the last argument without copying it. Raises an error reply."""
        head = f"*{len(words) + 1}\r\n" + "".join(f"${len(word)}\r\n{word}\r\n" for word in words)
        for part in (f"{head}${len(value)}\r\n".encode(), value, b"\r\n"):
            self.socket.sendall(part)
        if isinstance(reply := self.read(), Refused):
            raise reply

    def pipeline(self, requests: bytes, count: int) -> list[str]:
        """Sends requests whose replies are single lines, and returns the errors among those."""
        self.socket.sendall(requests)
        replies = bytearray()
        while count > 0:
            piece = self.replies.read1()
            if not piece:
                raise ConnectionResetError("the server closed the connection")
            count -= piece.count(b"\n")
            replies += piece
        if b"-" not in replies:
            return []
        return [line[1:] for line in replies.decode(errors="replace").splitlines() if line.startswith("-")]
