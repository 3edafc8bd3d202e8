"""A set under `rrs local`, whose data nodes have the limits, JVM options and storage of pods."""

import json
import os
import shlex
import signal
import time
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from lib.paths import PROJECT, RRS
from lib.rrs_local import RrsLocal, manifest_of, node_port

from .testbed import CACHE_CONFIG, Server, Testbed

POD = Path(__file__).with_name("pod")


class LocalSet:
    """`service` routes to the master. `members` has one entry for each of `pods`, whether it runs or not."""

    def __init__(self, bed: Testbed, name: str, pods: int, volumes: bool, directives: Mapping[str, str] = {}) -> None:
        self._bed, self._name = bed, name
        home = bed.directory / name
        self._data = home / name
        names = [f"{name}-{ordinal}" for ordinal in range(pods)]
        for each in names:
            cgroups = bed.create_pod(self._data / each)
            (self._data / f"{each}.cgroups").write_text("".join(f"{cgroup.path}\n" for cgroup in cgroups))
        command = ["env", f"JDK_JAVA_OPTIONS={bed.java_options()}", POD]
        command += ["volume" if volumes else "emptyDir", bed.node_program]
        launcher = home / "rrs-node"
        flags = [word for directive, value in directives.items() for word in (f"--{directive}", value)]
        launcher.write_text(f'#!/bin/sh\nexec {shlex.join(map(str, command))} "$@" {shlex.join(flags)}\n')
        launcher.chmod(0o755)
        program = bed.options.checkout / RRS.relative_to(PROJECT)
        self._rrs = RrsLocal(home, options=["--node-program", launcher], program=program)
        self._annotations: dict[str, str] = {}
        self._spec: dict[str, object] = {"replicas": pods, "config": CACHE_CONFIG}
        if volumes:
            self._spec["persistence"] = {"enabled": True, "size": "10Gi"}
        self.service = Server(name, self._rrs.port)
        self.members = [Server(each, node_port(self._rrs.port, ordinal)) for ordinal, each in enumerate(names)]

    def start(self, **spec: object) -> None:
        self.apply(**spec)
        self._rrs.start()
        # Killed, because a graceful stop would save data that is deleted next.
        self._bed.callback(self._rrs.process.wait)
        self._bed.callback(self._rrs.process.kill)
        self._bed.wait_for(f"the set {self._name} to start", self.is_ready)

    def apply(self, **spec: object) -> None:
        self._spec |= spec
        self._rrs.apply(manifest_of("RedisReplicaSet", self._name, self._spec, annotations=self._annotations))

    def restart(self) -> None:
        self._annotations["redisreplicaset.io/restart"] = str(time.time())
        self.apply()

    def status(self) -> dict[str, Any]:
        return json.loads((self._data / "state.json").read_text())["status"]

    def is_ready(self) -> bool:
        """A replica is ready only as a synced voter, so this covers the change of voters."""
        status = self.status()
        return (
            status.get("phase") == "Running"
            and status.get("readyReplicas") == self._spec["replicas"]
            and not status.get("failover")
        )

    def ready_run_ids(self) -> set[str]:
        return {node["runId"] for node in self.status()["nodes"] if node.get("ready") and "runId" in node}

    def master(self) -> Server:
        return {member.name: member for member in self.members}[self.status()["master"]]

    def hold(self, member: Server, stop: signal.Signals) -> None:
        """Signals the data node, and keeps it from restarting until `release`."""
        (self._data / f"{member.name}.hold").touch()
        os.kill(member.pid(), stop)

    def release(self, member: Server) -> None:
        (self._data / f"{member.name}.hold").unlink()
