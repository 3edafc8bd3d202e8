"""A Quorum set of two members, which gets the operator's commands from the test. Every write waits for the replica."""

from typing import Any

from bench.memory_bench.client import Client
from bench.memory_bench.deployment import Node
from bench.memory_bench.processes import Processes
from lib.waiting import retry_until

SET_ID = "sizes"
COORDINATOR = "test"
EPOCH = 1
PASSWORD = "the-set-password-of-the-differential-test"
TIMEOUT_MILLIS = 60_000  # A busy machine must not fail a test of memory.


class QuorumSet(Processes):
    def _role_arguments(self, name: str) -> list[str]:
        password_file = self.directory / "set-password"
        if not password_file.exists():
            password_file.write_text(PASSWORD)
        directives = {"id": SET_ID, "name": name, "password-file": password_file, "durability": "quorum"}
        directives |= {f"{kind}-timeout": TIMEOUT_MILLIS for kind in ("detection", "isolation", "quorum")}
        words = [word for key, value in directives.items() for word in (f"--replicaset-{key}", str(value))]
        return [*words, "--jit-warm-up", "no"]

    def _assign_roles(self) -> None:
        master, replica = self.nodes
        voters = [_steer(node, "STATUS")[b"nodeId"] for node in self.nodes]
        retry_until("the promise", lambda: _steer(master, "FENCE", SET_ID, EPOCH, COORDINATOR))
        _steer(master, "PROMOTE", SET_ID, EPOCH, COORDINATOR, len(voters), *voters)
        host, port, _ = master.address
        retry_until("the replica to follow", lambda: _steer(replica, "FOLLOW", SET_ID, EPOCH, host, port))
        retry_until("the master to accept writes", lambda: _steer(master, "STATUS")[b"writesOpen"])


def _steer(node: Node, *words: object) -> dict[bytes, Any]:
    with Client(node.address) as client:
        client.call("AUTH", "replicaset", PASSWORD)
        status = client.call("REPLICASET", *words)
        return dict(zip(status[::2], status[1::2]))
