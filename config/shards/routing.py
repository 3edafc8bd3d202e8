"""Hash slots, and a minimal Redis Cluster client."""

import binascii
import functools
import itertools
import time
from collections.abc import Sequence
from typing import Any

from lib.resp import Connection, Refused

SLOTS = 16384
MAX_REDIRECTS = 5

Address = tuple[str, int]


def slot_of(tag: str) -> int:
    """Returns the slot of a hash tag, or of a key that has none."""
    return binascii.crc_hqx(tag.encode(), 0) % SLOTS


@functools.cache
def key_of_each_slot() -> list[str]:
    keys: dict[int, str] = {}
    candidates = (f"k{number}" for number in itertools.count())
    while len(keys) < SLOTS:
        key = next(candidates)
        keys.setdefault(slot_of(key), key)
    return [keys[slot] for slot in range(SLOTS)]


def spread_keys(count: int) -> list[str]:
    """Returns keys in evenly spaced slots."""
    return [key_of_each_slot()[number * SLOTS // count] for number in range(count)]


def parse_address(text: str) -> Address:
    host, _, port = text.rpartition(":")
    return host, int(port)


class ClusterClient:
    """Remembers the address of each key, and follows MOVED. After a connection error it asks the next seed."""

    def __init__(self, seeds: Sequence[Address]) -> None:
        self.seeds = itertools.cycle(seeds)
        self.routes: dict[str, Address] = {}
        self.links: dict[Address, Connection] = {}
        self.redirects = 0
        self.redirected_at = 0.0

    def call(self, command: str, key: str, *arguments: object) -> Any:
        for _ in range(MAX_REDIRECTS):
            address = self.routes.pop(key, None) or next(self.seeds)
            link = self.links.pop(address, None) or Connection(address[1], host=address[0])
            reply = link.ask(command, key, *arguments)
            self.routes[key], self.links[address] = address, link
            if not isinstance(reply, Refused):
                return reply
            if not str(reply).startswith("MOVED"):
                break
            self.routes[key] = parse_address(str(reply).split()[2])
            self.redirects += 1
            self.redirected_at = time.monotonic()
        raise reply
