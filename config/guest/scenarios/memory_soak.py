"""The soak of `make bench-memory` at 512Mi: no OOM kill, exit or wrong value."""

import random
import re
import shutil
import subprocess
import sys

from guest.host import map_limit
from guest.host.installation import MissingTool
from guest.host.machine import Machine
from guest.protocol import DISKS, OUTPUT
from guest.scenarios import Options
from lib.paths import PROJECT

SECONDS = 600
MISSED_TARGET = 3
# Whether the replica catches up under load depends on speed, and `make bench-memory` requires it.
# The digests are still compared after the load.
NEEDS_SPEED = re.compile(r"never happened.*equal digests$")


def run(machine: Machine, options: Options) -> None:
    if not map_limit.is_sufficient():
        raise MissingTool(f"vm.max_map_count is below {map_limit.MAPPINGS}: raise it, or run as root")
    machine.memory_mib = 3072
    machine.max_boot_seconds = 6 * SECONDS
    machine.boot(soak, SECONDS)


def soak(seconds: int) -> None:
    directory = DISKS[0] / "soak"
    options = ["--sizes=512Mi", f"--seconds={seconds}", f"--seed={random.getrandbits(31)}", f"--directory={directory}"]
    command = [sys.executable, str(PROJECT / "config/bench/memory"), "soak", "--keep-logs", *options]
    result = subprocess.run(command, stdout=subprocess.PIPE, text=True)
    print(result.stdout)
    for log in directory.glob("*/*.*"):
        shutil.copyfile(log, OUTPUT / log.name)
    assert result.returncode in (0, MISSED_TARGET), f"the soak ended with exit code {result.returncode}"
    assert not misses(result.stdout), misses(result.stdout)


def misses(report: str) -> list[str]:
    return [line for line in report.splitlines() if "MISSED" in line and not NEEDS_SPEED.search(line)]
