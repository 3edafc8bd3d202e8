"""A sharded set on the development cluster, whose pods and Services are reachable from this machine."""

import base64
import functools
import json
import os
import signal
import subprocess
from contextlib import suppress
from pathlib import Path
from typing import Any

from data_node import DataNode
from sentinels import ROOT
from sharded_set import NAME, ShardedSet

OPERATOR_NAMESPACE = "redisreplicaset-system"
PORT = 6379
TIMEOUT_SECONDS = 60


def run(*command: str, text: str = "") -> str:
    """Runs a command with the development cluster's kubectl and kubeconfig."""
    wrapped = ["bash", "-c", 'eval "$(config/cluster/env)"; exec "$@"', "bash", *command]
    done = subprocess.run(wrapped, cwd=ROOT, input=text, text=True, capture_output=True, timeout=TIMEOUT_SECONDS)
    if done.returncode != 0:
        raise OSError(f"{' '.join(command)} failed: {done.stderr.strip()}")
    return done.stdout


@functools.cache
def pid_of(namespace: str, pod: str, _container_id: str) -> int:
    """Signal 0 only looks the process up. Doing that at the time of a kill would miss the step."""
    return int(run("config/cluster/kill", pod, namespace, "0"))


class KubernetesShards(ShardedSet):
    refresh_seconds = 1.0

    def __init__(self, directory: Path, shards: int, template: dict[str, Any]) -> None:
        super().__init__(shards, {**template, "resources": {"requests": {"cpu": "10m"}, "limits": {"memory": "512Mi"}}})
        self.directory = directory
        self.namespace = f"torture-shards-{os.getpid()}"
        self.operator_pids: list[int] = []

    def start(self) -> None:
        self._kubectl("create", "namespace", self.namespace)
        self.scale(self.shards)

    def stop(self) -> None:
        with suppress(OSError):
            objects = self._kubectl("get", "redisshardedsets,redisreplicasets,events", "--output=yaml")
            (self.directory / "objects.yaml").write_text(objects)
            for node in self.nodes:
                (self.directory / f"{node.name}.log").write_text(self._kubectl("logs", node.name))
        self._kubectl("delete", "namespace", self.namespace, "--wait=false")

    def apply(self, manifest: str) -> None:
        self._kubectl("apply", "--filename=-", text=manifest)

    def kill_operator(self) -> None:
        pids, self.operator_pids = self.operator_pids, []
        if not pids:
            raise ProcessLookupError("the operator is not running")
        for pid in pids:
            os.kill(pid, signal.SIGKILL)

    def discover(self) -> list[DataNode]:
        self.operator_pids = list(running_pods(OPERATOR_NAMESPACE))
        secrets = json.loads(self._kubectl("get", "secrets", "--output=json"))["items"]
        passwords = {
            secret["metadata"]["name"]: base64.b64decode(secret.get("data", {}).get("password", "")).decode().strip()
            for secret in secrets
        }
        nodes = []
        for pid, pod in running_pods(self.namespace).items():
            replica_set = pod["metadata"]["labels"]["redisreplicaset.io/set"]
            with suppress(KeyError):  # The shard is being created or deleted.
                node = DataNode(
                    name=pod["metadata"]["name"],
                    shard=int(replica_set.removeprefix(f"{NAME}-s")),
                    address=(pod["status"]["podIP"], PORT),
                    pid=pid,
                    set_password=passwords[f"{replica_set}-internal"],
                    client_password=passwords[f"{NAME}-auth"],
                )
                nodes.append(node)
        return nodes

    def _kubectl(self, *words: str, text: str = "") -> str:
        return run("kubectl", "--namespace", self.namespace, *words, text=text)


def running_pods(namespace: str) -> dict[int, Any]:
    """Returns the pods by the pid of their main process."""
    pods = {}
    for pod in json.loads(run("kubectl", "--namespace", namespace, "get", "pods", "--output=json"))["items"]:
        with suppress(KeyError, OSError):
            container = pod["status"]["containerStatuses"][0]
            if "running" in container["state"]:
                pods[pid_of(namespace, pod["metadata"]["name"], container["containerID"])] = pod
    return pods
