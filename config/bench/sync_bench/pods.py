"""A set of three gains a pod, or restarts all of them, under load."""

from collections.abc import Iterator

from . import catch_up
from .local_set import LocalSet
from .result import Row
from .testbed import Testbed

MEMBERS = 3
# The longest that a rolling update waits for the JIT warm-up of the next master.
MAX_WARM_UP_SECONDS = 300


def new_pod(bed: Testbed, volumes: bool) -> Iterator[Row]:
    cache = LocalSet(bed, "cache", MEMBERS + 1, volumes)
    cache.start(replicas=MEMBERS, durability=bed.options.durability)
    writer = catch_up.filled(bed, cache.service)
    bed.wait_for("the set to be ready after the fill", cache.is_ready)
    result = catch_up.measure(
        bed, writer, cache.service, cache.members, lambda: cache.apply(replicas=MEMBERS + 1), cache.is_ready
    )
    catch_up.verify(bed, result, cache.service, cache.members)
    yield result.row("set", max_full_syncs=1)


def rolling_restart(bed: Testbed, volumes: bool) -> Iterator[Row]:
    cache = LocalSet(bed, "cache", MEMBERS, volumes)
    cache.start(durability=bed.options.durability)
    writer = catch_up.filled(bed, cache.service)
    bed.wait_for("the set to be ready after the fill", cache.is_ready)
    old = {member.info("server")["run_id"] for member in cache.members}
    result = catch_up.measure(
        bed,
        writer,
        cache.service,
        cache.members,
        change=cache.restart,
        is_complete=lambda: len(cache.ready_run_ids() - old) == MEMBERS and cache.is_ready(),
        extra_seconds=MAX_WARM_UP_SECONDS,
    )
    catch_up.verify(bed, result, cache.service, cache.members)
    yield result.row("set", max_full_syncs=0 if volumes else MEMBERS)
