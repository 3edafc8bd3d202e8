"""Runs a case on Valkey and then on the data nodes, and gives the verdict."""

import math
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from functools import partial
from itertools import zip_longest
from pathlib import Path
from typing import NamedTuple

from bench.memory_bench.client import ERRORS, Failure
from bench.memory_bench.deployment import Deployment, Node
from bench.memory_bench.soak_load import content
from lib.waiting import Timeout, retry_until

from . import ballast
from .case import Case, Target, step
from .replies import exchange
from .servers import Servers

PASSED, SKIPPED, FAILED = "ok", "skipped", "FAILED"
# A full data node stays this far below maxmemory, so that the first write of a script or transaction is admitted.
FULL_MARGIN_BYTES = 2 << 20
# Every named case fits in an empty pod of this size, so a skip there would hide a broken test.
NAMED_CASES_LIMIT = 512 << 20


class TooLarge(Exception):
    """The case asks for more than the pod must do."""


class Observed(NamedTuple):
    results: list[tuple[str, object]]
    peak: int


@dataclass(frozen=True)
class Comparison:
    servers: Servers
    case: Case
    fill: str
    mode: str
    directory: Path

    def verdict(self) -> tuple[str, str]:
        """Returns the outcome and its cause."""
        try:
            expected = self._on_valkey()
        except TooLarge as reason:
            must_fit = not self.case.is_seeded and self.fill == "empty" and self.servers.limit >= NAMED_CASES_LIMIT
            return FAILED if must_fit else SKIPPED, str(reason)
        except (*ERRORS, Timeout) as error:
            return FAILED, f"no reference, because Valkey failed: {error}"
        reference = f"Valkey's peak {expected.peak >> 20} MiB"
        try:
            actual = self._observe(partial(self.servers.ours, directives=self.case.directives), is_reference=False)
        except (*ERRORS, Timeout) as error:
            return FAILED, f"{error} ({reference})"
        for (what, wanted), (_, got) in zip_longest(expected.results, actual.results, fillvalue=("results", None)):
            if got != wanted:
                return FAILED, f"{what}: expected {wanted}, got {got} ({reference})"
        return PASSED, f"peak {actual.peak >> 20} MiB, {reference}"

    def _on_valkey(self) -> Observed:
        try:
            return self._observe(self.servers.valkey, is_reference=True)
        except Failure as error:
            if "OOM " in str(error):
                raise TooLarge(f"Valkey ran out of memory: {error}") from error
            raise

    def _observe(self, create: Callable[[Path, str, str], Deployment], is_reference: bool) -> Observed:
        with create(self.directory, self.fill, self.mode).running() as deployment:
            another = create(self.directory / "destination", "empty", "single").running
            with Target(deployment, self.servers.options.timeout, another) as target:
                ballast_keys = self._prepare(target, is_reference)
                _await_replica(deployment, target)
                self.case.work.run(target)
                _await_replica(deployment, target)
                peak = max(map(_peak_resident_bytes, deployment.nodes))
                if is_reference and peak > self.servers.allowance:
                    raise TooLarge(f"Valkey's peak {peak >> 20} MiB is above {self.servers.allowance >> 20} MiB")
                self._remove_ballast(target, ballast_keys)
                _await_replica(deployment, target)
            data = content(target.master) if is_reference else _common_content(deployment)
            target.record("the data", data)
            if self.mode == "aof" and not is_reference:
                with step("AOF reload"):
                    deployment.restart()
                    if (reloaded := _common_content(deployment)) != data:
                        raise Failure(f"expected {data}, got {reloaded}")
        return Observed(target.results, peak)

    def _prepare(self, target: Target, is_reference: bool) -> int:
        """Stores the case's data and the ballast, and returns the number of ballast keys."""
        work = self.case.work
        with step("storing the data"):
            client = target.connect()
            for requests in work.data.pipelines() if work.data else ():
                exchange([client], requests)
            client.call("WAIT", 1, 0)
        level = self.servers.maxmemory - work.growth - FULL_MARGIN_BYTES
        if is_reference and ballast.used_bytes(client.info()) > level:
            raise TooLarge(f"the data does not fit in a maxmemory of {self.servers.maxmemory >> 20} MiB")
        with step("filling"):
            return ballast.fill(target, {"empty": 0, "full": level, "cache": math.inf}[self.fill])

    def _remove_ballast(self, target: Target, written: int) -> None:
        """The two servers hold different amounts of it."""
        if self.fill == "full":
            for on_replica in (False, True):
                target.record("lost ballast keys", written - ballast.connect(target, on_replica).call("DBSIZE"))
        ballast.connect(target).call("FLUSHDB")


def _await_replica(deployment: Deployment, target: Target) -> None:
    offset = int(target.master.info()["master_repl_offset"])

    def has_caught_up() -> bool:
        deployment.check()
        replica = target.replica.info()
        if int(target.master.info()["sync_full"]) > target.allowed_full_syncs:
            raise Failure("the replica needed a full sync")
        return replica["master_link_status"] == "up" and int(replica["slave_repl_offset"]) >= offset

    retry_until("the replica to catch up", has_caught_up, seconds=target.timeout)


def _common_content(deployment: Deployment) -> str:
    with ThreadPoolExecutor() as pool:
        master, replica = pool.map(content, deployment.nodes)
    if master != replica:
        raise Failure(f"the master has {master}, but the replica has {replica}")
    return master


def _peak_resident_bytes(node: Node) -> int:
    return int(Path(f"/proc/{node.pid}/status").read_text().split("VmHWM:")[1].split()[0]) << 10
