"""Takes a slot migration to a chosen step, and keeps it there.

The steps of the handover take milliseconds, which polling would miss. So CLIENT PAUSE stops the process that the next
step needs: a master, which then appends nothing, or a shard's replicas, without which nothing is committed.
"""

import time
from collections.abc import Callable
from contextlib import suppress

from data_node import DataNode, Report
from lib.resp import Connection
from lib.waiting import Timeout, wait_for
from sharded_set import ShardedSet

STEPS = ("copy", "ready", "given", "owned", "cleanup")
MAX_STEP_SECONDS = 15
MAX_PAUSE_MILLIS = 60_000
POLL_SECONDS = 0.05


class StepMissed(Exception):
    """The migration failed, or is not at the expected step."""


class Migration:
    def __init__(self, servers: ShardedSet, name: str, source: DataNode, target: DataNode) -> None:
        self.servers = servers
        self.name = name
        self.source = source
        self.target = target
        self.paused: dict[str, Connection] = {}

    def stop_copy(self) -> None:
        """The source keeps accepting writes. After 15 s it gives the migration up, and the operator orders another."""
        self._pause(self.target)

    def advance_to(self, step: str) -> None:
        """Continues after `stop_copy`."""
        if step == "ready":
            self._reach_ready()
        elif step != "copy":
            self._reach_given()
            if step != "given":
                self._reach_owned()
            if step == "cleanup":
                self._reach_cleanup()

    def require(self, step: str) -> None:
        if (current := self._step()) != step:
            raise StepMissed(f"it is at {current or 'no step'}")

    def close(self) -> None:
        for link in self.paused.values():
            with suppress(OSError):
                link.ask("CLIENT", "UNPAUSE")

    def _reach_ready(self) -> None:
        """The copy needs the target's replicas, so the source must wait with the handover until they are paused."""
        self._pause(self.source)
        self._resume(self.target)
        self._await("the end of the copy", self._is_copied)
        self._pause(*self._replicas(self.target))
        self._resume(self.source)
        self._await_step("ready")

    def _reach_given(self) -> None:
        self._pause(*self._replicas(self.source))
        self._resume(self.target)
        self._await_step("given")

    def _reach_owned(self) -> None:
        self._pause(*self._replicas(self.target))
        self._resume(*self._replicas(self.source))
        self._await_step("owned")

    def _reach_cleanup(self) -> None:
        """Without its replicas, the source deletes only as many keys as may be uncommitted."""
        all_keys = self._source_report().hidden_keys
        self._pause(*self._replicas(self.source))
        self._resume(*self._replicas(self.target))
        self._await("the first deletion", lambda: self._source_report().hidden_keys < all_keys)
        self._pause(self.source)
        self._resume(*self._replicas(self.source))
        self._await_step("cleanup")

    def _is_copied(self) -> bool:
        before = self._source_report().fields
        has_all_keys = self.target.report().hidden_keys >= int(before["totalKeys"])
        time.sleep(2 * POLL_SECONDS)
        return has_all_keys and self._source_report().fields["copiedBytes"] == before["copiedBytes"]

    def _await_step(self, step: str) -> None:
        self._await(step, lambda: self._step() == step)

    def _await(self, goal: str, is_reached: Callable[[], bool]) -> None:
        try:
            wait_for(goal, is_reached, POLL_SECONDS, MAX_STEP_SECONDS)
        except Timeout as timeout:
            raise StepMissed(f"it did not reach {goal} in {MAX_STEP_SECONDS} s") from timeout

    def _source_report(self) -> Report:
        report = self.source.report()
        if report.migration != self.name or report.progress == "FAILED":
            raise StepMissed(report.fields.get("failure", "it has ended"))
        return report

    def _step(self) -> str | None:
        """Returns None between two steps. A report's stage is that of the last committed record."""
        target, source = self.target.report(), self._source_report()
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

    def _replicas(self, master: DataNode) -> list[DataNode]:
        return [node for node in self.servers.members(master.shard) if node.name != master.name]

    def _pause(self, *nodes: DataNode) -> None:
        for node in nodes:
            self.paused[node.name] = node.connect()
            self.paused[node.name].call("CLIENT", "PAUSE", MAX_PAUSE_MILLIS, "WRITE")

    def _resume(self, *nodes: DataNode) -> None:
        for node in nodes:
            if link := self.paused.pop(node.name, None):
                link.call("CLIENT", "UNPAUSE")
