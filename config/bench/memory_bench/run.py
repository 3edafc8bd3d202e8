"""One scenario at one memory limit: its servers and its output."""
import argparse
from contextlib import AbstractContextManager
from dataclasses import dataclass
from pathlib import Path

from .deployment import Deployment
from .pods import Pods
from .processes import Processes, operator_java_options

VALKEY_SHARE = 0.75


def mib(size: float) -> str:
    return f"{size / (1 << 20):,.1f} MiB"


@dataclass
class Run:
    options: argparse.Namespace
    scenario: str
    limit: int
    directory: Path
    missed: bool = False

    def ours(self, policy: str = "noeviction", with_replica: bool = True) -> AbstractContextManager[Deployment]:
        """A set on the cluster always has replicas."""
        options, config = self.options, self._config(policy)
        if options.on == "cluster":
            return Pods(self.limit, options.durability, config, self.directory).running()
        java_options = options.java_options
        if java_options is None:
            java_options = operator_java_options(options.node, self.limit)
        self.report("JVM options", java_options)
        return Processes(options.node, self.limit, config, self.directory, with_replica, java_options,
                         options.cpu_limit).running()

    def valkey(self, policy: str = "noeviction", with_replica: bool = True) -> AbstractContextManager[Deployment]:
        config = self._config(policy) | {"maxmemory": str(int(self.limit * VALKEY_SHARE))}
        return Processes(self.options.valkey, self.limit, config, self.directory, with_replica,
                         millicores=self.options.cpu_limit).running()

    def report(self, what: str, result: str) -> None:
        print(f"{self.limit >> 20:>5}Mi {self.scenario:8} {what:48} {result}", flush=True)

    def report_target(self, what: str, value: float, target: float | None, style: str) -> None:
        text = format(value, style)
        if target is not None:
            self.missed |= value < target
            text += f" (target {target:{style}}{': MISSED' if value < target else ''})"
        self.report(what, text)

    def report_peaks(self, deployment: Deployment) -> None:
        for name, peak in list(deployment.peaks.items()):
            self.report(f"peak memory of {name}", f"{mib(peak.total)}; without page cache {mib(peak.without_cache)}; "
                        f"anonymous {mib(peak.anonymous)}")

    def _config(self, policy: str) -> dict[str, str]:
        # No save points: only the scenario starts snapshots.
        config = {"maxmemory-policy": policy, "enable-debug-command": "yes", "save": ""}
        return config | ({"appendonly": "yes"} if self.options.appendonly else {})
