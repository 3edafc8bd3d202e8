"""Writes the timeline and the pods' logs, and matches each incident to its cause as it arrives."""

import os
import subprocess
import threading
import time
import traceback
from collections import Counter
from collections.abc import Collection, Iterable
from pathlib import Path

from . import incidents
from .cluster import kubectl_command
from .incidents import Cause, Incident
from .watch import Object, container_of


class Recorder:
    def __init__(self, directory: Path) -> None:
        self.explained: Counter[str] = Counter()
        self.unexplained: list[str] = []
        self._directory = directory
        self._lock = threading.RLock()  # Guards the timeline and all that follows.
        self._causes: list[Cause] = []
        self._seen: set[str] = set()
        self._followers: dict[str, subprocess.Popen[bytes]] = {}

    def __enter__(self) -> Recorder:
        return self

    def __exit__(self, *_: object) -> None:
        for follower in self._followers.values():
            follower.kill()
            follower.wait()

    def log(self, text: str) -> str:
        line = f"{time.strftime('%H:%M:%S', time.gmtime())} {text}"
        with self._lock, (self._directory / "timeline.log").open("a") as timeline:
            print(line, file=timeline)
        return line

    def announce(self, text: str) -> None:
        print(self.log(text), flush=True)

    def begin(self, name: str, beside: Collection[str] = ()) -> Cause:
        self.announce(name)
        cause = Cause(name, time.monotonic(), beside=beside)
        with self._lock:
            self._causes.append(cause)
        return cause

    def on_event(self, event: Object) -> None:
        if event.get("type") != "Warning":
            self.log(f"  {event['involvedObject']['name']} {event.get('reason')}: {event.get('message')}")
        self._judge(incidents.of_event(event))

    def on_pod(self, pod: Object) -> None:
        self._judge(incidents.of_pod(pod))
        self._follow_log(pod)

    def adopt(self, pod: Object) -> None:
        """Ignores the exits that a pod had before the run."""
        with self._lock:
            self._seen.update(incident.key for incident in incidents.of_pod(pod))
        self._follow_log(pod)

    def on_thread_error(self, error: threading.ExceptHookArgs) -> None:
        """A dead watch would report no further incident, so the run must not pass."""
        traceback.print_exception(error.exc_value)
        self.unexplained.append(self.log(f"a thread of the soak ended with {error.exc_value!r}"))

    def _follow_log(self, pod: Object) -> None:
        """The kubelet deletes a log with its pod."""
        name, namespace = pod["metadata"]["name"], pod["metadata"]["namespace"]
        with self._lock:
            if (container := container_of(pod)) and container not in self._followers:
                command = kubectl_command("logs", "--follow", name, namespace=namespace)
                with (self._directory / f"{name}.log").open("ab") as log:
                    self._followers[container] = subprocess.Popen(command, stdout=log, stderr=log)

    def _judge(self, reported: Iterable[Incident]) -> None:
        with self._lock:
            for incident in reported:
                if incident.key in self._seen:
                    continue
                self._seen.add(incident.key)
                text = f"{incident.subject} {incident.reason}: {incident.message}"
                if cause := incidents.cause_of(incident, time.monotonic(), reversed(self._causes)):
                    self.explained[incident.reason] += 1
                    self.log(f"  {text} [caused by {cause.name}]")
                else:
                    last = self._causes[-1].name if self._causes else "none"
                    context = f"last disruption: {last}; load average {os.getloadavg()[0]:.1f}"
                    self.unexplained.append(self.log(f"UNEXPLAINED {text} [{context}]"))
                    print(self.unexplained[-1], flush=True)
