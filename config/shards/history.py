"""Checks the replies to RPUSH against the list that resulted, and likewise for JSON arrays and Bloom filters.

Every write has a unique value, and its reply fixes the value's position. A slot has one list, so two shards that both
accept writes for the slot extend different copies of it, and give out the same position.
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple


class Ack(NamedTuple):
    value: int
    position: int
    shard: int


class Violation(NamedTuple):
    kind: str
    detail: str


@dataclass
class History:
    """The writes to one list. A rejected write is not recorded, and must not be in the list."""

    acknowledged: list[Ack] = field(default_factory=list)
    unknown: set[int] = field(default_factory=set)

    def violations(self, stored: Sequence[int], replicas: Sequence[Sequence[int]] = ()) -> Iterator[Violation]:
        counts = Counter(stored)
        by_position: dict[int, Ack] = {}
        for ack in self.acknowledged:
            first = by_position.setdefault(ack.position, ack)
            if first.shard != ack.shard:
                yield Violation("TWO_WRITERS", f"{first} and {ack}")
            if ack.value not in counts:
                yield Violation("LOST", str(ack))
            elif ack.value not in stored[ack.position - 1 : ack.position]:
                yield Violation("REORDERED", f"{ack} is at position {stored.index(ack.value) + 1}")
        allowed = self.unknown | {ack.value for ack in self.acknowledged}
        for value, count in counts.items():
            if count > 1:
                yield Violation("DOUBLED", f"{value} is stored {count} times")
            if value not in allowed:
                yield Violation("RESURRECTED", f"{value} was rejected or never sent")
        for replica in replicas:
            if replica != stored:
                yield Violation("DIVERGED", f"a replica's {len(replica)} values differ from the master's {len(stored)}")


@dataclass
class FilterHistory(History):
    """The writes to one Bloom filter, whose answers count as exact. A reply is 1 for a new item, and no position."""

    rejected: set[int] = field(default_factory=set)

    def sent(self) -> list[int]:
        return [*(ack.value for ack in self.acknowledged), *self.unknown, *self.rejected]

    def violations(self, stored: Sequence[int], replicas: Sequence[Sequence[int]] = ()) -> Iterator[Violation]:
        """`stored` has those of the sent items that the filter contains."""
        present = set(stored)
        for ack in self.acknowledged:
            if ack.value not in present:
                yield Violation("LOST", str(ack))
            if ack.position != 1:
                yield Violation("DOUBLED", f"{ack.value} was there before it was added")
        for value in present & self.rejected:
            yield Violation("RESURRECTED", f"{value} was rejected")
        for replica in replicas:
            if replica != stored:
                yield Violation("DIVERGED", f"a replica's {len(replica)} items differ from the master's {len(stored)}")
