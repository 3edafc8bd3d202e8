"""The checks of the data. Each raises a Failure, or returns a line that says what it has shown."""

from collections.abc import Sequence

from bench.memory_bench.client import Failure
from lib.waiting import Timeout, retry_until

from . import ledger
from .cluster import plugin
from .sets import SoakedSet
from .testbed import PRIMARY, RESTORED, Testbed, await_none

KEYS_PER_REQUEST = 500
MAX_LAG_SECONDS = 90


def require_writes(copy: SoakedSet, acknowledged: Sequence[int]) -> str:
    """First waits for the last write, because a standby lags. If that never arrives, it is reported as lost."""
    last = acknowledged[-1]

    def has_last() -> bool:
        with copy.connect() as connection:
            return connection.call("GETRANGE", ledger.COUNTS, last, last) not in (b"", b"\0")

    try:
        retry_until(f"write {last} in {copy.name}", has_last, 1, MAX_LAG_SECONDS)
    except Timeout as timeout:
        print(timeout, flush=True)
    ring: list[bytes | None] = []
    with copy.connect() as connection:
        counts = connection.call("GET", ledger.COUNTS) or b""
        for first in range(0, ledger.RING_KEYS, KEYS_PER_REQUEST):
            ring += connection.call("MGET", *map(ledger.ring_key, range(first, first + KEYS_PER_REQUEST)))
    if found := ledger.violations(acknowledged, counts, ring):
        raise Failure(f"{copy.name} has {'; '.join(found)}")
    return f"{copy.name} has all {len(acknowledged):,} acknowledged writes"


def require_verified() -> str:
    return f"verify: {plugin('verify', PRIMARY).splitlines()[0]}"


def restore(testbed: Testbed) -> str:
    plugin("restore", PRIMARY, "--latest", "--into", RESTORED)
    await_none(f"{RESTORED} to start", testbed.restored.problems)
    testbed.restored.read_binding()
    return f"{RESTORED} has the archive's data as of {testbed.restored.status.get('restoredTo')}"


def require_equal_digests(testbed: Testbed) -> str:
    """Covers BullMQ's keys, and the standby's replicas, which `verify` cannot compare. Needs stopped clients."""
    digests: dict[str, str] = {}

    def are_equal() -> bool:
        for copy in (testbed.primary, testbed.standby, testbed.restored):
            for member in copy.members:
                with testbed.connect(copy, member) as connection:
                    digests[member] = connection.call("DEBUG", "DIGEST").decode()
        return len(set(digests.values())) == 1

    try:
        retry_until("equal digests", are_equal, 2, MAX_LAG_SECONDS)  # BullMQ's locks have yet to expire.
    except Timeout as timeout:
        raise Failure(f"{timeout}: {digests}") from None
    return f"all {len(digests)} data nodes of the three sets have the same digest"
