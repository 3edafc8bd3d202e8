"""Tests of the summary, the filters and the way in which a step's exit code becomes a result."""

import tempfile
import unittest
from pathlib import Path

import results
import selection
import tiers

PASSED = '<testcase classname="io.redisreplicaset.a.FooIT" name="works"/>'
FAILED = '<testcase classname="io.redisreplicaset.a.FooIT" name="breaks"><error message="boom"/></testcase>'
SKIPPED = """<testcase classname="io.redisreplicaset.a.FooIT" name="needs_minio">
  <skipped>org.opentest4j.TestAbortedException: Assumption failed: no minio
  at somewhere</skipped></testcase>"""


class InDirectory(unittest.TestCase):
    def setUp(self) -> None:
        temporary = tempfile.TemporaryDirectory()
        self.addCleanup(temporary.cleanup)
        self.directory = Path(temporary.name)

    def write(self, name: str, text: str) -> None:
        (self.directory / name).parent.mkdir(parents=True, exist_ok=True)
        (self.directory / name).write_text(text)

    def report(self, cases: str, name: str = "FooIT", attributes: str = "") -> None:
        self.write(f"smoke/TEST-{name}.xml", f'<testsuite name="{name}" {attributes}>{cases}</testsuite>')

    def summarize(self, *names: str, allowed: str = "", strict: bool = True) -> tuple[list[str], bool]:
        read = [results.read_tier(self.directory / name) for name in names or ["smoke"]]
        text, passed = results.summarize(read, results.parse_allowed_skips(allowed), strict)
        return text.splitlines(), passed


class SummaryTest(InDirectory):
    def test_the_last_line_has_the_totals(self) -> None:
        self.report(PASSED * 2 + FAILED + SKIPPED)
        lines, passed = self.summarize(strict=False)
        self.assertEqual((lines[-1], passed), ("2 passed, 1 failed, 1 skipped", False))
        self.assertIn("FAILED   smoke: FooIT#breaks: boom", lines)
        self.assertIn("SKIPPED  smoke: FooIT#needs_minio: no minio", lines)

    def test_a_skip_fails_only_a_strict_run(self) -> None:
        self.report(PASSED + SKIPPED)
        self.assertTrue(self.summarize(strict=False)[1])
        lines, passed = self.summarize(allowed="FooIT#other* a measurement")
        self.assertEqual((lines[-1], passed), ("1 passed, 1 failed, 0 skipped", False))

    def test_an_allowed_skip_passes_with_its_reason(self) -> None:
        self.report(PASSED + SKIPPED)
        lines, passed = self.summarize(allowed="# comment\nFooIT#needs_*  a measurement")
        self.assertTrue(passed)
        self.assertIn("SKIPPED  smoke: FooIT#needs_minio: a measurement", lines)

    def test_an_allowed_skip_needs_a_reason(self) -> None:
        with self.assertRaisesRegex(ValueError, "FooIT has no reason"):
            results.parse_allowed_skips("FooIT")

    def test_a_tier_that_is_skipped_whole_fails_every_run(self) -> None:
        self.report(SKIPPED)
        self.assertFalse(self.summarize(strict=False)[1])
        self.assertFalse(self.summarize(allowed="* anything")[1])

    def test_a_tier_without_reports_fails(self) -> None:
        self.report(PASSED)
        lines, passed = self.summarize("smoke", "cluster")
        self.assertFalse(passed)
        self.assertIn("FAILED   cluster: the whole tier: no test ran", lines)

    def test_a_truncated_report_fails(self) -> None:
        self.report(PASSED)
        self.write("smoke/TEST-BarIT.xml", "<testsuite")
        self.assertEqual(self.summarize()[0][-1], "1 passed, 1 failed, 0 skipped")

    def test_tests_that_a_report_only_counts_are_included(self) -> None:
        self.report("", "unit.auth.Compat", 'tests="10" failures="1" skipped="2"')
        self.assertEqual(self.summarize(allowed="*.Compat see skips")[0][-1], "7 passed, 1 failed, 2 skipped")

    def test_a_tier_shows_its_elapsed_and_cpu_time(self) -> None:
        self.report(PASSED)
        self.write("smoke/seconds", "10.2")
        self.write("smoke/cpu-seconds", "17.0")
        self.assertEqual(self.summarize()[0][2].split(), ["smoke", "1", "0", "0", "10", "17"])

    def test_the_slowest_class_comes_first(self) -> None:
        self.report(PASSED, "AIT", 'time="20.2"')
        self.report(PASSED, "BIT", 'time="1,200.0"')
        self.assertEqual(self.summarize()[0][2:4], ["  1200 s  BIT (smoke)", "    20 s  AIT (smoke)"])


