"""Compares a cost, such as CPU time, between the data node and several peers, and prints Markdown rows."""

import statistics
import sys
from collections.abc import Callable, Iterable, Sequence

from resp import Connection, Refused


def ask(link: Connection, *words: object) -> object:
    """Exits on an error reply, which would otherwise be measured as a fast result."""
    reply = link.ask(*words)
    if isinstance(reply, Refused):
        sys.exit(f"{words[0]} failed: {reply}")
    return reply


def print_heading(title: str, peers: Iterable[str], ratios: Iterable[str] = ("ratio to the fastest peer",)) -> None:
    cells = [title, "data node", *peers, *ratios]
    print("| " + " | ".join(cells) + " |\n" + "|---" * len(cells) + "|")


def medians[Subject](subjects: Sequence[Subject], seconds: Callable[[Subject], float], rounds: int) -> list[float]:
    """Measures the subjects in turn, and returns each one's median."""
    samples = [[seconds(subject) for subject in subjects] for _ in range(rounds)]
    return [statistics.median(column) for column in zip(*samples, strict=True)]


def print_costs(title: str, seconds: Sequence[float], references: Iterable[float]) -> None:
    """Prints the costs in milliseconds, then the ratio of the first, the data node's, to each reference."""
    ratios = (f"{seconds[0] / reference:.2f}" for reference in references)
    print("| " + " | ".join([title, *(f"{cost * 1000:,.1f}" for cost in seconds), *ratios]) + " |", flush=True)


def print_row[Subject](
    title: str, subjects: Sequence[Subject], seconds: Callable[[Subject], float], rounds: int
) -> None:
    """Prints the medians and the ratio to the fastest peer. The data node must be the first subject."""
    costs = medians(subjects, seconds, rounds)
    print_costs(title, costs, [min(costs[1:])])
