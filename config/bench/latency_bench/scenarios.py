"""What happens to a set under load. Each scenario records the windows of time to measure."""

import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass

from memory_bench.client import Failure
from sync_bench.testbed import Server, Testbed
from warm_up import await_warm_up

from .generator import Generator
from .sets import Set

FIRST_SECONDS = 10
STEADY_SECONDS = 30
REST_SECONDS = 2
FILL_KEYS = 300_000


@dataclass(frozen=True)
class Window:
    """`millicores` is the master's CPU use, or that of the whole set when idle."""

    name: str
    start: float
    end: float
    millicores: float


def cpu_seconds(servers: Sequence[Server]) -> float:
    fields = [f"used_cpu_{mode}{whose}" for mode in ("sys", "user") for whose in ("", "_children")]
    return sum(float(info[field]) for info in (each.info("cpu") for each in servers) for field in fields)


def sleep_until(unix_time: float) -> None:
    time.sleep(max(0, unix_time - time.time()))


class Run:
    """Each method that is named like a scenario runs it. `settle` is the age of a master that counts as settled."""

    def __init__(self, bed: Testbed, servers: Set, load: Generator, settle: float) -> None:
        self._bed, self._set, self._load, self._settle = bed, servers, load, settle
        self._is_filled = False
        self.windows: list[Window] = []
        self.began = load.send_to(servers.client_port())

    def new(self) -> None:
        self._measure_for("new set, first 10 s", FIRST_SECONDS, self.began)
        self._measure_for("new set, afterwards", STEADY_SECONDS)

    def update(self) -> None:
        self._promote("update", self._set.update)

    def failover(self) -> None:
        self._await_warm_replicas()
        self._promote("failover", self._set.fail_over)

    def snapshot(self) -> None:
        self._fill()
        self._set.master().call("BGSAVE")
        self._measure("snapshot", lambda: self._bed.wait_for("the snapshot to end", lambda: not self._is_saving()))

    def sync(self) -> None:
        self._fill()
        self._set.replace_replica()
        self._bed.wait_for("the full sync to begin", self._is_saving)
        self._measure("full sync", lambda: self._bed.wait_for("the full sync to end", self._has_synced))

    def idle(self) -> None:
        self._load.send_to(None)
        await_warm_up(each.port for each in self._set.servers())
        time.sleep(REST_SECONDS)
        self._measure("idle set", lambda: time.sleep(STEADY_SECONDS), servers=self._set.servers())
        self._load.send_to(self._set.client_port())

    def endure(self) -> None:
        """Fails if a server restarts or the master changes."""

        def identity() -> object:
            return self._set.master(), [each.info("server")["run_id"] for each in self._set.servers()]

        before = identity()
        self._measure_for("long run", self._bed.options.minutes * 60)
        if identity() != before:
            raise Failure("a server restarted, or the master changed")

    def _promote(self, name: str, replace_master: Callable[[], None]) -> None:
        replace_master()
        promoted = self._load.send_to(self._set.client_port())
        self._set.heal()
        self._measure_for(f"{name}, first 10 s", FIRST_SECONDS, promoted)
        self._bed.wait_for("the set to heal", self._set.is_healthy)
        if self._settle:
            sleep_until(promoted + self._settle)
            self._await_warm_replicas()
            self._measure_for(f"{name}, settled", STEADY_SECONDS)

    def _await_warm_replicas(self) -> None:
        """A set has usually run for a long time when its master fails, and has no warm-up left once it has settled."""
        await_warm_up(each.port for each in set(self._set.servers()) - {self._set.master()})

    def _fill(self) -> None:
        if self._is_filled:
            return
        self._is_filled = True
        with self._set.master().connect() as client:
            self._bed.load.workload().fill_to(client, FILL_KEYS)
            client.call("SET", "filled", 1)
            client.call("WAIT", len(self._set.servers()) - 1, 0)
        time.sleep(REST_SECONDS)

    def _is_saving(self) -> bool:
        return self._set.master().info("persistence")["rdb_bgsave_in_progress"] == "1"

    def _has_synced(self) -> bool:
        return not self._is_saving() and self._set.is_healthy()

    def _measure_for(self, name: str, seconds: float, start: float | None = None) -> None:
        end = (start or time.time()) + seconds
        self._measure(name, lambda: sleep_until(end), start)

    def _measure(
        self, name: str, wait: Callable[[], None], start: float | None = None, servers: Sequence[Server] = ()
    ) -> None:
        servers = servers or [self._set.master()]
        began, before = time.time(), cpu_seconds(servers)
        wait()
        end = time.time()
        self.windows.append(Window(name, start or began, end, (cpu_seconds(servers) - before) / (end - began) * 1000))
