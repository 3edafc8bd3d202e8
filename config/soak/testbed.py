"""The namespace with the README's set, its standby and its archive."""

import json
import secrets
from collections.abc import Callable, Mapping
from contextlib import ExitStack
from pathlib import Path

from lib.readme import example_set
from lib.resp import Connection
from lib.rrs_local import manifest_of
from lib.waiting import Timeout

from .certificates import Authority
from .cluster import NAMESPACE, OPERATOR_NAMESPACE, kubectl
from .recorder import Recorder
from .sets import SoakedSet, await_that
from .watch import Object, Watch, is_ready

PRIMARY, STANDBY, RESTORED = "orders", "standby", "restored"
ARCHIVER = f"{PRIMARY}-archiver"
STORE = "store"
CERTIFICATE = f"{PRIMARY}-certificate"
JOBS_USER = "jobs"
CPU_LIMIT = "500m"
# Old passwords expire during the run, but only after the standby has read the new one.
ROTATION_GRACE_SECONDS = 300
CONFIG = {
    "enable-debug-command": "yes",  # for DEBUG DIGEST
    # About ten minutes of the load. The default of 2 GiB would still be filling at the end.
    "repl-backlog-disk-size": "32mb",
}


class Testbed:
    def __init__(self, directory: Path, recorder: Recorder, cleanup: ExitStack, detection_seconds: int | None) -> None:
        self._detection_seconds = detection_seconds
        self.authority = Authority(directory / "tls")
        self.jobs_password = secrets.token_hex(16)
        kubectl("create", "namespace", NAMESPACE)
        self._pods = []
        for namespace in (NAMESPACE, OPERATOR_NAMESPACE):
            path = f"/api/v1/namespaces/{namespace}"
            cleanup.enter_context(Watch(f"{path}/events", recorder.on_event))
            self._pods.append(cleanup.enter_context(Watch(f"{path}/pods", recorder.on_pod)))
        for pod in self.pods.values():
            recorder.adopt(pod)
        path = f"/apis/redisreplicaset.io/v1alpha1/namespaces/{NAMESPACE}/redisreplicasets"
        resources = cleanup.enter_context(Watch(path))
        self.primary = SoakedSet(PRIMARY, resources)
        self.standby = SoakedSet(STANDBY, resources)
        self.restored = SoakedSet(RESTORED, resources)

    @property
    def pods(self) -> dict[str, Object]:
        """The pods that are meant to keep running, which excludes those of backup Jobs."""
        pods = {name: pod for watch in self._pods for name, pod in watch.objects.items()}
        return {name: pod for name, pod in pods.items() if pod["spec"]["restartPolicy"] != "Never"}

    def is_on_one_node(self) -> bool:
        return len(kubectl("get", "nodes", "--output=name").split()) == 1

    def create_sets(self) -> None:
        example = kubectl("create", "--dry-run=client", "--output=json", "--filename=-", stdin=example_set())
        common = {**json.loads(example)["spec"], "config": CONFIG}
        common["resources"]["limits"]["cpu"] = CPU_LIMIT
        if self._detection_seconds:
            common["failover"] = {"detectionTimeoutMillis": 1000 * self._detection_seconds}
        volume = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "4Gi"}}}
        _apply_core("PersistentVolumeClaim", STORE, spec=volume)
        _apply_core("Secret", JOBS_USER, stringData={"password": self.jobs_password})
        self.issue_certificate()
        user = {"name": JOBS_USER, "rules": "~bull:* &* +@all -@admin", "secretRef": {"name": JOBS_USER}}
        primary = {
            "tls": {"secretName": CERTIFICATE},
            "auth": {"users": [user], "rotationGraceSeconds": ROTATION_GRACE_SECONDS},
            "backup": {"archive": {}, "store": {"claimName": STORE}},
        }
        source = {
            "host": self.primary.host,
            "secretRef": {"name": f"{PRIMARY}-connection"},
            "tls": {"caSecretName": CERTIFICATE},
        }
        self._create(self.primary, {**common, **primary})
        self._create(self.standby, {**common, "tls": {}, "source": source})

    def issue_certificate(self) -> None:
        _apply_core("Secret", CERTIFICATE, stringData=self.authority.issue(self.primary.host))

    def problems(self) -> list[str]:
        pods = self.pods
        unready = [name for name in sorted({*pods, ARCHIVER}) if not is_ready(pods.get(name, {}))]
        return [*self.primary.problems(), *self.standby.problems(), *(f"{name} is not ready" for name in unready)]

    def connect(self, copy: SoakedSet, member: str) -> Connection:
        return copy.connect(self.pods[member]["status"]["podIP"])

    def collect_garbage(self) -> None:
        """Garbage makes a data node's memory rise by 50 MiB over an hour, which would hide a leak or look like one."""
        for copy in (self.primary, self.standby):
            for member in copy.members:
                with self.connect(copy, member) as connection:
                    connection.call("MEMORY", "PURGE")

    def _create(self, created: SoakedSet, spec: Mapping[str, object]) -> None:
        kubectl("create", "--filename=-", stdin=manifest_of("RedisReplicaSet", created.name, spec))
        await_none(f"{created.name} to start", created.problems)
        created.read_binding()


def await_none(what: str, problems: Callable[[], list[str]]) -> None:
    try:
        await_that(what, lambda: not problems())
    except Timeout as timeout:
        raise Timeout(f"{timeout}: {'; '.join(problems())}") from None


def _apply_core(kind: str, name: str, **fields: object) -> None:
    manifest = {"apiVersion": "v1", "kind": kind, "metadata": {"name": name}, **fields}
    kubectl("apply", "--server-side", "--filename=-", stdin=json.dumps(manifest))
