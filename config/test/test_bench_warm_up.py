"""Tests the benchmarks' wait for the JIT warm-up, in virtual time."""

import sys
import unittest
from collections.abc import Callable
from pathlib import Path
from types import SimpleNamespace
from unittest import mock

with mock.patch.object(sys, "path", [*sys.path, str(Path(__file__).resolve().parents[1] / "bench")]):
    import warm_up


def fields(state: str, expected: int) -> dict[str, str]:
    return {"jit_warm_up": state, "jit_warm_up_expected": str(expected)}


def seconds_waited(fields_at: Callable[[float], dict[str, str]]) -> float:
    sleeps: list[float] = []
    clock = SimpleNamespace(monotonic=lambda: sum(sleeps), sleep=sleeps.append)
    with mock.patch.multiple(warm_up, time=clock, _warm_up_fields=lambda _: fields_at(sum(sleeps))):
        warm_up.await_warm_up([6379])
    return sum(sleeps)


class WarmUpTest(unittest.TestCase):
    def test_a_server_without_a_warm_up_is_not_awaited(self) -> None:
        self.assertEqual(seconds_waited(lambda _: {}), 0)

    def test_a_master_that_was_just_busy_is_awaited_until_it_has_resumed_and_finished(self) -> None:
        def master(now: float) -> dict[str, str]:
            return fields("pending", int(now >= 2)) if now < 10 else fields("running" if now < 60 else "done", 1)

        self.assertEqual(seconds_waited(master), 60)

    def test_a_warm_up_that_is_off_is_not_awaited_for_long(self) -> None:
        self.assertLess(seconds_waited(lambda _: fields("pending", 0)), 5)

    def test_a_failed_or_endless_warm_up_ends_the_benchmark(self) -> None:
        for state, message in (("failed", "failed"), ("running", "has not ended")):
            with self.assertRaisesRegex(SystemExit, message):
                seconds_waited(lambda _: fields(state, 1))
