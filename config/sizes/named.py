"""The cases with fixed inputs: ordinary work that Valkey does in 512Mi."""

from .case import MODES, Case
from .data import KEY, NUMBER_BYTES, Data
from .work import fan_out, reads, scripts, transfers, waiting, writes

MIB = 1 << 20
BOTH = ("replica", "quorum")
QUEUE = Data("list", 40_000, 1000)

CASES = (
    Case("script-move", scripts.move(Data("zset", 200_000, 10)), MODES),
    Case("script-lrange", scripts.read(Data("list", 30_000, 1000))),
    Case("script-store", scripts.store(Data("string", 1, 18_900_000)), ("quorum",)),
    Case("multi-drain", writes.drain(QUEUE), BOTH),
    Case("multi-drain-keys", writes.drain(Data("string", 590_000, 10)), BOTH),
    Case("multi-set", writes.transaction(Data("string", 25_000, 1000)), MODES),
    Case("multi-small", writes.transaction(Data("string", 150_000, 10)), ("aof",)),
    Case("publish", fan_out.publish(Data("string", 1, 100_000), 500), BOTH),
    Case("multi-publish", fan_out.publish(Data("string", 160, 1000), 500, is_atomic=True), BOTH),
    Case("pipeline-get", reads.pipeline(Data("string", 1000, 1000), 100_000), BOTH),
    Case("pipeline-set", writes.pipeline(Data("string", 300_000, 10)), ("quorum",)),
    Case("four-readers", reads.whole(Data("list", 15_000, 1000), clients=4)),
    Case("lrange", reads.whole(QUEUE)),
    Case("lrange-30mb", reads.whole(Data("list", 30_000, 1000))),
    Case("hgetall", reads.whole(Data("hash", 200_000, 200))),
    Case("smembers", reads.whole(Data("set", 900_000, 36))),
    Case("keys", reads.keys(Data("string", 800_000, 10))),
    Case("mget", reads.whole(Data("string", 10, 5 * MIB))),
    Case("lpop", writes.command(QUEUE, "LPOP", KEY, 35_000), BOTH),
    Case("spop", writes.spop(Data("set", 900_000, 36), 200_000), ("aof",)),
    Case("sort", writes.command(Data("list", 1_400_000, NUMBER_BYTES), "SORT", KEY, "LIMIT", 0, 10)),
    Case("hset-20mib", writes.request(Data("hash", 1, 20 * MIB)), MODES),
    Case("set-20mib", writes.request(Data("string", 1, 20 * MIB)), ("aof",)),
    Case("set-30mib", writes.request(Data("string", 1, 30 * MIB)), MODES),
    Case("dump-restore", transfers.dump_and_restore(QUEUE), ("aof",)),
    Case("migrate", transfers.migrate(QUEUE)),
    Case("abandoned-write", waiting.abandoned_writes(1_500_000), fills=("cache",)),
    Case("abandoned-pipeline", waiting.abandoned_writes(1_500_000, writes=2), fills=("cache",)),
    Case("abandoned-long-pipeline", waiting.abandoned_writes(1_500_000, writes=20), fills=("cache",)),
    Case("many-writers", waiting.many_writers(600, 100_000, 1), fills=("cache",)),
    Case("overlapping-writers", waiting.overlapping_writers(750, 100_000), fills=("cache",)),
    Case("overlapping-hashes", waiting.overlapping_writers(500, 100_000, fields=100), fills=("cache",)),
    Case("half-close", waiting.half_closed(20), ("quorum", "aof")),
    Case("slow-sync-reader", waiting.slow_sync_reader(150), BOTH, ("empty",), {"repl-backlog-disk-size": "64mb"}),
)

# What CI runs in 512Mi: the case, its fill and its mode.
SAMPLE = (
    ("script-move", "full", "quorum"),
    ("multi-drain", "empty", "quorum"),
    ("multi-set", "empty", "aof"),
    ("publish", "empty", "quorum"),
    ("pipeline-get", "empty", "replica"),
    ("hset-20mib", "empty", "replica"),
)
