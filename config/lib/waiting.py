"""Polling with a deadline. The deadline only ends a run that hangs, and is no limit on speed."""

import time
from collections.abc import Callable

from .resp import UNAVAILABLE

MAX_WAIT_SECONDS = 90
POLL_SECONDS = 0.05


class Timeout(Exception):
    """Not a TimeoutError: that is an OSError, which callers take for an unavailable server."""


def wait_for(
    what: str,
    condition: Callable[[], object],
    interval: float = POLL_SECONDS,
    seconds: float = MAX_WAIT_SECONDS,
    ignoring: tuple[type[Exception], ...] = (),
) -> None:
    deadline = time.monotonic() + seconds
    last_error = ""
    while True:
        try:
            if condition():
                return
        except ignoring as error:
            last_error = f" (last error: {error})"
        if time.monotonic() >= deadline:
            raise Timeout(f"timed out after {seconds} s waiting for {what}{last_error}")
        time.sleep(interval)


def retry_until(
    what: str, condition: Callable[[], object], interval: float = POLL_SECONDS, seconds: float = MAX_WAIT_SECONDS
) -> None:
    """Like `wait_for`, but keeps polling while a server is unavailable."""
    wait_for(what, condition, interval, seconds, ignoring=UNAVAILABLE)
