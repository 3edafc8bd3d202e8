"""Kills a master or the operator at a chosen step of a slot migration.

The steps of the handover take milliseconds, but each ends with a commit. Pausing a shard's replicas delays the commit,
and so keeps the migration at that step. A kill counts only for the step that both masters report just before it.
"""

import functools
import itertools
import os
import signal
import threading
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, contextmanager, suppress

from data_node import DataNode
from routing import call
from sharded_set import UNAVAILABLE, ShardedSet, repeating

STEPS = ("copy", "ready", "given", "owned", "cleanup")
VICTIMS = ("source", "target", "operator")
MAX_STEP_SECONDS = 8
COPY_PAUSE_SECONDS = 0.2
POLL_SECONDS = 0.02


class StepMissed(Exception):
    """The migration failed, or passed the step unobserved."""


class Migration:
    def __init__(self, servers: ShardedSet, name: str, source: DataNode, target: DataNode) -> None:
        self.servers = servers
        self.name = name
        self.source = source
        self.target = target

    @contextmanager
    def at(self, step: str) -> Iterator[None]:
        """Enters the block when the migration is at the step."""
        with ExitStack() as source_pause, ExitStack() as target_pause:
            if step == "ready":
                # The copy also waits for the target's replicas, so they resume briefly until it is complete.
                for _ in range(int(MAX_STEP_SECONDS / COPY_PAUSE_SECONDS)):
                    target_pause.close()
                    target_pause.enter_context(self._commits_paused(self.target))
                    time.sleep(COPY_PAUSE_SECONDS)
                    if self._step() not in ("copy", None):
                        break
            elif step != "copy":
                source_pause.enter_context(self._commits_paused(self.source))
                self._await("given")
                if step == "owned":
                    target_pause.enter_context(self._commits_paused(self.target))
                if step != "given":
                    source_pause.close()
            self._await(step)
            yield

    def _await(self, step: str) -> None:
        deadline = time.monotonic() + MAX_STEP_SECONDS
        while (current := self._step()) != step:
            if current in STEPS[STEPS.index(step) :] or time.monotonic() > deadline:
                raise StepMissed(f"it is at {current or 'no step'}")
            time.sleep(0.001)

    def _step(self) -> str | None:
        """Returns None between two steps. A report's stage is that of the last committed record."""
        target, source = self.target.report(), self.source.report()
        if source.migration != self.name or source.progress == "FAILED":
            raise StepMissed(source.fields.get("failure", "it has ended"))
        match source.progress, source.stage, target.stage:
            case "COPYING", _, _:
                return "copy"
            case "HOLDING", _, "IMPORTING" | "-" if target.has_uncommitted_record:
                return "ready"
            case "GIVEN", "-", "READY" if source.has_uncommitted_record:
                return "given"
            case "GIVEN", "GIVEN", "READY" if target.has_uncommitted_record:
                return "owned"
            case "GIVEN", "-", "-" if not source.has_uncommitted_record:
                if not source.hidden_keys:
                    raise StepMissed("it has ended")
                return "cleanup"
        return None

    @contextmanager
    def _commits_paused(self, master: DataNode) -> Iterator[None]:
        links = []
        try:
            for node in self.servers.members(master.shard):
                with suppress(*UNAVAILABLE):
                    if node is not master:
                        links.append(node.connect())
                        call(links[-1], "CLIENT", "PAUSE", 2000 * MAX_STEP_SECONDS, "WRITE")
            yield
        finally:
            for link in links:
                with suppress(OSError):
                    link.ask("CLIENT", "UNPAUSE")


class MigrationKills:
    """Uses each migration for one kill, until every victim was killed at every step."""

    def __init__(
        self, servers: ShardedSet, steps: Sequence[str], victims: Sequence[str], log: Callable[[str], None]
    ) -> None:
        self.servers = servers
        self.log = log
        self.planned = list(itertools.product(steps, victims))
        self.done: set[tuple[str, str]] = set()
        self.claimed: set[tuple[str, str]] = set()
        self.lock = threading.Lock()

    def remaining(self) -> list[tuple[str, str]]:
        return [kill for kill in self.planned if kill not in self.done]

    @contextmanager
    def running(self, max_shards: int) -> Iterator[None]:
        with ExitStack() as threads:
            for shard in range(max_shards):
                threads.enter_context(repeating(functools.partial(self._watch, shard), POLL_SECONDS))
            yield

    def _watch(self, shard: int) -> None:
        masters = self.servers.masters
        if shard not in masters or not self.remaining():
            return
        report = masters[shard].report()
        if report.progress != "COPYING" or report.target() not in masters:
            return
        migration = Migration(self.servers, report.migration, masters[shard], masters[report.target()])
        if kill := self._claim(migration):
            try:
                self._kill(migration, *kill)
            finally:
                self.claimed.remove(kill)

    def _claim(self, migration: Migration) -> tuple[str, str] | None:
        """Spares a shard that is still recovering, because Quorum does not survive the loss of a majority."""
        source, target = (self.servers.is_healthy(node.shard) for node in (migration.source, migration.target))
        with self.lock:
            allowed = {"source": source, "target": target, "operator": source and target and not self.claimed}
            for step, victim in self.remaining():
                if allowed[victim] and (step, victim) not in self.claimed:
                    self.claimed.add((step, victim))
                    return step, victim
        return None

    def _kill(self, migration: Migration, step: str, victim: str) -> None:
        what = f"the {victim} at {step}, {migration.source.name} to {migration.target.name}"
        try:
            with migration.at(step):
                if victim == "operator":
                    self.servers.kill_operator()
                else:
                    os.kill((migration.source if victim == "source" else migration.target).pid, signal.SIGKILL)
                self.done.add((step, victim))
                self.log(f"killed {what}")
                time.sleep(0.1)  # The process must be gone before the replicas resume.
            time.sleep(2 * self.servers.refresh_seconds)
        except (StepMissed, *UNAVAILABLE) as reason:
            self.log(f"missed {what}: {reason}")
