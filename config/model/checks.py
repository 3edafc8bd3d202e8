"""What is checked in cutover.pml. Each mutation and witness has the limits of a search that must find no violation."""

from dataclasses import dataclass

from .verifier import Exhausted, Result, Violated

RULES = ("ONE_PRIMARY", "NO_LOSS", "NO_DIVERGENCE", "EQUAL_FAILBACK", "PROGRESS", "REPORTED")

# FAULTS bounds the sum of LOSSES, REPLACES, OUTAGES and FORCES. Failovers, cancels and lost replies have no limit.
SEARCHES = {
    "failovers": {"WRITES": 2, "YIELDS": 4},
    "async": {"WRITES": 2, "YIELDS": 2, "UNCOMMITTED_BYTES_SENT": 1, "NO_DIVERGENCE": 0},
    "lost-pods": {"WRITES": 2, "YIELDS": 2, "FAULTS": 1, "LOSSES": 1},
    "replaced-data": {"WRITES": 1, "YIELDS": 2, "FAULTS": 2, "LOSSES": 2, "REPLACES": 1},
    "lost-quorum": {"WRITES": 2, "YIELDS": 2, "FAULTS": 1, "OUTAGES": 1},
    "forced": {"WRITES": 2, "YIELDS": 2, "FAULTS": 1, "FORCES": 1},
}

# The rule that each mutation must break, and the search in which it does.
MUTATIONS = {
    "NO_SUCCESSOR": ("ONE_PRIMARY", "failovers"),
    "SUCCESSOR_REPLACED": ("ONE_PRIMARY", "failovers"),
    "IMPORT_ID_REUSED": ("ONE_PRIMARY", "replaced-data"),
    "OPEN_BEFORE_COMMIT": ("ONE_PRIMARY", "failovers"),
    "CANCEL_REOPENS_SOURCE": ("ONE_PRIMARY", "failovers"),
    "STANDBY_YIELDS": ("ONE_PRIMARY", "failovers"),
    "YIELD_LOST_WITH_PODS": ("ONE_PRIMARY", "lost-pods"),
    "STANDBY_RESTARTS_OPEN": ("ONE_PRIMARY", "lost-pods"),
    "OPEN_BEFORE_CATCH_UP": ("NO_LOSS", "failovers"),
    "RESTORED_YIELD_USABLE": ("NO_LOSS", "lost-pods"),
    "UNCOMMITTED_BYTES_SENT": ("NO_DIVERGENCE", "failovers"),
    "ANY_TAKEOVER_MATCHES": ("EQUAL_FAILBACK", "forced"),
    "TAKEOVER_SHOWN_EARLY": ("PROGRESS", "failovers"),
    "NO_SOURCE_FORECAST": ("PROGRESS", "lost-quorum"),
    "NO_OWN_FORECAST": ("PROGRESS", "lost-quorum"),
    "CLOSED_SOURCE_UNREPORTED": ("REPORTED", "lost-pods"),
    "YIELDED_SET_STARTS_OVER": ("REPORTED", "lost-pods"),
}

# The search that must reach each situation, without a mutation.
WITNESSES = {
    "YIELD_DROPPED": "failovers",
    "CUT_OVER_DROPPED": "failovers",
    "SECOND_STANDBY_REFUSED": "failovers",
    "BACK_TO_THE_FIRST_SET": "failovers",
    "DIVERGED_BY_LOSS": "lost-pods",
    "LATER_IMPORT_REFUSED": "replaced-data",
    "ALL_CLOSED_FOR_GOOD": "lost-quorum",
    "TWO_PRIMARIES_BY_FORCE": "forced",
}


@dataclass(frozen=True)
class Check:
    """`violation` is the rule or witness at which the search must end; None if it must visit every state."""

    name: str
    options: dict[str, int]
    violation: str | None

    def options_for(self, found: Violated) -> dict[str, int]:
        """Turns the other rules off, so that a shorter schedule ends at the same violation."""
        return self.options | dict.fromkeys(RULES, 0) | {found.name: 1}

    def accepts(self, result: Result) -> bool:
        return result == Violated(self.violation) if self.violation else isinstance(result, Exhausted)


def all_checks() -> list[Check]:
    return [
        *(Check(name, dict.fromkeys(RULES, 1) | limits, None) for name, limits in SEARCHES.items()),
        *(Check(name, SEARCHES[search] | {name: 1, rule: 1}, rule) for name, (rule, search) in MUTATIONS.items()),
        *(Check(name, SEARCHES[search] | {name: 1}, name) for name, search in WITNESSES.items()),
    ]
