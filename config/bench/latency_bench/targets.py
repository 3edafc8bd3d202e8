"""The wanted ratios to Valkey, and a row of the report."""

from dataclasses import dataclass

from .generator import Summary
from .scenarios import Window

MAX_P99_RATIO = {
    "new set, first 10 s": 100,
    "new set, afterwards": 10,
    "update, first 10 s": 5,
    "failover, first 10 s": 5,
    "update, settled": 1.5,
    "failover, settled": 1.5,
    "snapshot": 0.5,
    "full sync": 0.5,
}
MAX_CPU_RATIO = {"update, settled": 1.1, "failover, settled": 1.1}


@dataclass(frozen=True)
class Result:
    window: Window
    latency: Summary


def check(ours: Result, peer: Result) -> dict[str, bool]:
    """Returns each target of the window, and whether it is met."""
    name = ours.window.name
    targets = {}
    if limit := MAX_P99_RATIO.get(name):
        targets[f"p99 ratio at most {limit}"] = ours.latency.p99 <= peer.latency.p99 * limit
    if limit := MAX_CPU_RATIO.get(name):
        targets[f"CPU ratio at most {limit}"] = ours.window.millicores <= peer.window.millicores * limit
    return targets


def describe(ours: Result, peer: Result | None) -> str:
    def figure(label: str, value: float, theirs: float | None, digits: int) -> str:
        return f"{label} {value:.{digits}f}" + (f" / {theirs:.{digits}f} = {value / theirs:.2f}" if theirs else "")

    figures = [f"{ours.window.end - ours.window.start:.0f} s"]
    if ours.latency.answered:
        for field, label in (("p50", "p50"), ("p99", "p99"), ("p999", "p99.9"), ("longest", "max")):
            theirs = getattr(peer.latency, field) if peer else None
            figures.append(figure(label, getattr(ours.latency, field), theirs, 2))
    figures.append(figure("millicores", ours.window.millicores, peer.window.millicores if peer else None, 0))
    return f"{ours.window.name:21} " + "; ".join(figures)
