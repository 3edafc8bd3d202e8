"""Runs a RedisReplicaSet of three with PVCs, in a namespace of its own on the development cluster."""
import base64
import contextlib
import json
import secrets
import subprocess
from pathlib import Path

from lib.paths import CLUSTER_HOME, PROJECT

from .cgroup import Cgroup
from .client import Address, Failure
from .deployment import CLEAN_EXIT_CODES, WAIT_SECONDS, Deployment, Node, output_of

SET = "bench"
REPLICAS = 3
REDIS_PORT = 6379
POLL_SECONDS = 2
CONTAINER_FIELDS = ("restartCount", "state.terminated.exitCode", "state.terminated.reason",
                    "lastState.terminated.reason")
POD_LINE = ("{.metadata.name}" + "".join(f",{{.status.containerStatuses[*].{field}}}" for field in CONTAINER_FIELDS)
            + '{"\\n"}')


def manifest(limit: int, durability: str, config: dict[str, str]) -> str:
    return json.dumps({
        "apiVersion": "redisreplicaset.io/v1alpha1", "kind": "RedisReplicaSet", "metadata": {"name": SET},
        "spec": {
            "replicas": REPLICAS, "durability": durability, "config": config,
            # Small requests, so that sets of all sizes can be scheduled side by side.
            "resources": {"requests": {"cpu": "50m", "memory": "128Mi"}, "limits": {"memory": f"{limit >> 20}Mi"}},
            "persistence": {"enabled": True, "size": f"{5 * limit >> 20}Mi", "reclaimPolicy": "Delete"},
            # On shared CPUs, saving gigabytes and DEBUG DIGEST can take longer than the defaults of 30 s.
            "terminationGracePeriodSeconds": WAIT_SECONDS // 2,
            "failover": {"busyTimeoutMillis": WAIT_SECONDS * 1000}}})


def container_exits(watch: str) -> list[str]:
    """The restarts and unclean exits in a watch that prints POD_LINE."""
    exits = {}
    for line in watch.split("\n")[:-1]:
        name, restarts, code, reason, last_reason = line.split(",")
        # The kubelet reports 137 with ContainerStatusUnknown for a container that it has already removed.
        if code and int(code) not in CLEAN_EXIT_CODES and reason != "ContainerStatusUnknown":
            exits[name] = f"{name} exited with code {code} ({reason})"
        elif int(restarts or 0):
            exits.setdefault(name, f"{name} was restarted ({last_reason})")
    return list(exits.values())


