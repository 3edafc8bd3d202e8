"""The data of a case, as prebuilt requests in which only the key's number is left open."""

import random
from collections.abc import Iterable
from dataclasses import dataclass

from lib.resp import Request, frame
from memory_bench.client import Client, Failure

NUMBER = b"#" * 10
MAX_VARIANTS = 256
MAX_VARIANT_BYTES = 32 << 20
ELEMENTS = 200
ELEMENT_BYTES = 256
FILL_PIPELINE_BYTES = 2 << 20
FILL_WAIT_MILLIS = 5000


class Templates:
    """Variants of the requests for one key number. Every reply is a single line."""

    def __init__(self, variants: list[list[Request]]) -> None:
        framed = [b"".join(map(frame, requests)) for requests in variants]
        self.requests = len(variants[0])
        self.size = sum(map(len, framed)) / len(framed)
        self._parts = [variant.split(NUMBER) for variant in framed]

    def pipeline(self, numbers: Iterable[int]) -> bytes:
        parts, count = self._parts, len(self._parts)
        return b"".join([(b"%010d" % number).join(parts[int(random.random() * count)]) for number in numbers])


@dataclass(frozen=True)
class Workload:
    """Updates keep the size of the data constant."""

    creates: Templates
    updates: Templates

    def fill(self, master: Client, share: float) -> int:
        """Adds keys up to that share of maxmemory, or to the first eviction. Returns how many numbers it used."""
        numbers = 0
        while True:
            info = master.info("memory", "stats", "replication")
            if int(info["evicted_keys"]) or int(info["used_memory"]) >= share * int(info["maxmemory"]) and numbers:
                return numbers
            master.call("WAIT", info["connected_slaves"], FILL_WAIT_MILLIS)
            numbers = self._create_from(master, numbers)

    def fill_to(self, master: Client, numbers: int) -> None:
        created = 0
        while created < numbers:
            created = self._create_from(master, created)

    def _create_from(self, master: Client, first: int) -> int:
        numbers = range(first, first + max(1, int(FILL_PIPELINE_BYTES / self.creates.size)))
        if errors := master.pipeline(self.creates.pipeline(numbers), len(numbers) * self.creates.requests):
            raise Failure(f"the fill was refused: {errors[0]}")
        return numbers.stop


def strings(size: int) -> Workload:
    variants = min(MAX_VARIANTS, MAX_VARIANT_BYTES // size)
    sets = Templates([[["SET", b"k:" + NUMBER, _digits(size)]] for _ in range(variants)])
    return Workload(sets, sets)


def collections() -> Workload:
    """A hash, a list, a set and a sorted set per key number."""
    hash_key, list_key, set_key, sorted_key = (prefix + NUMBER for prefix in (b"h:", b"l:", b"s:", b"z:"))
    elements = [_digits(ELEMENT_BYTES) for _ in range(ELEMENTS)]
    pairs = [word for pair in enumerate(elements) for word in pair]
    create: list[Request] = [
        ["HSET", hash_key, *pairs],
        ["RPUSH", list_key, *elements],
        ["SADD", set_key, *elements],
        ["ZADD", sorted_key, *pairs],
    ]
    updates: list[list[Request]] = [
        [
            ["HSET", hash_key, index, _digits(ELEMENT_BYTES)],
            ["LPUSH", list_key, element],
            ["LTRIM", list_key, 0, ELEMENTS - 1],
            ["SREM", set_key, element],
            ["SADD", set_key, element],
            ["ZADD", sorted_key, random.randrange(1 << 20), element],
        ]
        for index, element in list(enumerate(elements)) * 16  # Several scores: an unchanged one is not replicated.
    ]
    return Workload(Templates([create]), Templates(updates))


def _digits(size: int) -> bytes:
    return random.randbytes(size // 2).hex().encode()
