"""Clients that stop reading or sending, and the check that they harm only themselves."""

import io
import os
import socket
import ssl
from collections.abc import Callable, Sequence
from contextlib import ExitStack, suppress
from pathlib import Path

from lib.resp import Connection, frame
from lib.waiting import wait_for

from .data_node import MAX_WAIT_SECONDS, DataNode

MIB = 1 << 20
FULLNESS = 0.95
VALUE_BYTES = 8000
MESSAGE = bytes(64_000)
ROUNDS = 20
IDLE_SOCKET_BYTES = 2 * MIB
MAX_SOCKET_BYTES = 100 * MIB


class Trial(ExitStack):
    """The slow clients' sockets stay open until the end, so only the data node can free its side of them."""

    def __init__(self, master: DataNode, port: int, tls: ssl.SSLContext | None = None) -> None:
        super().__init__()
        self.healthy = master.connect()
        self._master, self._port, self._tls = master, port, tls
        self._peak_socket_bytes = 0

    def survive(self, loads: Sequence[Callable[[Trial], None]]) -> None:
        # A large machine's limit for all sockets, in pages. The guest's default is below the cgroup's limit.
        Path("/proc/sys/net/ipv4/tcp_mem").write_text("400000 500000 600000")
        # Send buffers start as large as those of connections that have been busy.
        Path("/proc/sys/net/ipv4/tcp_wmem").write_text(f"4096 {MIB} {4 * MIB}")
        keys = fill(self.healthy)
        for load in loads:
            self._peak_socket_bytes = 0
            with self:
                load(self)
                assert (left := self.healthy.call("DBSIZE")) == keys, f"{load.__name__}: {left} of {keys} keys are left"
                connected = self.healthy.call("CLIENT", "KILL", "USER", "default")
                wait_for("the closed sockets to be freed", self._are_sockets_freed)
            print(f"{load.__name__}: sockets took {self._peak_socket_bytes // MIB} MiB; {connected} clients stayed")
            assert 0 < self._peak_socket_bytes < MAX_SOCKET_BYTES, f"mem_sockets was {self._peak_socket_bytes}"
        self._master.assert_running()

    def connect(self) -> Connection:
        client = self.enter_context(Connection(self._port, MAX_WAIT_SECONDS, buffer_bytes=4096))
        client.socket.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, len(MESSAGE))
        if self._tls:
            client.socket = self._tls.wrap_socket(client.socket, server_hostname="localhost")
            client.replies = io.BufferedReader(client.socket.makefile("rb", 0))
        client.call("PING")
        return client

    def check_service(self) -> None:
        self.healthy.call("INCR", "counter")
        self._peak_socket_bytes = max(self._peak_socket_bytes, int(self.healthy.info("memory")["mem_sockets"]))

    def send_without_waiting(self, clients: list[Connection], data: bytes) -> None:
        unsent = {client.socket: memoryview(data) for client in clients}
        for sender in unsent:
            sender.setblocking(False)
        for _ in range(ROUNDS):
            for sender, rest in unsent.items():
                with suppress(BlockingIOError, ConnectionError):
                    unsent[sender] = rest and rest[sender.send(rest) :]
            self.check_service()

    def _are_sockets_freed(self) -> bool:
        return self._master.memory_stat()["sock"] < IDLE_SOCKET_BYTES


def stalled_subscribers(trial: Trial) -> None:
    for _ in range(400):
        trial.connect().call("SUBSCRIBE", "news")
    for _ in range(ROUNDS):
        trial.healthy.call("PUBLISH", "news", MESSAGE)
        trial.check_service()


def unread_replies(trial: Trial, clients: int = 900) -> None:
    """A large value is sent from the store, so these clients take only kernel memory."""
    trial.send_without_waiting([trial.connect() for _ in range(clients)], frame(["GET", "large"]))


def stalled_uploads(trial: Trial) -> None:
    trial.send_without_waiting([trial.connect() for _ in range(40)], frame(["SET", "upload", bytes(4 * MIB)])[:-100])


def blocked_pipelines(trial: Trial) -> None:
    """The data node stops reading from these clients, so their receive queues fill."""
    requests = frame(["BLPOP", "empty", 0]) + frame(["EXISTS", MESSAGE]) * 150
    trial.send_without_waiting([trial.connect() for _ in range(100)], requests)


def fill(client: Connection) -> int:
    client.call("MSET", "large", os.urandom(MIB), "counter", 0)
    while int((memory := client.info("memory"))["used_memory"]) < FULLNESS * int(memory["maxmemory"]):
        batch = client.call("INCR", "counter")
        client.ask_all([("SETRANGE", f"{batch}:{index}", VALUE_BYTES, "x") for index in range(200)])
    return int(client.call("DBSIZE"))
