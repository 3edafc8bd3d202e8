"""A client that updates random keys at a fixed rate."""

import contextlib
import random
import time
from collections import Counter
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field

from lib.ports import HOST
from lib.resp import frame
from memory_bench.client import Address, Client

from .workload import Templates

BATCH_SECONDS = 0.005
MAX_PIPELINE_BYTES = 512 << 10
RECONNECT_SECONDS = 0.02
# When the last batch was sent. It gives the lag also of a standby set, whose offsets differ from its source's.
CLOCK_KEY = "writer:clock"
# Makes a lost or repeated batch change the digest, even after its keys were overwritten.
COUNTER_KEY = "writer:batches"


@dataclass
class Writes:
    offered: int = 0
    served: int = 0
    longest_wait: float = 0
    longest_wait_end: str = ""  # The time of day, as in the servers' logs.
    errors: Counter[str] = field(default_factory=Counter)


class Writer:
    """A wait counts from when its batch was due, so that a server cannot hide a stall by slowing the client.

    Overdue batches share a pipeline, so that the round trip time does not limit the rate."""

    def __init__(self, port: int, updates: Templates, numbers: int, bytes_per_second: float) -> None:
        self._address, self._updates, self._numbers = Address(HOST, port), updates, range(numbers)
        self._keys = max(1, round(bytes_per_second * BATCH_SECONDS / updates.size))
        self._interval = self._keys * updates.size / bytes_per_second
        self._requests = self._keys * updates.requests + 1
        self._max_overdue = int(MAX_PIPELINE_BYTES / (self._keys * updates.size))
        self._client: Client | None = None
        self._end = 0.0

    @contextlib.contextmanager
    def running(self) -> Iterator[Writes]:
        """The result is complete after the block."""
        writes, self._end = Writes(), float("inf")
        with ThreadPoolExecutor(1) as thread:
            writing = thread.submit(self._write, writes)
            try:
                yield writes
            finally:
                self._end = time.monotonic()
            writing.result()

    def run_for(self, seconds: float) -> Writes:
        with self.running() as writes:
            time.sleep(seconds)
        return writes

    def _write(self, writes: Writes) -> None:
        batch = self._next_batch()
        start = due = time.monotonic()
        while time.monotonic() < self._end:
            if (late := time.monotonic() - due) < 0:
                time.sleep(min(-late, BATCH_SECONDS))
                continue
            overdue = min(int(late / self._interval), self._max_overdue)
            batches = [batch, *(self._next_batch() for _ in range(overdue))]
            self._send(batches, writes)
            if (wait := time.monotonic() - due) > writes.longest_wait:
                writes.longest_wait, writes.longest_wait_end = wait, time.strftime("%X")
            batch, due = self._next_batch(), due + len(batches) * self._interval
        writes.offered = (int(max(0, self._end - start) / self._interval) + 1) * self._requests
        self._disconnect()

    def _next_batch(self) -> bytes:
        return self._updates.pipeline(random.choices(self._numbers, k=self._keys)) + frame(["INCR", COUNTER_KEY])

    def _send(self, batches: list[bytes], writes: Writes) -> None:
        """Sends the batches again after a lost connection, so that their wait covers the outage."""
        requests, is_retry = len(batches) * self._requests, False
        while time.monotonic() < self._end:
            try:
                self._client = self._client or Client(self._address)
                clock = frame(["SET", CLOCK_KEY, time.monotonic()])
                errors = self._client.pipeline(b"".join([*batches, clock]), requests + 1)
            except OSError:
                if not is_retry:
                    writes.errors["disconnected"] += 1
                is_retry = True
                self._disconnect()
                time.sleep(RECONNECT_SECONDS)
            else:
                writes.served += max(0, requests - len(errors))
                writes.errors.update(error.split()[0] for error in errors)
                return

    def _disconnect(self) -> None:
        if self._client:
            self._client.close()
            self._client = None
