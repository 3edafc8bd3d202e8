"""The limits and loads to measure."""

from dataclasses import dataclass

PROMOTIONS = ("update", "failover")
EVERYTHING = ("new", *PROMOTIONS, "snapshot", "sync", "idle")


@dataclass(frozen=True)
class Case:
    """`rate` is in requests a second, or jobs with the mix bullmq. Only a case with `has_targets` can miss one."""

    millicores: int
    rate: int
    scenarios: tuple[str, ...] = EVERYTHING
    mix: str = "app"
    durability: str = "Async"
    tls: bool = False
    has_targets: bool = True


CASES = {
    "500m": Case(500, 3000),
    "250m": Case(250, 1000, PROMOTIONS),
    "quorum": Case(500, 3000, durability="Quorum", has_targets=False),
    "tls": Case(500, 3000, tls=True, has_targets=False),
    "unseen": Case(500, 3000, PROMOTIONS, mix="unseen"),
    "bullmq": Case(500, 200, PROMOTIONS, mix="bullmq"),
    "100m": Case(100, 200, ("new", "sync", "endure"), has_targets=False),
}
