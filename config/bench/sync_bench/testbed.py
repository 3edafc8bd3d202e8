"""A case's load, directory, cgroups and standalone servers."""

import argparse
import contextlib
import os
import shutil
import subprocess
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from lib.paths import NODE, PROJECT
from lib.ports import HOST, free_port
from lib.waiting import retry_until
from memory_bench.cgroup import Cgroup
from memory_bench.client import REPLY_SECONDS, Address, Client, Failure
from memory_bench.processes import operator_java_options
from memory_bench.run import VALKEY_SHARE

from .workload import Workload

MB = 1_000_000
POLL_SECONDS = 0.1
CACHE_CONFIG = {"maxmemory-policy": "allkeys-lru", "enable-debug-command": "yes"}
STANDALONE_CONFIG = CACHE_CONFIG | {"bind": HOST, "save": "", "repl-diskless-sync-delay": "0"}


@dataclass(frozen=True)
class Load:
    """`mib` is each server's memory limit, and `fill` a share of maxmemory. `rate` and `link` are in MB/s."""

    workload: Callable[[], Workload]
    mib: int
    fill: float
    rate: float
    link: float | None = None


@dataclass(frozen=True)
class Server:
    name: str
    port: int

    def connect(self, timeout: float = REPLY_SECONDS) -> Client:
        return Client(Address(HOST, self.port), timeout)

    def call(self, *words: object, timeout: float = REPLY_SECONDS) -> Any:
        with self.connect(timeout) as client:
            return client.call(*words)

    def info(self, *sections: str) -> dict[str, str]:
        with self.connect() as client:
            return client.info(*sections)

    def pid(self) -> int:
        return int(self.info("server")["process_id"])


class Testbed(contextlib.ExitStack):
    """Closing it stops the servers and deletes their data, but keeps their logs. It can then be used again."""

    def __init__(self, options: argparse.Namespace, load: Load, directory: Path) -> None:
        super().__init__()
        self.options, self.load, self.directory = options, load, directory
        self.node_program: Path = options.checkout / NODE.relative_to(PROJECT)
        self._cgroups: list[Cgroup] = []
        self._processes: dict[str, subprocess.Popen[bytes]] = {}

    def java_options(self) -> str:
        return operator_java_options(self.node_program, self.load.mib << 20)

    def create_pod(self, data: Path) -> Cgroup:
        """Creates a server's data directory, and a cgroup whose name ends with that of the directory."""
        data.mkdir(parents=True)
        self.callback(shutil.rmtree, data)
        cgroup = Cgroup.create(f"rrs-bench-{os.getpid()}-{data.name}")
        self._cgroups.append(cgroup)
        self.callback(self._remove, cgroup)
        cgroup.set_limit(self.load.mib << 20)
        return cgroup

    def start_node(self, name: str, config: dict[str, str]) -> Server:
        return self._start(self.node_program, name, config)

    def start_valkey(self, name: str, config: dict[str, str]) -> Server:
        maxmemory = f"{int(self.load.mib * VALKEY_SHARE)}mb"
        return self._start(self.options.valkey, f"valkey-{name}", config | {"maxmemory": maxmemory})

    def oom_kills(self) -> int:
        return sum(cgroup.usage().oom_kills for cgroup in self._cgroups)

    def wait_for(self, what: str, condition: Callable[[], object]) -> None:
        """Raises Failure as soon as a server is OOM-killed, or a standalone one exits."""

        def is_met() -> object:
            if self.oom_kills():
                raise Failure("OOM kill")
            for name, process in self._processes.items():
                if process.poll() is not None:
                    raise Failure(f"{name} exited with code {process.returncode}")
            return condition()

        retry_until(what, is_met, POLL_SECONDS, self.options.timeout * max(1, self.load.mib / 1024))

    def _start(self, program: Path, name: str, config: dict[str, str]) -> Server:
        server, data = Server(name, free_port()), self.directory / name
        cgroup = self.create_pod(data)
        command = [str(program), "--port", str(server.port), "--dir", str(data)]
        for directive, value in (STANDALONE_CONFIG | config).items():
            command += [f"--{directive}", value]
        environment = os.environ | {"JDK_JAVA_OPTIONS": self.java_options()}
        with open(self.directory / f"{name}.log", "ab") as log:
            self._processes[name] = subprocess.Popen(cgroup.wrap(command), stdout=log, stderr=log, env=environment)
        self.callback(self._kill, name)
        self.wait_for(f"{name} to start", lambda: server.call("PING"))
        return server

    def _kill(self, name: str) -> None:
        process = self._processes.pop(name)
        process.kill()
        process.wait()

    def _remove(self, cgroup: Cgroup) -> None:
        self._cgroups.remove(cgroup)
        cgroup.kill_all()
        cgroup.remove()
