"""The torture test's writes, and the check of the data afterwards."""

import itertools
import json
import random
import time
from collections import Counter
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager

from data_node import DataNode
from history import Ack, FilterHistory, History, Violation
from lib.resp import Connection, Refused
from lib.waiting import retry_until
from routing import slot_of, spread_keys
from sharded_set import ShardedSet, repeating

LISTS = 512
DOCUMENTS = FILTERS = 64
# The error rate and the capacity. A smaller filter would have false positives at any error rate.
FILTER_SIZE = (1e-15, 5000)
PIPELINE = 100
PROBES = 20
BULK_PIPELINE = 1000
REJECTIONS = {"MOVED", "TRYAGAIN", "CLUSTERDOWN", "READONLY", "LOADING", "NOREPLICAS", "MASTERDOWN"}


class Load:
    def __init__(self, servers: ShardedSet, static_keys: int, rate: int, seed: int) -> None:
        self.servers = servers
        self.rate = rate
        self.seed = seed
        # Long names make a cleanup too large to finish while it cannot commit.
        self.static_keys = [f"static:{number:057}" for number in range(static_keys)]
        self.documents = {f"json:{key}" for key in spread_keys(DOCUMENTS)}
        self.histories = {key: History() for key in [*spread_keys(LISTS), *sorted(self.documents)]}
        self.histories |= {f"bloom:{key}": FilterHistory() for key in spread_keys(FILTERS)}
        self.keys = list(self.histories)
        self.values = itertools.count()
        self.writers: list[Writer] = []

    def acknowledged(self) -> int:
        return sum(len(history.acknowledged) for history in self.histories.values())

    def errors(self) -> Counter[str]:
        return sum((writer.errors for writer in self.writers), Counter())

    @contextmanager
    def running(self, max_shards: int) -> Iterator[None]:
        for link, keys in self._batches([*self.static_keys, *self.keys[LISTS:]]):
            if errors := set(link.ask_all([self._creation(key) for key in keys])) - {b"OK"}:
                raise errors.pop()
        self.writers = [Writer(self, shard, direct) for shard in range(max_shards) for direct in (False, True)]
        with ExitStack() as threads:
            for writer in self.writers:
                threads.enter_context(repeating(writer.write, 0))
            yield

    def _creation(self, key: str) -> tuple[object, ...]:
        if key in self.documents:
            return "JSON.SET", key, "$", "[]"
        return ("BF.RESERVE", key, *FILTER_SIZE) if key in self.histories else ("SET", key, key)

    def addition(self, key: str, value: int) -> tuple[object, ...]:
        if key in self.documents:
            return "JSON.ARRAPPEND", key, ".", value
        return "BF.ADD" if isinstance(self.histories[key], FilterHistory) else "RPUSH", key, value

    def _read(self, link: Connection, key: str) -> list[int]:
        history = self.histories[key]
        if isinstance(history, FilterHistory):
            sent = history.sent()
            return list(itertools.compress(sent, link.call("BF.MEXISTS", key, *sent))) if sent else []
        if key in self.documents:
            return list(json.loads(link.call("JSON.GET", key) or "[]"))
        return list(map(int, link.call("LRANGE", key, 0, -1)))

    def violations(self) -> Iterator[Violation]:
        """Requires a settled set without writers."""
        masters = list(self.servers.masters.values())
        owners = Counter(slot for master in masters for slot in master.report().slots())
        for key in self.keys:
            if (count := owners[slot_of(key)]) != 1:
                yield Violation("TWO_WRITERS" if count else "LOST", f"slot {slot_of(key)} has {count} owners")
        for master in masters:
            yield from self._list_violations(master)
        for link, keys in self._batches(self.static_keys):
            for key, value in zip(keys, link.ask_all([("GET", key) for key in keys])):
                if value != key.encode():
                    yield Violation("LOST", f"{key} is {value!r}")
        extra = sum(master.connect().call("DBSIZE") for master in masters) - len(self.static_keys) - len(self.keys)
        if extra > 0:
            yield Violation("RESURRECTED", f"DBSIZE counts {extra} keys too many")

    def _list_violations(self, master: DataNode) -> Iterator[Violation]:
        replicas = [node for node in self.servers.members(master.shard) if node is not master]
        offset = master.status()["offset"]
        retry_until("the replicas to catch up", lambda: all(node.status()["offset"] >= offset for node in replicas))
        links = [node.connect() for node in (master, *replicas)]
        for link in links:
            link.call("READONLY")
        for key in owned_by(master, self.keys):
            stored, *copies = [self._read(link, key) for link in links]
            for kind, detail in self.histories[key].violations(stored, copies):
                yield Violation(kind, f"{key} in slot {slot_of(key)}: {detail}")

    def _batches(self, all_keys: list[str]) -> Iterator[tuple[Connection, list[str]]]:
        for master in self.servers.masters.values():
            link, keys = master.connect(), owned_by(master, all_keys)
            for first in range(0, len(keys), BULK_PIPELINE):
                yield link, keys[first : first + BULK_PIPELINE]


def owned_by(master: DataNode, keys: list[str]) -> list[str]:
    slots = master.report().slots()
    return [key for key in keys if slot_of(key) in slots]


class Writer:
    """Writes to one shard, at its announced address or directly to its master, and never retries a write.

    It follows no redirect. Each pipeline has keys that the shard accepted before, and PROBES keys of any slot, so a
    shard is offered writes for a slot before it receives the slot and after it gives the slot away.
    """

    def __init__(self, load: Load, shard: int, is_direct: bool) -> None:
        self.load = load
        self.shard = shard
        self.is_direct = is_direct
        self.random = random.Random(f"{load.seed}/{shard}/{is_direct}")
        self.master: DataNode | None = None
        self.link: Connection | None = None
        self.accepted: set[str] = set()
        self.errors: Counter[str] = Counter()

    def write(self) -> None:
        masters = self.load.servers.masters
        time.sleep(PIPELINE * 2 * max(1, len(masters)) / self.load.rate)
        if self.is_direct and not self.accepted and masters.get(self.shard) is not self.master:
            self.link = None
        if self.link:
            self._send_pipeline(self.link)
        elif master := masters.get(self.shard):
            self.master = master
            self.link = master.connect(None if self.is_direct else master.announced_address())

    def _send_pipeline(self, link: Connection) -> None:
        keys = self.random.choices(sorted(self.accepted), k=PIPELINE) if self.accepted else []
        keys += self.random.choices(self.load.keys, k=PROBES)
        self.random.shuffle(keys)
        writes = [(key, next(self.load.values)) for key in keys]
        for key, value in writes:
            self.load.histories[key].unknown.add(value)
        try:
            link.send(*(self.load.addition(*write) for write in writes))
            for key, value in writes:
                self._record(key, value, link.read())
        except OSError:
            self.errors["disconnected"] += 1
            self.link = None

    def _record(self, key: str, value: int, reply: int | Refused) -> None:
        history = self.load.histories[key]
        if isinstance(reply, int):
            history.acknowledged.append(Ack(value, reply, self.shard))
            history.unknown.remove(value)
            self.accepted.add(key)
            return
        code = str(reply).split()[0]
        self.errors[code] += 1
        if code in REJECTIONS:
            history.unknown.remove(value)
            if isinstance(history, FilterHistory):
                history.rejected.add(value)
            self.accepted.discard(key)
