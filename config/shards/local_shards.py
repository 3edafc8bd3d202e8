"""A sharded set under `rrs local`."""

import shutil
import subprocess
import sys
from contextlib import suppress
from pathlib import Path
from typing import Any

from data_node import DataNode
from sentinels import ROOT, RRS, free_ports
from servers import NODE
from sharded_set import ShardedSet, java_processes

HOST = "127.0.0.1"
PORT_RANGE = 1400  # Checked in advance, for six shards. `rrs local` reports a conflict beyond them.
STOP_SECONDS = 60


def fresh_directory(name: str) -> Path:
    """Returns an empty directory for a run's data and logs, which stay until the next run."""
    directory = ROOT / "target/shards" / name
    shutil.rmtree(directory, ignore_errors=True)
    directory.mkdir(parents=True)
    return directory


class LocalShards(ShardedSet):
    restarts_with_operator = True

    def __init__(self, directory: Path, shards: int, template: dict[str, Any], node_program: Path = NODE) -> None:
        if not RRS.exists():
            sys.exit(f"{RRS} not found: run `make build` first")
        super().__init__(shards, template)
        self.directory = directory
        self.manifest = directory / "set.yaml"
        self.node_program = node_program
        self.port: int = free_ports(PORT_RANGE)[0]

    def start(self) -> None:
        self.scale(self.shards)
        self._launch()

    def _launch(self) -> None:
        options = ["--dir", self.directory, "--port", self.port, "--node-program", self.node_program, "--plain"]
        with (self.directory / "rrs.log").open("a") as log:
            self.process = subprocess.Popen(
                [RRS, "local", self.manifest, *map(str, options)], stdin=subprocess.DEVNULL, stdout=log, stderr=log
            )

    def stop(self) -> None:
        self.process.terminate()
        try:
            self.process.wait(STOP_SECONDS)
        finally:
            self.process.kill()

    def apply(self, manifest: str) -> None:
        self.manifest.write_text(manifest)

    def kill_operator(self) -> None:
        """The data nodes shut down when `rrs local` dies, so this restarts the whole set."""
        self.process.kill()

    def discover(self) -> list[DataNode]:
        # After a kill, `rrs local` can exit again because data nodes that are still saving hold its ports.
        if self.process.poll() is not None:
            self._launch()
        nodes = []
        for entry in java_processes():
            with suppress(OSError, KeyError):
                if int((entry / "stat").read_text().rpartition(")")[2].split()[1]) == self.process.pid:
                    nodes.append(node_of(entry))
        return nodes


def node_of(process: Path) -> DataNode:
    words = (process / "cmdline").read_text().split("\0")
    options = dict(zip(words, words[1:]))
    return DataNode(
        name=options["--replicaset-name"],
        shard=int(options["--replicaset-shard"]),
        address=(HOST, int(options["--port"])),
        pid=int(process.name),
        set_password=Path(options["--replicaset-password-file"]).read_text().strip(),
    )
