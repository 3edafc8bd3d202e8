"""The current releases of Valkey and Redis that benchmarks compare the data node with."""

import os
import shutil
import sys
from collections.abc import Sequence
from pathlib import Path

CACHE = Path(os.environ.get("RRS_CLUSTER_HOME", Path.home() / ".cache/rrs-cluster"))
OPTION_HELP = "servers to compare with: valkey, redis or a program (default: both, as Valkey 9.1 and Redis 8.8)"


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
    """Returns the Sentinel that is installed beside a server, such as `valkey-sentinel`, or exits if there is none."""
    directory, name = os.path.split(server)
    sentinel = os.path.join(directory, name.replace("server", "sentinel"))
    if sentinel == server or not shutil.which(sentinel):
        sys.exit(f"{server} has no Sentinel: expected redis-sentinel or valkey-sentinel in the same directory")
    return sentinel


def chosen(programs: Sequence[str] | None) -> dict[str, str]:
    """Returns the programs of a `--peers` option by name, or the current peers if it was not given."""
    return dict(map(resolve, programs)) if programs else current()


def resolve(peer: str) -> tuple[str, str]:
    """Returns the name and the program. `valkey` and `redis` stand for their current releases."""
    if peer in ("valkey", "redis"):
        return next((name, program) for name, program in current().items() if name.lower().startswith(peer))
    return peer, absolute_path(peer)


def absolute_path(program: str) -> str:
    """Some benchmarks start their servers in another directory."""
    path = shutil.which(program)
    if path is None:
        sys.exit(f"--peers: {program} not found, or not executable")
    return os.path.abspath(path)
