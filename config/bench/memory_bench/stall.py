"""The longest PING wait of one client while another transfers a large value."""
import multiprocessing
import random
import statistics
import time
from collections.abc import Callable
from multiprocessing.connection import Connection

from lib.resp import Refused

from .client import REPLY_SECONDS, Address, Client, Failure
from .deployment import WAIT_SECONDS, Deployment
from .run import Run

VALUE_BYTES = 100_000_000
ROUNDS = 5
PING_PAUSE_SECONDS = 0.001


def measure(run: Run) -> None:
    with run.ours(with_replica=False) as ours:
        size = min(VALUE_BYTES, ours.master().max_value_bytes())
        run.report("value", f"{size:,} bytes" + (" (1/20 of the limit)" if size < VALUE_BYTES else ""))
        value = random.Random(run.options.seed).randbytes(size)
        measure_server(run, "data node", ours, value)
    try:
        with run.valkey(with_replica=run.options.on == "cluster") as valkey:
            measure_server(run, "Valkey", valkey, value)
    except Failure as error:
        run.report("Valkey failed", str(error))


def measure_server(run: Run, label: str, deployment: Deployment, value: bytes) -> None:
    address = deployment.master().address
    with Client(address) as client:
        def get() -> None:
            if client.call("GET", "large") != value:
                raise Failure("GET returned a wrong value")

        actions: dict[str, Callable[[], object]] = {
            "idle": lambda: time.sleep(0.2), "SET": lambda: client.call_with_value(["SET", "large"], value),
            "GET": get, "DUMP": lambda: client.call("DUMP", "large")}
        for name, action in actions.items():
            try:
                waits = [longest_wait(address, action) * 1000 for _ in range(ROUNDS)]
            except Refused as error:
                raise Failure(f"{name} was refused: {error}") from error
            run.report(f"{label}, longest PING wait, {name}",
                       f"{statistics.median(waits):.1f} ms (median of {ROUNDS}); worst {max(waits):.1f} ms")
            deployment.wait_for_replicas()


def longest_wait(address: Address, action: Callable[[], object]) -> float:
    """PINGs come from another process, because this one holds the GIL while it copies the value."""
    context = multiprocessing.get_context("spawn")
    pipe, child_pipe = context.Pipe()
    process = context.Process(target=ping, args=(address, child_pipe), daemon=True)
    process.start()

    def receive() -> float:
        if not pipe.poll(REPLY_SECONDS):
            raise Failure(f"PING got no reply within {REPLY_SECONDS} s")
        return pipe.recv()

    try:
        receive()
        action()
        pipe.send("stop")
        return receive()
    finally:
        process.kill()
        process.join()


def ping(address: Address, pipe: Connection) -> None:
    longest, deadline = 0.0, time.monotonic() + WAIT_SECONDS
    with Client(address) as client:
        client.call("PING")
        pipe.send(longest)
        while not pipe.poll(PING_PAUSE_SECONDS) and time.monotonic() < deadline:
            started = time.monotonic()
            client.call("PING")
            longest = max(longest, time.monotonic() - started)
    pipe.send(longest)
