"""Large replies, from the master and from the replica."""

from collections.abc import Callable

from lib.resp import frame

from ..case import Target, Work
from ..data import KEY, Data


def whole(data: Data, clients: int = 1) -> Work:
    name = "a read" if clients == 1 else f"{clients:,} reads at once"
    return _on_both(name, data, lambda: frame(data.read()), clients, data.unordered)


def keys(data: Data) -> Work:
    return _on_both("KEYS", data, lambda: frame(["KEYS", "*"]), unordered=1)


def pipeline(data: Data, count: int = 0) -> Work:
    rounds = count // data.count or 1
    name = f"{rounds * data.count:,} pipelined GETs"
    return _on_both(name, data, lambda: b"".join(frame(["GET", key]) for key in data.keys()) * rounds)


def sort(data: Data, *options: object) -> Work:
    return _on_both("SORT_RO", data, lambda: frame(["SORT_RO", KEY, *options]))


def _on_both(name: str, data: Data, build: Callable[[], bytes], clients: int = 1, unordered: int = 0) -> Work:
    def run(target: Target) -> None:
        requests = build()
        target.send("on the master", requests, clients, unordered)
        target.send("on the replica", requests, clients, unordered, on_replica=True)

    return Work(f"{name} of {data}", run, data)
