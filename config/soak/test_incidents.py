"""An incident is excused only by a disruption that expects it, on that object and at that time."""

import unittest
from typing import Any

from .incidents import REPORT_DELAY_SECONDS, Cause, Incident, cause_of, of_event, of_pod


def reasons(ended: dict[str, Any], policy: str = "Always", **metadata: str) -> list[str]:
    pod = {
        "metadata": {"name": "orders-0", "uid": "u", **metadata},
        "spec": {"restartPolicy": policy},
        "status": {"containerStatuses": [{"name": "node", "lastState": {"terminated": ended}}]},
    }
    return [incident.reason for incident in of_pod(pod)]


class IncidentsTest(unittest.TestCase):
    def test_a_cause_explains_only_its_reasons_objects_and_window(self) -> None:
        cause = Cause("kill", start=100, end=130)
        cause.expect("orders-[0-9]", "Unhealthy")
        for subject, reason, time, expected in (
            ("orders-1", "Unhealthy", 110, cause),
            ("orders-1", "Unhealthy", 130 + REPORT_DELAY_SECONDS, cause),
            ("orders-1", "Unhealthy", 131 + REPORT_DELAY_SECONDS, None),
            ("orders-1", "Unhealthy", 99, None),
            ("orders-1", "FailedMount", 110, None),
            ("orders-archiver", "Unhealthy", 110, None),
        ):
            with self.subTest(subject=subject, reason=reason, time=time):
                self.assertIs(cause_of(Incident("key", subject, reason, ""), time, [cause]), expected)

    def test_each_repetition_of_a_warning_is_an_incident(self) -> None:
        event = {"type": "Warning", "reason": "BackOff", "metadata": {"uid": "u"}, "involvedObject": {"name": "pod"}}
        reports = [event, {**event, "count": 1}, {**event, "count": 2}, {**event, "series": {"count": 3}}]
        self.assertEqual(len({incident.key for report in reports for incident in of_event(report)}), 3)
        self.assertEqual(list(of_event({**event, "type": "Normal"})), [])

    def test_an_oom_kill_never_looks_like_an_injected_kill(self) -> None:
        self.assertEqual(reasons({"exitCode": 137, "reason": "OOMKilled"}), ["OOMKilled"])
        self.assertEqual(reasons({"exitCode": 137, "reason": "Error"}), ["Exit137"])

    def test_a_clean_exit_is_an_incident_unless_the_pod_is_deleted_or_runs_once(self) -> None:
        self.assertEqual(reasons({"exitCode": 0}), ["Exit0"])
        self.assertEqual(reasons({"exitCode": 0}, deletionTimestamp="now"), ["PodDeleted"])
        self.assertEqual(reasons({"exitCode": 1}, deletionTimestamp="now"), ["PodDeleted", "Exit1"])
        self.assertEqual(reasons({"exitCode": 0}, policy="Never"), [])
