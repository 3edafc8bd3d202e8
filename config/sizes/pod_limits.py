"""Gives each data node that another harness starts the memory cgroup and JVM options of a pod."""

import os
import sys
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import NoReturn

from bench.memory_bench.cgroup import Cgroup
from bench.memory_bench.processes import operator_java_options
from lib.paths import NODE, PROJECT

LAUNCHER = """#!{python} -B
import sys
sys.path[0] = {config!r}
from sizes.pod_limits import become_data_node
become_data_node({parent!r}, {limit}, {java_options!r})
"""


@contextmanager
def launcher(limit: int) -> Iterator[Path]:
    """Yields a replacement for rrs-node. At the end it kills what still runs, and exits if there was an OOM kill."""
    java_options = operator_java_options(NODE, limit)
    parent = Cgroup.create(f"rrs-pods-{os.getpid()}")
    try:
        parent.delegate()
        with tempfile.TemporaryDirectory(prefix="rrs-pods-") as directory:
            program = Path(directory) / NODE.name
            paths = {"python": sys.executable, "config": str(PROJECT / "config"), "parent": str(parent.path)}
            program.write_text(LAUNCHER.format(limit=limit, java_options=java_options, **paths))
            program.chmod(0o755)
            yield program
    finally:
        pods = [Cgroup(path) for path in parent.path.iterdir() if path.is_dir()]
        kills = sum(pod.usage().oom_kills for pod in pods)
        for cgroup in [*pods, parent]:
            cgroup.kill_all()
            cgroup.remove()
        print(f"{len(pods)} data nodes ran in {limit >> 20}Mi each, with {kills} OOM kills", flush=True)
    if kills or not pods:
        sys.exit("FAILED: expected at least one data node, and no OOM kill")


def become_data_node(parent: str, limit: int, java_options: str) -> NoReturn:
    """Keeps the process ID, which the harnesses send signals to."""
    cgroup = Cgroup(Path(tempfile.mkdtemp(dir=parent)))
    cgroup.set_limit(limit)
    arguments = sys.argv[1:]
    if "--replicaset-id" in arguments:
        arguments += ["--maxmemory", "0"]  # Replaces the share of the machine that `rrs local` passes.
    # With a pod's JDK_JAVA_OPTIONS, the JVM would print a note, which Redis's suite takes for an error of the server.
    # In a pod, jvm.options overrides -Xmx. In this variable it would be a hard cap.
    effective = " ".join(option for option in java_options.split() if not option.startswith("-Xmx"))
    os.environ["RRS_NODE_JAVA_OPTS"] = f"{effective} {os.environ.get('RRS_NODE_JAVA_OPTS', '')}"
    command = cgroup.wrap([str(NODE), *arguments])
    os.execvp(command[0], command)
