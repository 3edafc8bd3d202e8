"""A replica and a standby set miss minutes of writes and a failover, and then return."""

import contextlib
import signal
import time
from collections.abc import Iterator

from lib.ports import HOST

from . import catch_up
from .link import Link
from .local_set import LocalSet
from .result import Row, figures_of
from .testbed import Testbed

# The smallest set that has a majority without one replica and its master.
MEMBERS = 5
STANDBY_MEMBERS = 2


def measure(bed: Testbed) -> Iterator[Row]:
    primary = LocalSet(bed, "primary", MEMBERS, volumes=True)
    primary.start(durability=bed.options.durability)
    service = primary.service
    writer = catch_up.filled(bed, service)
    link = bed.enter_context(contextlib.closing(Link(service.port)))
    standby = LocalSet(bed, "standby", STANDBY_MEMBERS, volumes=False)
    standby.start(source={"host": HOST, "port": link.port})
    bed.wait_for("the first syncs", lambda: catch_up.are_caught_up(service, primary.members + standby.members))
    bed.wait_for("both sets to be ready", lambda: primary.is_ready() and standby.is_ready())

    old_master = primary.master()
    absent, *present = (member for member in primary.members if member != old_master)
    syncs = catch_up.SyncCounter(present)
    with writer.running() as writes:
        start = time.monotonic()
        link.cut()
        primary.hold(absent, signal.SIGTERM)
        time.sleep(bed.options.away / 2)
        # The old master stays down, so that its own sync is not counted for another data node.
        primary.hold(old_master, signal.SIGKILL)
        bed.wait_for("the failover", lambda: primary.master() != old_master)
        bed.wait_for("the replicas to follow the new master", lambda: catch_up.are_caught_up(service, present))
        time.sleep(max(0, start + bed.options.away - time.monotonic()))
    syncs.sample()
    figures = [f"{time.monotonic() - start:.0f} s with a failover", f"full syncs {syncs.total('sync_full')}"]
    yield Row("absence", figures + figures_of(writes), {})

    # One returns after the other, so that each row counts only its own syncs.
    present.append(absent)
    result = catch_up.measure(
        bed,
        writer,
        service,
        present,
        change=lambda: primary.release(absent),
        is_complete=lambda: absent.info("server")["run_id"] in primary.ready_run_ids(),
    )
    catch_up.verify(bed, result, service, [primary.master(), absent])
    yield result.row("replica", max_full_syncs=0)

    if result.failure:
        present.remove(absent)
    result = catch_up.measure(bed, writer, service, present + standby.members, link.restore, standby.is_ready)
    catch_up.verify(bed, result, service, [primary.master(), *standby.members])
    yield result.row("standby", max_full_syncs=0)
