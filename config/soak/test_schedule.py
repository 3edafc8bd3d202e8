"""The order of the disruptions."""

import itertools
import random
import unittest

from .schedule import Kind, one_round, sparing_witnesses

KINDS = [Kind(f"kind {index}", "set" if index < 9 else f"other {index}", index % 3 == 0) for index in range(15)]


class ScheduleTest(unittest.TestCase):
    def test_a_round_has_each_kind_once_and_some_overlaps_but_none_on_one_target(self) -> None:
        for seed in range(200):
            with self.subTest(seed=seed):
                steps = one_round(KINDS, random.Random(seed))
                self.assertCountEqual([kind for step in steps for kind in step.kinds], KINDS)
                self.assertEqual({len(step.kinds) for step in steps}, {1, 2})
                self.assertTrue(all(len({kind.target for kind in step.kinds}) == len(step.kinds) for step in steps))

    def test_the_seed_decides_the_order(self) -> None:
        self.assertEqual(one_round(KINDS, random.Random(1)), one_round(KINDS, random.Random(1)))
        self.assertNotEqual(one_round(KINDS, random.Random(1)), one_round(KINDS, random.Random(2)))

    def test_the_steady_phase_has_every_kind_that_restarts_no_witness(self) -> None:
        steps = itertools.islice(sparing_witnesses(KINDS, random.Random(1)), 30)
        expected = {kind for kind in KINDS if not kind.restarts_witness}
        self.assertEqual({kind for step in steps for kind in step.kinds}, expected)
