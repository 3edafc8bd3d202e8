"""A sharded set under test. Its state is read from the data nodes, which also works while the operator is down."""

import os
import signal
import threading
import time
from abc import ABC, abstractmethod
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any

from data_node import DataNode
from lib.resp import UNAVAILABLE
from lib.rrs_local import manifest_of
from lib.waiting import retry_until
from routing import SLOTS

NAME = "orders"
SETTLE_SECONDS = 300
# With a dozen short-lived JVMs on one machine, the optimizing compiler costs more CPU time than it saves.
NODE_JAVA_OPTIONS = "-XX:TieredStopAtLevel=1"


@contextmanager
def repeating(step: Callable[[], object], pause_seconds: float) -> Iterator[None]:
    """Repeats a step on a thread. An unavailable server is ignored; other exceptions are raised after the block."""
    stopped = threading.Event()
    failures: list[Exception] = []

    def repeat() -> None:
        while not failures and not stopped.wait(pause_seconds):
            try:
                step()
            except UNAVAILABLE:
                time.sleep(0.005)
            except Exception as failure:
                failures.append(failure)

    thread = threading.Thread(target=repeat, daemon=True)
    thread.start()
    try:
        yield
    finally:
        stopped.set()
        thread.join()
        if failures:
            raise failures[0]


def java_processes() -> list[Path]:
    """Returns their directories in /proc."""
    found = []
    for pid in filter(str.isdigit, os.listdir("/proc")):
        with suppress(OSError), open(f"/proc/{pid}/comm", "rb", buffering=0) as name:
            if name.read() == b"java\n":
                found.append(Path("/proc", pid))
    return found


class ShardedSet(ABC):
    refresh_seconds = 0.25
    restarts_with_operator = False

    def __init__(self, shards: int, template: dict[str, Any]) -> None:
        self.shards = shards
        self.template = template
        self.nodes: list[DataNode] = []
        self.masters: dict[int, DataNode] = {}

    @abstractmethod
    def start(self) -> None: ...

    @abstractmethod
    def stop(self) -> None: ...

    @abstractmethod
    def apply(self, manifest: str) -> None: ...

    @abstractmethod
    def discover(self) -> list[DataNode]:
        """Returns the running data nodes."""

    @abstractmethod
    def kill_operator(self) -> None:
        """Sends SIGKILL at once. The operator is restarted."""

    @contextmanager
    def running(self) -> Iterator[None]:
        try:
            self.start()
            with repeating(self._refresh, self.refresh_seconds):
                self.await_settled()
                yield
        finally:
            self.stop()

    def scale(self, shards: int) -> None:
        self.shards = shards
        self.apply(manifest_of("RedisShardedSet", NAME, {"shards": shards, "template": self.template}))

    def kill_master(self, shard: int) -> None:
        self.kill(self.masters[shard].pid)

    def kill(self, pid: int) -> None:
        os.kill(pid, signal.SIGKILL)

    def members(self, shard: int) -> list[DataNode]:
        return [node for node in self.nodes if node.shard == shard]

    def is_healthy(self, shard: int) -> bool:
        """Whether all members are intact voters, so that the shard may lose one."""
        with suppress(KeyError, *UNAVAILABLE):
            master = self.masters[shard].status()
            members = [node.status() for node in self.members(shard)]
            current = [each for each in members if each["intact"] and each["historyEpoch"] == master["committedEpoch"]]
            return master["role"] == "master" and len(current) == len(master["voters"]) == self.template["replicas"]
        return False

    def is_settled(self) -> bool:
        """Whether exactly the desired shards run, healthy and with equal shares of the slots."""
        desired = set(range(self.shards))
        if {node.shard for node in self.nodes} != desired:
            return False
        with suppress(KeyError, *UNAVAILABLE):
            reports = [self.masters[shard].report() for shard in desired]
            return (
                all(each.is_idle and abs(each.slot_count() - SLOTS / self.shards) < 1 for each in reports)
                and all(map(self.is_healthy, desired))
                and len({node.report().fields["map"] for node in self.nodes}) == 1
                and reports[0].fields["map"] != ""
            )
        return False

    def await_settled(self) -> None:
        goal = f"{self.shards} healthy shards with equal shares of the slots"
        retry_until(goal, self.is_settled, 0.25, SETTLE_SECONDS)

    def _refresh(self) -> None:
        known = {node.pid: node for node in self.nodes}
        self.nodes = [known.get(node.pid, node) for node in self.discover()]
        masters = {}
        # The last masters go first, so that replicas are asked only during a failover.
        for node in sorted(self.nodes, key=lambda each: self.masters.get(each.shard) is not each):
            with suppress(*UNAVAILABLE):
                if node.shard not in masters and node.status()["role"] == "master":
                    masters[node.shard] = node
        self.masters = masters
