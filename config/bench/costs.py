"""Compares a cost, such as CPU time, between the data node and several peers, and prints Markdown rows."""

import statistics
import sys
from collections.abc import Callable, Iterable, Sequence
from typing import TypeVar

from resp import Connection, Refused

Subject = TypeVar("Subject")


def ask(link: Connection, *words: object) -> object:
    """Exits on an error reply, which would otherwise be measured as a fast result."""
    reply = link.ask(*words)
    if isinstance(reply, Refused):
        sys.exit(f"{words[0]} failed: {reply}")
    return reply


def print_heading(title: str, peers: Iterable[str]) -> None:
    cells = [title, "data node", *peers, "ratio to the fastest peer"]
    print("| " + " | ".join(cells) + " |\n" + "|---" * len(cells) + "|")


def print_row(title: str, subjects: Sequence[Subject], seconds: Callable[[Subject], float], rounds: int) -> None:
    """Measures the subjects in turn and prints the medians in milliseconds. The data node must be the first."""
    samples = [[seconds(subject) for subject in subjects] for _ in range(rounds)]
    ours, *theirs = (statistics.median(column) for column in zip(*samples, strict=True))
    cells = [title, *(f"{cost * 1000:,.1f}" for cost in (ours, *theirs)), f"{ours / min(theirs):.2f}"]
    print("| " + " | ".join(cells) + " |", flush=True)
