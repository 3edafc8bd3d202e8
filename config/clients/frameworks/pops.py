"""Finds the last element that a killed master popped from a list, in the replication stream that survived it.

The master replicates BLPOP and BRPOP as LPOP and RPOP, which do not name the element. A replica's MONITOR shows that
stream, so replaying it on a snapshot of the list gives the element.
"""

import re
from collections import deque
from collections.abc import Iterable, Iterator, Mapping, Sequence

from lib.resp import Connection
from lib.waiting import MAX_WAIT_SECONDS

QUOTED = re.compile(rb'"((?:[^"\\]|\\.)*)"')


def parse(line: bytes) -> list[bytes]:
    """Returns the words of the command in a line of MONITOR."""
    return [word.decode("unicode_escape").encode("latin-1") for word in QUOTED.findall(line)]


def replay(snapshots: Mapping[str, Sequence[bytes]], commands: Iterable[Sequence[bytes]]) -> dict[str, bytes]:
    """Returns the last element popped from each list. A snapshot takes effect at the LRANGE that read it."""
    lists: dict[str, deque[bytes]] = {}
    last: dict[str, bytes] = {}
    for name, *arguments in commands:
        command, key = name.upper(), arguments[0].decode("latin-1") if arguments else ""
        if key not in lists:
            if command == b"LRANGE" and key in snapshots:
                lists[key] = deque(snapshots[key])
        elif command == b"LPUSH":
            lists[key].extendleft(arguments[1:])
        elif command == b"RPUSH":
            lists[key].extend(arguments[1:])
        elif command == b"LPOP":
            last[key] = lists[key].popleft()
        elif command == b"RPOP":
            last[key] = lists[key].pop()
    return last


class PopWatch:
    """Monitors one replica. After its promotion its clients use only blocking pops, which `replay` ignores."""

    def __init__(self, port: int, keys: Sequence[str]) -> None:
        self.monitor = Connection(port, MAX_WAIT_SECONDS)
        self.monitor.ask("MONITOR")
        with Connection(port, MAX_WAIT_SECONDS) as reader:
            self.snapshots = {key: reader.ask("LRANGE", key, 0, -1) for key in keys}

    def __enter__(self) -> PopWatch:
        return self

    def __exit__(self, *_: object) -> None:
        self.monitor.close()

    def last_pops(self) -> dict[str, bytes]:
        return replay(self.snapshots, self._commands())

    def _commands(self) -> Iterator[list[bytes]]:
        self.monitor.send(["PING"])
        while (line := self.monitor.read()) != b"PONG":
            yield parse(line)
