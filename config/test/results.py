"""Reads the JUnit XML reports of each tier, and decides whether a run passed."""

import xml.etree.ElementTree as xml
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from fnmatch import fnmatchcase
from pathlib import Path

SLOWEST_SHOWN = 15
SECONDS_FILE = "seconds"
CPU_SECONDS_FILE = "cpu-seconds"


@dataclass(frozen=True)
class Case:
    """A failed or skipped test: `name` is Class#method, or Class where the result is that of the whole class."""

    name: str
    reason: str


@dataclass
class TierResult:
    name: str
    seconds: float = 0
    cpu_seconds: float = 0
    passed: int = 0
    failures: list[Case] = field(default_factory=list)
    skips: list[Case] = field(default_factory=list)
    class_seconds: dict[str, float] = field(default_factory=dict)


def record(directory: Path, name: str, outcome: str = "passed", reason: str = "") -> None:
    """Writes a report for a step that has none of its own. `outcome` is passed, failure or skipped."""
    suite = xml.Element("testsuite", name=name, tests="1")
    case = xml.SubElement(suite, "testcase", classname=name, name="")
    if outcome != "passed":
        xml.SubElement(case, outcome, message=reason)
    directory.mkdir(parents=True, exist_ok=True)
    xml.ElementTree(suite).write(directory / f"TEST-{name}.xml", encoding="utf-8")


def read_tier(directory: Path) -> TierResult:
    tier = TierResult(directory.name)
    for report in sorted(directory.rglob("TEST-*.xml")):
        try:
            _add_suite(tier, xml.parse(report).getroot())
        except xml.ParseError as error:
            tier.failures.append(Case(report.name, f"unreadable report: {error}"))
    if (directory / SECONDS_FILE).exists():
        tier.seconds = float((directory / SECONDS_FILE).read_text())
    if (directory / CPU_SECONDS_FILE).exists():
        tier.cpu_seconds = float((directory / CPU_SECONDS_FILE).read_text())
    return tier


def _add_suite(tier: TierResult, suite: xml.Element) -> None:
    suite_name = _short_name(suite.get("name", ""))
    cases = list(suite.iter("testcase"))
    failures = [
        _case(case, detail) for case in cases for detail in (case.findall("failure") + case.findall("error"))[:1]
    ]
    skips = [_case(case, detail) for case in cases for detail in case.findall("skipped")]
    # The reports of config/compat count tests that they do not list.
    unlisted = Case(suite_name, "not listed in the report")
    failures += [unlisted] * (int(suite.get("failures", 0)) + int(suite.get("errors", 0)) - len(failures))
    skips += [unlisted] * (int(suite.get("skipped", 0)) - len(skips))
    tier.passed += max(int(suite.get("tests", 0)), len(cases)) - len(failures) - len(skips)
    tier.failures += failures
    tier.skips += skips
    tier.class_seconds[suite_name] = float(suite.get("time", "0").replace(",", ""))


def _short_name(class_name: str) -> str:
    return class_name.rpartition(".")[2] if class_name.startswith("io.redisreplicaset.") else class_name


def _case(case: xml.Element, detail: xml.Element) -> Case:
    name = "#".join(part for part in (_short_name(case.get("classname", "")), case.get("name")) if part)
    # The message of a failed assumption can be in the stack trace only.
    text = (detail.get("message") or "").strip() or (detail.text or "").strip() or "no reason given"
    return Case(name, text.splitlines()[0].rpartition("Assumption failed: ")[2])


def parse_allowed_skips(text: str) -> dict[str, str]:
    """Maps each pattern of test names to the reason why such a test may be skipped."""
    allowed = {}
    for line in text.splitlines():
        if line.strip() and not line.startswith("#"):
            pattern, _, reason = line.strip().partition(" ")
            if not reason.strip():
                raise ValueError(f"allowed-skips: {pattern} has no reason")
            allowed[pattern] = reason.strip()
    return allowed


def summarize(tiers: Sequence[TierResult], allowed: dict[str, str], strict: bool) -> tuple[str, bool]:
    """Returns the summary and whether the run passed.

    A run fails if a test failed or a tier ran nothing. A strict run also fails on each skip that is not allowed.
    """
    slowest = sorted(
        ((seconds, name, tier.name) for tier in tiers for name, seconds in tier.class_seconds.items() if seconds >= 1),
        reverse=True,
    )
    lines = ["", "Slowest classes:"] if slowest else []
    lines += [f"{seconds:6.0f} s  {name} ({tier})" for seconds, name, tier in slowest[:SLOWEST_SHOWN]]
    lines += ["", f"{'tier':15} {'passed':>7} {'failed':>7} {'skipped':>8} {'seconds':>8} {'CPU seconds':>12}"]
    skip_lines: list[str] = []
    failure_lines: list[str] = []
    failed = skipped = 0
    for tier in tiers:
        failures = list(tier.failures)
        skips = []
        for skip in tier.skips:
            reason = next((why for pattern, why in allowed.items() if fnmatchcase(skip.name, pattern)), None)
            if strict and reason is None:
                failures.append(Case(skip.name, f"skipped, and not in config/test/allowed-skips: {skip.reason}"))
            else:
                skips.append(Case(skip.name, reason or skip.reason))
        if not tier.passed and not failures:
            failures.append(Case("the whole tier", "no test ran"))
        counts = f"{tier.passed:7d} {len(failures):7d} {len(skips):8d}"
        lines.append(f"{tier.name:15} {counts} {tier.seconds:8.0f} {tier.cpu_seconds:12.0f}")
        skip_lines += [f"SKIPPED  {tier.name}: {line}" for line in _group_by_reason(skips)]
        failure_lines += [f"FAILED   {tier.name}: {case.name}: {case.reason}" for case in failures]
        failed += len(failures)
        skipped += len(skips)
    total = f"{sum(tier.passed for tier in tiers)} passed, {failed} failed, {skipped} skipped"
    return "\n".join([*lines, *skip_lines, *failure_lines, "", total]), failed == 0


def _group_by_reason(cases: Iterable[Case]) -> list[str]:
    names: dict[str, list[str]] = {}
    for case in cases:
        names.setdefault(case.reason, []).append(case.name)
    return [
        f"{group[0]}{f' and {len(group) - 1} more' if len(group) > 1 else ''}: {reason}"
        for reason, group in names.items()
    ]
