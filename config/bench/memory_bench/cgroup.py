"""Creates and reads memory and CPU cgroups, v1 and v2."""
import contextlib
import os
import signal
import time
from dataclasses import dataclass
from pathlib import Path
from typing import NamedTuple

from .client import Failure

ROOT = Path("/sys/fs/cgroup")
IS_V2 = (ROOT / "cgroup.controllers").exists()
REMOVE_SECONDS = 30


class Usage(NamedTuple):
    """Bytes. `total` is the kernel's high-water mark where it keeps one; `without_cache` includes kernel memory."""
    total: int = 0
    without_cache: int = 0
    anonymous: int = 0
    oom_kills: int = 0


@dataclass(frozen=True)
class Cgroup:
    path: Path

    @staticmethod
    def of_process(pid: int | str, controller: str = "memory") -> Cgroup:
        for line in Path(f"/proc/{pid}/cgroup").read_text().splitlines():
            _, controllers, path = line.split(":", 2)
            if ("" if IS_V2 else controller) in controllers.split(","):
                return Cgroup(ROOT / controllers / path.lstrip("/"))
        raise Failure(f"process {pid} has no {controller} cgroup")

    @staticmethod
    def create(name: str, controllers: tuple[str, ...] = ("memory",)) -> Cgroup:
        """Creates it below the caller's cgroup. v1 takes one controller; v2 needs an ancestor that delegates all."""
        parent = Cgroup.of_process("self", controllers[0]).path
        while IS_V2 and (off := set(controllers) - set((parent / "cgroup.subtree_control").read_text().split())):
            if parent == ROOT:
                raise Failure(f"the {min(off)} controller is off: add +{min(off)} to {ROOT}/cgroup.subtree_control")
            parent = parent.parent
        (parent / name).mkdir()
        return Cgroup(parent / name)

    @staticmethod
    def create_limited(name: str, limit: int, millicores: int | None, cleanup: contextlib.ExitStack) -> list[Cgroup]:
        """Creates the cgroups that one server must join. The first has the memory limit."""
        controllers = ("memory", "cpu") if millicores else ("memory",)
        cgroups = []
        for hierarchy in [controllers] if IS_V2 else [(each,) for each in controllers]:
            cgroups.append(Cgroup.create(name, hierarchy))
            cleanup.callback(cgroups[-1].remove)
            cleanup.callback(cgroups[-1].kill_all)
        cgroups[0].set_limit(limit)
        if millicores:
            cgroups[-1].set_cpu_limit(millicores)
        return cgroups

    def delegate(self) -> None:
        """Lets its children have memory limits."""
        if IS_V2:
            (self.path / "cgroup.subtree_control").write_text("+memory")

    def set_limit(self, limit: int) -> None:
        (self.path / ("memory.max" if IS_V2 else "memory.limit_in_bytes")).write_text(str(limit))
        for name, value in (("memory.swap.max", 0), ("memory.memsw.limit_in_bytes", limit), ("memory.swappiness", 0)):
            if (self.path / name).exists():
                (self.path / name).write_text(str(value))

    def set_cpu_limit(self, millicores: int) -> None:
        """Keeps the default period of 100 ms, as Kubernetes does."""
        (self.path / ("cpu.max" if IS_V2 else "cpu.cfs_quota_us")).write_text(str(millicores * 100))

    def wrap(self, command: list[str]) -> list[str]:
        """The command joins the cgroup before it starts, so that the JVM sees the limit."""
        return ["sh", "-c", 'echo $$ >"$0" && exec "$@"', str(self.path / "cgroup.procs"), *command]

    def usage(self) -> Usage:
        current_file = self.path / ("memory.current" if IS_V2 else "memory.usage_in_bytes")
        peak_file = self.path / ("memory.peak" if IS_V2 else "memory.max_usage_in_bytes")
        # Read on both sides of memory.stat, or page cache that comes or goes meanwhile would look like a peak.
        before = int(current_file.read_text())
        stat = self._fields("memory.stat")
        current = min(before, int(current_file.read_text()))
        cache = stat["file" if IS_V2 else "cache"] - stat["shmem"]
        return Usage(int(peak_file.read_text()) if peak_file.exists() else current, current - cache,
                     stat["anon" if IS_V2 else "rss"] + stat["shmem"],
                     self._fields("memory.events" if IS_V2 else "memory.oom_control")["oom_kill"])

    def kill_all(self) -> None:
        for pid in (self.path / "cgroup.procs").read_text().split():
            with contextlib.suppress(ProcessLookupError):
                os.kill(int(pid), signal.SIGKILL)

    def remove(self) -> None:
        deadline = time.monotonic() + REMOVE_SECONDS
        while (self.path / "cgroup.procs").read_text() and time.monotonic() < deadline:
            time.sleep(0.05)
        self.path.rmdir()

    def _fields(self, file: str) -> dict[str, int]:
        return {name: int(value) for name, value in map(str.split, (self.path / file).read_text().splitlines())}
