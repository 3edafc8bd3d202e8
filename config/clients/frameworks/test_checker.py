"""Tests that the check reports each kind of failure, and excuses a job only on evidence."""

import sys
import unittest
from pathlib import Path

sys.path.insert(1, str(Path(__file__).resolve().parents[2]))

import audit  # noqa: E402
import pops  # noqa: E402
from audit import Fate, Job  # noqa: E402
from report import Observed, Phase, Result  # noqa: E402

PENDING = Job(7, ["id-7"], is_done=False)


def server(replies: dict[str, object]) -> audit.Ask:
    """Answers by key, and otherwise as a server without data."""
    empty = {"EXISTS": 0, "LPOS": None}
    return lambda command, key, *_: replies.get(key, empty.get(command, []))


class FateTest(unittest.TestCase):
    def test_a_job_without_a_trace_is_lost(self) -> None:
        for fate in (audit.bullmq, audit.celery, audit.rq, audit.redisson):
            with self.subTest(fate.__name__):
                self.assertIs(fate(PENDING, server({}), [b"id-6"]), Fate.LOST)

    def test_a_taken_job_is_held_only_with_its_data(self) -> None:
        for fate, taken, data in (
            (audit.bullmq, {"bull:jobs:active": 0}, {"bull:jobs:id-7": 1}),
            (audit.rq, {"rq:wip:default": [b"id-7:execution"]}, {"rq:job:id-7": 1}),
        ):
            with self.subTest(fate.__name__):
                self.assertIs(fate(PENDING, server(taken | data), []), Fate.HELD)
                self.assertIs(fate(PENDING, server(taken), []), Fate.LOST)
                self.assertIs(fate(PENDING, server(data), []), Fate.LOST)

    def test_a_celery_task_is_held_in_unacked_or_was_the_last_pop(self) -> None:
        self.assertIs(audit.celery(PENDING, server({"unacked": [b'{"id": "id-7"}']}), []), Fate.HELD)
        self.assertIs(audit.celery(PENDING, server({}), [b'{"id": "id-7"}']), Fate.POPPED)

    def test_a_missing_session_is_lost_even_if_the_event_arrived(self) -> None:
        self.assertIs(audit.spring_session(Job(7, ["a", "b"], is_done=True), server({}), []), Fate.LOST)

    def test_an_event_is_missed_only_once_the_session_has_expired(self) -> None:
        job, stored = Job(7, ["a", "b"], is_done=False), {"spring:session:sessions:a": 1}
        self.assertIs(audit.spring_session(job, server(stored), []), Fate.NO_EVENT)
        unexpired = stored | {"spring:session:sessions:expires:b": 1}
        self.assertIs(audit.spring_session(job, server(unexpired), []), Fate.LOST)


class PopsTest(unittest.TestCase):
    def test_a_monitor_line_is_unquoted(self) -> None:
        line = rb'1.000000 [0 127.0.0.1:1] "LPUSH" "q" "{\"a\": \"\\\"}\xe2\n"'
        self.assertEqual(pops.parse(line), [b"LPUSH", b"q", b'{"a": "\\"}\xe2\n'])

    def test_only_the_last_replicated_pop_after_the_snapshot_counts(self) -> None:
        stream = "RPOP q, LRANGE q 0 -1, LPUSH q c, PING, RPOP q, RPOP other, RPOP q, LPUSH q d, BRPOP q 1"
        commands = [command.encode().split() for command in stream.split(",")]
        self.assertEqual(pops.replay({"q": [b"b", b"a"]}, commands), {"q": b"b"})

    def test_a_list_without_a_pop_excuses_nothing(self) -> None:
        self.assertEqual(pops.replay({"q": [b"a"]}, [[b"LRANGE", b"q"], [b"RPUSH", b"q", b"b"]]), {})


class RulesTest(unittest.TestCase):
    def failing_phases(self, fates: list[Fate], observed: Observed) -> list[Phase]:
        return [phase for phase in Phase if Result(phase, "Name", dict(enumerate(fates)), observed).problems()]

    def test_a_clean_run_passes(self) -> None:
        self.assertEqual(self.failing_phases([Fate.DONE], Observed()), [])

    def test_a_switchover_must_be_invisible(self) -> None:
        for observed in (Observed(repeated=1), Observed(errors=1), Observed(exits=1), Observed(log=["closed"])):
            self.assertEqual(self.failing_phases([Fate.DONE], observed), [Phase.SWITCHOVER], observed)
        for fate in (Fate.HELD, Fate.POPPED, Fate.NO_EVENT):
            self.assertEqual(self.failing_phases([Fate.DONE, fate], Observed()), [Phase.SWITCHOVER], fate)

    def test_a_lost_job_a_fault_or_an_idle_run_fails_both_phases(self) -> None:
        self.assertEqual(self.failing_phases([Fate.DONE, Fate.LOST], Observed()), list(Phase))
        self.assertEqual(self.failing_phases([Fate.DONE], Observed(faults=["two holders"])), list(Phase))
        self.assertEqual(self.failing_phases([], Observed()), list(Phase))
