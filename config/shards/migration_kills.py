"""Uses each slot migration for one kill, until every victim was killed at every step."""

import functools
import itertools
import threading
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, closing, contextmanager

from lib.resp import UNAVAILABLE
from migration_steps import Migration, StepMissed
from routing import SLOTS
from sharded_set import ShardedSet, repeating

VICTIMS = ("source", "target", "operator")
POLL_SECONDS = 0.03
IDLE_POLL_SECONDS = 0.25
MAX_WAIT_SECONDS = 30
# How long a migration stays at a step before the kill, so that the writers send to both shards in that state.
DWELL_SECONDS = 0.25


class MigrationKills:
    def __init__(
        self, servers: ShardedSet, steps: Sequence[str], victims: Sequence[str], log: Callable[[str], None]
    ) -> None:
        self.servers = servers
        self.log = log
        self.planned = list(itertools.product(steps, victims))
        if servers.restarts_with_operator:  # That is cheaper after the scale-in.
            self.planned.sort(key=lambda kill: kill[1] == "operator")
        self.done: set[tuple[str, str]] = set()
        self.first_seen_at: dict[str, float] = {}
        self.operator_killed_at = 0.0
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
        masters, shards = self.servers.masters, self.servers.shards
        if shard not in masters or not self.remaining():
            time.sleep(IDLE_POLL_SECONDS)
            return
        report = masters[shard].report()
        if report.progress == "COPYING" and report.target() in masters:
            self._use(Migration(self.servers, report.migration, masters[shard], masters[report.target()]))
        elif report.slot_count() <= (SLOTS / shards + 1 if shard < shards else 0):  # It has no slots to give away.
            time.sleep(IDLE_POLL_SECONDS)

    def _use(self, migration: Migration) -> None:
        """Stops the migration until a kill is possible, because one that ends unused costs another resharding."""
        deadline = self.first_seen_at.setdefault(migration.name, time.monotonic()) + MAX_WAIT_SECONDS
        try:
            with closing(migration):
                migration.stop_copy()
                while self.remaining() and time.monotonic() < deadline and not self._try_kill(migration):
                    time.sleep(IDLE_POLL_SECONDS)
        except (StepMissed, *UNAVAILABLE) as reason:
            self.log(f"missed {migration.source.name} to {migration.target.name}: {reason}")

    def _try_kill(self, migration: Migration) -> bool:
        with self.lock:
            migration.require("copy")
            kill = self._choose(migration)
            if kill:
                self._kill(migration, *kill)
            return kill is not None

    def _choose(self, migration: Migration) -> tuple[str, str] | None:
        """Spares shards that are still recovering, because Quorum does not survive the loss of a majority."""
        may_hand_over = migration.source.report().fields.get("soleMaster") == "1"
        if not (may_hand_over and all(self.servers.is_healthy(n.shard) for n in (migration.source, migration.target))):
            return None
        # Only a migration that the operator has ordered since its last kill shows that it is at work again.
        has_operator = self.first_seen_at[migration.name] > self.operator_killed_at
        return next(((step, victim) for step, victim in self.remaining() if victim != "operator" or has_operator), None)

    def _kill(self, migration: Migration, step: str, victim: str) -> None:
        """A kill counts only for the step that both masters report just before it."""
        migration.advance_to(step)
        time.sleep(DWELL_SECONDS)
        migration.require(step)
        if victim == "operator":
            self.servers.kill_operator()
            self.operator_killed_at = time.monotonic()
        else:
            self.servers.kill((migration.source if victim == "source" else migration.target).pid)
        self.done.add((step, victim))
        self.log(f"killed the {victim} at {step}, {migration.source.name} to {migration.target.name}")
        # The process must be gone, and known to be, before the others resume and the next kill is chosen.
        time.sleep(2 * self.servers.refresh_seconds)
