"""Starts the data nodes and Valkey for one memory limit."""

import argparse
import tempfile
from collections.abc import Mapping
from contextlib import ExitStack
from functools import cached_property
from pathlib import Path

from bench.memory_bench.deployment import Deployment
from bench.memory_bench.processes import Processes, pod_java_options

from .quorum import QuorumSet
from .readme_set import EmptiedSet, ReadmeSet

COMMON = {"enable-debug-command": "yes", "save": "", "shutdown-on-sigterm": "nosave"}
CACHE = {"maxmemory-policy": "volatile-lru"}
# Without rewrites, a reload replays the commands of the case.
AOF = {"appendonly": "yes", "auto-aof-rewrite-percentage": "0"}
# Valkey is judged by its peak resident size. Its cgroup only protects the machine.
VALKEY_EXTRA_BYTES = 1 << 30


class Servers(ExitStack):
    """`allowance` is the limit less the JVM's reserve."""

    def __init__(self, options: argparse.Namespace, limit: int) -> None:
        super().__init__()
        self.options, self.limit = options, limit
        self.java_options = pod_java_options(options.operator_dist, limit)
        with tempfile.TemporaryDirectory(dir=options.directory) as directory:
            with self.ours(Path(directory), "empty", "single", {}).running() as probe:
                info = probe.master().info()
        self.maxmemory = int(info["maxmemory"])
        self.allowance = limit - int(info["mem_limit_jvm"])

    def ours(self, directory: Path, fill: str, mode: str, directives: Mapping[str, str]) -> Deployment:
        """The mode `single` has no replica."""
        if mode == "service":
            return EmptiedSet(self._readme_set, {**(CACHE if fill == "cache" else {}), **directives})
        config = {**_config(fill, mode), **directives}
        kind = QuorumSet if mode == "quorum" else Processes
        directory.mkdir(parents=True, exist_ok=True)
        program = self.options.dist / "bin/rrs-node"
        return kind(program, self.limit, config, directory, mode != "single", self.java_options)

    @cached_property
    def _readme_set(self) -> ReadmeSet:
        pods = ReadmeSet(Path(tempfile.mkdtemp(prefix="readme-set-", dir=self.options.directory)))
        self.enter_context(pods.running())
        return pods

    def valkey(self, directory: Path, fill: str, mode: str) -> Processes:
        """Only a cache has maxmemory: Valkey counts clients' buffers towards it, and would refuse work that fits."""
        config = _config(fill, mode) | {"maxmemory": str(self.maxmemory if fill == "cache" else 0)}
        directory.mkdir(parents=True, exist_ok=True)
        return Processes(self.options.valkey, self.limit + VALKEY_EXTRA_BYTES, config, directory, mode != "single")


def _config(fill: str, mode: str) -> dict[str, str]:
    return COMMON | (CACHE if fill == "cache" else {}) | (AOF if mode == "aof" else {})
