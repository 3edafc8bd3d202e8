"""Seeded collections and strings, and the requests that write and read them."""

import base64
import random
from collections.abc import Iterator
from dataclasses import dataclass

from lib.resp import frame

KEY = "data"
COLLECTIONS = ("list", "hash", "set", "zset", "stream")
BATCH_BYTES = 256 << 10
MAX_BATCH_ELEMENTS = 1000
NOISE_BYTES = 1_000_003  # A prime, so that misplaced blocks do not compare equal.
NUMBER_BYTES = 8
ELEMENT_OVERHEAD_BYTES = 100
# The command and key; an element's arguments, given its number (`%.0a` drops it) and value; and how many those are.
WRITES = {
    "string": (["MSET"], b"$40\r\nkey:%036d\r\n%s", 2),
    "hash": (["HSET", KEY], b"$8\r\n%08d\r\n%s", 2),
    "zset": (["ZADD", KEY], b"$8\r\n%08d\r\n%s", 2),
    "list": (["RPUSH", KEY], b"%.0a%s", 1),
    "set": (["SADD", KEY], b"%.0a%s", 1),
    "stream": (["XADD", KEY], b"$11\r\n1%08d-0\r\n$1\r\nf\r\n%s", 3),
}
READS: dict[str, list[object]] = {
    "list": ["LRANGE", KEY, 0, -1],
    "hash": ["HGETALL", KEY],
    "set": ["SMEMBERS", KEY],
    "zset": ["ZRANGE", KEY, 0, -1, "WITHSCORES"],
    "stream": ["XRANGE", KEY, "-", "+"],
}


def noise(size: int, seed: int = 0) -> bytes:
    """Text that LZF cannot compress."""
    pattern = base64.b64encode(random.Random(seed).randbytes(min(size, NOISE_BYTES)))[:NOISE_BYTES]
    return (pattern * (size // NOISE_BYTES + 1))[:size]


@dataclass(frozen=True)
class Data:
    """`count` strings, or one collection of that many elements. Each starts with a distinct number, in no order."""

    type: str
    count: int
    size: int
    seed: int = 0

    def __str__(self) -> str:
        return f"{self.type} {self.count:,} x {self.size:,} bytes"

    @property
    def stored_bytes(self) -> int:
        """An estimate that allows for the size classes of both allocators."""
        return self.count * (self.size * 4 // 3 + ELEMENT_OVERHEAD_BYTES)

    @property
    def unordered(self) -> int:
        return {"set": 1, "hash": 2}.get(self.type, 0)

    @property
    def batch(self) -> int:
        """The elements in a request of an ordinary size."""
        return min(MAX_BATCH_ELEMENTS, BATCH_BYTES // self.size + 1)

    def keys(self) -> list[str]:
        return [f"key:{number:036d}" for number in range(self.count)] if self.type == "string" else [KEY]

    def read(self) -> list[object]:
        return ["MGET", *self.keys()] if self.type == "string" else READS[self.type]

    def values(self) -> Iterator[bytes]:
        length = self.size - NUMBER_BYTES
        text = noise(length + NOISE_BYTES, self.seed)
        for number in range(self.count):
            start = number * length % NOISE_BYTES
            yield b"%08d%s" % (number * 61_803_399 % 10**NUMBER_BYTES, text[start : start + length])

    def writes(self, batch: int = 0) -> Iterator[bytes]:
        """Yields requests of `batch` elements each, or by default of an ordinary size."""
        command, template, arity = WRITES[self.type]
        batch = 1 if self.type == "stream" else batch or self.batch
        head = frame(["SET"] if self.type == "string" and batch == 1 else command).partition(b"\n")[2]
        template = template.replace(b"%s", b"$%d\r\n%%s\r\n" % self.size)
        values = self.values()
        for first in range(0, self.count, batch):
            elements = [template % pair for pair in zip(range(first, first + batch), values)]
            yield b"".join([b"*%d\r\n" % (len(command) + arity * len(elements)), head, *elements])

    def pipelines(self) -> Iterator[bytes]:
        """The same as `writes`, in pipelines of an ordinary size."""
        pending = bytearray()
        for request in self.writes():
            pending += request
            if len(pending) >= BATCH_BYTES:
                yield bytes(pending)
                pending.clear()
        yield bytes(pending)