class StepTest(InDirectory):
    def test_a_crash_fails_although_all_reports_pass(self) -> None:
        self.write("smoke/maven/TEST-FooIT.xml", f"<testsuite>{PASSED}</testsuite>")
        tiers.step(self.directory / "smoke", "maven", ["false"])
        self.assertEqual(self.summarize()[0][-1], "1 passed, 1 failed, 0 skipped")

    def test_a_reported_failure_counts_once(self) -> None:
        self.write("smoke/maven/TEST-FooIT.xml", f"<testsuite>{FAILED}</testsuite>")
        tiers.step(self.directory / "smoke", "maven", ["false"])
        self.assertEqual(self.summarize()[0][-1], "0 passed, 1 failed, 0 skipped")

    def test_a_missing_tool_fails_a_strict_run(self) -> None:
        tiers.check(self.directory / "build", "compile", ["true"])
        tiers.check(self.directory / "build", "tools", ["sh", "-c", "exit 3"], tiers.MISSING_TOOL)
        allowed = (tiers.PROJECT / "config/test/allowed-skips").read_text()
        self.assertTrue(self.summarize("build", allowed=allowed, strict=False)[1])
        self.assertFalse(self.summarize("build", allowed=allowed)[1])


class SelectionTest(InDirectory):
    def setUp(self) -> None:
        super().setUp()
        for name, text in {
            "ATest": "void adds() {} void removes() {}",
            "BSimTest": "",
            "CIT": '@Tag("smoke")\nclass CIT {}',
            "DIT": '@Tag("exclusive")\nclass DIT {\n    @Tag("long") void slow() {} }',
            "EE2E": '@Tag("long")\nclass EE2E {}',
            "Fixture": "",
        }.items():
            self.write(f"operator/src/test/java/p/{name}.java", text)
        self.classes = selection.find_classes(self.directory)

    def select(self, *patterns: str) -> list[str]:
        return [each.surefire_pattern for each in selection.select(self.directory, self.classes, patterns)]

    def test_each_test_class_is_in_one_tier(self) -> None:
        self.assertEqual(
            [(each.name, each.tier, each.is_exclusive) for each in self.classes],
            [
                ("ATest", "unit", False),
                ("BSimTest", "simulation", False),
                ("CIT", "smoke", False),
                ("DIT", "integration", True),
                ("EE2E", "cluster", False),
            ],
        )

    def test_a_class_with_a_long_test_is_also_in_a_long_tier(self) -> None:
        self.assertEqual(
            [(each.name, each.tier) for each in selection.long_tests(self.classes)],
            [("DIT", "matrices"), ("EE2E", "node-faults")],
        )

    def test_the_simulations_of_the_engine_are_not_those_of_the_model(self) -> None:
        model = {each.name for each in selection.find_classes(tiers.PROJECT) if each.runs_model}
        self.assertIn("FailoverSimTest", model)
        self.assertNotIn("EngineSimTest", model)

    def test_patterns_select_classes_and_methods(self) -> None:
        self.assertEqual(self.select("*IT"), ["p/CIT", "p/DIT"])
        self.assertEqual(self.select("ATest#add*", "ATest#removes"), ["p/ATest#add*+removes"])
        self.assertEqual(self.select("ATest#adds", "ATest"), ["p/ATest"])

    def test_each_pattern_must_match(self) -> None:
        for pattern in ("Nope", "ATest#nope", "Fixture", ""):
            with self.subTest(pattern), self.assertRaises(selection.NoMatch):
                self.select("ATest", pattern)
