"""The plateau rule, on series with the length and the noise of a full run's steady phase."""

import random
import unittest
from collections.abc import Callable

from .plateau import MIB, TOLERANCES, Trend, judge

MINUTES = 80
SEEDS = range(20)


def trend(resource: str, value_at: Callable[[float], float], until: float = MINUTES) -> Trend:
    """Samples every 3 s, for two minutes in three. Times are in minutes."""
    times = [tick / 20 for tick in range(int(until * 20)) if tick % 60 >= 20]
    return judge([(time, int(value_at(time))) for time in times], 0, MINUTES, TOLERANCES[resource]).trend


def memory_trends(mib_at: Callable[[float], float]) -> set[Trend]:
    """Adds a GC cycle, jitter, and a snapshot's peak in one sample of five."""

    def noisy(chance: random.Random) -> Callable[[float], float]:
        return lambda time: MIB * (mib_at(time) + time % 2.3 * 4 + chance.random() + 60 * (chance.random() < 0.2))

    return {trend("memory", noisy(random.Random(seed))) for seed in SEEDS}


class PlateauTest(unittest.TestCase):
    def test_noise_around_a_constant_is_level(self) -> None:
        self.assertEqual(memory_trends(lambda _: 150), {Trend.LEVEL})

    def test_a_warm_up_that_flattens_is_level(self) -> None:
        self.assertEqual(memory_trends(lambda time: 150 - 80 * 0.5 ** (time / 10)), {Trend.LEVEL})

    def test_one_step_at_any_time_is_level(self) -> None:
        for step in range(0, MINUTES, 3):
            with self.subTest(step=step):
                self.assertEqual(trend("memory", lambda time: MIB * (150 + 20 * (time > step))), Trend.LEVEL)

    def test_a_leak_of_a_quarter_mib_a_minute_is_found_under_larger_noise(self) -> None:
        self.assertEqual(memory_trends(lambda time: 150 + time / 4), {Trend.GROWING})

    def test_a_leak_that_begins_late_is_found(self) -> None:
        self.assertEqual(memory_trends(lambda time: 150 + 8 * max(0, time - 60)), {Trend.GROWING})

    def test_one_thread_or_descriptor_per_disruption_is_found(self) -> None:
        for resource in ("threads", "descriptors"):
            self.assertEqual(trend(resource, lambda time: 30 + time // 3), Trend.GROWING)

    def test_a_snapshot_that_is_left_behind_every_quarter_hour_is_found(self) -> None:
        self.assertEqual(trend("disk", lambda time: 10 * MIB * (1 + time // 15)), Trend.GROWING)

    def test_a_backlog_that_fills_and_then_drops_segments_is_level(self) -> None:
        self.assertEqual(trend("backlog", lambda time: MIB * min(3 * time, 24 + 3 * time % 8)), Trend.LEVEL)

    def test_a_process_that_was_not_sampled_to_the_end_is_not_level(self) -> None:
        self.assertEqual(trend("threads", lambda _: 30, until=55), Trend.UNKNOWN)
