"""A data node of a sharded set, and its report as docs/development/shard-protocol.md defines it."""

from dataclasses import dataclass, field
from functools import cached_property
from typing import Any

from lib.resp import Connection
from routing import Address, parse_address

TIMEOUT_SECONDS = 10


def as_map(reply: list[Any]) -> dict[str, Any]:
    words = [word.decode() if isinstance(word, bytes) else word for word in reply]
    return dict(zip(words[::2], words[1::2]))


class Report:
    def __init__(self, fields: dict[str, str]) -> None:
        self.fields = fields
        self.migration = fields.get("migration", "")
        self.progress = fields.get("progress", "")
        self.hidden_keys = int(fields.get("hiddenKeys", 0))
        self.has_uncommitted_record = fields.get("settled") == "0"
        record = fields.get("record", "- 0 0 0 - - - -").split()
        self.shard, _, confirmed, frozen, self.owners, _, self.stage = record[:7]
        self.is_idle = (confirmed, frozen, self.stage, self.hidden_keys) == ("1", "0", "-", 0)

    def target(self) -> int:
        return int(self.migration.split(":")[1])

    def slots(self) -> set[int]:
        return set().union(*self._ranges())

    def slot_count(self) -> int:
        return sum(map(len, self._ranges()))

    def _ranges(self) -> list[range]:
        claims = [claim.split(":") for claim in self.owners.split(",") if claim != "-"]
        own = [claim[0].split("-") for claim in claims if claim[1] == self.shard]
        return [range(int(ends[0]), int(ends[-1]) + 1) for ends in own]


@dataclass
class DataNode:
    """One process. Thread-safe; its methods raise OSError or Refused if it is down or loading."""

    name: str
    shard: int
    address: Address
    pid: int
    set_password: str = field(repr=False)
    client_password: str = field(default="", repr=False)
    idle_links: list[Connection] = field(default_factory=list, repr=False)

    def connect(self, address: Address | None = None) -> Connection:
        """Connects as an application, by default to the process's own address."""
        host, port = address or self.address
        link = Connection(port, TIMEOUT_SECONDS, host)
        if self.client_password:
            link.call("AUTH", self.client_password)
        return link

    def announced_address(self) -> Address:
        lines = self.connect().call("CLUSTER", "NODES").decode().splitlines()
        own = [line.split()[1] for line in lines if "myself" in line]
        if not own:
            raise ConnectionError(f"{self.name} has no routing map yet")
        return parse_address(own[0].partition("@")[0])

    def status(self) -> dict[str, Any]:
        return self._query("STATUS")

    def report(self) -> Report:
        return Report(self._query("SLOTS", self._set_id, "REPORT"))

    @cached_property
    def _set_id(self) -> str:
        return self.status()["setId"]

    def _query(self, *words: str) -> dict[str, Any]:
        try:
            link = self.idle_links.pop()
        except IndexError:
            link = Connection(self.address[1], TIMEOUT_SECONDS, self.address[0])
            link.call("AUTH", "replicaset", self.set_password)
        reply = link.call("REPLICASET", *words)
        self.idle_links.append(link)
        return as_map(reply)
