"""The clients that put a full set under memory pressure, all at once."""
import contextlib
import random
import socket
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from functools import partial

from lib.resp import Refused

from . import jobs
from .client import Client, Failure
from .dataset import Dataset
from .deployment import WAIT_SECONDS, Deployment, Node
from .large_values import COMMANDS, LargeValues
from .workers import Workers

# Value sizes. Small and large alternate, so that what one phase frees does not fit the values of the next.
PHASES = ((20, 100), (33_000, 40_000), (200, 1000), (100_000, 500_000), (40, 300), (2000, 16_000), (20, 70_000))
MAX_PHASE_SECONDS = 30
MAX_EXTRA_SECONDS = 180
KEY_OVERHEAD_BYTES = 40
REQUEST_OVERHEAD_BYTES = 1024
MAX_VALUE_SHARE = 0.25  # Of maxmemory: a string, its overwrite and an element must fit at once.
SLOW_KEY = b"slow-reader:0000"
SLOW_VALUE_BYTES = 256 << 10
SLOW_READERS = 8
SLOW_REQUESTS = 256
SLOW_READ_BYTES = 32 << 10
SLOW_SECONDS = 15
SAMPLED_KEYS = 20
PAUSE_SECONDS = 3
SYNC_PAUSE_SECONDS = 15


