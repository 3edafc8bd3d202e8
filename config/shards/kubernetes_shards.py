"""A sharded set on the development cluster, whose pods and Services are reachable from this machine."""

import base64
import json
import os
import re
import subprocess
import threading
import time
from contextlib import suppress
from pathlib import Path
from typing import Any

from data_node import DataNode
from lib.paths import PROJECT
from sharded_set import NAME, ShardedSet, java_processes

OPERATOR_NAMESPACE = "redisreplicaset-system"
PORT = 6379
TIMEOUT_SECONDS = 60
LIST_INTERVAL_SECONDS = 2
RESTART_SECONDS = 3


def run(*command: str, text: str = "") -> str:
    """Runs a command with the development cluster's kubectl and kubeconfig."""
    wrapped = ["bash", "-c", 'eval "$(config/cluster/env)"; exec "$@"', "bash", *command]
    done = subprocess.run(wrapped, cwd=PROJECT, input=text, text=True, capture_output=True, timeout=TIMEOUT_SECONDS)
    if done.returncode != 0:
        raise OSError(f"{' '.join(command)} failed: {done.stderr.strip()}")
    return done.stdout


def pids_by_pod() -> dict[str, int]:
    """Returns the JVM of each pod by the pod's UID, which the kubelet puts into the name of its cgroup."""
    pids = {}
    for process in java_processes():
        with suppress(OSError):
            if pod := re.search(r"/pod([-0-9a-f]{36})/", (process / "cgroup").read_text()):
                pids[pod[1]] = int(process.name)
    return pids


class KubernetesShards(ShardedSet):
    """Runs kubectl only for new and killed pods, because polling with it would starve the data nodes."""

    def __init__(self, directory: Path, shards: int, template: dict[str, Any]) -> None:
        resources = {"requests": {"cpu": "50m"}, "limits": {"memory": "512Mi"}}
        pod = {"env": [{"name": "JAVA_TOOL_OPTIONS", "value": os.environ.get("RRS_NODE_JAVA_OPTS", "")}]}
        super().__init__(shards, {**template, "resources": resources, "podTemplate": pod})
        self.directory = directory
        self.namespace = f"torture-shards-{os.getpid()}"
        self.pids: dict[str, int] = {}
        self.pods: dict[str, Any] = {}
        self.passwords: dict[str, str] = {}
        self.listed_at = 0.0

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
        pids = self._running(OPERATOR_NAMESPACE)
        if not pids:
            raise ProcessLookupError("the operator is not running")
        for pid in pids:
            self.kill(pid)

    def kill(self, pid: int) -> None:
        pods = [self.pods[uid] for uid, known in self.pids.items() if known == pid and uid in self.pods]
        super().kill(pid)
        for pod in pods:
            threading.Thread(target=hasten_restart, args=(pod["metadata"],), daemon=True).start()

    def discover(self) -> list[DataNode]:
        self.pids = pids_by_pod()
        if self.pids.keys() - self.pods.keys() and time.monotonic() > self.listed_at + LIST_INTERVAL_SECONDS:
            self._list_objects()
        nodes = []
        for pid, pod in self._running(self.namespace).items():
            replica_set = pod["metadata"]["labels"]["redisreplicaset.io/set"]
            with suppress(KeyError):  # The shard is being created or deleted.
                node = DataNode(
                    name=pod["metadata"]["name"],
                    shard=int(replica_set.removeprefix(f"{NAME}-s")),
                    address=(pod["status"]["podIP"], PORT),
                    pid=pid,
                    set_password=self.passwords[f"{replica_set}-internal"],
                    client_password=self.passwords[f"{NAME}-auth"],
                )
                nodes.append(node)
        return nodes

    def _kubectl(self, *words: str, text: str = "") -> str:
        return run("kubectl", "--namespace", self.namespace, *words, text=text)

    def _running(self, namespace: str) -> dict[int, Any]:
        """Returns the pods by the pid of their JVM."""
        pods = {pid: self.pods[uid] for uid, pid in self.pids.items() if uid in self.pods}
        return {pid: pod for pid, pod in pods.items() if pod["metadata"]["namespace"] == namespace}

    def _list_objects(self) -> None:
        """A shard's Secrets exist before its pods start, so they are listed second."""
        pods = json.loads(run("kubectl", "get", "pods", "--all-namespaces", "--output=json"))["items"]
        secrets = json.loads(self._kubectl("get", "secrets", "--output=json"))["items"]
        self.passwords = {
            secret["metadata"]["name"]: base64.b64decode(secret.get("data", {}).get("password", "")).decode().strip()
            for secret in secrets
        }
        self.pods.update({pod["metadata"]["uid"]: pod for pod in pods if pod["status"].get("podIP")})
        self.listed_at = time.monotonic()


def hasten_restart(metadata: dict[str, Any]) -> None:
    """A container that has failed before restarts only after 10 to 15 s, unless its pod changes."""
    time.sleep(RESTART_SECONDS)
    if metadata["uid"] not in pids_by_pod():
        pod = ["--namespace", metadata["namespace"], "pod", metadata["name"]]
        with suppress(OSError):
            run("kubectl", "annotate", "--overwrite", *pod, f"torture-killed-at={time.time():.0f}")
