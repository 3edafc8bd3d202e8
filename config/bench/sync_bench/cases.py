"""Each case's name, load and scenario."""

from collections.abc import Callable, Iterator
from dataclasses import replace
from functools import partial
from typing import NamedTuple

from . import away, pods, standalone, steady
from .result import Row
from .testbed import Load, Testbed
from .workload import collections, strings


class Case(NamedTuple):
    load: Load
    scenario: Callable[[Testbed], Iterator[Row]] = standalone.measure


SLOW_LINK = Load(partial(strings, 256), mib=1024, fill=0.5, rate=10, link=40)
FULL = replace(SLOW_LINK, fill=1, link=None)
SET = Load(partial(strings, 1000), mib=512, fill=0.9, rate=4)


def _with_variants(name: str, load: Load) -> dict[str, Case]:
    return {
        name: Case(load),
        f"{name}-4gi": Case(replace(load, mib=4096)),
        f"{name}-collections": Case(replace(load, workload=collections)),
        f"{name}-large": Case(replace(load, workload=partial(strings, 8 << 20))),
        f"{name}-tls": Case(load, partial(standalone.measure, tls=True)),
        f"{name}-chain": Case(load, partial(standalone.measure, replicas=2)),
    }


CASES = {
    **_with_variants("slow", SLOW_LINK),
    **_with_variants("full", FULL),
    "busy": Case(replace(FULL, rate=14.8)),  # 50,000 requests of 296 bytes
    "new-pod": Case(replace(SET, fill=1), partial(pods.new_pod, volumes=False)),
    "new-pod-volumes": Case(replace(SET, fill=1), partial(pods.new_pod, volumes=True)),
    "restart": Case(SET, partial(pods.rolling_restart, volumes=False)),
    "restart-volumes": Case(SET, partial(pods.rolling_restart, volumes=True)),
    # Less than half full, because a standby set that needs a full sync loads it beside its old data.
    "away": Case(replace(SET, fill=0.25), away.measure),
    "steady": Case(FULL, steady.measure),
}
