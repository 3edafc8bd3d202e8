"""How much of the memory limit holds data."""
from .dataset import Dataset
from .run import Run, mib

VALUE_BYTES = 64
SHARE_TARGETS = {256 << 20: 0.30, 512 << 20: 0.55, 1 << 30: 0.70, 4 << 30: 0.80}
RATIO_TARGETS = {256 << 20: 0.65, 512 << 20: 1.0, 1 << 30: 1.0, 4 << 30: 1.1}


def measure(run: Run) -> None:
    dataset = Dataset(run.options.seed)
    target_size = min(run.limit, max(SHARE_TARGETS))
    with run.ours() as ours:
        master = ours.master()
        info = master.info()
        maxmemory = int(info["maxmemory"])
        run.report("maxmemory; largest value; maxclients",
                   f"{mib(maxmemory)}; {mib(master.max_value_bytes())}; {info['maxclients']}")
        run.report_target("maxmemory / limit", maxmemory / run.limit, SHARE_TARGETS.get(target_size), ".1%")
        keys = dataset.fill(ours, VALUE_BYTES)
        run.report("keys", f"{keys:,}")
        run.report_peaks(ours)
    # Valkey's best case: without a replica, no backlog counts towards its maxmemory.
    with run.valkey(with_replica=False) as valkey:
        valkey_keys = dataset.fill(valkey, VALUE_BYTES)
        run.report(f"keys in Valkey {valkey.master().info().get('valkey_version')}", f"{valkey_keys:,}")
    run.report_target("keys / Valkey's", keys / valkey_keys, RATIO_TARGETS.get(target_size), ".3f")
