"""Runs a load generator, and summarizes its samples."""

import functools
import json
import os
import subprocess
import time
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

import catalog
from lib.paths import PROJECT
from memory_bench.client import Failure
from sync_bench.testbed import Testbed

from .cases import Case

HERE = Path(__file__).parent
EXIT_SECONDS = 60
# Lets the generator stop sending to the old master, so that no such request counts for the new one.
SWITCH_SECONDS = 0.02


@dataclass(frozen=True)
class Summary:
    """Latencies are in milliseconds."""

    answered: int
    failed: int
    p50: float
    p99: float
    p999: float
    longest: float


@functools.cache
def program() -> Path:
    built = PROJECT / "target/latency-load"
    command = ["go", "-C", str(HERE / "load"), "build", "-trimpath", "-buildvcs=false", "-o", str(built), "."]
    subprocess.run(command, check=True, env=os.environ | {"CGO_ENABLED": "0"})
    return built


class Generator:
    """Sends nothing until `send_to` is called."""

    def __init__(self, bed: Testbed, case: Case, authority: str | None) -> None:
        self._samples = bed.directory / "samples.txt"
        environment = dict(os.environ)
        command = [str(program()), "send", "-rate", str(case.rate), "-mix", case.mix, "-ca", authority or ""]
        if case.mix == "bullmq":
            ((_, modules),) = catalog.FRAMEWORKS["bullmq"].install()
            environment |= modules
            practice = bed.start_valkey("practice", {"maxmemory-policy": "noeviction"})
            command = ["node", str(HERE / "bullmq-load.js"), str(case.rate), str(practice.port)]
        log = bed.directory / "generator.log"
        with open(self._samples, "w") as samples, open(log, "w") as errors:
            self._process = subprocess.Popen(
                command, stdin=subprocess.PIPE, stdout=samples, stderr=errors, env=environment, text=True
            )
        bed.callback(self._process.wait)
        bed.callback(self._process.kill)
        if case.mix == "bullmq":
            bed.wait_for("the BullMQ client to warm up", lambda: "ready" in log.read_text().splitlines())
            bed.kill(practice)

    def send_to(self, port: int | None) -> float:
        """Reconnects all clients, or pauses the load. Returns the Unix time from which that holds."""
        assert self._process.stdin
        print(file=self._process.stdin, flush=True)
        time.sleep(SWITCH_SECONDS)
        print(port or "", file=self._process.stdin, flush=True)
        return time.time()

    def finish(self, windows: Sequence[tuple[float, float]]) -> list[Summary]:
        """Ends the load, and summarizes the requests that started in each window."""
        self._process.communicate(timeout=EXIT_SECONDS)
        if self._process.returncode:
            raise Failure(f"the load generator exited with code {self._process.returncode}")
        output = subprocess.check_output([program(), "percentiles", self._samples], input=json.dumps(windows).encode())
        self._samples.unlink()
        return [Summary(**fields) for fields in json.loads(output)]
