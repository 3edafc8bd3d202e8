"""Decides what became of an acknowledged job, from what the application reported and what the master stores."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from enum import Enum
from typing import Any

Ask = Callable[..., Any]


class Fate(Enum):
    DONE = "done"
    """The job ran, or the session's expiry event arrived."""

    HELD = "held"
    """A worker took the job, and the set still stores it where the framework's own recovery looks."""

    POPPED = "popped"
    """The set kept the job, and handed it out in the killed master's last pop. The framework keeps no other copy."""

    NO_EVENT = "no event"
    """The set kept the session and expired it, and its event did not arrive. Pub/Sub stores no messages."""

    LOST = "lost"
    """None of the above, which includes a job that stays in its queue."""


@dataclass(frozen=True)
class Job:
    """`ids` are the framework's own identifiers for the job."""

    number: int
    ids: Sequence[str]
    is_done: bool


def _mentions(values: Sequence[bytes], job: Job) -> bool:
    return any(job.ids[0].encode() in value for value in values)


def bullmq(job: Job, ask: Ask, last_pops: Sequence[bytes]) -> Fate:
    """The check for stalled jobs moves a job from `active` back to the queue."""
    if job.is_done:
        return Fate.DONE
    is_held = ask("LPOS", "bull:jobs:active", job.ids[0]) is not None and ask("EXISTS", f"bull:jobs:{job.ids[0]}")
    return Fate.HELD if is_held else Fate.LOST


def celery(job: Job, ask: Ask, last_pops: Sequence[bytes]) -> Fate:
    """A worker copies a task to `unacked` between its BRPOP and the next, so only a master's last pop lacks a copy."""
    if job.is_done:
        return Fate.DONE
    if _mentions(ask("HVALS", "unacked"), job):
        return Fate.HELD
    return Fate.POPPED if _mentions(last_pops, job) else Fate.LOST


def rq(job: Job, ask: Ask, last_pops: Sequence[bytes]) -> Fate:
    """Maintenance moves a job from the intermediate list or the started registry to the failed registry."""
    if job.is_done:
        return Fate.DONE
    taken = [
        *ask("LRANGE", "rq:queue:default:intermediate", "0", "-1"),
        *ask("ZRANGE", "rq:wip:default", "0", "-1"),
        *ask("ZRANGE", "rq:failed:default", "0", "-1"),
    ]
    return Fate.HELD if _mentions(taken, job) and ask("EXISTS", f"rq:job:{job.ids[0]}") else Fate.LOST


def spring_session(job: Job, ask: Ask, last_pops: Sequence[bytes]) -> Fate:
    """A job is two sessions: one that outlives the run and must be stored, and one that must expire."""
    lasting, expiring = job.ids
    if not ask("EXISTS", f"spring:session:sessions:{lasting}"):
        return Fate.LOST
    if job.is_done:
        return Fate.DONE
    return Fate.LOST if ask("EXISTS", f"spring:session:sessions:expires:{expiring}") else Fate.NO_EVENT


def redisson(job: Job, ask: Ask, last_pops: Sequence[bytes]) -> Fate:
    """The one consumer finishes a job before its next BLPOP, so only a master's last pop can miss it."""
    if job.is_done:
        return Fate.DONE
    return Fate.POPPED if _mentions(last_pops, job) else Fate.LOST
