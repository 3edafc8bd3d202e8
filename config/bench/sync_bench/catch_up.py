"""Measures one catch-up under load, and compares the data afterwards."""

import contextlib
import time
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor

from lib.resp import UNAVAILABLE
from lib.waiting import Timeout
from memory_bench.client import ERRORS

from .result import CatchUp
from .testbed import MB, Server, Testbed
from .workload import Workload
from .writer import CLOCK_KEY, Writer

MAX_LAG_SECONDS = 0.1
WARM_UP_SECONDS = 2
DIGEST_SECONDS = 600
FAILURES = (*ERRORS, Timeout)


class SyncCounter:
    """Counts the syncs that servers grant from now on. It samples each process, because a restart resets INFO."""

    def __init__(self, servers: Sequence[Server]) -> None:
        self._servers = servers
        self._by_process: dict[str, dict[str, str]] = {}
        self.sample()
        self._before = dict(self._by_process)

    def sample(self) -> None:
        for server in self._servers:
            with contextlib.suppress(*UNAVAILABLE):
                info = server.info("server", "stats")
                self._by_process[info["run_id"]] = info

    def total(self, field: str) -> int:
        now, before = (sum(int(info[field]) for info in each.values()) for each in (self._by_process, self._before))
        return now - before


def warm_writer(bed: Testbed, master: Server, workload: Workload, numbers: int) -> Writer:
    writer = Writer(master.port, workload.updates, numbers, bed.load.rate * MB)
    writer.run_for(WARM_UP_SECONDS)
    return writer


def filled(bed: Testbed, master: Server) -> Writer:
    """Fills the master, and returns a writer of its keys."""
    workload = bed.load.workload()
    with master.connect() as client:
        return warm_writer(bed, master, workload, workload.fill(client, bed.load.fill))


def are_caught_up(master: Server, servers: Sequence[Server]) -> bool:
    """Asks the master last, so that a slow reply can only overstate the lag. `servers` may include the master."""
    return all(
        server.info("replication").get("master_link_status", "up") == "up"
        and _clock(server) + MAX_LAG_SECONDS >= _clock(master) > 0
        for server in reversed(servers)
    )


def measure(
    bed: Testbed,
    writer: Writer,
    master: Server,
    servers: Sequence[Server],
    change: Callable[[], object],
    is_complete: Callable[[], bool] = lambda: True,
    extra_seconds: float = 0,
) -> CatchUp:
    """Writes from the change until it is complete and all `servers`, which include the master, have caught up."""
    result, syncs = CatchUp(master.call("DBSIZE")), SyncCounter(servers)

    def is_done() -> bool:
        syncs.sample()
        return is_complete() and are_caught_up(master, servers)

    with writer.running() as result.writes:
        start = time.monotonic()
        try:
            change()
            bed.wait_for("the replicas to catch up", is_done, extra_seconds)
            result.seconds = time.monotonic() - start
        except FAILURES as error:
            result.failure = str(error)
    syncs.sample()
    result.full_syncs, result.partial_syncs = syncs.total("sync_full"), syncs.total("sync_partial_ok")
    result.oom_kills = bed.oom_kills()
    for server in servers:
        with contextlib.suppress(*UNAVAILABLE), open(bed.directory / f"{server.name}.info", "ab") as file:
            file.write(server.call("INFO"))
    return result


def verify(bed: Testbed, result: CatchUp, master: Server, servers: Sequence[Server]) -> None:
    """Adds the comparison of the digests to a result that has not failed."""
    if not result.failure:
        try:
            digests = _digests(bed, master, servers)
            result.has_equal_digests = len(set(digests.values())) == 1
            result.failure = "" if result.has_equal_digests else f"the digests differ: {digests}"
        except FAILURES as error:
            result.failure = f"no digests: {error}"
        result.oom_kills = bed.oom_kills()


def _digests(bed: Testbed, master: Server, servers: Sequence[Server]) -> dict[str, str]:
    # A full master can evict keys even without a writer.
    policy = master.call("CONFIG", "GET", "maxmemory-policy")
    master.call("CONFIG", "SET", "maxmemory-policy", "noeviction")
    master.call("DEL", CLOCK_KEY)
    bed.wait_for("the last write to replicate", lambda: not any(map(_clock, servers)))
    with ThreadPoolExecutor(len(servers)) as threads:
        digests = list(threads.map(lambda server: server.call("DEBUG", "DIGEST", timeout=DIGEST_SECONDS), servers))
    master.call("CONFIG", "SET", *policy)
    return {server.name: digest.decode() for server, digest in zip(servers, digests)}


def _clock(server: Server) -> float:
    return float(server.call("GET", CLOCK_KEY) or 0)
