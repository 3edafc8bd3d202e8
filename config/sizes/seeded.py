"""The cases whose inputs come from the seed. A case depends only on the seed and its name, so it can run alone."""

import random
from collections.abc import Callable

from .case import MODES, Case, Work
from .data import COLLECTIONS, KEY, NUMBER_BYTES, Data
from .work import fan_out, reads, scripts, transfers, writes

MAX_ELEMENTS = 1_000_000
MAX_BYTES = 100_000_000
MAX_CLIENTS = 2000
MAX_SUBSCRIBER_BYTES = 8_000_000  # Below the default client-output-buffer-limit of pubsub.
ELEMENT_SIZES = (10, 36, 100, 200, 1000, 10_000, 200_000, 2_000_000)
TYPES = ("string", *COLLECTIONS)


class Draw:
    """`scale` shrinks the sizes."""

    def __init__(self, seed: str, scale: float) -> None:
        self.rng = random.Random(seed)
        self.bytes = self._up_to(MAX_BYTES * scale, 20)
        self.elements = self._up_to(MAX_ELEMENTS * scale, 5)
        self.clients = self._up_to(MAX_CLIENTS, 500)

    def many(self, *types: str, clients: int = 1) -> Data:
        total = max(NUMBER_BYTES, self.bytes // clients)
        size = min(total, int(self.rng.choice(ELEMENT_SIZES) * self.rng.uniform(0.8, 1.2)))
        return self._data(types, min(self.elements // clients or 1, total // size), size)

    def split(self, count: int, *types: str) -> Data:
        return self._data(types, count, self.bytes // count)

    def messages(self, type: str, count: int) -> Data:
        return self._data((type,), count, min(MAX_SUBSCRIBER_BYTES, self.bytes // self.clients) // count)

    def _data(self, types: tuple[str, ...], count: int, size: int) -> Data:
        return Data(self.rng.choice(types), count, max(NUMBER_BYTES, size), self.rng.getrandbits(32))

    def _up_to(self, maximum: float, span: int) -> int:
        """The maximum in 1/5 of the draws, and otherwise log-uniform down to 1/span of it."""
        return max(1, int(maximum / span ** max(0, self.rng.uniform(-0.25, 1))))


def _sort_store(data: Data) -> Work:
    return writes.command(data, "SORT", KEY, "ALPHA", "STORE", "sorted", growth=data.stored_bytes)


KINDS: dict[str, Callable[[Draw], Work]] = {
    "script-move": lambda draw: scripts.move(draw.many("zset", "list")),
    "script-drain": lambda draw: scripts.drain(draw.many("list")),
    "script-write": lambda draw: scripts.write(draw.many("hash")),
    "script-value": lambda draw: scripts.store(draw.split(1, "string")),
    "multi-drain": lambda draw: writes.drain(draw.many("string", "list", "zset", "stream")),
    "multi-write": lambda draw: writes.transaction(draw.many(*TYPES)),
    "pipeline-get": lambda draw: reads.pipeline(draw.many("string")),
    "pipeline-write": lambda draw: writes.pipeline(draw.many(*TYPES)),
    "read": lambda draw: reads.whole(draw.many(*TYPES)),
    "readers": lambda draw: reads.whole(draw.many(*TYPES, clients=draw.clients), draw.clients),
    "uploads": lambda draw: writes.uploads(draw.split(draw.clients, "string")),
    "publish": lambda draw: fan_out.publish(
        draw.messages("string", draw.rng.choice((1, 10, 100))), draw.clients, on_replica=draw.rng.random() < 0.3
    ),
    "xread": lambda draw: fan_out.blocked_readers(draw.messages("stream", 1), draw.clients),
    "request": lambda draw: writes.request(draw.many("string", "list", "hash", "set", "zset")),
    "element": lambda draw: writes.request(draw.split(1, *TYPES)),
    "pop": lambda draw: writes.pop(draw.many("list", "set", "zset")),
    "sort": lambda draw: reads.sort(draw.many("list", "set", "zset"), "ALPHA"),
    "sort-store": lambda draw: _sort_store(draw.many("list", "set", "zset")),
    "dump": lambda draw: transfers.dump_and_restore(draw.many(*COLLECTIONS)),
    "dump-element": lambda draw: transfers.dump_and_restore(draw.split(1, *TYPES)),
    "full-sync": lambda draw: transfers.full_sync(draw.split(draw.rng.choice((1, 2, 10)), *TYPES)),
    "migrate": lambda draw: transfers.migrate(draw.many(*COLLECTIONS)),
    "migrate-element": lambda draw: transfers.migrate(draw.split(1, *TYPES)),
}


def cases(seed: int, variants: int, scale: float) -> list[Case]:
    drawn = []
    for variant in range(1, variants + 1):
        for kind, create in KINDS.items():
            name = f"seeded-{kind}-{variant}"
            draw = Draw(f"{seed} {name}", scale)
            drawn.append(Case(name, create(draw), (draw.rng.choice(MODES),), is_seeded=True))
    return drawn
