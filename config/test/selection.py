"""Finds the JUnit classes of each tier, and applies the filters MODULE and TEST to them."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from fnmatch import fnmatchcase
from pathlib import Path

MODULES = ("datanode", "operator")
TIER_BY_SUFFIX = {"SimTest": "simulation", "Test": "unit", "IT": "integration", "E2E": "cluster"}
CLASS_TAG = re.compile(r'^@Tag\("(\w+)"\)', re.MULTILINE)
LONG_TAG = '@Tag("long")'
MODEL_PACKAGE = "io/redisreplicaset/operator/sim"
LONG_TIERS = {"integration": "matrices", "cluster": "node-faults"}  # where each tier's long tests run


class NoMatch(Exception):
    """A filter selects no test."""


@dataclass(frozen=True)
class TestClass:
    module: str
    path: str  # below src/test/java, without .java
    tier: str
    is_exclusive: bool = False
    has_long_tests: bool = False
    methods: tuple[str, ...] = ()  # empty: all of them

    @property
    def name(self) -> str:
        return self.path.rpartition("/")[2]

    @property
    def runs_model(self) -> bool:
        """Whether this is a simulation with the fast model of the data node."""
        return self.path.rpartition("/")[0] == MODEL_PACKAGE

    @property
    def surefire_pattern(self) -> str:
        return f"{self.path}#{'+'.join(self.methods)}" if self.methods else self.path


def find_classes(project: Path) -> list[TestClass]:
    classes = []
    for module in MODULES:
        root = project / module / "src/test/java"
        for source in sorted(root.rglob("*.java")):
            tier = next((tier for suffix, tier in TIER_BY_SUFFIX.items() if source.stem.endswith(suffix)), None)
            if tier:
                text = source.read_text(encoding="utf-8")
                tags = CLASS_TAG.findall(text)
                tier = "smoke" if tier == "integration" and "smoke" in tags else tier
                path = source.relative_to(root).with_suffix("").as_posix()
                classes.append(TestClass(module, path, tier, "exclusive" in tags, LONG_TAG in text))
    return classes


def long_tests(classes: Sequence[TestClass]) -> list[TestClass]:
    """The classes with a long test, each in its long tier. Some of them run a full build, so they run one at a time."""
    return [
        replace(each, tier=LONG_TIERS[each.tier], is_exclusive=True)
        for each in classes
        if each.tier in LONG_TIERS and each.has_long_tests
    ]


def select(project: Path, classes: Sequence[TestClass], patterns: Sequence[str]) -> list[TestClass]:
    """Keeps what matches one of the patterns, Class or Class#method with * and ?. Each pattern must match."""
    methods_by_class: dict[TestClass, list[str]] = {}
    for pattern in patterns:
        class_pattern, _, method_pattern = pattern.partition("#")
        matches = [each for each in classes if fnmatchcase(each.name, class_pattern)]
        if method_pattern:
            matches = [each for each in matches if _declares(project, each, method_pattern)]
        if not matches:
            raise NoMatch(
                f"TEST={pattern} matches no test of the selected tiers and modules;"
                " expected Class or Class#method, without a package, with * and ? as wildcards"
            )
        for match in matches:
            methods_by_class.setdefault(match, []).append(method_pattern)
    return [
        replace(each, methods=tuple(methods) if all(methods) else ())
        for each, methods in methods_by_class.items()
    ]


def _declares(project: Path, test_class: TestClass, method_pattern: str) -> bool:
    source = (project / test_class.module / "src/test/java" / f"{test_class.path}.java").read_text(encoding="utf-8")
    return any(fnmatchcase(name, method_pattern) for name in re.findall(r"(\w+)\(", source))
