"""Tests how pods are found and killed, with a fake /proc and a fake kubectl."""

import json
import sys
import tempfile
import unittest
import uuid
from pathlib import Path
from typing import Any
from unittest.mock import patch

sys.path.insert(1, str(Path(__file__).resolve().parents[1]))

from kubernetes_shards import OPERATOR_NAMESPACE, KubernetesShards  # noqa: E402


class KubernetesShardsTest(unittest.TestCase):
    def setUp(self) -> None:
        self.proc = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.pods: list[Any] = []
        self.enterContext(patch("kubernetes_shards.java_processes", self.proc.iterdir))
        self.kubectl = self.enterContext(patch("kubernetes_shards.run", side_effect=self.answer))
        self.servers = KubernetesShards(self.proc, 2, {})
        for pid, namespace in enumerate([self.servers.namespace, OPERATOR_NAMESPACE, "unrelated"], start=101):
            self.add_pod(pid, namespace)

    def add_pod(self, pid: int, namespace: str) -> None:
        uid, labels = str(uuid.uuid4()), {"redisreplicaset.io/set": "orders-s1"}
        metadata = {"name": f"pod-{pid}", "namespace": namespace, "uid": uid, "labels": labels}
        self.pods.append({"metadata": metadata, "status": {"podIP": "192.0.2.1"}})
        (self.proc / str(pid)).mkdir()
        (self.proc / f"{pid}/cgroup").write_text(f"1:cpu:/rrs-node1/kubepods/burstable/pod{uid}/0123abcd\n")

    def answer(self, *command: str, text: str = "") -> str:
        secrets = [{"metadata": {"name": name}} for name in ("orders-auth", "orders-s1-internal")]
        return json.dumps({"items": self.pods if "pods" in command else secrets})

    def test_a_restarted_container_is_found_without_kubectl(self) -> None:
        self.assertEqual([(node.shard, node.pid) for node in self.servers.discover()], [(1, 101)])
        self.kubectl.reset_mock()
        (self.proc / "101").rename(self.proc / "201")
        self.assertEqual([node.pid for node in self.servers.discover()], [201])
        self.kubectl.assert_not_called()

    def test_killing_the_operator_spares_other_pods(self) -> None:
        self.servers.discover()
        with patch("os.kill") as kill, patch("kubernetes_shards.hasten_restart"):
            self.servers.kill_operator()
        self.assertEqual([call.args[0] for call in kill.call_args_list], [102])
