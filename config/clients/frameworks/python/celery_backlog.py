"""Fills or drains a Celery queue. The protocol is that of ../backlog."""

import sys

import jobs
from celery import Celery

app = Celery("jobs", broker=jobs.URL)
task = app.task(jobs.run)

if sys.argv[1] == "worker":
    app.start(["--quiet", "worker", "--pool", "solo"])
else:
    count, first_delayed, delay_seconds = map(int, sys.argv[2:])
    for number in range(count):
        task.apply_async([number], countdown=None if number < first_delayed else delay_seconds)
