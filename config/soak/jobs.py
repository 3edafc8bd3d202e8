"""Runs the BullMQ producer and worker of config/clients/frameworks against the primary set's Service."""

import json
from contextlib import suppress
from pathlib import Path

import catalog
from application import Application
from audit import Fate
from bench.memory_bench.client import Failure
from lib.waiting import Timeout, wait_for

from .ledger import MAX_SHOWN
from .sets import PORT, SoakedSet
from .testbed import JOBS_USER, Testbed

BULLMQ = catalog.FRAMEWORKS["bullmq"]
KEPT_JOBS = 1_000
# A job whose fetch was interrupted runs after its lock of 30 s, and two checks for stalled jobs.
MAX_JOB_DELAY_SECONDS = 150


def application(testbed: Testbed, directory: Path) -> Application:
    """BullMQ cannot reread a password, so it has a user whose password is not rotated."""
    target = testbed.primary
    tls = {"ca": target.binding["ca.crt"], "servername": target.host}
    connection = {"host": target.address, "username": JOBS_USER, "password": testbed.jobs_password, "tls": tls}
    variables = {"RRS_PORT": str(PORT), "RRS_CONNECTION": json.dumps(connection), "RRS_KEPT_JOBS": str(KEPT_JOBS)}
    return Application(BULLMQ, BULLMQ.install(), variables, directory)


def require_all_done(jobs: Application, target: SoakedSet) -> str:
    end = jobs.submitted
    with suppress(Timeout):  # The failure below lists the jobs that are left.
        wait_for("the last jobs", lambda: all(job.is_done for job in jobs.accepted(end)), 1, MAX_JOB_DELAY_SECONDS)
    with target.connect() as connection:
        fates = {job.number: BULLMQ.fate(job, connection.call, []) for job in jobs.accepted(end)}
    left = [f"{number} ({fate.value})" for number, fate in fates.items() if fate is not Fate.DONE]
    observed = jobs.end_phase(end)
    if left or observed.faults:
        raise Failure(f"{len(left)} acknowledged jobs never ran: {', '.join([*left[:MAX_SHOWN], *observed.faults])}")
    return f"all {len(fates):,} acknowledged jobs ran, {observed.repeated} of them twice"
