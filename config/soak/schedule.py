"""The seeded order of faults and planned changes."""

import random
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

OVERLAP_EVERY = 4
MAX_OVERLAP_DELAY_SECONDS = 3


@dataclass(frozen=True)
class Kind:
    """`target` is the set or program that it disturbs. A kind that `restarts_witness` ends a process under study."""

    name: str
    target: str
    restarts_witness: bool = False


@dataclass(frozen=True)
class Step:
    """The second kind, if any, starts `delay` seconds after the first, without waiting for it to heal."""

    kinds: tuple[Kind, ...]
    delay: float = 0


def one_round(kinds: Sequence[Kind], chance: random.Random) -> list[Step]:
    """Has each kind once. Overlapping kinds have different targets, so no set loses a majority."""
    deck = chance.sample(kinds, len(kinds))
    steps: list[Step] = []
    overlaps = 0
    while deck:
        first = deck.pop()
        partners = [kind for kind in deck if kind.target != first.target]
        if partners and overlaps * OVERLAP_EVERY <= len(steps):
            overlaps += 1
            deck.remove(partners[0])
            steps.append(Step((first, partners[0]), chance.uniform(0, MAX_OVERLAP_DELAY_SECONDS)))
        else:
            steps.append(Step((first,)))
    return steps


def sparing_witnesses(kinds: Sequence[Kind], chance: random.Random) -> Iterator[Step]:
    while True:
        yield from one_round([kind for kind in kinds if not kind.restarts_witness], chance)
