"""Work whose result must not depend on who waits: abandoned writes, half-closed clients and slow diagnostic tools."""

import itertools
import math
import socket
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress

from bench.memory_bench.client import Client, Failure
from bench.memory_bench.workers import Workers
from lib.resp import Refused, frame
from lib.waiting import wait_for

from .. import ballast
from ..case import Target, Work
from ..data import Data, noise
from ..replies import END_REQUEST, exchange, read_all

CLIENT_TIMEOUT_SECONDS = 0.5
PAGES = 24
FIRST_FLIGHT_BYTES = 14_000  # TCP's initial congestion window
SLOW_READ_BYTES, SLOW_READ_PAUSE_SECONDS = 50_000, 0.05
# Wide enough for a busy machine. Throttled writes take a second per megabyte.
MAX_SLOWDOWN, SLOWDOWN_SLACK_SECONDS = 4, 10


def abandoned_writes(size: int, writes: int = 1) -> Work:
    """Does not slow the snapshots with rdb-key-save-delay, because no write waits for such a snapshot."""

    def run(target: Target) -> None:
        control, writer = target.connect(), ballast.connect(target)
        keys = writer.call("DBSIZE")
        blocks = itertools.cycle(range(keys // ballast.BLOCK_KEYS))
        pages, stale = [f"page:{number}" for number in range(PAGES)], noise(size)
        clients = control.info()["connected_clients"]
        with Workers() as workers:
            workers.repeat("writer", lambda: workers.write(writer, ballast.block(next(blocks)), ballast.BLOCK_KEYS))
            for page in pages:
                with suppress(Refused):  # The last snapshot may still be running.
                    control.call("BGSAVE")
                time.sleep(CLIENT_TIMEOUT_SECONDS / 2)
                with target.connect() as impatient, suppress(TimeoutError):
                    impatient.socket.settimeout(CLIENT_TIMEOUT_SECONDS)
                    impatient.socket.sendall(frame(["SET", page, stale]) * writes)
                    for _ in range(writes):
                        impatient.read()
                control.call("SET", page, "new")
        wait_for("the snapshot to end", lambda: control.info()["rdb_bgsave_in_progress"] == "0")
        wait_for("the abandoned connections to close", lambda: int(control.info()["connected_clients"]) <= int(clients))
        target.record("acknowledged writes replaced", sum(control.call("GET", page) != b"new" for page in pages))

    return Work(f"clients abandon {writes} x SET of {size:,} bytes during BGSAVE", run)


def many_writers(clients: int, size: int, rounds: int) -> Work:
    def run(target: Target) -> None:
        control, value = ballast.connect(target), noise(size)
        writers = [ballast.connect(target) for _ in range(clients)]

        def write(number: int, writer: Client) -> list[object]:
            return [writer.call("SET", number % PAGES, value, "EX", ballast.TTL_SECONDS) for _ in range(rounds)]

        def aborts() -> int:
            return int(control.info().get("snapshot_aborts_memory", 0))

        earlier_aborts = aborts()
        control.call("BGSAVE")
        with ThreadPoolExecutor(clients) as pool:
            target.record("SET", set(itertools.chain(*pool.map(write, range(clients), writers))))
        wait_for("the snapshot to end", lambda: control.info()["rdb_bgsave_in_progress"] == "0")
        target.record("aborted snapshots", aborts() - earlier_aborts)

    return Work(f"{clients:,} clients each send {rounds} x SET of {size:,} bytes during BGSAVE", run)


def overlapping_writers(clients: int, size: int, fields: int = 0) -> Work:
    """As on a network with latency, every request begins to arrive before the first one is complete.

    With `fields`, each is an HSET. Only its last argument reveals its length, so all but the last byte overlap.
    """
    command = "HSET" if fields else "SET"
    cuts = (0, FIRST_FLIGHT_BYTES, -1) if fields else (0, FIRST_FLIGHT_BYTES)

    def run(target: Target) -> None:
        value = noise(size // max(1, fields))
        pairs = [word for field in range(fields) for word in (str(field).encode(), value)]
        words = pairs or [value, b"EX", str(ballast.TTL_SECONDS).encode()]
        keys = [f"page:{number % PAGES}" for number in range(clients)]
        requests = [(ballast.connect(target), frame([command, key, *words])) for key in keys]
        for start, end in itertools.pairwise(cuts):
            for writer, request in requests:
                writer.socket.sendall(request[start:end])
            target.connect().call("PING")
        with ThreadPoolExecutor(clients) as pool:
            target.record(command, set(pool.map(finish, *zip(*requests, strict=True))))

    def finish(writer: Client, request: bytes) -> object:
        writer.socket.sendall(request[cuts[-1] :])
        reply = writer.read()
        if isinstance(reply, Refused):
            raise Failure(f"{command}: -{reply}")
        return reply

    return Work(f"{clients:,} clients send {command} of {size:,} bytes in {len(cuts)} parts", run)


def half_closed(clients: int) -> Work:
    def run(target: Target) -> None:
        for _ in range(clients):
            client = target.connect()
            client.socket.sendall(frame(["INCR", "n"]) + END_REQUEST)
            client.socket.shutdown(socket.SHUT_WR)
            target.record("INCR", read_all([client]))

    return Work(f"{clients:,} clients send INCR and close their sending side", run)


def slow_sync_reader(megabytes: int) -> Work:
    """The reader acts like `redis-cli --replica`, and may be disconnected."""

    def write(target: Target, max_seconds: float) -> float:
        requests = b"".join(Data("string", 100, 10_000).writes(1)) + frame(["WAIT", 1, 0])
        client, started = target.connect(), time.monotonic()
        for written in range(1, megabytes + 1):
            exchange([client], requests)
            if time.monotonic() - started > max_seconds:
                raise Failure(f"the reader slows the writer: {written} of {megabytes} MB after {max_seconds:.0f} s")
        return time.monotonic() - started

    def run(target: Target) -> None:
        undisturbed = write(target, math.inf)
        reader = target.connect()
        field = f"slave{target.master.info()['connected_slaves']}"
        reader.send(["SYNC"])
        target.allowed_full_syncs += 1

        def read() -> None:
            reader.socket.recv(SLOW_READ_BYTES)

        with Workers() as workers:
            workers.repeat("reader", read, SLOW_READ_PAUSE_SECONDS)
            wait_for("the reader's snapshot", lambda: "state=online" in target.master.info().get(field, ""))
            write(target, MAX_SLOWDOWN * undisturbed + SLOWDOWN_SLACK_SECONDS)
        reader.close()

    return Work(f"{megabytes} MB of writes while a SYNC client reads 1 MB/s", run)
