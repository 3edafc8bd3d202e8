"""One RedisReplicaSet: its status, changes and connections."""

import base64
import json
import ssl
import time
from functools import partial

from lib.resp import Connection
from lib.waiting import wait_for

from .cluster import NAMESPACE, kubectl
from .watch import Object, Watch, conditions_of

PORT = 6379
TIMEOUT_SECONDS = 30
MAX_HEAL_SECONDS = 600
POLL_SECONDS = 0.5
SWITCHOVER_RETRY_SECONDS = 10
SWITCHOVER_TO = "redisreplicaset.io/switchover-to"
MUST_HOLD = ("Ready", "ReplicationHealthy", "ConfigApplied", "TlsReady", "Archiving", "SourceLinked")

await_that = partial(wait_for, interval=POLL_SECONDS, seconds=MAX_HEAL_SECONDS)


class SoakedSet:
    def __init__(self, name: str, resources: Watch) -> None:
        self.name = name
        self.host = f"{name}.{NAMESPACE}.svc"
        self.pod_pattern = f"{name}-[0-9]"
        self.address = ""
        self.binding: dict[str, str] = {}
        self._resources = resources
        self._generation = 0

    @property
    def resource(self) -> Object:
        return self._resources.objects.get(self.name, {})

    @property
    def status(self) -> Object:
        return self.resource.get("status", {})

    @property
    def master(self) -> str:
        return self.status.get("master", "")

    @property
    def members(self) -> list[str]:
        return [f"{self.name}-{ordinal}" for ordinal in range(self.resource["spec"]["replicas"])]

    @property
    def replicas(self) -> list[str]:
        return [member for member in self.members if member != self.master]

    def run_id(self, member: str) -> str:
        return next((node.get("runId", "") for node in self.status.get("nodes", []) if node["name"] == member), "")

    def problems(self) -> list[str]:
        """Is empty if the set is healthy and matches its latest spec."""
        resource = self.resource
        status = resource.get("status", {})
        if not status or status.get("observedGeneration", 0) < self._generation:
            return [f"the operator has not seen the spec of {self.name}"]
        is_complete = status.get("readyReplicas") == len(status.get("nodes", [])) == resource["spec"]["replicas"]
        if status.get("phase") != "Running" or not is_complete or status.get("unfinishedVoters"):
            return [f"{self.name} is {status.get('phase')}: {status.get('phaseReason')}"]
        return [
            f"{self.name} is not {name}: {condition.get('message')}"
            for name, condition in conditions_of(resource).items()
            if name in MUST_HOLD and condition["status"] != "True"
        ]

    def patch(self, spec: Object) -> None:
        patch = ("--type=merge", "--patch", json.dumps({"spec": spec}))
        self._generation = int(kubectl("patch", "rrs", self.name, *patch, "--output=jsonpath={.metadata.generation}"))

    def annotate(self, key: str, value: object) -> None:
        kubectl("annotate", "rrs", self.name, "--overwrite", f"{key}={value}")

    def switch_over(self, target: str) -> None:
        """Repeats a request that an overlapping fault has aborted. Any other failure leaves an unexplained Warning."""
        next_request = 0.0

        def is_done() -> bool:
            nonlocal next_request
            if SWITCHOVER_TO in self.resource["metadata"].get("annotations", {}):
                return False
            if self.master != target and time.monotonic() > next_request:
                self.annotate(SWITCHOVER_TO, target)
                next_request = time.monotonic() + SWITCHOVER_RETRY_SECONDS
            return self.master == target

        await_that(f"a switchover to {target}", is_done)

    def read_binding(self) -> dict[str, str]:
        """Reads the address, the password and the CA, as an application would."""
        data = json.loads(kubectl("get", "secret", f"{self.name}-connection", "--output=json"))["data"]
        self.binding = {key: base64.b64decode(value).decode() for key, value in data.items()}
        self.address = self.address or kubectl("get", "service", self.name, "--output=jsonpath={.spec.clusterIP}")
        return self.binding

    def connect(self, address: str = "", timeout: float = TIMEOUT_SECONDS) -> Connection:
        """Connects through the Service, unless `address` is that of a pod."""
        context = ssl.create_default_context(cadata=self.binding["ca.crt"])
        connection = Connection(
            PORT, timeout, address or self.address, wrap=partial(context.wrap_socket, server_hostname=self.host)
        )
        try:
            connection.call("AUTH", self.binding["password"])
        except BaseException:
            connection.close()
            raise
        return connection
