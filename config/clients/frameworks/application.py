"""Runs one framework's programs, submits jobs to it, and records what it reports.

Every program gets the set's port in RRS_PORT, and appends lines to the FIFO that RRS_EVENTS names. The first program
reads job numbers from standard input, and answers each one with `accepted` or `error`. If RRS_TIMEOUT is set, it
replaces a client's default timeout of a few seconds.

    accepted NUMBER ID...   the framework acknowledged the job
    error NUMBER            the framework raised an error, so the outcome is unknown
    done NUMBER             the job ran
    fault TEXT              the application saw a broken guarantee

The programs log at the level of warnings, so any line of their output is a warning or an error.
"""

import os
import signal
import subprocess
import threading
from collections import Counter
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path

from audit import Job
from catalog import Framework, Program
from report import Observed

MAX_BACKLOG_SECONDS = 2
MAX_BACKLOG_PAUSE_SECONDS = 5
RESTART_PAUSE_SECONDS = 0.5


class Application:
    def __init__(self, framework: Framework, programs: Sequence[Program], env: dict[str, str], directory: Path) -> None:
        self.framework = framework
        self.submitted = 0
        self.highest_done = 0
        self.stall = ""
        self._programs = programs
        self._events = directory / f"{framework.name}.events"
        self._log = directory / f"{framework.name}.log"
        self._variables = {**env, "RRS_EVENTS": str(self._events)}
        self._processes: dict[int, subprocess.Popen[bytes]] = {}
        self._stopped = threading.Event()
        self._changed = threading.Condition()  # Guards the processes and all that follows.
        self._answered = 0
        self._ids: dict[int, list[str]] = {}
        self._runs: Counter[int] = Counter()
        self._errors = 0
        self._exits = 0
        self._faults: list[str] = []
        self._log_lines_reported = 0

    def __enter__(self) -> Application:
        os.mkfifo(self._events)
        for index in range(len(self._programs)):
            self._start(index)
            threading.Thread(target=self._supervise, args=[index], daemon=True).start()
        threading.Thread(target=self._read_events, daemon=True).start()
        threading.Thread(target=self._submit_jobs, daemon=True).start()
        return self

    def __exit__(self, *_: object) -> None:
        with self._changed:
            self._stopped.set()
            for process in self._processes.values():
                _kill_group(process)

    def accepted(self, end: int) -> list[Job]:
        """Returns the acknowledged jobs of the current phase, whose last job has the number `end`."""
        with self._changed:
            return [Job(number, ids, number in self._runs) for number, ids in self._ids.items() if number <= end]

    def skip_log(self) -> None:
        """Ignores the output so far, such as Celery's warning about running as root."""
        self._new_log_lines()

    def end_phase(self, end: int) -> Observed:
        with self._changed:
            repeated = sum(1 for number, runs in self._runs.items() if number <= end and runs > 1)
            faults = [*self._faults, self.stall] if self.stall else self._faults
            observed = Observed(repeated, self._errors, self._exits, self._new_log_lines(), faults)
            self._ids = {number: ids for number, ids in self._ids.items() if number > end}
            # A job of this phase that runs again later counts as repeated in the next one.
            self._runs = Counter({number: runs if number > end else 1 for number, runs in self._runs.items()})
            self._errors, self._exits, self._faults = 0, 0, []
            return observed

    def _new_log_lines(self) -> list[str]:
        lines = self._log.read_text(errors="replace").splitlines()[self._log_lines_reported :]
        self._log_lines_reported += len(lines)
        return [line for line in lines if line.strip()]

    def _start(self, index: int) -> None:
        command, variables = self._programs[index]
        with self._log.open("a") as log:
            self._processes[index] = subprocess.Popen(
                command,
                env={**os.environ, **variables, **self._variables},
                cwd=self._log.parent,
                bufsize=0,
                stdin=subprocess.PIPE,
                stdout=log,
                stderr=log,
                start_new_session=True,
            )

    def _supervise(self, index: int) -> None:
        """Restarts a worker that exits, as a supervisor would. The program that submits jobs must never exit."""
        while True:
            code = self._processes[index].wait()
            with self._changed:
                if self._stopped.is_set():
                    return
                _kill_group(self._processes.pop(index))
                self._exits += 1
                if index == 0:
                    self.stall = f"exited with code {code}"
                    return
            self._stopped.wait(RESTART_PAUSE_SECONDS)
            with self._changed:
                if self._stopped.is_set():
                    return
                self._start(index)

    def _submit_jobs(self) -> None:
        """Submits one job at a time. A backlog pauses that, but not for good: a kill can drop all pending events."""
        rate = self.framework.jobs_per_second
        while not self._stopped.wait(1 / rate):
            with self._changed:
                self._changed.wait_for(
                    lambda: self.submitted - self.highest_done < rate * MAX_BACKLOG_SECONDS, MAX_BACKLOG_PAUSE_SECONDS
                )
                producer = self._processes.get(0)
                if producer is None or producer.stdin is None:
                    return
                self.submitted += 1
                with suppress(BrokenPipeError):  # _supervise reports the exit.
                    producer.stdin.write(b"%d\n" % self.submitted)
                self._changed.wait_for(lambda: self._answered == self.submitted)

    def _read_events(self) -> None:
        # A FIFO that is also open for writing has no end of file when a program closes it.
        with open(os.open(self._events, os.O_RDWR)) as events:
            for line in events:
                with self._changed:
                    self._record(line.split())
                    self._changed.notify_all()

    def _record(self, words: list[str]) -> None:
        match words:
            case ["accepted", number, *ids]:
                self._answered = int(number)
                self._ids[int(number)] = ids
            case ["error", number]:
                self._answered = int(number)
                self._errors += 1
            case ["done", number]:
                self._runs[int(number)] += 1
                self.highest_done = max(self.highest_done, int(number))
            case _:
                self._faults.append(" ".join(words))


def _kill_group(process: subprocess.Popen[bytes]) -> None:
    with suppress(ProcessLookupError):
        os.killpg(process.pid, signal.SIGKILL)
