"""Empty replicas join a standalone master that is under load: first data nodes, then Valkey with the same keys."""

import contextlib
from collections.abc import Callable, Iterator
from pathlib import Path

from lib.ports import HOST, free_port

from . import catch_up
from .link import Link
from .result import CatchUp, Row
from .testbed import MB, Server, Testbed, tls_config
from .writer import Writer

# The highest rate, in MB/s, at which the longest wait has a target.
TARGET_RATE = 10
BASELINE_SECONDS = 2


class Chain:
    """A master and its future replicas, each of which will follow the server before it."""

    def __init__(self, bed: Testbed, start: Callable[[str, dict[str, str]], Server], replicas: int, tls: bool) -> None:
        self._bed = bed
        self.servers: list[Server] = []
        self._upstream_ports: list[int] = []
        files = tls_config(bed.directory) if tls else {}
        for name in ["master", *(f"replica-{number + 1}" for number in range(replicas))]:
            config = files | {"tls-port": str(free_port())} if tls else {}
            self.servers.append(start(name, config))
            port = int(config.get("tls-port", self.servers[-1].port))
            if bed.load.link:
                port = bed.enter_context(contextlib.closing(Link(port, bed.load.link * MB))).port
            self._upstream_ports.append(port)
        self.master = self.servers[0]

    def connect(self) -> None:
        for replica, port in zip(self.servers[1:], self._upstream_ports):
            replica.call("REPLICAOF", HOST, port)

    def sync(self, writer: Writer) -> CatchUp:
        return catch_up.measure(self._bed, writer, self.master, self.servers, self.connect)


def measure(bed: Testbed, replicas: int = 1, tls: bool = False) -> Iterator[Row]:
    workload = bed.load.workload()
    chain = Chain(bed, bed.start_node, replicas, tls)
    with chain.master.connect() as client:
        numbers = workload.fill(client, bed.load.fill)
    writer = catch_up.warm_writer(bed, chain.master, workload, numbers)
    baseline = writer.run_for(BASELINE_SECONDS)
    has_aot_cache = b"-XX:AOTCache" in Path(f"/proc/{chain.master.pid()}/cmdline").read_bytes()
    ours = chain.sync(writer)
    catch_up.verify(bed, ours, chain.master, chain.servers)
    row = ours.row("node", max_full_syncs=replicas, limits_waits=bed.load.rate <= TARGET_RATE)
    row.figures.append(f"longest wait before the sync {baseline.longest_wait * 1000:,.0f} ms")
    if not has_aot_cache:
        row.figures.append("without the AOT cache of `make build`")
    yield row
    if not bed.options.valkey:
        return
    bed.close()
    chain = Chain(bed, bed.start_valkey, replicas, tls)
    try:
        with chain.master.connect() as client:
            workload.fill_to(client, numbers)
        yield _peer_row(ours, chain.sync(catch_up.warm_writer(bed, chain.master, workload, numbers)))
    except OSError:
        if not bed.oom_kills():
            raise
        yield Row("Valkey", ["OOM-killed before the sync"], {})


def _peer_row(ours: CatchUp, theirs: CatchUp) -> Row:
    """A failure of the peer is a figure, and does not fail the run."""
    if ours.seconds is None or theirs.seconds is None:
        return Row("Valkey", [*theirs.figures(), f"no ratio: {theirs.failure or 'the data node failed'}"], {})
    ratio = ours.seconds / theirs.seconds
    targets = {"catch up as fast as Valkey": ratio <= 1}
    return Row("Valkey", [*theirs.figures(), f"time, node ÷ Valkey {ratio:.2f}"], targets)
