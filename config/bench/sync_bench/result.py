"""A row of the output, and its targets."""

from dataclasses import dataclass, field
from typing import NamedTuple

import verdict

from .writer import Writes

MIN_SERVED = 0.95
MAX_WAIT_SECONDS = 0.1


class Row(NamedTuple):
    """`targets` has each target, and whether it is met."""

    subject: str
    figures: list[str]
    targets: dict[str, bool]
    failure: str = ""

    @property
    def missed(self) -> bool:
        return not all(self.targets.values())

    def __str__(self) -> str:
        verdicts = [verdict.of(target, is_met) for target, is_met in self.targets.items()]
        verdicts += [f"FAILED: {self.failure}"] if self.failure else []
        return f"{self.subject:8} " + "; ".join(self.figures + verdicts)


@dataclass
class CatchUp:
    """`seconds` is None if the replicas did not catch up, and `failure` then says why."""

    keys: int
    seconds: float | None = None
    full_syncs: int = 0
    partial_syncs: int = 0
    writes: Writes = field(default_factory=Writes)
    oom_kills: int = 0
    has_equal_digests: bool = False
    failure: str = ""

    def row(self, subject: str, max_full_syncs: int, limits_waits: bool = False) -> Row:
        targets = {
            f"at most {max_full_syncs} full syncs": self.full_syncs <= max_full_syncs,
            f"{MIN_SERVED:.0%} served": self.writes.served >= MIN_SERVED * self.writes.offered,
        }
        if limits_waits:
            targets[f"waits within {MAX_WAIT_SECONDS * 1000:.0f} ms"] = self.writes.longest_wait <= MAX_WAIT_SECONDS
            targets["no errors"] = not self.writes.errors
        return Row(subject, self.figures(), targets, self.failure)

    def figures(self) -> list[str]:
        return [
            f"{self.keys:,} keys",
            f"syncs {self.full_syncs} full, {self.partial_syncs} partial",
            "not caught up" if self.seconds is None else f"caught up in {self.seconds:.1f} s",
            *figures_of(self.writes),
            f"OOM kills {self.oom_kills}",
            *(["digests equal"] if self.has_equal_digests else []),
        ]


def figures_of(writes: Writes) -> list[str]:
    errors = ", ".join(f"{count} {kind}" for kind, count in writes.errors.items())
    return [
        f"served {writes.served / writes.offered:.1%}",
        f"longest wait {writes.longest_wait * 1000:,.0f} ms at {writes.longest_wait_end}",
        f"errors {errors or 0}",
    ]
