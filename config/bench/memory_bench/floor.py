"""Resident memory of an idle master, empty and with small collections."""
import time
from pathlib import Path

from lib.resp import frame

from .client import Client, Failure
from .dataset import BLOCK_KEYS
from .deployment import Node
from .run import Run, mib

COLLECTIONS = 300_000
IDLE_SECONDS = 12  # The JVM trims its native heap every 5 s.
REQUESTS = ("HSET hash:{} f1 v1 f2 v2 f3 v3 f4 v4 f5 v5", "SADD set:{} m1 m2 m3 m4 m5",
            "ZADD zset:{} 1 m1 2 m2 3 m3 4 m4 5 m5")


def measure(run: Run) -> None:
    for label, server in (("data node", run.ours), ("Valkey", run.valkey)):
        with server(with_replica=False) as deployment:
            master = deployment.master()
            run.report(f"{label}, idle", idle_memory(master))
            add_collections(master)
            run.report(f"{label}, {master.call('DBSIZE'):,} small collections", idle_memory(master))


def add_collections(node: Node) -> None:
    template = b"".join(frame(REQUESTS[index % len(REQUESTS)].format(f"#########{index:03}").split())
                        for index in range(BLOCK_KEYS)).split(b"#########")
    with Client(node.address) as client:
        for block in range(COLLECTIONS // BLOCK_KEYS):
            if errors := client.pipeline((b"%09d" % block).join(template), BLOCK_KEYS):
                raise Failure(f"refused after {block * BLOCK_KEYS:,} collections: {errors[0]}")


def idle_memory(node: Node) -> str:
    time.sleep(IDLE_SECONDS)
    used = int(node.info()["used_memory"])
    status = dict(line.split(":", 1) for line in Path(f"/proc/{node.pid}/status").read_text().splitlines())
    resident, anonymous = (int(status[field].split()[0]) << 10 for field in ("VmRSS", "RssAnon"))
    return f"resident {mib(resident)}; anonymous {mib(anonymous)}; used_memory {mib(used)}"
