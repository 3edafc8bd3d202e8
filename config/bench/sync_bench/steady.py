"""The throughput of a master with a replica, with two values of a directive in alternating rounds.

Both values run in the same processes, so that they share the JIT's code."""

import os
from collections.abc import Iterator
from pathlib import Path

import load

from .catch_up import SyncCounter
from .result import Row
from .standalone import Chain
from .testbed import Testbed

COMMAND = ["SET", "key:__rand_int__", "x" * 64]
KEYS = 100_000
CLIENTS = 50
REQUESTS_BY_PIPELINE = {16: 600_000, 1: 80_000}
MIN_RATIO = 0.97
USER_AND_SYSTEM_TICKS = slice(11, 13)  # In /proc/PID/stat, after the command name.


class Pair:
    """A server for `load.benchmark`, whose CPU time is that of the master and the replica."""

    def __init__(self, bed: Testbed) -> None:
        self._bed, self.chain = bed, Chain(bed, bed.start_node, replicas=1, tls=False)
        self.port = self.chain.master.port
        self._pids = [server.pid() for server in self.chain.servers]
        self.chain.connect()
        self._wait_for_replica()

    def processor_seconds(self) -> float:
        stats = [Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split() for pid in self._pids]
        return sum(int(ticks) for stat in stats for ticks in stat[USER_AND_SYSTEM_TICKS]) / os.sysconf("SC_CLK_TCK")

    def run(self, directive: str, value: str, pipeline: int) -> load.Load:
        for server in self.chain.servers:
            server.call("CONFIG", "SET", directive, value)
        requests = REQUESTS_BY_PIPELINE[pipeline]
        # An unmeasured run absorbs the cost of the change itself, such as deleting segments.
        load.benchmark(self, COMMAND, KEYS, CLIENTS, pipeline, requests // 10)
        self._wait_for_replica()
        return load.benchmark(self, COMMAND, KEYS, CLIENTS, pipeline, requests)

    def _wait_for_replica(self) -> None:
        master, replica = self.chain.servers
        offset = int(master.info("replication")["master_repl_offset"])

        def has_offset() -> bool:
            info = replica.info("replication")
            return info["master_link_status"] == "up" and int(info["slave_repl_offset"]) >= offset

        self._bed.wait_for("the replica to catch up", has_offset)


def measure(bed: Testbed) -> Iterator[Row]:
    directive, *values = bed.options.compare
    pair = Pair(bed)
    for pipeline in REQUESTS_BY_PIPELINE:
        for value in values:
            pair.run(directive, value, pipeline)  # JIT warm-up
        syncs = SyncCounter(pair.chain.servers)
        runs = load.Comparison([], [])
        disk_states: list[set[str]] = [set(), set()]
        for number in range(bed.options.rounds):
            for side in (0, 1) if number % 2 == 0 else (1, 0):
                runs[side].append(pair.run(directive, values[side], pipeline))
                disk_states[side].add(pair.chain.master.info("stats").get("repl_backlog_disk_status", "none"))
        syncs.sample()
        ratios = runs.ratios()
        figures = [
            f"SET, pipeline {pipeline}, {directive} {' / '.join(values)}",
            "{:,.0f} / {:,.0f} per second".format(*runs.both("rate")),
            f"ratio {runs.ratio():.3f}, from {ratios[0]:.2f} to {ratios[-1]:.2f}",
            f"CPU time per write, ratio {runs.ratio('work'):.3f}",
            "disk backlog " + " / ".join(",".join(sorted(states)) for states in disk_states),
            f"full syncs {syncs.total('sync_full')}",
        ]
        targets = {f"a ratio of {MIN_RATIO}": runs.ratio() >= MIN_RATIO, "no full sync": not syncs.total("sync_full")}
        yield Row("node", figures, targets)
