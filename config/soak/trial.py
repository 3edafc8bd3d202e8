"""The phases of a run, and its verdicts.

    start    both sets, the archive and the load
    churn    every kind of disruption once, which restarts every kind of process
    steady   the kinds that spare the witnesses: all processes but one member of each set, its victim. After each
             step the same data nodes become masters again, and only the samples of the following rest are compared
    end      the load stops, and the set, its standby and a restore from its archive must have all of it
"""

import random
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path

from bench.memory_bench.client import Failure

from . import checks, jobs, plateau, schedule
from .disruptions import UNHEALTHY, Disruptions, switch_over
from .incidents import Cause
from .plateau import MIB, TOLERANCES, Trend
from .recorder import Recorder
from .sampler import Sampler
from .schedule import Step
from .testbed import Testbed, await_none
from .writer import Writer

FULL_MINUTES = 120
STEADY_SHARE = 2 / 3
STEPS_IN_A_RUN = 40
MAX_STEP_SECONDS = 180
# A step that takes long still leaves this share of a step's time as a rest.
MIN_REST_SHARE = 1 / 3
CHECK_EVERY_STEPS = 5
MAX_OVERRUN_SECONDS = 3600
JOBS_AFTER_HEALING = 5


class Trial:
    def __init__(self, testbed: Testbed, recorder: Recorder, directory: Path, minutes: int, seed: int) -> None:
        self._testbed, self._recorder, self._directory = testbed, recorder, directory
        self._seconds = 60 * minutes
        self._is_full = minutes >= FULL_MINUTES
        self._step_seconds = min(self._seconds / STEPS_IN_A_RUN, MAX_STEP_SECONDS)
        self._chance = random.Random(seed)
        self._disruptions = Disruptions(testbed, random.Random(seed + 1), skips_warm_up=not self._is_full)
        self._sampler = Sampler(testbed, directory / "samples.csv")
        self._steps = 0

    def run(self) -> list[str]:
        """Returns the failures after which the run could go on."""
        testbed, recorder = self._testbed, self._recorder
        if testbed.is_on_one_node():
            recorder.begin("the cluster has one Kubernetes node").expect("*", "VotersConcentrated")
        start = recorder.begin("start of both sets")
        # Kubernetes cannot evaluate a PodDisruptionBudget until it has discovered the new CRD, within 30 s.
        start.expect("*", UNHEALTHY, "CalculateExpectedPodCountFailed")
        testbed.create_sets()
        with ExitStack() as load:
            self._writer = Writer(testbed.primary, self._seconds + MAX_OVERRUN_SECONDS, recorder.log)
            self._jobs = jobs.application(testbed, self._directory)
            for each in (self._sampler, self._writer, self._jobs):
                load.enter_context(each)
            self._await_healed(start)
            end = time.monotonic() + self._seconds
            for step in schedule.one_round(list(self._disruptions.actions), self._chance):
                next_step = time.monotonic() + self._step_seconds
                self._take(step)
                time.sleep(max(0, next_step - time.monotonic()))
            failures = self._run_steady_phase(end)
            recorder.announce(jobs.require_all_done(self._jobs, testbed.primary))
        recorder.announce(f"the longest gap between acknowledged writes was {self._writer.longest_gap:.1f} s")
        self._check_data()
        recorder.begin("restore from the archive").expect(testbed.restored.pod_pattern, UNHEALTHY)
        recorder.announce(checks.restore(testbed))
        recorder.announce(checks.require_writes(testbed.restored, self._writer.acknowledged))
        recorder.begin("DEBUG DIGEST, which blocks a data node").expect("*", "NodeBusy", UNHEALTHY)
        recorder.announce(checks.require_equal_digests(testbed))
        return failures

    def _run_steady_phase(self, end: float) -> list[str]:
        start = time.monotonic()
        if self._is_full:
            end = max(end, start + self._seconds * STEADY_SHARE)
        masters = {each: each.master for each in (self._testbed.primary, self._testbed.standby)}
        self._disruptions.victims = {each.name: self._chance.choice(each.replicas) for each in masters}
        self._recorder.announce(f"from now on, only {' and '.join(self._disruptions.victims.values())} are restarted")
        for step in schedule.sparing_witnesses(list(self._disruptions.actions), self._chance):
            next_step = time.monotonic() + self._step_seconds
            self._take(step)
            for each, master in masters.items():
                if each.master != master:
                    cause = self._recorder.begin(f"switchover back to {master}")
                    switch_over(each, master, cause)
                    self._await_healed(cause)
            self._testbed.collect_garbage()
            self._sampler.is_at_rest = True
            time.sleep(max(self._step_seconds * MIN_REST_SHARE, next_step - time.monotonic()))
            self._sampler.is_at_rest = False
            if time.monotonic() >= end:
                break
        return self._judge_plateaus(start, time.monotonic())

    def _take(self, step: Step) -> None:
        start = time.monotonic()
        causes, running = [], []
        with ThreadPoolExecutor() as pool:
            for index, kind in enumerate(step.kinds):
                time.sleep(index * step.delay)
                beside = [other.target for other in step.kinds if other != kind]
                causes.append(self._recorder.begin(f"{kind.name} (overlapping)" if index else kind.name, beside))
                running.append(pool.submit(self._disruptions.actions[kind], causes[-1]))
            for each in running:
                each.result()
        self._await_healed(*causes)
        self._recorder.announce(f"  healed after {time.monotonic() - start:.0f} s")
        self._steps += 1
        if self._steps % CHECK_EVERY_STEPS == 0:
            self._check_data()

    def _await_healed(self, *causes: Cause) -> None:
        """Also waits until both clients make progress, and then ends the causes."""
        writes, job = len(self._writer.acknowledged), self._jobs.submitted + JOBS_AFTER_HEALING

        def problems() -> list[str]:
            if self._jobs.stall:
                raise Failure(f"BullMQ {self._jobs.stall}: see bullmq.log")
            progress = {"write": len(self._writer.acknowledged) > writes, "job": self._jobs.highest_done >= job}
            return self._testbed.problems() + [f"no new {what} succeeds" for what, does in progress.items() if not does]

        await_none("everything to heal", problems)
        for cause in causes:
            cause.end = time.monotonic()

    def _check_data(self) -> None:
        acknowledged = list(self._writer.acknowledged)
        for copy in (self._testbed.primary, self._testbed.standby):
            self._recorder.announce(checks.require_writes(copy, acknowledged))
        self._recorder.announce(checks.require_verified())

    def _judge_plateaus(self, start: float, end: float) -> list[str]:
        if not self._is_full:
            self._recorder.announce(f"plateaus NOT JUDGED: that takes a run of {FULL_MINUTES} minutes")
            return []
        failures = []
        for pod in sorted(self._testbed.pods):
            # Only a victim's files outlive its restarts.
            for resource in ["disk"] if pod in self._disruptions.victims.values() else TOLERANCES:
                verdict = plateau.judge(self._sampler.series[pod, resource], start, end, TOLERANCES[resource])
                is_bytes = TOLERANCES[resource] >= MIB
                levels = ", ".join(f"{level / MIB:.1f} MiB" if is_bytes else str(level) for level in verdict.levels)
                line = f"{resource} of {pod}: {verdict.trend.value} ({levels})"
                self._recorder.announce(line)
                if verdict.trend is not Trend.LEVEL:
                    failures.append(line)
        return failures
