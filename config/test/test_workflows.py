"""The hosted workflows list the tiers by name, so a new tier must be added there too."""

import re
import unittest

import tiers


def words(workflow: str, pattern: str) -> set[str]:
    text = (tiers.PROJECT / ".github/workflows" / workflow).read_text(encoding="utf-8")
    return set(" ".join(re.findall(pattern, text, re.MULTILINE)).split())


class WorkflowsTest(unittest.TestCase):
    def test_test_yml_has_a_job_for_each_tier_that_make_test_leaves_out(self) -> None:
        self.assertEqual(words("test.yml", r"tiers: ([\w -]+)$"), set(tiers.REMAINING))

    def test_long_yml_has_a_job_for_each_long_part(self) -> None:
        self.assertEqual(words("long.yml", r"- ([\w-]+)$"), {"quick", "remaining", *tiers.LONG})
