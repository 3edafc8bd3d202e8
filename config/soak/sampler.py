"""Samples each process's memory, threads, file descriptors and disk use from /proc, into samples.csv."""

import os
import stat
import threading
import time
from collections import defaultdict
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from bench.memory_bench.client import Failure

from .cluster import send_signal
from .plateau import TOLERANCES
from .testbed import STORE, Testbed
from .watch import Object, container_of

SAMPLE_SECONDS = 3
BLOCK_BYTES = 512


class Sampler:
    """`series` has the samples that were taken while `is_at_rest`, by pod and resource."""

    def __init__(self, testbed: Testbed, file: Path) -> None:
        self.is_at_rest = False
        self.series: dict[tuple[str, str], list[tuple[float, int]]] = defaultdict(list)
        self._testbed, self._file = testbed, file
        self._pids: dict[str, int] = {}
        self._stopped = threading.Event()
        self._thread = threading.Thread(target=self._run, daemon=True)

    def __enter__(self) -> Sampler:
        self._thread.start()
        return self

    def __exit__(self, *_: object) -> None:
        self._stopped.set()
        self._thread.join()

    def _run(self) -> None:
        with self._file.open("w", buffering=1) as file:
            print("time", "pod", "pid", "at_rest", *TOLERANCES, sep=",", file=file)
            while not self._stopped.wait(SAMPLE_SECONDS):
                for name, pod in sorted(self._testbed.pods.items()):
                    try:
                        pid = self._pid_of(pod)
                        usage = measure(pid, _writable_directories(pod))
                    except (Failure, OSError, KeyError):  # The process has not started, or has just ended.
                        continue
                    now = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
                    print(now, name, pid, int(self.is_at_rest), *map(usage.get, TOLERANCES), sep=",", file=file)
                    for resource, value in usage.items() if self.is_at_rest else ():
                        self.series[name, resource].append((time.monotonic(), value))

    def _pid_of(self, pod: Object) -> int:
        container = container_of(pod)
        if container and container not in self._pids:
            self._pids[container] = send_signal(pod["metadata"]["name"], "0", pod["metadata"]["namespace"])
        return self._pids[container]


def measure(pid: int, directories: list[str]) -> dict[str, int]:
    """Memory excludes mapped files, which the kernel can drop. The backlog is apart, because a restart empties it."""
    process = Path(f"/proc/{pid}")
    status = dict(line.split(":", 1) for line in (process / "status").read_text().splitlines())
    descriptors = list((process / "fd").iterdir())
    files = [
        Path(parent, name)
        for directory in directories
        for parent, _, names in os.walk(f"{process}/root{directory}")
        for name in names
    ]
    backlog = [file for file in files if file.name.startswith("backlog-")]
    deleted = [each for each in _regular_files(descriptors) if not each.st_nlink]
    others = [*_regular_files([file for file in files if file not in backlog]), *deleted]
    return {
        "memory": sum(int(status[field].split()[0]) << 10 for field in ("RssAnon", "RssShmem", "VmSwap")),
        "threads": int(status["Threads"]),
        "descriptors": len(descriptors),
        "disk": BLOCK_BYTES * sum(each.st_blocks for each in others),
        "backlog": BLOCK_BYTES * sum(each.st_blocks for each in _regular_files(backlog)),
    }


def _regular_files(paths: list[Path]) -> Iterator[os.stat_result]:
    for path in paths:
        with suppress(FileNotFoundError):
            if stat.S_ISREG((found := path.stat()).st_mode):
                yield found


def _writable_directories(pod: Object) -> list[str]:
    """Leaves out the store: an archive grows until its retention of a week begins."""
    volumes = pod["spec"].get("volumes", [])
    store = [each["name"] for each in volumes if each.get("persistentVolumeClaim", {}).get("claimName") == STORE]
    mounts = pod["spec"]["containers"][0].get("volumeMounts", [])
    return [each["mountPath"] for each in mounts if not each.get("readOnly") and each["name"] not in store]
