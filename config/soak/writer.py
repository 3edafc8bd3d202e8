"""Sends the ledger's numbered writes through the Service, and remembers which were acknowledged."""

import threading
import time
from collections.abc import Callable

from lib.resp import UNAVAILABLE, Refused

from . import ledger
from .sets import SoakedSet

WRITES_PER_SECOND = 50
# Reconnecting uses the current password and certificate, and shows a leak per connection.
WRITES_PER_CONNECTION = 250
TIMEOUT_SECONDS = 5
RETRY_SECONDS = 0.1


class Writer:
    """Never repeats a write, because the outcome of a failed one is unknown."""

    def __init__(self, target: SoakedSet, max_seconds: float, log: Callable[[str], object]) -> None:
        self.acknowledged: list[int] = []
        self.sent = 0
        self.longest_gap = 0.0
        self._target, self._log = target, log
        self._capacity = int(max_seconds * WRITES_PER_SECOND)
        self._last_reply = time.monotonic()
        self._stopped = threading.Event()
        self._thread = threading.Thread(target=self._run, daemon=True)

    def __enter__(self) -> Writer:
        with self._target.connect() as connection:
            connection.call("SETRANGE", ledger.COUNTS, self._capacity, b"\0")
        self._thread.start()
        return self

    def __exit__(self, *_: object) -> None:
        self._stopped.set()
        self._thread.join()

    def _run(self) -> None:
        last_error = ""
        while not self._stopped.is_set():
            try:
                self._use_one_connection()
                last_error = ""
            except UNAVAILABLE as error:
                if repr(error) != last_error:
                    last_error = repr(error)
                    self._log(f"the writer has sent {self.sent} writes, and got {last_error}")
                self._stopped.wait(RETRY_SECONDS)

    def _use_one_connection(self) -> None:
        with self._target.connect(timeout=TIMEOUT_SECONDS) as connection:
            for _ in range(WRITES_PER_CONNECTION):
                if self._stopped.wait(self._last_reply + 1 / WRITES_PER_SECOND - time.monotonic()):
                    return
                self.sent += 1
                *queued, results = connection.ask_all(ledger.transaction(self.sent))
                for reply in (*queued, *(results if isinstance(results, list) else [results])):
                    if isinstance(reply, Refused):
                        raise reply
                self.acknowledged.append(self.sent)
                now = time.monotonic()
                self.longest_gap, self._last_reply = max(self.longest_gap, now - self._last_reply), now
