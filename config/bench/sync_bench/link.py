"""A TCP proxy on loopback that limits bandwidth, and can be cut. splice(2) keeps the data in the kernel."""

import contextlib
import fcntl
import os
import socket
import threading
import time

from lib.ports import HOST

CHUNK_BYTES = 256 << 10
MAX_BURST_SECONDS = 0.05


class Link:
    """The limit applies to each connection and direction."""

    def __init__(self, target_port: int, bytes_per_second: float = float("inf")) -> None:
        self._target_port, self._bytes_per_second = target_port, bytes_per_second
        self._listener = socket.create_server((HOST, 0))
        self.port: int = self._listener.getsockname()[1]
        self._clients: set[socket.socket] = set()
        self._is_cut = False
        threading.Thread(target=self._accept, daemon=True).start()

    def cut(self) -> None:
        """Closes all connections, and each new one until `restore`."""
        self._is_cut = True
        _shut_down(*self._clients)

    def restore(self) -> None:
        self._is_cut = False

    def close(self) -> None:
        self.cut()
        _shut_down(self._listener)
        self._listener.close()

    def _accept(self) -> None:
        with contextlib.suppress(OSError):  # `close` ends the loop.
            while True:
                threading.Thread(target=self._serve, args=[self._listener.accept()[0]], daemon=True).start()

    def _serve(self, client: socket.socket) -> None:
        self._clients.add(client)
        with client, contextlib.suppress(OSError):
            if not self._is_cut:
                with socket.create_connection((HOST, self._target_port)) as server:
                    requests = threading.Thread(target=self._forward, args=[client, server], daemon=True)
                    requests.start()
                    self._forward(server, client)
                    requests.join()
        self._clients.remove(client)

    def _forward(self, source: socket.socket, target: socket.socket) -> None:
        pipe_out, pipe_in = os.pipe()
        fcntl.fcntl(pipe_in, fcntl.F_SETPIPE_SZ, CHUNK_BYTES)
        due = time.monotonic()
        with contextlib.suppress(OSError):
            target.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while pending := os.splice(source.fileno(), pipe_in, CHUNK_BYTES):
                due = max(due, time.monotonic() - MAX_BURST_SECONDS) + pending / self._bytes_per_second
                while pending:
                    pending -= os.splice(pipe_out, target.fileno(), pending)
                if (early := due - time.monotonic()) > 0:
                    time.sleep(early)
        _shut_down(source, target)
        os.close(pipe_out)
        os.close(pipe_in)


def _shut_down(*sockets: socket.socket) -> None:
    for each in sockets:
        with contextlib.suppress(OSError):
            each.shutdown(socket.SHUT_RDWR)
