"""The soak's clients that write the largest strings and collection elements, and verify them on every data node."""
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
MIN_BYTES = 1 << 20


class LargeValues:
    """Each attempt has its own key, so that a lagging replica has either the right value or none."""

    def __init__(self, deployment: Deployment, workers: Workers, seed: int, types: list[str], largest: int) -> None:
        self.deployment, self.workers, self.types, self.largest = deployment, workers, types, largest
        self.rng = random.Random(seed)
        self.size = largest
        self.attempts = self.verified = 0
        self.key = "large:none"

    def has_verified_every_type(self) -> bool:
        return self.verified >= len(self.types)

    def step(self) -> None:
        """Stays with a type until the master has returned its value. After a refusal, an eviction or a closed
        connection it tries half the size, and after a success the next type at twice the size."""
        kind = self.types[self.verified % len(self.types)]
        with Client(self.deployment.master().address) as client:
            while (value := self._attempt(client, kind)) is None:
                if self.size == MIN_BYTES or self.workers.stopped.is_set():
                    return
            self.verified += 1
            self.size = min(self.largest, 2 * len(value))
            write, read = self._commands(kind)
            if kind == "string" and self.verified % 2 == 0:
                client.call_with_value(write, value)  # An overwrite needs memory for both values.
            client.call("WAIT", len(self.deployment.nodes) - 1, REPLICA_WAIT_MILLIS)
        for replica in self.deployment.replicas():
            with Client(replica.address) as client:
                self._verify(client, "a replica", kind, read, value)

    def _commands(self, kind: str) -> list[list[str]]:
        return [command.format(self.key).split() for command in COMMANDS[kind]]

    def _attempt(self, client: Client, kind: str) -> bytes | None:
        """Returns the value if the master stored and returned it."""
        client.call("DEL", self.key)
        self.attempts += 1
        self.key = f"large:{kind}:{self.attempts}"
        value = (self.rng.randbytes(PATTERN_BYTES) * (self.size // PATTERN_BYTES + 1))[:self.size]
        self.size = max(MIN_BYTES, self.size // 2)
        write, read = self._commands(kind)
        try:
            client.call_with_value(write, value)
            return value if self._verify(client, "the master", kind, read, value) else None
        except Refused as error:
            self.workers.count_error(f"{kind} of {len(value):,} bytes", str(error))
            return None

    def _verify(self, client: Client, role: str, kind: str, read: list[str], value: bytes) -> bool:
        reply = client.call(*read)
        while isinstance(reply, list):
            reply = reply[-1] if reply else None
        if reply is None:
            self.workers.count(f"large values evicted or not yet on {role}")
        elif reply == value:
            self.workers.count(f"verified on {role}: {kind} of {len(value):,} bytes")
        else:
            raise Failure(f"{' '.join(read)} returned a wrong value on {role}")
        return reply is not None
