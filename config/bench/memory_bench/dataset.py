"""Builds pipelines of string writes at the cost of one `bytes.join` each, and verifies their values.

A key is `key:`, a block of nine digits and an index of three. A value is its key followed by random bytes that depend
only on its length, so any value can be verified without a record of the writes."""
import random
import time
from collections.abc import Iterator

from lib.resp import frame

from .client import Client, Failure
from .deployment import Deployment

BLOCK_KEYS = 1000
KEY_BYTES = 16
MAX_VALUE_BYTES = 1 << 20
PIPELINE_BYTES = 256 << 10
MAX_PIPELINE_REQUESTS = 500
TEMPLATES = 64
TEMPLATE_USES = 32
MSET_KEYS = 50
BLOCKS_PER_WAIT = 16
FILL_SECONDS = 1800
FULL_RETRIES = 3


class Dataset:
    def __init__(self, seed: int) -> None:
        # `#` marks the digits that a template leaves open.
        self.noise = random.Random(seed).randbytes(2 * MAX_VALUE_BYTES).replace(b"#", b"$")

    def value(self, key: bytes, size: int) -> bytes:
        return key + self.noise[size:2 * size - KEY_BYTES]

    def overwrites(self, rng: random.Random, keys: int, low: int, high: int) -> Iterator[tuple[bytes, int]]:
        """Yields pipelines of SETs of random keys, with values of `low` to `high` bytes, and their request counts."""
        count = max(1, min(MAX_PIPELINE_REQUESTS, 2 * PIPELINE_BYTES // (low + high)))
        templates: list[list[bytes]] = []
        while True:
            names = [b"key:%09d###" % rng.randrange(keys // BLOCK_KEYS or 1) for _ in range(count)]
            requests = b"".join(frame([b"SET", key, self.value(key, rng.randint(low, high))]) for key in names)
            templates = [requests.split(b"###"), *templates[:TEMPLATES - 1]]
            for _ in range(TEMPLATE_USES):
                yield (b"%03d" % rng.randrange(BLOCK_KEYS)).join(rng.choice(templates)), count

    def fill(self, deployment: Deployment, size: int) -> int:
        """Adds keys until -OOM or the first eviction, and returns the key count."""
        keys = [b"key:#########%03d" % index for index in range(BLOCK_KEYS)]
        requests = [["MSET", *(word for key in keys[first:first + MSET_KEYS] for word in (key, self.value(key, size)))]
                    for first in range(0, BLOCK_KEYS, MSET_KEYS)]
        template = b"".join(map(frame, requests)).split(b"#########")
        deadline = time.monotonic() + FILL_SECONDS
        block = refusals = 0
        with Client(deployment.master().address) as client:
            while refusals < FULL_RETRIES:
                if time.monotonic() > deadline:
                    raise Failure(f"not full after {FILL_SECONDS} s and {block * BLOCK_KEYS:,} keys")
                errors = client.pipeline((b"%09d" % block).join(template), len(requests))
                if unexpected := [error for error in errors if not error.startswith("OOM")]:
                    raise Failure(f"the fill was refused: {unexpected[0]}")
                if errors:
                    # Buffers and rehashing can cause an -OOM that passes.
                    refusals += 1
                    time.sleep(0.5)
                    continue
                block, refusals = block + 1, 0
                if block % BLOCKS_PER_WAIT == 0:
                    deployment.check()
                    client.call("WAIT", len(deployment.nodes) - 1, 1000)
                    if int(client.info()["evicted_keys"]):
                        break
        deployment.wait_for_replicas()
        return deployment.master().call("DBSIZE")
