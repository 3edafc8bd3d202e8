"""The README's set on the development cluster. All cases share it, and reach its master through the Service."""

import json
from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path

from bench.memory_bench.deployment import Deployment, Node
from bench.memory_bench.pods import SET, Pods
from lib.readme import example_set

LIMIT = 512 << 20
CONFIG = {"enable-debug-command": "yes"}  # for DEBUG DIGEST


class ReadmeSet(Pods):
    def __init__(self, directory: Path) -> None:
        super().__init__(LIMIT, "Quorum", CONFIG, directory)
        self.manifest = example_set().replace("name: orders", f"name: {SET}") + f"  config: {json.dumps(CONFIG)}\n"

    def master_through_service(self) -> Node:
        master = self.master()
        return replace(master, address=master.address._replace(host=self._get(f"service/{SET}", "{.spec.clusterIP}")))


class EmptiedSet(Deployment):
    """One case's use of the shared set: its master and one replica, without keys and with the case's directives."""

    def __init__(self, pods: ReadmeSet, directives: Mapping[str, str]) -> None:
        super().__init__()
        self.pods, self.directives = pods, directives

    def start(self) -> None:
        master = self.pods.master_through_service()
        self.nodes = [master, self.pods.replicas()[0]]
        master.call("FLUSHALL", "SYNC")
        for name, value in self.directives.items():
            self.cleanup.callback(master.call, "CONFIG", "SET", *master.call("CONFIG", "GET", name))
            master.call("CONFIG", "SET", name, value)
        self.pods.wait_for_replicas()

    def restart(self) -> None:
        self.pods.restart()
        self.nodes = [self.pods.master_through_service(), self.pods.replicas()[0]]

    def exits(self) -> list[str]:
        return self.pods.exits()
