"""The current releases of Valkey and Redis that benchmarks compare the data node with."""

import os
import sys
from collections.abc import Sequence
from pathlib import Path

CACHE = Path(os.environ.get("RRS_CLUSTER_HOME", Path.home() / ".cache/rrs-cluster"))


def current() -> dict[str, str]:
    """Returns each peer's program by name, or exits if one is not installed."""
    programs = {
        "Valkey 9.1": os.environ.get("RRS_VALKEY_SERVER", str(CACHE / "valkey/bin/valkey-server")),
        "Redis 8.8": str(CACHE / "redis-8.8/bin/redis-server"),
    }
    for program in programs.values():
        if not os.access(program, os.X_OK):
            sys.exit(f"{program} not found: run `config/test/tools all`")
    return programs


def sentinel_of(server: str) -> str:
    """Returns the Sentinel that is installed with a server, such as `valkey-sentinel` for `valkey-server`."""
    return server.removesuffix("server") + "sentinel"


def chosen(programs: Sequence[str] | None) -> dict[str, str]:
    """Returns the programs of a `--peers` option by name, or the current peers if it was not given."""
    return {program: program for program in programs} if programs else current()
