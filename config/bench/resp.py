"""One connection to a server that speaks the Redis protocol, for the programs of this folder and its neighbours."""
import socket


class Refused(Exception):
    """An error that a server replied, as the value that a request came to."""


class Connection:
    """Any failure of the connection is an OSError."""

    def __init__(self, port, timeout=60.0, host="127.0.0.1"):
        self.socket = socket.create_connection((host, port), timeout=timeout)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.replies = self.socket.makefile("rb", 1 << 20)

    def send(self, *requests):
        """Sends them at once, as a client with a pipeline does."""
        self.socket.sendall(b"".join(frame(words) for words in requests))

    def read(self):
        """The next reply; what a server tells unasked is passed over."""
        line = self.replies.readline()
        if not line.endswith(b"\r\n"):
            raise ConnectionResetError("the server closed the connection")
        kind, rest = line[:1], line[1:-2]
        if kind == b"_" or rest == b"-1" and kind in b"$*":
            return None
        if kind in b"$=":
            return self.bytes_of(int(rest))
        if kind in b"*~%":
            return [self.read() for _ in range(int(rest) * (2 if kind == b"%" else 1))]
        if kind == b">":
            for _ in range(int(rest)):
                self.read()
            return self.read()
        return self.value(kind, rest)

    def bytes_of(self, length):
        data = self.replies.read(length + 2)
        if len(data) < length + 2:
            raise ConnectionResetError("the server closed the connection in the midst of a reply")
        return data[:-2]

    def value(self, kind, rest):
        """What a reply of a single line stands for."""
        if kind == b"-":
            return Refused(rest.decode(errors="replace"))
        return int(rest) if kind == b":" else rest

    def ask(self, *words):
        return self.ask_all([words])[0]

    def ask_all(self, requests):
        self.send(*requests)
        return [self.read() for _ in requests]

    def close(self):
        self.socket.close()


def frame(words):
    words = [word if isinstance(word, bytes) else str(word).encode() for word in words]
    return b"*%d\r\n" % len(words) + b"".join(b"$%d\r\n%s\r\n" % (len(word), word) for word in words)
