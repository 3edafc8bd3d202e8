"""Runs clients in threads, reconnects them, and counts what happens to them."""
import collections
import re
import threading
import time
import traceback
from collections.abc import Callable

from lib.resp import Refused

from .client import REPLY_SECONDS, Client, Failure

RETRY_SECONDS = 0.5
STOP_SECONDS = 2 * REPLY_SECONDS


class Workers:
    def __init__(self) -> None:
        self.stopped = threading.Event()
        self._counts: collections.Counter[str] = collections.Counter()
        self._lock = threading.Lock()
        self._threads: list[threading.Thread] = []
        self._failures: list[str] = []

    def __enter__(self) -> Workers:
        return self

    def __exit__(self, error_type: object, *_: object) -> None:
        self.stopped.set()
        if error_type:
            return
        deadline = time.monotonic() + STOP_SECONDS
        for thread in self._threads:
            thread.join(max(0, deadline - time.monotonic()))
            if thread.is_alive():
                self._failures.append(f"{thread.name} did not stop within {STOP_SECONDS} s")
        self.check()

    def repeat(self, name: str, step: Callable[[], None], pause: float = 0) -> None:
        """Repeats the step until `stopped`. Error replies and broken connections are counted; anything else fails."""
        thread = threading.Thread(target=self._loop, args=(name, step, pause), name=name, daemon=True)
        self._threads.append(thread)
        thread.start()

    def check(self) -> None:
        if self._failures:
            raise Failure("; ".join(self._failures))

    def count(self, what: str, amount: int = 1) -> None:
        with self._lock:
            self._counts[what] += amount

    def count_error(self, name: str, error: str, amount: int = 1) -> None:
        self.count(f"error, {name}: -{re.sub('[0-9]+', 'N', error)[:100]}", amount)

    def counts(self) -> collections.Counter[str]:
        with self._lock:
            return self._counts.copy()

    def write(self, client: Client, requests: bytes, count: int) -> None:
        errors = client.pipeline(requests, count)
        self.count("writes", count - len(errors))
        self.count("write bytes sent", len(requests))
        for error, amount in collections.Counter(errors).items():
            self.count_error("writer", error, amount)
        if errors and not errors[-1].startswith("OOM"):
            raise Refused(errors[-1])  # The master may have changed.

    def _loop(self, name: str, step: Callable[[], None], pause: float) -> None:
        while not self.stopped.is_set():
            try:
                step()
                self.stopped.wait(pause)
                continue
            except Refused as error:
                self.count_error(name, str(error))
            except (ConnectionResetError, BrokenPipeError):
                self.count(f"closed clients, {name}")
            except OSError as error:
                self.count(f"error, {name}: {error}")
            except Exception as error:
                self._failures.append(f"{name}: {error if isinstance(error, Failure) else traceback.format_exc()}")
                return
            self.stopped.wait(max(pause, RETRY_SECONDS))
