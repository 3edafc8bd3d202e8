"""Runs rrs-node or valkey-server processes on loopback, each with its own memory limit and optional CPU limit."""
import functools
import os
import shutil
import subprocess
from pathlib import Path

from lib.paths import PROJECT
from lib.ports import free_port

from .cgroup import Cgroup
from .client import Address, Failure
from .deployment import CLEAN_EXIT_CODES, Deployment, Node, output_of

CONFIG = {"bind": "127.0.0.1", "shutdown-on-sigterm": "save", "repl-diskless-sync-delay": "0"}


def operator_java_options(launcher: Path, limit: int) -> str:
    """Asks the operator of the launcher's checkout."""
    return pod_java_options((launcher.resolve().parent / "../../../../operator/target/dist").resolve(), limit)


@functools.cache
def pod_java_options(operator_dist: Path, limit: int) -> str:
    """Runs the operator's NodeMemory, so that tests and benchmarks have no copy of its formula."""
    if not (operator_dist / "lib").is_dir():
        raise Failure(f"{operator_dist}/lib not found: run `make build` first")
    return output_of(f"{output_of(PROJECT / 'config/jdk25')}/bin/java", "-cp", f"{operator_dist}/lib/*",
                     Path(__file__).with_name("NodeJavaOptions.java"), str(limit))


class Processes(Deployment):
    """The first process is the master."""

    def __init__(self, program: Path, limit: int, config: dict[str, str], directory: Path, with_replica: bool,
                 java_options: str = "", millicores: int | None = None) -> None:
        super().__init__()
        self.program, self.limit, self.config, self.directory = program, limit, CONFIG | config, directory
        self.names = [f"{program.name}-{role}" for role in (["master", "replica"] if with_replica else ["master"])]
        self.environment = os.environ | {"JDK_JAVA_OPTIONS": java_options}
        self.millicores = millicores
        self.cgroups: dict[str, list[Cgroup]] = {}
        self.processes: dict[str, subprocess.Popen[bytes]] = {}

    def start(self) -> None:
        for name in self.names:
            (self.directory / name).mkdir()
            self.cleanup.callback(shutil.rmtree, self.directory / name)
            cgroup_name = f"rrs-bench-{os.getpid()}-{self.directory.name}-{name}"
            self.cgroups[name] = Cgroup.create_limited(cgroup_name, self.limit, self.millicores, self.cleanup)
            self._launch(name, Address("127.0.0.1", free_port()))
        self._assign_roles()
        self.wait_for_replicas()

    def restart(self) -> None:
        for name in self.names:
            process = self.processes.pop(name)
            process.terminate()
            self.wait_for(f"{name} to shut down", lambda: process.poll() is not None)
            if process.returncode not in CLEAN_EXIT_CODES:
                raise Failure(f"{name} exited with code {process.returncode} during its shutdown")
        stopped, self.nodes = self.nodes, []
        for node in stopped:
            self._launch(node.name, node.address)
        self.wait_for_replicas()

    def exits(self) -> list[str]:
        return [f"{name} exited with code {process.returncode}"
                for name, process in self.processes.items() if process.poll() is not None]

    def _role_arguments(self, name: str) -> list[str]:
        return ["--replicaof", "127.0.0.1", str(self.nodes[0].address.port)] if self.nodes else []

    def _assign_roles(self) -> None:
        """For members of a set, which get their roles at runtime."""

    def _launch(self, name: str, address: Address) -> None:
        command = [str(self.program.absolute()), "--port", str(address.port), "--dir", str(self.directory / name)]
        for directive, value in self.config.items():
            command += [f"--{directive}", value]
        command += self._role_arguments(name)
        for each in self.cgroups[name]:
            command = each.wrap(command)
        cgroup = self.cgroups[name][0]
        with open(self.directory / f"{name}.log", "ab") as log:
            process = subprocess.Popen(command, stdout=log, stderr=log, env=self.environment,
                                       cwd=self.directory, start_new_session=True)
        self.processes[name] = process
        self.cleanup.callback(kill, process, cgroup)
        node = Node(name, address, process.pid, cgroup)
        self.nodes.append(node)
        self.wait_for(f"{name} to start", lambda: node.info()["loading"] == "0")


def kill(process: subprocess.Popen[bytes], cgroup: Cgroup) -> None:
    """Also kills Valkey's forked child, which can outlive it."""
    process.kill()
    process.wait()
    cgroup.kill_all()
