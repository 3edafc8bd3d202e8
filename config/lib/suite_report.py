"""Judges pytest's JUnit report against a list of known failures."""

from xml.etree import ElementTree


class SuiteReport:
    def __init__(self, xml: str) -> None:
        self.passed: set[str] = set()
        self.skipped: set[str] = set()
        self.failed: dict[str, str] = {}  # the message, by test
        for case in ElementTree.fromstring(xml).iter("testcase"):
            test = f"{case.get('classname')}.{case.get('name')}"
            if faults := case.findall("failure") + case.findall("error"):
                self.failed.setdefault(test, " ".join(faults[0].get("message", "").split()))
            elif case.findall("skipped"):
                self.skipped.add(test)
            else:
                self.passed.add(test)

    def __str__(self) -> str:
        return f"{len(self.passed)} passed, {len(self.failed)} failed, {len(self.skipped)} skipped"

    def problems(self, known_failures: str, min_passed: int) -> list[str]:
        """`known_failures` has one test or comment per line."""
        known = set(known_failures.splitlines())
        problems = [f"{test}: {message:.300}" for test, message in self.failed.items() if test not in known]
        problems += [f"{test} passes: remove it from the known failures" for test in sorted(known & self.passed)]
        if len(self.passed) < min_passed:
            problems.append(f"expected at least {min_passed} tests to pass, got {len(self.passed)}")
        return problems