class SoakLoad:
    def __init__(self, deployment: Deployment, workers: Workers, seed: int, seconds: float,
                 write_mib_per_second: float | None) -> None:
        self.deployment, self.workers, self.seed, self.seconds = deployment, workers, seed, seconds
        self.bytes_per_second = (write_mib_per_second or float("inf")) * (1 << 20)
        self.dataset, self.rng = Dataset(seed), random.Random(seed)
        self.maxmemory = int(deployment.master().info()["maxmemory"])
        self.started = time.monotonic()
        self.forced_syncs = 0
        self.paused_at: float | None = None
        self.saving = {node.name: threading.Lock() for node in deployment.nodes}

    def elapsed(self) -> float:
        """The seconds under load, without the pauses for comparing digests."""
        return (self.paused_at or time.monotonic()) - self.started

    def is_over(self) -> bool:
        """A short soak goes on until a large value of every type has been verified under load."""
        is_complete = self.strings.has_verified_every_type() and self.elements.has_verified_every_type()
        return self.elapsed() >= self.seconds + (0 if is_complete else MAX_EXTRA_SECONDS)

    def start(self) -> None:
        largest = min(self.deployment.master().max_value_bytes(), int(self.maxmemory * MAX_VALUE_SHARE))
        collections = [kind for kind in COMMANDS if kind != "string"]
        self.strings = LargeValues(self.deployment, self.workers, self.seed, ["string"], largest)
        self.elements = LargeValues(self.deployment, self.workers, self.seed + 1, collections,
                                    largest - REQUEST_OVERHEAD_BYTES)
        repeat = self.workers.repeat
        repeat("slow readers' key", self._write_slow_key, 1)
        repeat("writer", self._write_phase)
        repeat("large strings", self.strings.step, PAUSE_SECONDS)
        repeat("large elements", self.elements.step, PAUSE_SECONDS)
        repeat("full sync", self._force_full_sync, SYNC_PAUSE_SECONDS)
        for node in self.deployment.nodes:
            repeat("BGSAVE", partial(self._save, node), PAUSE_SECONDS)
            repeat("slow readers", partial(self._read_slowly, node))
            repeat("sampler", partial(self._verify_sample, node), 1)

    def _write_phase(self) -> None:
        phase_seconds = min(MAX_PHASE_SECONDS, self.seconds / len(PHASES))
        phase = int(self.elapsed() / phase_seconds)
        low, high = PHASES[phase % len(PHASES)]
        # Twice as many keys as fit, so that the set stays full and keeps evicting.
        keys = 2 * self.maxmemory // ((low + high) // 2 + KEY_OVERHEAD_BYTES)
        with Client(self.deployment.master().address) as client:
            for requests, count in self.dataset.overwrites(self.rng, keys, low, high):
                due = time.monotonic() + len(requests) / self.bytes_per_second
                self.workers.write(client, requests, count)
                now = time.monotonic()
                if self.workers.stopped.wait(max(0, due - now)) or now > self.started + (phase + 1) * phase_seconds:
                    return

    def _save(self, node: Node) -> None:
        role = "the master" if node.info()["role"] == "master" else "a replica"
        with self.saving[node.name]:
            if not self.workers.stopped.is_set():
                self.workers.count(f"snapshots {jobs.bgsave(node, self.seconds, self.workers.stopped)} on {role}")

    def _force_full_sync(self) -> None:
        """One replica at a time, so that a quorum can keep acknowledging writes."""
        master, replicas = self.deployment.master(), self.deployment.replicas()
        self.forced_syncs += 1
        before = int(master.info()["sync_full"])
        replica = replicas[self.forced_syncs % len(replicas)]
        outcome = jobs.full_sync(master, replica, self.seconds, self.workers.stopped)
        if outcome == "finished":
            outcome = jobs.catch_up(master, replica, self.workers.stopped)
        self.workers.count(f"forced full syncs {outcome}")
        self.workers.count("forced full syncs: further attempts meanwhile",
                           max(0, int(master.info()["sync_full"]) - before - 1))
        if outcome == "finished":
            self._compare_digests(master, replica)

    def _compare_digests(self, master: Node, replica: Node) -> None:
        """Pauses the writes, but only between saves: a save must not finish because the load has stopped."""
        with contextlib.ExitStack() as stack:
            for lock in self.saving.values():
                stack.enter_context(lock)
            master.call("CLIENT", "PAUSE", WAIT_SECONDS * 1000, "WRITE")
            self.paused_at = time.monotonic()
            try:
                paused = master.info()
                self.deployment.wait_for("the replica to catch up", lambda: jobs.has_reached(replica, paused))
                with ThreadPoolExecutor() as pool:
                    expected, actual = pool.map(content, (master, replica))
            finally:
                self.started, self.paused_at = time.monotonic() - self.elapsed(), None
                master.call("CLIENT", "UNPAUSE")
        if self.deployment.master() != master:
            return  # The new master's writes were not paused.
        if actual != expected:
            raise Failure(f"after a full sync, {replica.name} has {actual}, but the master has {expected}")
        self.workers.count("forced full syncs with equal digests")

    def _write_slow_key(self) -> None:
        self.deployment.master().call("SET", SLOW_KEY, self.dataset.value(SLOW_KEY, SLOW_VALUE_BYTES))

    def _read_slowly(self, node: Node) -> None:
        """Clients request far more than they read. Two of them start with the largest string."""
        if not node.call("EXISTS", SLOW_KEY):
            self.workers.stopped.wait(0.5)
            return
        with contextlib.ExitStack() as stack:
            clients = [stack.enter_context(Client(node.address)) for _ in range(SLOW_READERS)]
            for number, client in enumerate(clients):
                client.socket.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4 * SLOW_READ_BYTES)
                client.send(["GET", self.strings.key if number < 2 else SLOW_KEY], *[["GET", SLOW_KEY]] * SLOW_REQUESTS)
                client.socket.setblocking(False)
            self.workers.count(f"slow readers on {node.name}", len(clients))
            deadline = time.monotonic() + SLOW_SECONDS
            while clients and time.monotonic() < deadline and not self.workers.stopped.wait(0.1):
                for client in [client for client in clients if not read_a_little(client)]:
                    self.workers.count("closed clients, slow readers")
                    clients.remove(client)

    def _verify_sample(self, node: Node) -> None:
        with Client(node.address) as client:
            keys = [key for key in client.ask_all([["RANDOMKEY"]] * SAMPLED_KEYS)
                    if isinstance(key, bytes) and key.startswith(b"key:")]
            for key, value in zip(keys, client.ask_all([["GET", key] for key in keys])):
                if isinstance(value, Refused):
                    raise value
                if value is not None and value != self.dataset.value(key, len(value)):
                    raise Failure(f"GET {key.decode()} returned a wrong value on {node.name}")
                self.workers.count("verified random keys", int(value is not None))


def read_a_little(client: Client) -> bool:
    """Returns whether the connection is still open."""
    try:
        return bool(client.socket.recv(SLOW_READ_BYTES))
    except BlockingIOError:
        return True
    except ConnectionError:
        return False


def content(node: Node) -> str:
    with Client(node.address, WAIT_SECONDS) as client:
        return f"{client.call('DBSIZE'):,} keys, digest {client.call('DEBUG', 'DIGEST').decode()}"
