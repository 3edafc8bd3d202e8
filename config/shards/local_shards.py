"""A sharded set under `rrs local`."""

import shutil
from contextlib import suppress
from pathlib import Path
from typing import Any

from data_node import DataNode
from lib.paths import NODE, PROJECT
from lib.ports import HOST
from lib.rrs_local import RrsLocal
from sharded_set import ShardedSet, java_processes

PORT_RANGE = 1400  # Checked in advance, for six shards. `rrs local` reports a conflict beyond them.


def fresh_directory(name: str) -> Path:
    """Returns an empty directory for a run's data and logs, which stay until the next run."""
    directory = PROJECT / "target/shards" / name
    shutil.rmtree(directory, ignore_errors=True)
    directory.mkdir(parents=True)
    return directory


class LocalShards(ShardedSet):
    restarts_with_operator = True

    def __init__(self, directory: Path, shards: int, template: dict[str, Any], node_program: Path = NODE) -> None:
        super().__init__(shards, template)
        self.directory = directory
        self.rrs = RrsLocal(directory, PORT_RANGE, ["--node-program", node_program])
        self.port = self.rrs.port

    def start(self) -> None:
        self.scale(self.shards)
        self.rrs.start()

    def stop(self) -> None:
        self.rrs.stop()

    def apply(self, manifest: str) -> None:
        self.rrs.apply(manifest)

    def kill_operator(self) -> None:
        """The data nodes shut down when `rrs local` dies, so this restarts the whole set."""
        self.rrs.process.kill()

    def discover(self) -> list[DataNode]:
        # After a kill, `rrs local` can exit again because data nodes that are still saving hold its ports.
        if self.rrs.process.poll() is not None:
            self.rrs.start()
        nodes = []
        for entry in java_processes():
            with suppress(OSError, KeyError):
                if int((entry / "stat").read_text().rpartition(")")[2].split()[1]) == self.rrs.process.pid:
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
