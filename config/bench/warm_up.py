"""Waits for the JIT warm-up, which a set's members run in the background after their start (docs/jit-warm-up.md)."""

import contextlib
import re
import sys
import time
from collections.abc import Iterable

from resp import Connection

POLL_SECONDS = 0.5
MAX_WAIT_SECONDS = 1200  # A warm-up under a CPU limit of 100m takes over ten minutes.
# A master expects no warm-up for up to two seconds after a load, and then resumes it.
UNEXPECTED_SECONDS = 3


def await_warm_up(ports: Iterable[int]) -> None:
    """Returns once no server on these loopback ports runs a warm-up, or expects to. Other servers return at once.

    Call it without a load on the master: a busy master only postpones its warm-up, and would resume it during the
    peer's run. Exits if a warm-up fails."""
    deadline = time.monotonic() + MAX_WAIT_SECONDS
    for port in ports:
        expected_at = time.monotonic()
        while (info := _warm_up_fields(port)).get("jit_warm_up", "done") != "done":
            if info["jit_warm_up"] == "failed":
                sys.exit(f"the JIT warm-up of the data node on port {port} failed: its log has the reason")
            if time.monotonic() > deadline:
                sys.exit(f"the JIT warm-up of the data node on port {port} has not ended after {MAX_WAIT_SECONDS} s")
            if info["jit_warm_up"] == "running" or info.get("jit_warm_up_expected") == "1":
                expected_at = time.monotonic()
            elif time.monotonic() - expected_at > UNEXPECTED_SECONDS:
                break
            time.sleep(POLL_SECONDS)


def _warm_up_fields(port: int) -> dict[str, str]:
    with contextlib.closing(Connection(port)) as link:
        reply = link.ask("INFO", "server")
    if not isinstance(reply, bytes):
        sys.exit(f"INFO failed on port {port}: {reply}")
    return dict(re.findall(r"(jit_warm_up\w*):(\w+)", reply.decode()))
