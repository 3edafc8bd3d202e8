"""The numbered writes, and whether a copy of the data has every acknowledged one.

Write N is a transaction. It increments byte N of one string, which is its lasting evidence, and overwrites one key of
a ring. So the data has a fixed size, and yet no later write hides the loss of an earlier one.
"""

import random
from collections.abc import Sequence

COUNTS = "soak:counts"
RING_KEYS = 10_000
VALUE_BYTES = 1_000
MAX_SHOWN = 10


def ring_key(number: int) -> str:
    return f"soak:ring:{number % RING_KEYS}"


def value_of(number: int) -> bytes:
    """Is incompressible, so that the sizes on disk follow those in memory."""
    return b"%d:" % number + random.Random(number).randbytes(VALUE_BYTES)


def transaction(number: int) -> list[list[object]]:
    count: list[object] = ["BITFIELD", COUNTS, "INCRBY", "u8", f"#{number}", 1]
    return [["MULTI"], count, ["SET", ring_key(number), value_of(number)], ["EXEC"]]


def violations(acknowledged: Sequence[int], counts: bytes, ring: Sequence[bytes | None]) -> list[str]:
    """`acknowledged` ascends, and was taken before the data was read. A key may hold a later write."""
    latest = {number % RING_KEYS: number for number in acknowledged}
    found = {
        "lost": [number for number in acknowledged if number >= len(counts) or not counts[number]],
        "applied twice": [number for number, count in enumerate(counts) if count > 1],
        "with a wrong or older value": [number for index, number in latest.items() if not _holds(ring[index], number)],
    }
    return [f"{len(numbers)} writes {what}, first {numbers[:MAX_SHOWN]}" for what, numbers in found.items() if numbers]


def _holds(value: bytes | None, number: int) -> bool:
    prefix = (value or b"").partition(b":")[0]
    if not prefix.isdigit():
        return False
    stored = int(prefix)
    return stored >= number and ring_key(stored) == ring_key(number) and value == value_of(stored)
