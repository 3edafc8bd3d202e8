"""Runs redis-benchmark against two servers in turn, and compares what it reports."""
import concurrent.futures
import random
import re
import statistics
import subprocess
import time
import typing

from resp import Connection, frame
from servers import RANDOM

PERCENTILE = re.compile(r"([\d.]+)% <= ([\d.]+) milliseconds")
SUMMARY = re.compile(r"throughput summary: ([\d.]+) requests.*?p50 +p95 +p99 +max\n([\d. ]+)", re.DOTALL)


class Load(typing.NamedTuple):
    """What one run came to: requests a second, what each took of a processor in microseconds, and how long clients
    waited in milliseconds."""
    rate: float
    work: float
    p50: float
    p99: float
    p999: float
    longest: float


def benchmark(server, command, keys, clients, pipeline, requests):
    """The command as a client would write it; `__rand_int__` in it is a number below `keys`, another one each time."""
    before = server.processor_seconds()
    report = subprocess.run(
        ["redis-benchmark", "-p", str(server.port), "-c", str(clients), "-P", str(pipeline), "-n", str(requests),
         "-r", str(keys), *command], capture_output=True, text=True, check=True).stdout
    rate, summary = SUMMARY.search(report).groups()
    _, _, p50, _, p99, longest = (float(millis) for millis in summary.split())
    # The summary lacks this one. The list before it tells the least wait that so many did not exceed.
    p999 = next(float(millis) for percent, millis in PERCENTILE.findall(report) if float(percent) >= 99.9)
    work = (server.processor_seconds() - before) * 1e6 / requests
    return Load(float(rate), work, p50, p99, p999, longest)


def paced(server, command, keys, clients, rate, meanwhile):
    """So many requests a second for as long as `meanwhile` runs, which redis-benchmark can't do. In each round every
    client sends one request; a wait is that for a whole round. The command's reply must be one short line."""
    links = [Connection(server.port, timeout=None) for _ in range(clients)]
    request = frame(command).replace(RANDOM.encode(), b"%012d")
    waits = []
    before, began = server.processor_seconds(), time.monotonic()
    with concurrent.futures.ThreadPoolExecutor() as threads:
        running = threads.submit(meanwhile)
        while not waits or not running.done():
            time.sleep(max(0.0, began + len(waits) * clients / rate - time.monotonic()))
            sent = time.monotonic()
            for link in links:
                link.socket.send(request % int(random.random() * keys))
            for link in links:
                link.socket.recv(64)
            waits.append((time.monotonic() - sent) * 1000)
        running.result()
    requests, seconds = len(waits) * clients, time.monotonic() - began
    for link in links:
        link.close()
    waits.sort()
    return Load(requests / seconds, (server.processor_seconds() - before) * 1e6 / requests,
                *(waits[int(len(waits) * part)] for part in (0.5, 0.99, 0.999)), waits[-1])


class Comparison(typing.NamedTuple):
    """Runs of both servers in pairs. Each pair has a ratio of its own, so that a busy machine hits both sides."""
    ours: list
    theirs: list

    def ratios(self, figure="rate"):
        return sorted(getattr(a, figure) / getattr(b, figure) for a, b in zip(self.ours, self.theirs))

    def ratio(self, figure="rate"):
        return statistics.median(self.ratios(figure))

    def both(self, figure):
        """The median of each server, of the longest waits the longest."""
        of_all = max if figure == "longest" else statistics.median
        return tuple(of_all(getattr(load, figure) for load in loads) for loads in (self.ours, self.theirs))


def compare(ours, theirs, rounds, *load):
    """Alternating pairs: who comes first changes each time, since what comes second finds another machine."""
    return compare_with_fastest(ours, [theirs], rounds, *load)


def compare_with_fastest(ours, peers, rounds, *load):
    """Runs all servers in alternating order, and compares with the peer that has the highest median rate."""
    runs = {server: [] for server in (ours, *peers)}
    for number in range(rounds):
        for server in runs if number % 2 == 0 else reversed(runs):
            runs[server].append(benchmark(server, *load))
    fastest = max(peers, key=lambda peer: statistics.median(run.rate for run in runs[peer]))
    return Comparison(runs[ours], runs[fastest])
