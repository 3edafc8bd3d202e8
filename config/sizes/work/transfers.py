"""DUMP, RESTORE, MIGRATE and full syncs. The payloads of the two servers differ, so the loaded data is compared."""

from bench.memory_bench.client import Client
from bench.memory_bench.soak_load import content
from lib.resp import frame
from lib.waiting import retry_until

from ..case import Target, Work, step
from ..data import Data
from ..replies import exchange


def dump_and_restore(data: Data) -> Work:
    def run(target: Target) -> None:
        key = data.keys()[0]
        with step("DUMP"):
            payload = target.connect().call("DUMP", key)
        target.call("RESTORE", ["DEL", key], ["RESTORE", "restored", 0, payload])

    return Work(f"DUMP and RESTORE of {data}", run, data, data.count * data.size)


def full_sync(data: Data) -> Work:
    """The new replica is an empty pod of the same size."""

    def run(target: Target) -> None:
        target.allowed_full_syncs += 1
        with target.another() as deployment:
            replica = deployment.master()
            replica.call("REPLICAOF", target.master.address.host, target.master.address.port)
            retry_until("the full sync", lambda: replica.info()["master_link_status"] == "up", seconds=target.timeout)
            with Client(replica.address, target.timeout) as client:
                target.record("the new replica's data", exchange([client], frame(data.read()), data.unordered))

    return Work(f"a full sync of {data}", run, data)


def migrate(data: Data) -> Work:
    """The destination is an empty pod of the same size."""

    def run(target: Target) -> None:
        with target.another() as deployment:
            destination = deployment.master()
            host, port, _ = destination.address
            target.call("MIGRATE", ["MIGRATE", host, port, "", 0, int(target.timeout * 1000), "KEYS", *data.keys()])
            target.record("the destination's data", content(destination))

    return Work(f"MIGRATE of {data}", run, data)
