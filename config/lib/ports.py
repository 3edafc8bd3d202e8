"""Finds ports on loopback that are free at the moment."""

import random
import socket
import sys

HOST = "127.0.0.1"
# Below Linux's ephemeral ports, so that no outgoing connection takes the port of a server that restarts.
RANGE_START, RANGE_END = 30000, 32000
MAX_ATTEMPTS = 100


def free_port() -> int:
    with socket.socket() as probe:
        probe.bind((HOST, 0))
        return int(probe.getsockname()[1])


def free_range(count: int) -> range:
    for first in random.sample(range(RANGE_START, RANGE_END - count), MAX_ATTEMPTS):
        ports = range(first, first + count)
        if all(map(_is_free, ports)):
            return ports
    sys.exit(f"found no {count} consecutive free ports from {RANGE_START} to {RANGE_END}: stop other local sets")


def _is_free(port: int) -> bool:
    with socket.socket() as probe:
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind((HOST, port))
        except OSError:
            return False
    return True
