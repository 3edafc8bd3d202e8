"""The rules of each phase, and a framework's row of the result table."""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from enum import Enum

from audit import Fate

MAX_SHOWN = 10
COLUMNS = ("jobs", *(fate.value for fate in Fate), "twice", "errors", "exits", "log lines")


class Phase(Enum):
    SWITCHOVER = "switchover"
    KILL = "kill"

    @property
    def allowed_fates(self) -> set[Fate]:
        return {Fate.DONE} if self is Phase.SWITCHOVER else set(Fate) - {Fate.LOST}


@dataclass(frozen=True)
class Observed:
    """What an application reported in one phase. `faults` fail the run in any phase."""

    repeated: int = 0
    errors: int = 0
    exits: int = 0
    log: Sequence[str] = ()
    faults: Sequence[str] = ()


@dataclass(frozen=True)
class Result:
    phase: Phase
    title: str
    fates: Mapping[int, Fate]
    observed: Observed

    def problems(self) -> list[str]:
        seen = self.observed
        problems = list(seen.faults)
        if not self.fates:
            problems.append("no job was acknowledged")
        for fate in Fate:
            numbers = [number for number, each in self.fates.items() if each is fate]
            if numbers and fate not in self.phase.allowed_fates:
                problems.append(f"{fate.value}: {len(numbers)} jobs, starting with {numbers[:MAX_SHOWN]}")
        if self.phase is Phase.SWITCHOVER:
            counts = {"jobs ran twice": seen.repeated, "submissions failed": seen.errors, "exits": seen.exits}
            problems += [f"{count} {what}" for what, count in counts.items() if count]
            problems += [f"logged: {line}" for line in seen.log[:MAX_SHOWN]]
        return problems

    @staticmethod
    def header(title: str) -> str:
        return _row(title, COLUMNS)

    def __str__(self) -> str:
        seen, fates, problems = self.observed, Counter(self.fates.values()), self.problems()
        cells = [len(self.fates), *(fates[fate] for fate in Fate)]
        cells += [seen.repeated, seen.errors, seen.exits, len(seen.log)]
        return "\n    ".join([f"{_row(self.title, cells)}  {'FAILED' if problems else 'ok'}", *problems])


def _row(title: str, cells: Sequence[object]) -> str:
    return f"{title:16}" + "".join(f"{cell:>{len(column) + 2}}" for cell, column in zip(cells, COLUMNS))
