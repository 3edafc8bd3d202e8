"""Shows that the torture test's checker catches each violation."""

import unittest

from history import Ack, FilterHistory, History

MIGRATED = [Ack(value=10, position=1, shard=0), Ack(value=11, position=2, shard=1)]


def kinds(stored, acknowledged=MIGRATED, unknown=(), replicas=()):
    return {violation.kind for violation in History(acknowledged, set(unknown)).violations(stored, replicas)}


class HistoryTest(unittest.TestCase):
    def test_a_target_that_continues_the_list_is_valid(self):
        self.assertEqual(kinds([10, 11], replicas=[[10, 11]]), set())

    def test_a_write_without_a_reply_may_be_present_or_absent(self):
        self.assertEqual(kinds([10, 11, 12], unknown=[12, 13]), set())

    def test_a_missing_write_is_lost(self):
        self.assertEqual(kinds([10]), {"LOST"})

    def test_a_write_in_both_the_snapshot_and_the_changes_is_doubled(self):
        self.assertEqual(kinds([10, 11, 11]), {"DOUBLED"})

    def test_a_write_without_a_reply_may_not_be_doubled(self):
        self.assertEqual(kinds([10, 11, 12, 12], unknown=[12]), {"DOUBLED"})

    def test_a_redirected_write_that_ran_is_resurrected(self):
        self.assertEqual(kinds([10, 11, 12]), {"RESURRECTED"})

    def test_swapped_writes_are_reordered(self):
        self.assertEqual(kinds([11, 10]), {"REORDERED"})

    def test_a_source_that_writes_after_the_handover_is_a_second_writer(self):
        self.assertEqual(kinds([10, 11], [*MIGRATED, Ack(12, 2, 0)]), {"TWO_WRITERS", "LOST"})

    def test_a_target_that_writes_too_early_is_a_second_writer_although_nothing_is_lost(self):
        self.assertEqual(kinds([10, 11, 12], [*MIGRATED, Ack(12, 2, 0)]), {"TWO_WRITERS", "REORDERED"})

    def test_a_replica_with_other_data_has_diverged(self):
        self.assertEqual(kinds([10, 11], replicas=[[10, 11], [10]]), {"DIVERGED"})


class FilterHistoryTest(unittest.TestCase):
    def kinds(self, stored, reply=1, replicas=()):
        history = FilterHistory([Ack(10, reply, 0), Ack(11, 1, 1)], unknown={12, 13}, rejected={14})
        return {violation.kind for violation in history.violations(stored, replicas)}

    def test_items_without_a_reply_may_be_present_or_absent(self):
        self.assertEqual(self.kinds([10, 11, 12], replicas=[[10, 11, 12]]), set())

    def test_each_violation_is_found(self):
        self.assertEqual(self.kinds([10]), {"LOST"})
        self.assertEqual(self.kinds([10, 11], reply=0), {"DOUBLED"})
        self.assertEqual(self.kinds([10, 11, 14]), {"RESURRECTED"})
        self.assertEqual(self.kinds([10, 11], replicas=[[10]]), {"DIVERGED"})
