"""Fills or drains an RQ queue. The protocol is that of ../backlog."""

import sys
from datetime import timedelta

import jobs
from redis import Redis
from rq import Queue, SimpleWorker

BATCH = 10_000


def fill(queue: Queue, count: int, first_delayed: int, delay_seconds: int) -> None:
    """Keeps no results, whose memory would depend on the worker's speed."""
    for first in range(0, first_delayed, BATCH):
        numbers = range(first, min(first + BATCH, first_delayed))
        queue.enqueue_many([Queue.prepare_data(jobs.run, [number], result_ttl=0) for number in numbers])
    for number in range(first_delayed, count):
        queue.enqueue_in(timedelta(seconds=delay_seconds), jobs.run, number, result_ttl=0)


if __name__ == "__main__":
    connection = Redis.from_url(f"{jobs.URL}?socket_timeout={jobs.TIMEOUT_SECONDS}")
    if sys.argv[1] == "worker":
        # The default worker forks for each job, which would take hours.
        SimpleWorker(["default"], connection=connection).work(with_scheduler=True, logging_level="WARNING")
    else:
        fill(Queue(connection=connection), *map(int, sys.argv[2:]))
