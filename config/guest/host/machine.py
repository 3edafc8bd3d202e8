"""A guest with one CPU and no network card, whose disks outlast each boot."""

import os
import pickle
import random
import shutil
import signal
import subprocess
import threading
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import cast

from guest.protocol import CALL_FILE, CUT_POWER, DISKS, RESULT_FILE, Failure

from . import initramfs
from .installation import KERNEL, build_xstate_library, require
from .processes import describe_session, pin_to_current_cpu


class Machine:
    """A scenario can change the public attributes before the first boot."""

    def __init__(self, scratch: Path, output: Path) -> None:
        self.memory_mib = 2048
        self.disk_count = 1
        self.disk_mib = 4096
        self.shares: list[Path] = []  # more directories for the guest to read, at the same paths
        self.max_boot_seconds = 900  # only ends a run that hangs
        self._scratch = scratch
        self._output = output
        self._xstate_library = scratch / "xstate.so"

    def boot[**Arguments, Result](
        self, function: Callable[Arguments, Result], *args: Arguments.args, **kwargs: Arguments.kwargs
    ) -> Result:
        """Calls a module-level function in a new guest, and cuts the power as soon as it returns."""
        call, result = self._output / CALL_FILE, self._output / RESULT_FILE
        call.write_bytes(pickle.dumps((random.getrandbits(64), partial(function, *args, **kwargs))))
        self._run_kernel(self._prepare())
        outcome = pickle.loads(result.read_bytes())
        call.unlink()
        result.unlink()
        if isinstance(outcome, Failure):
            raise outcome
        return cast(Result, outcome)

    def _prepare(self) -> list[str]:
        """Returns the kernel's arguments."""
        archive, disks = self._scratch / "initramfs", DISKS[: self.disk_count]
        if not archive.exists():
            require("unshare", "util-linux")
            mkfs = [require("mkfs.ext4", "e2fsprogs"), "-q", "-b", "4096"]
            for disk in disks:
                subprocess.check_output([*mkfs, self._scratch / disk.name, f"{self.disk_mib}M"])
            build_xstate_library(self._xstate_library)
            initramfs.build(archive, self._output, disks, self.shares)
        return [
            *(f"mem={self.memory_mib}M", f"initrd={archive}", f"uml_dir={self._scratch}"),
            *("quiet", "loglevel=1", "con=null", "con0=null,fd:1"),
            *(f"ubd{disk.name}={self._scratch / disk.name}" for disk in disks),
        ]

    def _memory_directory(self) -> Path:
        """The guest's memory is an executable mapping of a file, which a container's /dev/shm may not allow."""
        shm = Path("/dev/shm")
        has_space = shm.is_dir() and shutil.disk_usage(shm).free > self.memory_mib << 20
        return shm if has_space and not os.statvfs(shm).f_flag & os.ST_NOEXEC else self._scratch

    def _run_kernel(self, arguments: list[str]) -> None:
        with subprocess.Popen(
            [KERNEL, *arguments],
            env={"TMPDIR": self._memory_directory(), "HOME": self._scratch, "LD_PRELOAD": self._xstate_library},
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            errors="replace",
            start_new_session=True,
        ) as kernel:
            assert kernel.stdout
            watchdog = threading.Timer(self.max_boot_seconds, _end_hang, [kernel.pid])
            watchdog.start()
            try:
                pin_to_current_cpu(kernel.pid)
                for line in kernel.stdout:
                    if CUT_POWER in line:
                        return
                    print(" ", line.rstrip(), flush=True)
                raise Failure(f"the guest crashed, or ran for more than {self.max_boot_seconds} s: see its console")
            finally:
                watchdog.cancel()
                _kill_group(kernel.pid)
                kernel.stdout.read()  # ends when no process of the guest is left to write to a disk


def _end_hang(leader: int) -> None:
    try:
        print(f"The guest's processes on the host:\n{describe_session(leader)}", flush=True)
    finally:
        _kill_group(leader)


def _kill_group(leader: int) -> None:
    with suppress(ProcessLookupError):
        os.killpg(leader, signal.SIGKILL)
