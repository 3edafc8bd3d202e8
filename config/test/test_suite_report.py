import sys
import unittest
from pathlib import Path

sys.path.insert(1, str(Path(__file__).resolve().parents[1]))

from lib.suite_report import SuiteReport

REPORT = SuiteReport("""<testsuites><testsuite>
<testcase classname="t" name="good"/>
<testcase classname="t" name="newer"><skipped/></testcase>
<testcase classname="t" name="bad"><failure message="wrong reply"/></testcase>
<testcase classname="t" name="broken"><error message="no fixture"/></testcase>
</testsuite></testsuites>""")


class SuiteReportTest(unittest.TestCase):
    def test_listed_failures_are_accepted(self):
        self.assertEqual(REPORT.problems("# A reason.\nt.bad\nt.broken", 1), [])

    def test_unlisted_failures_and_errors_are_reported(self):
        self.assertEqual(REPORT.problems("", 1), ["t.bad: wrong reply", "t.broken: no fixture"])

    def test_a_listed_test_that_passes_is_reported(self):
        problems = REPORT.problems("t.bad\nt.broken\nt.good", 1)
        self.assertEqual(problems, ["t.good passes: remove it from the known failures"])

    def test_skipped_tests_do_not_count_as_passed(self):
        self.assertEqual(REPORT.problems("t.bad\nt.broken", 2), ["expected at least 2 tests to pass, got 1"])
