"""Kubernetes objects of one kind, kept current by a watch. Unlike polling, it sees the exit code of a deleted pod."""

import json
import subprocess
import threading
from collections.abc import Callable
from typing import Any

from bench.memory_bench.client import Failure

from .cluster import kubectl, kubectl_command

Object = dict[str, Any]
RETRY_SECONDS = 1


class Watch:
    """`objects` is replaced, never changed, so any thread may read it. `on_change` gets no object of the first list."""

    def __init__(self, path: str, on_change: Callable[[Object], None] = lambda _: None) -> None:
        self.objects: dict[str, Object] = {}
        self._path, self._on_change = path, on_change
        self._version = ""
        self._stopped = threading.Event()
        self._process: subprocess.Popen[str] | None = None
        self._thread = threading.Thread(target=self._run, daemon=True)

    def __enter__(self) -> Watch:
        self._list()
        self._thread.start()
        return self

    def __exit__(self, *_: object) -> None:
        self._stopped.set()
        while self._thread.is_alive():
            if self._process:
                self._process.kill()
            self._thread.join(RETRY_SECONDS)

    def _list(self) -> None:
        listed = json.loads(kubectl("get", "--raw", self._path))
        self.objects = {each["metadata"]["name"]: each for each in listed["items"]}
        self._version = listed["metadata"]["resourceVersion"]

    def _run(self) -> None:
        """The API server ends a watch after 30 to 60 minutes, and may have dropped its version by then."""
        while True:
            self._follow()
            if self._stopped.wait(RETRY_SECONDS):
                return
            known = self.objects
            try:
                self._list()
            except Failure as failure:
                print(f"retrying: {failure}", flush=True)
            for name, each in self.objects.items():
                if name not in known or known[name]["metadata"] != each["metadata"]:
                    self._on_change(each)

    def _follow(self) -> None:
        command = kubectl_command("get", "--raw", f"{self._path}?watch=1&resourceVersion={self._version}")
        with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as self._process:
            for line in self._process.stdout or ():
                change: Object = json.loads(line) if line.endswith("\n") else {"type": "ERROR"}
                if change["type"] == "ERROR":
                    continue
                changed = change["object"]
                name = changed["metadata"]["name"]
                others = {key: each for key, each in self.objects.items() if key != name}
                if change["type"] == "DELETED":  # An Event that expires after an hour has not occurred again.
                    self.objects = others
                else:
                    self.objects = {**others, name: changed}
                    self._on_change(changed)


def container_of(pod: Object) -> str:
    """The ID of the pod's running container, or an empty string."""
    statuses = pod.get("status", {}).get("containerStatuses", [])
    return next((each["containerID"] for each in statuses if "running" in each["state"]), "")


def conditions_of(resource: Object) -> dict[str, Object]:
    return {each["type"]: each for each in resource.get("status", {}).get("conditions", [])}


def is_ready(pod: Object) -> bool:
    return conditions_of(pod).get("Ready", {}).get("status") == "True" and "deletionTimestamp" not in pod["metadata"]
