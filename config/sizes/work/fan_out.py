"""One writer and many waiting clients."""

from concurrent.futures import ThreadPoolExecutor

from lib.resp import frame
from lib.waiting import wait_for

from ..case import Target, Work, step
from ..data import KEY, Data
from ..replies import END_REQUEST, read_all

CHANNEL = "news"


def publish(messages: Data, subscribers: int, on_replica: bool = False, is_atomic: bool = False) -> Work:
    def run(target: Target) -> None:
        clients = [target.connect(on_replica) for _ in range(subscribers)]
        for client in clients:
            client.call("SUBSCRIBE", CHANNEL)
        with ThreadPoolExecutor() as pool:
            reading = pool.submit(read_all, clients)
            requests = [["PUBLISH", CHANNEL, each] for each in [*messages.values(), b"<end>"]]
            target.call("PUBLISH", *([["MULTI"], *requests, ["EXEC"]] if is_atomic else requests))
            with step("the subscribers"):
                target.record("the subscribers", set(reading.result()))

    side = "replica" if on_replica else "master"
    return Work(f"{messages.count} x PUBLISH of {messages.size:,} bytes to {subscribers:,} clients of the {side}", run)


def blocked_readers(entry: Data, readers: int) -> Work:
    def run(target: Target) -> None:
        clients = [target.connect() for _ in range(readers)]
        for client in clients:
            client.socket.sendall(frame(["XREAD", "BLOCK", 0, "STREAMS", KEY, 0]) + END_REQUEST)
        wait_for("the readers to block", lambda: int(target.master.info()["blocked_clients"]) == readers)
        with ThreadPoolExecutor() as pool:
            reading = pool.submit(read_all, clients)
            target.send("XADD", next(entry.writes()))
            with step("the readers"):
                target.record("the readers", set(reading.result()))

    return Work(f"XADD of {entry.size:,} bytes for {readers:,} blocked readers", run, growth=entry.stored_bytes)
