"""The `rrs local` process and its manifest."""

import json
import subprocess
from collections.abc import Mapping, Sequence
from pathlib import Path

from .paths import RRS
from .ports import free_range
from .script import require_built

PORTS_OF_A_SET = 115
NODE_PORT_OFFSET = 10
STOP_SECONDS = 120


def manifest_of(kind: str, name: str, spec: Mapping[str, object], **metadata: object) -> str:
    header = {"apiVersion": "redisreplicaset.io/v1alpha1", "kind": kind}
    return json.dumps({**header, "metadata": {"name": name, **metadata}, "spec": spec})


def node_port(set_port: int, ordinal: int) -> int:
    return set_port + NODE_PORT_OFFSET + ordinal


class RrsLocal:
    """Keeps the manifest, the log and the data in one directory."""

    def __init__(
        self, directory: Path, ports: int = PORTS_OF_A_SET, options: Sequence[object] = (), program: Path = RRS
    ) -> None:
        require_built(program)
        self.port = free_range(ports).start
        self.log = directory / "rrs.log"
        self._manifest = directory / "set.yaml"
        command = [program, "local", self._manifest, "--dir", directory, "--port", self.port, "--plain", *options]
        self._command = list(map(str, command))

    def apply(self, manifest: str) -> None:
        """Replaces the file atomically, because `rrs local` can read it at any time."""
        draft = self._manifest.with_suffix(".new")
        draft.write_text(manifest)
        draft.replace(self._manifest)

    def start(self) -> None:
        """Runs the manifest that was applied last, without waiting for the set. Can be repeated after an exit."""
        with self.log.open("a") as log:
            self.process = subprocess.Popen(self._command, stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def stop(self) -> None:
        self.process.terminate()
        try:
            self.process.wait(STOP_SECONDS)
        finally:
            self.process.kill()
