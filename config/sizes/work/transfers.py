"""DUMP, RESTORE, MIGRATE and reloads. The payloads of the two servers differ, so the restored data is compared."""

from bench.memory_bench.soak_load import content
from lib.resp import frame

from ..case import Target, Work, step
from ..data import Data


def dump_and_restore(data: Data) -> Work:
    def run(target: Target) -> None:
        key = data.keys()[0]
        with step("DUMP"):
            payload = target.connect().call("DUMP", key)
        target.call("RESTORE", ["DEL", key], ["RESTORE", "restored", 0, payload])

    return Work(f"DUMP and RESTORE of {data}", run, data, data.count * data.size)


def reload(data: Data) -> Work:
    def run(target: Target) -> None:
        target.call("the reload", ["DEBUG", "RELOAD"])
        target.send("reading it back", frame(data.read()), unordered=data.unordered)

    return Work(f"a snapshot with {data} is saved and loaded", run, data)


def migrate(data: Data) -> Work:
    """The destination is an empty pod of the same size."""

    def run(target: Target) -> None:
        with target.another() as deployment:
            destination = deployment.master()
            host, port, _ = destination.address
            target.call("MIGRATE", ["MIGRATE", host, port, "", 0, int(target.timeout * 1000), "KEYS", *data.keys()])
            target.record("the destination's data", content(destination))

    return Work(f"MIGRATE of {data}", run, data)
