"""The keys that fill a data node. They have their own database, and are the only keys with a TTL."""

from bench.memory_bench.client import Client
from lib.resp import frame

from .case import Target
from .data import noise
from .replies import exchange

DATABASE = 1
VALUE_BYTES = 3000
BLOCK_KEYS = 200
MAX_BLOCKS_PER_WAIT = 8
TTL_SECONDS = 86400
BLOCK = b"".join(
    frame(["SET", f"######:{index}", noise(VALUE_BYTES, index), "EX", TTL_SECONDS]) for index in range(BLOCK_KEYS)
).split(b"######")


def connect(target: Target, on_replica: bool = False) -> Client:
    client = target.connect(on_replica)
    client.call("SELECT", DATABASE)
    return client


def block(number: int) -> bytes:
    return (b"%06d" % number).join(BLOCK)


def used_bytes(info: dict[str, str]) -> int:
    """What counts towards maxmemory."""
    return int(info["used_memory"]) - int(info["mem_not_counted_for_evict"])


def fill(target: Target, level: float) -> int:
    """Adds keys until `level` bytes are in use or a key is evicted, and returns their count."""
    client = connect(target)
    blocks, evicted = 0, client.info("stats")["evicted_keys"]
    while used_bytes(info := client.info("memory", "stats")) < level and info["evicted_keys"] == evicted:
        # Half of the distance, so that the allocator's overhead cannot overshoot the level.
        count = int(min(MAX_BLOCKS_PER_WAIT, (level - used_bytes(info)) / (2 * BLOCK_KEYS * VALUE_BYTES))) or 1
        exchange([client], b"".join(map(block, range(blocks, blocks + count))) + frame(["WAIT", 1, 0]))
        blocks += count
    return blocks * BLOCK_KEYS
