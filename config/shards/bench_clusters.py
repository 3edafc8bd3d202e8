"""The two systems of the benchmark, behind one interface: a sharded set and a Valkey cluster."""

import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from typing import Protocol

import peers
from data_node import DataNode
from lib.ports import HOST, free_port
from lib.resp import Connection
from lib.waiting import retry_until
from local_shards import LocalShards, fresh_directory
from routing import SLOTS, Address
from servers import Server, processor_seconds
from warm_up import await_warm_up

POLL_SECONDS = 0.01
VALKEY_OPTIONS = {
    "cluster-enabled": "yes",
    "cluster-node-timeout": "2000",  # A set's default detection timeout. Valkey's default is 15 s.
    "cluster-allow-replica-migration": "no",  # Otherwise a master that gives away its last slot becomes a replica.
    "repl-diskless-sync-delay": "0",
    "client-output-buffer-limit": "replica 0 0 0",
}


class Cluster(Protocol):
    def master(self, shard: int) -> Server: ...

    def seeds(self) -> list[Address]: ...

    def reshard(self, shards: int) -> float:
        """Goes from one shard to two, or back. Returns the seconds from the start of the migration to the handover."""

    def kill_master(self, shard: int) -> None: ...

    def await_warm_up(self) -> None:
        """Returns when no server runs a JIT warm-up in the background."""


class RunningNode(Server):
    """A data node that `rrs local` started, at its own port: the proxy that stands in for a Service is not measured."""

    def __init__(self, node: DataNode) -> None:
        self.port = node.address[1]
        self.pid = node.pid

    def processor_seconds(self) -> float:
        return processor_seconds(self.pid)


class OurCluster(LocalShards):
    def master(self, shard: int) -> Server:
        return RunningNode(self.masters[shard])

    def seeds(self) -> list[Address]:
        return [(HOST, self.port)]

    def reshard(self, shards: int) -> float:
        source = self.masters[self.shards - 1]
        previous = source.report().migration
        self.scale(shards)
        retry_until("a migration", lambda: source.report().migration != previous, POLL_SECONDS)
        started = time.monotonic()

        def is_handed_over() -> bool:
            target = self.masters.get(shards - 1)
            return target is not None and target.report().slot_count() == SLOTS // shards

        retry_until("the handover", is_handed_over, POLL_SECONDS)
        seconds = time.monotonic() - started
        self.await_settled()
        return seconds

    def await_warm_up(self) -> None:
        self.await_settled()
        await_warm_up(node.address[1] for node in self.nodes)


@contextmanager
def ours(shards: int, members: int, durability: str = "Async") -> Iterator[Cluster]:
    template = {
        "replicas": members,
        "durability": durability,
        "terminationGracePeriodSeconds": 1,
        "config": {"save": ""},
    }
    cluster = OurCluster(fresh_directory("bench"), shards, template)
    with cluster.running():
        cluster.await_warm_up()
        yield cluster


class ValkeyCluster:
    """Has at least two masters, so that a single shard has an empty one to give slots to."""

    def __init__(self, shards: int, members: int, cleanup: ExitStack) -> None:
        self.servers: list[Server] = []
        for _ in range(max(2, shards) * members):
            cleanup.callback(self._add_server().stop)
        self.masters = self.servers[::members]
        for shard in range(shards):
            self.masters[shard].ask(
                "CLUSTER", "ADDSLOTSRANGE", SLOTS * shard // shards, SLOTS * (shard + 1) // shards - 1
            )
        for number, server in enumerate(self.servers):
            if number % members:
                master_id = self.masters[number // members].ask("CLUSTER", "MYID")
                retry_until("Valkey's nodes to meet", lambda: server.ask("CLUSTER", "REPLICATE", master_id) == "OK")
        retry_until("Valkey's cluster to form", lambda: all(map(self._is_ready, self.servers)))

    def _add_server(self) -> Server:
        options = {**VALKEY_OPTIONS, "cluster-port": str(free_port())}
        words = [word for name, value in options.items() for word in (f"--{name}", value)]
        server = Server(peers.current()["Valkey 9.1"], *words)
        server.ask("CLUSTER", "SET-CONFIG-EPOCH", len(self.servers) + 1)
        for other in self.servers:
            other.ask("CLUSTER", "MEET", HOST, server.port, options["cluster-port"])
        self.servers.append(server)
        return server

    def _is_ready(self, server: Server) -> bool:
        nodes = server.ask("CLUSTER", "NODES")
        return (
            "cluster_state:ok" in server.ask("CLUSTER", "INFO")
            and (nodes.count("master"), nodes.count("slave"))
            == (len(self.masters), len(self.servers) - len(self.masters))
            and "master_link_status:down" not in server.ask("INFO", "replication")
        )

    def master(self, shard: int) -> Server:
        return self.masters[shard]

    def seeds(self) -> list[Address]:
        return [(HOST, server.port) for server in self.servers]

    def reshard(self, shards: int) -> float:
        source, target = (Connection(self.masters[shard].port) for shard in (2 - shards, shards - 1))
        target_id = target.call("CLUSTER", "MYID")

        def is_handed_over(link: Connection) -> bool:
            return any(
                last == SLOTS - 1 and owner[2] == target_id for _, last, owner, *_ in link.call("CLUSTER", "SLOTS")
            )

        started = time.monotonic()
        source.call("CLUSTER", "MIGRATESLOTS", "SLOTSRANGE", SLOTS // 2, SLOTS - 1, "NODE", target_id)
        retry_until("Valkey's handover", lambda: is_handed_over(target), POLL_SECONDS)
        seconds = time.monotonic() - started
        retry_until("Valkey's source to learn of the handover", lambda: is_handed_over(source))
        return seconds

    def kill_master(self, shard: int) -> None:
        self.masters[shard].process.kill()

    def await_warm_up(self) -> None:
        """Valkey has none."""


@contextmanager
def valkey(shards: int, members: int) -> Iterator[Cluster]:
    with ExitStack() as cleanup:
        yield ValkeyCluster(shards, members, cleanup)
