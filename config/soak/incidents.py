"""Warning Events, container exits and pod deletions, and the disruptions that explain them."""

import math
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from fnmatch import fnmatchcase
from typing import Any

# The kubelet and the operator can report a problem shortly after it has ended.
REPORT_DELAY_SECONDS = 10
CLEAN_EXIT_CODES = (0, 143)
POD_DELETED = "PodDeleted"
KILLED = "Exit137"
OOM_KILLED = "OOMKilled"


@dataclass(frozen=True)
class Incident:
    """`key` is the same for all reports of one occurrence. `subject` is the name of a Kubernetes object."""

    key: str
    subject: str
    reason: str
    message: str


@dataclass
class Cause:
    """A disruption, from its injection until everything has healed. `beside` has the targets of overlapping ones."""

    name: str
    start: float
    end: float = math.inf
    beside: Collection[str] = ()
    expected: list[tuple[str, str]] = field(default_factory=list)

    def expect(self, subjects: str, *reasons: str) -> None:
        """`subjects` is a glob pattern."""
        self.expected += [(subjects, reason) for reason in reasons]

    def explains(self, incident: Incident, time: float) -> bool:
        return self.start <= time <= self.end + REPORT_DELAY_SECONDS and any(
            reason == incident.reason and fnmatchcase(incident.subject, subjects) for subjects, reason in self.expected
        )


def cause_of(incident: Incident, time: float, causes: Iterable[Cause]) -> Cause | None:
    return next((cause for cause in causes if cause.explains(incident, time)), None)


def of_event(event: Mapping[str, Any]) -> Iterator[Incident]:
    """Kubernetes reports a repetition by raising the count of the earlier Event."""
    if event.get("type") == "Warning":
        count = (event.get("series") or event).get("count", 1)
        key = f"{event['metadata']['uid']}/{count}"
        yield Incident(key, event["involvedObject"]["name"], event["reason"], event.get("message", ""))


def of_pod(pod: Mapping[str, Any]) -> Iterator[Incident]:
    metadata, status = pod["metadata"], pod.get("status", {})
    is_deleted = "deletionTimestamp" in metadata
    runs_once = pod["spec"].get("restartPolicy") == "Never"
    if is_deleted and not runs_once:
        yield Incident(metadata["uid"], metadata["name"], POD_DELETED, "the pod is being deleted")
    for group, may_end in (("initContainerStatuses", True), ("containerStatuses", is_deleted or runs_once)):
        for container in status.get(group, []):
            for state in ("lastState", "state"):
                ended = container.get(state, {}).get("terminated")
                # The kubelet reports 137 with ContainerStatusUnknown for a container that it has already removed.
                if not ended or ended.get("reason") == "ContainerStatusUnknown":
                    continue
                code = ended["exitCode"]
                reason = OOM_KILLED if ended.get("reason") == OOM_KILLED else f"Exit{code}"
                if reason == OOM_KILLED or not (may_end and code in CLEAN_EXIT_CODES):
                    message = f"container {container['name']} exited with code {code}"
                    yield Incident(ended.get("containerID", metadata["uid"]), metadata["name"], reason, message)
