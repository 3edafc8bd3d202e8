"""The host's view of a guest: the kernel, its I/O threads, and one traced process for each address space."""

import os
import time
from contextlib import suppress
from pathlib import Path

# Fields 3, 6, 14, 15 and 39 of /proc/PID/stat, counted from the one after the name.
STATE, SESSION, USER_TICKS, SYSTEM_TICKS, PROCESSOR = 0, 3, 11, 12, 36
SIGNAL_SETS = ("SigPnd", "ShdPnd", "SigBlk")


def pin_to_current_cpu(pid: int) -> None:
    """Each system call and page fault of the guest switches between host processes, which is faster on one CPU."""
    os.sched_setaffinity(pid, {int(_stat(Path(f"/proc/{pid}"))[PROCESSOR])})


def describe_session(leader: int) -> str:
    """One line for each process, observed for a second: it shows whether a hung guest spins or what it waits for."""
    before = _ticks_by_process(leader)
    time.sleep(1)
    lines = []
    for process, ticks in _ticks_by_process(leader).items():
        with suppress(OSError):
            status = (process / "status").read_text().splitlines()
            signals = " ".join("".join(line.split()) for line in status if line.startswith(SIGNAL_SETS))
            lines.append(
                f"{process.name} state:{_stat(process)[STATE]} ticks:{ticks - before.get(process, 0)}"
                f" wchan:{(process / 'wchan').read_text()} {signals}"
            )
    return "\n".join(lines)


def _ticks_by_process(leader: int) -> dict[Path, int]:
    ticks = {}
    for process in Path("/proc").glob("[0-9]*"):
        with suppress(OSError):
            fields = _stat(process)
            if int(fields[SESSION]) == leader:
                ticks[process] = int(fields[USER_TICKS]) + int(fields[SYSTEM_TICKS])
    return ticks


def _stat(process: Path) -> list[str]:
    return (process / "stat").read_text().rpartition(")")[2].split()
