"""A Quorum set of three under `rrs local`, and the two ways to change its master."""

import json
import os
import signal
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from audit import Ask
from lib.resp import Connection
from lib.rrs_local import RrsLocal, manifest_of, node_port
from lib.waiting import MAX_WAIT_SECONDS, Timeout, wait_for

NAME = "jobs"
NODES = [f"{NAME}-{ordinal}" for ordinal in range(3)]


class LocalSet:
    def __init__(self, directory: Path, detection_seconds: int | None) -> None:
        self.directory = directory
        self.rrs = RrsLocal(directory)
        self.port = self.rrs.port
        self.generation = 0
        self.spec: dict[str, object] = {"replicas": len(NODES), "durability": "Quorum"}
        if detection_seconds:
            self.spec["failover"] = {"detectionTimeoutMillis": detection_seconds * 1000}

    def __enter__(self) -> LocalSet:
        self._apply({})
        self.rrs.start()
        try:
            self.await_healthy()
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_: object) -> None:
        self.rrs.stop()

    @contextmanager
    def connect(self) -> Iterator[Ask]:
        """Yields a function that sends a command to the master, and raises its error reply."""
        with Connection(self.master_port(), MAX_WAIT_SECONDS) as connection:
            yield connection.call

    def master_port(self) -> int:
        return self._port_of(self._status()["master"])

    def replica_ports(self) -> list[int]:
        return sorted({self._port_of(node) for node in NODES} - {self.master_port()})

    def switch_over(self) -> None:
        """Moves the master to the next node, so that connections are carried forward, onward and back in turn."""
        target = NODES[(NODES.index(self._status()["master"]) + 1) % len(NODES)]
        self._apply({"redisreplicaset.io/switchover-to": target})
        wait_for(f"a switchover to {target}", lambda: self._status()["master"] == target)
        # `rrs local` never edits the manifest, and would return to the target after each failover.
        self._apply({})
        self.await_healthy()

    def kill_master(self) -> None:
        """Returns once another master is recorded. `rrs local` restarts the killed node."""
        epoch = self._status()["masterEpoch"]
        with Connection(self.master_port(), MAX_WAIT_SECONDS) as connection:
            pid = int(connection.info("server")["process_id"])
        os.kill(pid, signal.SIGKILL)
        wait_for("a failover", lambda: self._status()["masterEpoch"] > epoch)

    def failovers(self) -> int:
        return self.rrs.log.read_text().count(" FailoverCompleted ")

    def await_healthy(self) -> None:
        wait_for("three ready and intact data nodes", self._is_healthy)

    def _is_healthy(self) -> bool:
        status = self._status()
        nodes = [node for node in status.get("nodes", []) if node.get("ready") and node.get("intact")]
        return (
            status.get("observedGeneration") == self.generation
            and status.get("phase") == "Running"
            and not status.get("failover")
            and not status.get("unfinishedVoters")
            and len(status.get("voters", {}).get("members", [])) == len(NODES)
            and len(nodes) == len(NODES)
            and all(map(self._is_current, nodes))
        )

    def _is_current(self, node: dict[str, Any]) -> bool:
        """The status can still describe a process that was killed."""
        try:
            with Connection(self._port_of(node["name"])) as connection:
                return f"run_id:{node['runId']}" in str(connection.ask("INFO", "server"))
        except OSError:
            return False

    def _status(self) -> dict[str, Any]:
        if self.rrs.process.poll() is not None:
            raise Timeout(f"rrs local exited with code {self.rrs.process.returncode}")
        state = self.directory / NAME / "state.json"
        return json.loads(state.read_text())["status"] if state.exists() else {}

    def _apply(self, annotations: dict[str, str]) -> None:
        self.rrs.apply(manifest_of("RedisReplicaSet", NAME, self.spec, annotations=annotations))
        self.generation += 1

    def _port_of(self, node: str) -> int:
        return node_port(self.port, NODES.index(node))
