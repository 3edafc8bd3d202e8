"""A full set must survive the soak's load, and then load the same data after a restart."""
import json
import statistics
import time
from functools import partial

from .client import Failure
from .dataset import Dataset
from .deployment import Deployment, Node
from .run import Run
from .soak_load import SoakLoad, content
from .workers import Workers

SECONDS = 600
FILL_VALUE_BYTES = 400
PROGRESS_SECONDS = 60
ABORT_COUNTERS = ("snapshot_aborts_memory", "snapshot_aborts_disk")
INFO_COUNTERS = ("evicted_keys", "evicted_clients", "sync_full", *ABORT_COUNTERS)
# A soak in which one of these never happened has not shown what it should.
REQUIRED_COUNTS = ("writes", "snapshots finished on the master", "forced full syncs with equal digests", "slow readers",
                   *(f"verified on the master: {kind}" for kind in ("string", "hash", "list", "set", "zset", "stream")))
FORBIDDEN_COUNTS = ("snapshots abandoned", "forced full syncs: further attempts")


def measure(run: Run) -> None:
    with run.ours("allkeys-lru") as deployment:
        try:
            started = time.monotonic()
            keys = Dataset(run.options.seed).fill(deployment, FILL_VALUE_BYTES)
            run.report("filled", f"{keys:,} keys in {time.monotonic() - started:.1f} s")
            apply_load(run, deployment)
            verify_restart(run, deployment)
        finally:
            run.report_peaks(deployment)
    run.report("survived", "no OOM kill, exit or wrong value")


def apply_load(run: Run, deployment: Deployment) -> None:
    seconds = run.options.seconds or SECONDS
    workers = Workers()
    first = {node.name: node.info() for node in deployment.nodes}
    latest = dict(first)
    fullness: list[float] = []
    started = time.monotonic()

    def record_info(node: Node) -> None:
        info = node.info()
        if info["role"] == "master":
            fullness.append(int(info["used_memory"]) / int(info["maxmemory"]))
            workers.count("changes of master", int(latest[node.name]["role"] != "master"))
        latest[node.name] = info
        with open(run.directory / f"{node.name}-info.jsonl", "a") as log:
            print(json.dumps({"seconds": round(time.monotonic() - started, 1), **info}), file=log)

    try:
        with workers:
            load = SoakLoad(deployment, workers, run.options.seed, seconds, run.options.write_rate)
            load.start()
            for node in deployment.nodes:
                workers.repeat("INFO", partial(record_info, node), 1)
            next_progress = PROGRESS_SECONDS
            while not load.is_over():
                if load.elapsed() > next_progress:
                    run.report(f"after {next_progress} s", f"{workers.counts()['writes']:,} writes")
                    next_progress += PROGRESS_SECONDS
                time.sleep(0.5)
                deployment.check()
                workers.check()
    finally:
        run.report("load ran for", f"{time.monotonic() - started:.0f} s")
        for what, count in sorted(workers.counts().items()):
            run.report(what, f"{count:,}")
        for name, info in latest.items():
            run.report(f"INFO of {name}", "; ".join(
                f"{field} +{int(info[field]) - int(first[name][field]):,}" for field in INFO_COUNTERS if field in info))
        if fullness:
            run.report("used_memory / maxmemory of the master",
                       f"median {statistics.median(fullness):.0%}; {min(fullness):.0%} to {max(fullness):.0%}")
    for required in REQUIRED_COUNTS:
        if not any(count and what.startswith(required) for what, count in workers.counts().items()):
            run.missed = True
            run.report("MISSED: never happened", required)
    missed = [what for what, count in workers.counts().items() if count and what.startswith(FORBIDDEN_COUNTS)]
    missed += [f"{field} on {name}" for name, info in latest.items() for field in ABORT_COUNTERS
               if info.get(field) != first[name].get(field)]
    for what in missed:
        run.missed = True
        run.report("MISSED: must not happen", what)


def verify_restart(run: Run, deployment: Deployment) -> None:
    before = stable_content(deployment)
    run.report("before the restart", before)
    started = time.monotonic()
    deployment.restart()
    elapsed = time.monotonic() - started
    after = stable_content(deployment)
    info = deployment.master().info()
    run.report("after the restart", f"{after}; {elapsed:.1f} s; {info['sync_full']} full syncs")
    if after != before:
        raise Failure(f"the restart changed the data; the master has evicted {info['evicted_keys']} keys since")


def stable_content(deployment: Deployment) -> str:
    """The content that all data nodes must agree on. Reads it again if the master evicted meanwhile."""
    contents: dict[str, str] = {}

    def read_all() -> bool:
        keys = deployment.master().call("DBSIZE")
        deployment.wait_for_replicas()
        contents.update({node.name: content(node) for node in deployment.nodes})
        return keys == deployment.master().call("DBSIZE")

    deployment.wait_for("the data to stop changing", read_all)
    if len(set(contents.values())) > 1:
        raise Failure(f"the data nodes have different data: {contents}")
    return contents.popitem()[1]