class Pods(Deployment):
    def __init__(self, limit: int, durability: str, config: dict[str, str], directory: Path) -> None:
        super().__init__()
        self.manifest, self.directory = manifest(limit, durability, config), directory
        self.namespace = f"bench-memory-{limit >> 20}mi-{secrets.token_hex(3)}"
        self.command = ["kubectl", "--kubeconfig", str(CLUSTER_HOME / "kubeconfig"), "--namespace", self.namespace]
        self.watches: list[Path] = []
        self.is_restarting = False

    def start(self) -> None:
        if not (CLUSTER_HOME / "run/complete").exists():
            raise Failure("the development cluster is not running: start it with `make cluster`")
        self._kubectl("create", "namespace", self.namespace)
        self.cleanup.callback(self._delete)
        self.cleanup.callback(self._save_diagnostics)
        self._watch_containers()
        output_of(*self.command, "apply", "--filename", "-", stdin=self.manifest)
        self._attach()

    def restart(self) -> None:
        self._watch_containers()  # The API server ends a watch after 30 to 60 minutes.
        self.wait_for("the set to be Running", self._is_running, POLL_SECONDS)
        self.is_restarting = True
        self._set_hibernated(True)
        self.wait_for("the set to hibernate", self._is_hibernated, POLL_SECONDS)
        self.nodes, self.is_restarting = [], False
        self._set_hibernated(False)
        self._attach()

    def exits(self) -> list[str]:
        return sorted({text for watch in self.watches for text in container_exits(watch.read_text())}) or [
            f"the process of {node.name} ended" for node in self.nodes
            if not self.is_restarting and not Path(f"/proc/{node.pid}").exists()]

    def _attach(self) -> None:
        self.wait_for("the set to be Running", self._is_running, POLL_SECONDS)
        password = base64.b64decode(self._get(f"secret/{SET}-auth", "{.data.password}")).decode()
        for ordinal in range(REPLICAS):
            pod = f"{SET}-{ordinal}"
            pid = int(output_of(PROJECT / "config/cluster/kill", pod, self.namespace, "0"))
            address = Address(self._get(f"pod/{pod}", "{.status.podIP}"), REDIS_PORT, password)
            self.nodes.append(Node(pod, address, pid, Cgroup.of_process(pid)))
            self._follow(self.directory / f"{pod}.log", "logs", "--follow", pod)  # Hibernation deletes the pod's log.
        self.wait_for_replicas()

    def _is_running(self) -> bool:
        resource = json.loads(self._kubectl("get", "rrs", SET, "--output", "json"))
        status = resource.get("status", {})
        if status.get("phase") == "Invalid":
            raise Failure(f"the set's spec is invalid: {status.get('phaseReason')}")
        is_steady = status.get("phase") == "Running" or any(
            condition["reason"] == "FullOrUnlinked" for condition in status.get("conditions", []))
        return (is_steady and status.get("readyReplicas") == REPLICAS
                and status.get("observedGeneration") == resource["metadata"]["generation"]
                and len(status.get("voters", {}).get("members", [])) == REPLICAS and not status.get("unfinishedVoters"))

    def _is_hibernated(self) -> bool:
        return (self._get(f"rrs/{SET}", "{.status.phase}") == "Hibernated"
                and not self._kubectl("get", "pods", "--output", "name"))

    def _set_hibernated(self, value: bool) -> None:
        self._kubectl("patch", "rrs", SET, "--type", "merge", "--patch", json.dumps({"spec": {"hibernated": value}}))

    def _watch_containers(self) -> None:
        """A watch, unlike polling, sees the exit code of a pod that is being deleted."""
        self.watches.append(self.directory / f"containers-{len(self.watches)}.csv")
        self._follow(self.watches[-1], "get", "pods", "--watch", "--output", f"jsonpath={POD_LINE}")

    def _follow(self, file: Path, *arguments: str) -> None:
        with open(file, "ab") as output, open(self.directory / "kubectl.log", "ab") as errors:
            process = subprocess.Popen([*self.command, *arguments], stdout=output, stderr=errors)
        self.cleanup.callback(process.wait)
        self.cleanup.callback(process.kill)

    def _save_diagnostics(self) -> None:
        requests = {"objects.yaml": ["get", "rrs,pods,pvc", "--output", "yaml"], "events.txt": ["get", "events"]}
        for ordinal in range(REPLICAS):
            requests[f"{SET}-{ordinal}-last.log"] = ["logs", f"{SET}-{ordinal}"]
            requests[f"{SET}-{ordinal}-previous.log"] = ["logs", f"{SET}-{ordinal}", "--previous"]
        for file, arguments in requests.items():
            with contextlib.suppress(Failure):
                (self.directory / file).write_text(self._kubectl(*arguments))

    def _delete(self) -> None:
        try:
            self._kubectl("delete", "namespace", self.namespace, "--wait=false")
            with contextlib.suppress(Failure):  # Only skips the final save.
                self._kubectl("delete", "pods", "--all", "--grace-period=1", "--wait=false")
            self._kubectl("delete", "namespace", self.namespace, "--ignore-not-found", "--timeout=180s")
        except Failure as error:
            print(f"namespace {self.namespace} may be left over: {error}", flush=True)

    def _get(self, resource: str, path: str) -> str:
        return self._kubectl("get", resource, "--output", f"jsonpath={path}")

    def _kubectl(self, *arguments: str) -> str:
        return output_of(*self.command, *arguments)
