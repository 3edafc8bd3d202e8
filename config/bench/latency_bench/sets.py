"""A set of three data nodes and one of three Valkey servers, with the same operations. Neither has volumes."""

import itertools
import os
import signal
from typing import Protocol

from lib.ports import HOST, free_port
from sync_bench.local_set import LocalSet
from sync_bench.testbed import Server, Testbed

from .cases import Case

MEMBERS = 3
MASTER_PORT_OFFSET = 25
CONFIG = {"maxmemory-policy": "noeviction"}


class Set(Protocol):
    """An operation that replaces the master returns as soon as there is a new one. The rest follows in `heal`."""

    def servers(self) -> list[Server]: ...
    def master(self) -> Server: ...
    def client_port(self) -> int: ...
    def update(self) -> None: ...
    def fail_over(self) -> None: ...
    def replace_replica(self) -> None: ...
    def heal(self) -> None: ...
    def is_healthy(self) -> bool: ...


class NodeSet:
    def __init__(self, bed: Testbed, case: Case, tls: dict[str, str]) -> None:
        self._bed = bed
        # `rrs local` has no TLS of its own, so the data nodes must also accept plaintext.
        directives = tls | {"replicaset-tls": "preferred", "tls-replication": "no"} if tls else {}
        self._set = LocalSet(bed, "cache", MEMBERS, volumes=False, directives=directives)
        self._set.start(durability=case.durability, config=CONFIG)

    def servers(self) -> list[Server]:
        return self._set.members

    def master(self) -> Server:
        return self._set.master()

    def client_port(self) -> int:
        """The port that a Service leads to. The proxy of `rrs local` would add latency of its own."""
        return self.master().port + MASTER_PORT_OFFSET

    def update(self) -> None:
        old = self.master()
        self._set.restart()
        self._await_successor(old)

    def fail_over(self) -> None:
        old = self.master()
        os.kill(old.pid(), signal.SIGKILL)
        self._await_successor(old)

    def _await_successor(self, old: Server) -> None:
        self._bed.wait_for("a new master", lambda: self._set.status().get("master", old.name) != old.name)

    def replace_replica(self) -> None:
        os.kill(next(each for each in self.servers() if each != self.master()).pid(), signal.SIGKILL)

    def heal(self) -> None:
        """The operator does that."""

    def is_healthy(self) -> bool:
        return self._set.is_ready()


class ValkeySet:
    """Takes the steps that Sentinel and a StatefulSet would. The first server is the master."""

    def __init__(self, bed: Testbed, tls: dict[str, str]) -> None:
        self._bed, self._tls = bed, tls
        self._numbers = itertools.count()
        self._servers: list[Server] = []
        self._ports: dict[Server, int] = {}
        self._fill_up()
        bed.wait_for("Valkey's replicas to sync", self.is_healthy)

    def servers(self) -> list[Server]:
        return self._servers

    def master(self) -> Server:
        return self._servers[0]

    def client_port(self) -> int:
        return self._ports[self.master()]

    def update(self) -> None:
        for _ in range(MEMBERS - 1):
            self.replace_replica()
            self._bed.wait_for("Valkey's replicas to sync", self.is_healthy)
        self.fail_over()

    def fail_over(self) -> None:
        self._bed.kill(self._servers.pop(0))
        self.master().call("REPLICAOF", "NO", "ONE")
        self._servers[1].call("REPLICAOF", HOST, self.client_port())

    def replace_replica(self) -> None:
        self._bed.kill(self._servers.pop(1))
        self._fill_up()

    def heal(self) -> None:
        self._fill_up()

    def is_healthy(self) -> bool:
        return all(each.info("replication")["master_link_status"] == "up" for each in self._servers[1:])

    def _fill_up(self) -> None:
        while len(self._servers) < MEMBERS:
            config = CONFIG | self._tls | ({"tls-port": str(free_port())} if self._tls else {})
            server = self._bed.start_valkey(str(next(self._numbers)), config)
            self._ports[server] = int(config.get("tls-port", server.port))
            if self._servers:
                server.call("REPLICAOF", HOST, self.client_port())
            self._servers.append(server)
