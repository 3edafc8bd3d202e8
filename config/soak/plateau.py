"""Decides whether one resource of one process levels off.

The first quarter of the time is a warm-up, in which the JIT compilers, caches and the backlog fill. The rest is split
into three spans. A span's level is its lower quartile: a leak raises that, and a snapshot or a GC cycle does not.

    rises in both steps, by more than the tolerance     a leak
    rises in the last step, by far more                 a leak that began late
    rises once                                          a cost that is paid once, such as a first promotion
"""

from collections.abc import Sequence
from dataclasses import dataclass
from enum import Enum

WARM_UP_SHARE = 1 / 4
SPANS = 3
MIN_SAMPLES_PER_SPAN = 12
LATE_RISE_FACTOR = 8
MIB = 1 << 20
# The rise from one span to the next that counts as noise.
TOLERANCES = {"memory": 4 * MIB, "threads": 1, "descriptors": 2, "disk": 2 * MIB, "backlog": 4 * MIB}


class Trend(Enum):
    LEVEL = "level"
    GROWING = "GROWING"
    UNKNOWN = "too few samples"


@dataclass(frozen=True)
class Verdict:
    trend: Trend
    levels: Sequence[int] = ()


def judge(samples: Sequence[tuple[float, int]], start: float, end: float, tolerance: int) -> Verdict:
    """`samples` are times and values, all taken in the same state of the system."""
    start += (end - start) * WARM_UP_SHARE
    length = (end - start) / SPANS
    spans = [
        sorted(value for time, value in samples if index * length <= time - start < (index + 1) * length)
        for index in range(SPANS)
    ]
    if min(map(len, spans)) < MIN_SAMPLES_PER_SPAN:
        return Verdict(Trend.UNKNOWN)
    first, middle, last = levels = [span[len(span) // 4] for span in spans]
    is_steady_rise = min(middle - first, last - middle) > tolerance
    is_late_rise = last - max(first, middle) > LATE_RISE_FACTOR * tolerance
    return Verdict(Trend.GROWING if is_steady_rise or is_late_rise else Trend.LEVEL, levels)
