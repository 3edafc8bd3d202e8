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
from memory_bench.deployment import output_of
from memory_bench.processes import operator_java_options
from memory_bench.run import VALKEY_SHARE

from .workload import Workload

MB = 1_000_000
POLL_SECONDS = 0.1
CACHE_CONFIG = {"maxmemory-policy": "allkeys-lru", "enable-debug-command": "yes"}
STANDALONE_CONFIG = CACHE_CONFIG | {"bind": HOST, "save": "", "repl-diskless-sync-delay": "0"}


@dataclass(frozen=True)
class Load:
    """`mib` and `millicores` are each server's limits, `fill` is a share of maxmemory, `rate` and `link` are MB/s."""

    workload: Callable[[], Workload]
    mib: int
    fill: float = 0
    rate: float = 0
    link: float | None = None
    millicores: int | None = None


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

    def create_pod(self, data: Path) -> list[Cgroup]:
        """Creates a server's data directory, and the cgroups that it must join. The first has the memory limit."""
        data.mkdir(parents=True)
        self.callback(shutil.rmtree, data)
        name = f"rrs-bench-{os.getpid()}-{data.name}"
        cgroups = Cgroup.create_limited(name, self.load.mib << 20, self.load.millicores, self)
        self._cgroups.append(cgroups[0])
        self.callback(self._cgroups.remove, cgroups[0])
        return cgroups

    def start_node(self, name: str, config: dict[str, str]) -> Server:
        return self._start(self.node_program, name, config)

    def start_valkey(self, name: str, config: dict[str, str]) -> Server:
        maxmemory = f"{int(self.load.mib * VALKEY_SHARE)}mb"
        return self._start(self.options.valkey, f"valkey-{name}", config | {"maxmemory": maxmemory})

    def kill(self, server: Server) -> None:
        """Stops a standalone server, if it still runs."""
        if process := self._processes.pop(server.name, None):
            process.kill()
            process.wait()

    def oom_kills(self) -> int:
        return sum(cgroup.usage().oom_kills for cgroup in self._cgroups)

    def wait_for(self, what: str, condition: Callable[[], object], extra_seconds: float = 0) -> None:
        """Raises Failure as soon as a server is OOM-killed, or a standalone one exits."""

        def is_met() -> object:
            if self.oom_kills():
                raise Failure("OOM kill")
            for name, process in self._processes.items():
                if process.poll() is not None:
                    raise Failure(f"{name} exited with code {process.returncode}")
            return condition()

        retry_until(what, is_met, POLL_SECONDS, self.options.timeout * max(1, self.load.mib / 1024) + extra_seconds)

    def _start(self, program: Path, name: str, config: dict[str, str]) -> Server:
        server, data = Server(name, free_port()), self.directory / name
        command = [str(program), "--port", str(server.port), "--dir", str(data)]
        for directive, value in (STANDALONE_CONFIG | config).items():
            command += [f"--{directive}", value]
        for cgroup in self.create_pod(data):
            command = cgroup.wrap(command)
        environment = os.environ | {"JDK_JAVA_OPTIONS": self.java_options()}
        with open(self.directory / f"{name}.log", "ab") as log:
            self._processes[name] = subprocess.Popen(command, stdout=log, stderr=log, env=environment)
        self.callback(self.kill, server)
        self.wait_for(f"{name} to start", lambda: server.call("PING"))
        return server


def tls_config(directory: Path) -> dict[str, str]:
    key, certificate = str(directory / "tls.key"), str(directory / "tls.crt")
    request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 1 -subj /CN=bench".split()
    output_of("openssl", *request, "-addext", f"subjectAltName=IP:{HOST}", "-keyout", key, "-out", certificate)
    files = {"tls-key-file": key, "tls-cert-file": certificate, "tls-ca-cert-file": certificate}
    return files | {"tls-replication": "yes"}
