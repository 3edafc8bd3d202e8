"""The development cluster, kubectl and the plugin."""

import os
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager

from bench.memory_bench.deployment import output_of
from lib.paths import CLUSTER_HOME, PROJECT, RRS

SCRIPTS = PROJECT / "config/cluster"
IMAGES = [PROJECT / f"target/redisreplicaset-{name}.tar" for name in ("node", "operator")]
PLUGIN = RRS.with_name("kubectl-rrs")
NAMESPACE = f"soak-{os.getpid()}"
OPERATOR_NAMESPACE = "redisreplicaset-system"
OPERATOR = "redisreplicaset-operator"
KUBECONFIG = f"--kubeconfig={CLUSTER_HOME / 'kubeconfig'}"


@contextmanager
def running() -> Iterator[None]:
    """Installs this build's operator. Stops the cluster afterwards, unless it was running before."""
    was_running = (CLUSTER_HOME / "run/complete").exists()
    os.environ["PATH"] += os.pathsep + str(CLUSTER_HOME / "bin")
    try:
        subprocess.run([SCRIPTS / "up"], check=True, stdout=subprocess.DEVNULL)
        output_of(SCRIPTS / "load", *IMAGES)
        output_of(SCRIPTS / "install")
        yield
    finally:
        if was_running:
            kubectl("delete", "namespace", NAMESPACE, "--ignore-not-found", "--timeout=5m")
        else:
            output_of(SCRIPTS / "down")


def kubectl_command(*arguments: str, namespace: str = NAMESPACE) -> list[str]:
    return ["kubectl", KUBECONFIG, "--namespace", namespace, *arguments]


def kubectl(*arguments: str, namespace: str = NAMESPACE, stdin: str = "") -> str:
    return output_of(*kubectl_command(*arguments, namespace=namespace), stdin=stdin)


def plugin(command: str, *arguments: str) -> str:
    """Its error includes the standard output, where `verify` prints the digests."""
    words = [str(PLUGIN), command, KUBECONFIG, "-n", NAMESPACE, *arguments]
    return subprocess.run(words, check=True, stdin=subprocess.DEVNULL, capture_output=True, text=True).stdout.strip()


def send_signal(pod: str, signal: str, namespace: str = NAMESPACE) -> int:
    """Returns the pid of the pod's process."""
    return int(output_of(SCRIPTS / "kill", pod, namespace, signal))
