"""What a scenario sees of a master and its replicas, whether they are processes or pods."""
import abc
import contextlib
import subprocess
import threading
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from lib.waiting import Timeout, retry_until

from .cgroup import Cgroup, Usage
from .client import ERRORS, Address, Client, Failure

WAIT_SECONDS = 600
SAMPLE_SECONDS = 0.1
CLEAN_EXIT_CODES = (0, 143)


def output_of(*command: str | Path, stdin: str = "") -> str:
    try:
        return subprocess.run(command, input=stdin, capture_output=True, text=True, check=True,
                              timeout=WAIT_SECONDS).stdout.strip()
    except (subprocess.CalledProcessError, subprocess.TimeoutExpired) as error:
        raise Failure(f"{' '.join(map(str, command))} failed: {str(error.stderr or error).strip()}") from error


@dataclass(frozen=True)
class Node:
    name: str
    address: Address
    pid: int
    cgroup: Cgroup

    def call(self, *words: object) -> Any:
        with Client(self.address) as client:
            return client.call(*words)

    def info(self) -> dict[str, str]:
        with Client(self.address) as client:
            return client.info()

    def max_value_bytes(self) -> int:
        """The largest value of the benchmarks: 1/20 of a pod's limit."""
        limit = int(self.call("CONFIG", "GET", "proto-max-bulk-len")[1])
        return min(limit, int(self.info().get("mem_limit_buffers", 4 * limit)) // 4)


class Deployment(abc.ABC):
    def __init__(self) -> None:
        self.nodes: list[Node] = []
        self.peaks: dict[str, Usage] = {}
        self.cleanup = contextlib.ExitStack()
        self._peaks_lock = threading.Lock()

    @abc.abstractmethod
    def start(self) -> None:
        """Returns when all data nodes serve. Registers whatever it creates with `cleanup`."""

    @abc.abstractmethod
    def restart(self) -> None:
        """Shuts all data nodes down in good order, then starts them from their files."""

    @abc.abstractmethod
    def exits(self) -> list[str]:
        """Describes each exit other than a clean one during `restart`."""

    @contextlib.contextmanager
    def running(self) -> Iterator[Deployment]:
        """Raises Failure at the end if any data node was OOM-killed or exited."""
        with self.cleanup:
            stopped = threading.Event()
            self.cleanup.callback(stopped.set)
            threading.Thread(target=self._sample_until, args=[stopped], daemon=True).start()
            try:
                self.start()
                yield self
            except ERRORS as error:
                time.sleep(2)  # A connection breaks before the exit that caused it is visible.
                causes = [fault for fault in self._faults() if fault not in str(error)]
                raise Failure("; ".join([*causes, str(error)])) from error
            self.check()

    def check(self) -> None:
        if faults := self._faults():
            raise Failure("; ".join(faults))

    def wait_for(self, what: str, condition: Callable[[], bool], interval: float = 0.2) -> None:
        def is_met() -> bool:
            self.check()
            return condition()

        try:
            retry_until(what, is_met, interval, WAIT_SECONDS)
        except Timeout as timeout:
            raise Failure(str(timeout)) from timeout

    def master(self) -> Node:
        """Asks the data nodes each time, because a set can fail over under load."""
        masters = [node for node in self.nodes if node.info()["role"] == "master"]
        if len(masters) != 1:
            raise ConnectionError(f"expected one master, found {len(masters)}")
        return masters[0]

    def replicas(self) -> list[Node]:
        master = self.master()
        return [node for node in self.nodes if node != master]

    def wait_for_replicas(self) -> None:
        self.wait_for("the replicas to catch up", self._replicas_caught_up)

    def _replicas_caught_up(self) -> bool:
        master = self.master().info()
        for replica in self.replicas():
            info = replica.info()
            if info.get("master_link_status") != "up":
                return False
            if info["master_replid"] != master["master_replid"]:
                # A link that outlived DEBUG CHANGE-REPL-ID would otherwise do its full sync after the restart.
                replica.call("CLIENT", "KILL", "TYPE", "master")
                return False
            if int(info["slave_repl_offset"]) < int(master["master_repl_offset"]):
                return False
        return True

    def _faults(self) -> list[str]:
        self._sample()
        kills = [f"OOM kill in {name}" for name, peak in list(self.peaks.items()) if peak.oom_kills]
        return kills + self.exits()

    def _sample_until(self, stopped: threading.Event) -> None:
        while not stopped.wait(SAMPLE_SECONDS):
            self._sample()

    def _sample(self) -> None:
        for node in self.nodes:
            with self._peaks_lock, contextlib.suppress(OSError):  # A container's cgroup ends with it.
                pairs = zip(self.peaks.get(node.name, Usage()), node.cgroup.usage())
                self.peaks[node.name] = Usage(*(max(pair) for pair in pairs))
