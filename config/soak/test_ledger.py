"""The check of the numbered writes reports each way in which a copy can be wrong."""

import unittest

from .ledger import RING_KEYS, value_of, violations


def check(acknowledged: list[int], applied: list[int], damaged: bool = False) -> list[str]:
    counts = bytearray(max(applied) + 1)
    ring: list[bytes | None] = [None] * RING_KEYS
    for number in applied:
        counts[number] += 1
        ring[number % RING_KEYS] = value_of(number)[: -1 if damaged else None]
    return violations(acknowledged, bytes(counts), ring)


class LedgerTest(unittest.TestCase):
    def test_a_write_without_a_reply_may_be_applied_or_not(self) -> None:
        self.assertEqual(check([1, 4], applied=[1, 2, 4, RING_KEYS + 1]), [])

    def test_a_loss_is_found_after_its_key_was_overwritten(self) -> None:
        self.assertEqual(check([1, RING_KEYS + 1], applied=[RING_KEYS + 1]), ["1 writes lost, first [1]"])

    def test_the_loss_of_the_last_writes_is_found(self) -> None:
        self.assertIn("2 writes lost, first [2, 3]", check([1, 2, 3], applied=[1]))

    def test_a_write_that_is_applied_twice_is_found(self) -> None:
        self.assertEqual(check([1], applied=[1, 1]), ["1 writes applied twice, first [1]"])

    def test_an_older_or_damaged_value_is_found(self) -> None:
        self.assertEqual(len(check([1, RING_KEYS + 1], applied=[RING_KEYS + 1, 1])), 1)
        self.assertEqual(check([1], applied=[1], damaged=True), ["1 writes with a wrong or older value, first [1]"])
