"""The soak's clients that write the largest strings and collection elements, and verify them on every data node."""
import itertools
import random

from lib.resp import Refused

from .client import Client, Failure
from .deployment import Deployment
from .workers import Workers

# The write without its last argument, and the read. The key follows the command.
COMMANDS = {"string": ("SET {}", "GET {}"), "hash": ("HSET {} f", "HGET {} f"), "list": ("RPUSH {}", "LINDEX {} 0"),
            "set": ("SADD {}", "SMEMBERS {}"), "zset": ("ZADD {} 1", "ZRANGE {} 0 0"),
            "stream": ("XADD {} * f", "XRANGE {} - +")}
PATTERN_BYTES = 1_000_003  # A prime, so that misplaced blocks do not compare equal.
REPLICA_WAIT_MILLIS = 2000


class LargeValues:
    """Each round has its own key, so that a lagging replica has either the right value or none."""

    def __init__(self, deployment: Deployment, workers: Workers, seed: int, types: list[str], sizes: list[int]) -> None:
        """`sizes` descend; a round uses the first that the master accepts."""
        self.deployment, self.workers, self.sizes = deployment, workers, sizes
        self.rng = random.Random(seed)
        self.rounds = enumerate(itertools.cycle(types))
        self.key = "large:none"

    def step(self) -> None:
        number, kind = next(self.rounds)
        with Client(self.deployment.master().address) as client:
            client.call("DEL", self.key)
            self.key = f"large:{kind}:{number}"
            write, read = (command.format(self.key).split() for command in COMMANDS[kind])
            value = self._write(client, write)
            self._verify(client, "the master", kind, read, value)
            if kind == "string" and number % 2:
                client.call_with_value(write, value)  # An overwrite needs memory for both values.
            client.call("WAIT", len(self.deployment.nodes) - 1, REPLICA_WAIT_MILLIS)
        for replica in self.deployment.replicas():
            with Client(replica.address) as client:
                self._verify(client, "a replica", kind, read, value)

    def _write(self, client: Client, words: list[str]) -> bytes:
        content = self.rng.randbytes(PATTERN_BYTES) * (self.sizes[0] // PATTERN_BYTES + 1)
        for size in self.sizes:
            value = content[:size]
            try:
                client.call_with_value(words, value)
                break
            except Refused as error:
                if size == self.sizes[-1]:
                    raise
                self.workers.count_error(f"element of {size:,} bytes", str(error))
        return value

    def _verify(self, client: Client, role: str, kind: str, read: list[str], value: bytes) -> None:
        reply = client.call(*read)
        while isinstance(reply, list):
            reply = reply[-1] if reply else None
        if reply is None:
            self.workers.count(f"large values evicted or not yet on {role}")
        elif reply == value:
            self.workers.count(f"verified on {role}: {kind} of {len(value):,} bytes")
        else:
            raise Failure(f"{' '.join(read)} returned a wrong value on {role}")
