"""The runner of config/model must not pass a search that proves nothing."""

import re
import subprocess
import sys
import unittest

import tiers

sys.path.append(str(tiers.PROJECT / "config"))

from model import checks  # noqa: E402
from model.verifier import Exhausted, Inconclusive, Violated, parse  # noqa: E402

MODEL = tiers.PROJECT / "config/model"
CLEAN = """Full statespace search for:
State-vector 132 byte, depth reached 97, errors: 0
    20217 states, stored
"""
FAULTY = CLEAN.replace("errors: 0", "errors: 1")


class ModelTest(unittest.TestCase):
    def test_a_complete_search_without_errors_is_exhaustive(self) -> None:
        self.assertEqual(parse(CLEAN, 0), Exhausted(20217))

    def test_a_search_that_was_cut_short_is_inconclusive(self) -> None:
        for line in ("error: max search depth too small", "pan: reached -DMEMLIM bound", "Search not completed"):
            self.assertIsInstance(parse(f"{line}\n{CLEAN}", 0), Inconclusive, line)
        self.assertIsInstance(parse(CLEAN, -9), Inconclusive)
        self.assertIsInstance(parse("", 0), Inconclusive)

    def test_only_the_assertion_of_a_rule_is_a_violation(self) -> None:
        broken_rule = "pan:1: assertion violated ( !(NO_LOSS)||(wasForced||0)) (at depth 55)"
        self.assertEqual(parse(f"{broken_rule}\n{FAULTY}", 0), Violated("NO_LOSS"))
        bad_index = "pan:1: assertion violated - invalid array index (at depth 3)"
        self.assertIsInstance(parse(f"{bad_index}\n{FAULTY}", 0), Inconclusive)

    def test_a_mutation_must_break_its_own_rule(self) -> None:
        check = checks.Check("NO_SUCCESSOR", {}, "ONE_PRIMARY")
        self.assertTrue(check.accepts(Violated("ONE_PRIMARY")))
        for result in (Violated("NO_LOSS"), Exhausted(1), Inconclusive("")):
            self.assertFalse(check.accepts(result), result)

    def test_the_checks_use_exactly_the_options_of_the_model(self) -> None:
        declared = re.findall(r"\beach\(([A-Z_]+)\)", (MODEL / "cutover.pml").read_text(encoding="utf-8"))
        self.assertEqual({name for each in checks.all_checks() for name in each.options}, set(declared))

    def test_each_rule_has_a_mutation_that_breaks_it(self) -> None:
        self.assertEqual({rule for rule, _ in checks.MUTATIONS.values()}, set(checks.RULES))

    def test_a_missing_spin_is_reported_as_a_missing_tool(self) -> None:
        finished = subprocess.run([sys.executable, MODEL / "run"], env={"PATH": ""}, capture_output=True, text=True)
        self.assertEqual(finished.returncode, tiers.MISSING_TOOL)
        self.assertIn("spin not found", finished.stderr)
