"""Tests of the record of long tests, through the runner's main function, with a real git repository and fake tiers."""

import io
import os
import runpy
import shutil
import subprocess
import tempfile
import unittest
from argparse import Namespace
from collections.abc import Callable
from contextlib import redirect_stdout
from pathlib import Path
from unittest import mock

import results
import tiers
from long_record import FILE, PARTS, Record, RecordError

HERE = Path(__file__).resolve().parent
SOURCE = "operator/src/test/java/ATest.java"
MAIN = runpy.run_path(str(HERE / "run"))["main"]


@unittest.skipUnless(shutil.which("git"), "git is not installed")
class RecordTest(unittest.TestCase):
    def setUp(self) -> None:
        self.project = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.project)
        self.outcomes: dict[str, str] = {}
        self.during_part: Callable[[str], None] = lambda _: None
        for patch in (
            mock.patch.dict(os.environ, PATH=os.environ["PATH"], GIT_CONFIG_NOSYSTEM="1", clear=True),
            mock.patch.dict(MAIN.__globals__, run_tier=self.run_tier),
            mock.patch.multiple(tiers, PROJECT=self.project, RESULTS=self.project / "target"),
            mock.patch.multiple(tiers, build=lambda *_: self.report("build"), prepare_environment=lambda _: None),
            mock.patch("os.geteuid", return_value=0),
        ):
            patch.start()
            self.addCleanup(patch.stop)
        for name in ("config/toolchain/fetch", "config/jdk25"):
            self.write(name, "#!/bin/sh\n").chmod(0o755)
        for name in (FILE, SOURCE, "operator/target/test-classes/A", "datanode/target/test-classes/A"):
            self.write(name, "")
        self.write(".gitignore", "target/\n")
        self.write("config/test/allowed-skips", "compat  does not apply\n")
        self.git("init")
        self.commit()

    def write(self, name: str, text: str = "changed") -> Path:
        path = self.project / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
        return path

    def git(self, *arguments: str) -> str:
        command = ["git", "-c", "user.name=Test", "-c", "user.email=test@example.org", *arguments]
        return subprocess.check_output(command, cwd=self.project, text=True, stderr=subprocess.STDOUT)

    def commit(self, *changed: str) -> None:
        for name in changed:
            self.write(name)
        self.git("add", "--all")
        self.git("commit", "--message=change")

    def report(self, name: str) -> bool:
        results.record(tiers.RESULTS / name, "other")
        results.record(tiers.RESULTS / name, name, self.outcomes.get(name, "passed"))
        self.write(f"target/{name}/{results.SECONDS_FILE}", "61.2")
        return True

    def run_tier(self, name: str, _: object, options: Namespace) -> None:
        self.seeds[name] = options.seed
        self.report(name)
        self.during_part(name)

    def run_long(self, arguments: str) -> dict[str, int]:
        """Returns the seed of each part that ran."""
        self.seeds: dict[str, int] = {}
        self.output = io.StringIO()
        with mock.patch("sys.argv", f"run --record --seed random {arguments}".split()), redirect_stdout(self.output):
            MAIN()
        return self.seeds

    def passed(self) -> set[str]:
        return set(PARTS) - set(Record(self.project).remaining())

    def assert_not_recorded(self, arguments: str, reason: str) -> None:
        self.assertTrue(self.run_long(arguments))
        self.assertEqual((self.project / FILE).read_text(), "")
        self.assertRegex(self.output.getvalue(), f"NOT RECORDED .*{reason}")

    def test_a_part_is_listed_with_its_seed_time_and_commit(self) -> None:
        self.run_long("torture --seed 42")
        commit = self.git("rev-parse", "HEAD")[:12]
        self.assertRegex(Record(self.project).table(), rf"torture +passed +42 +61 +\S+Z +{commit}")

    def test_an_interrupted_run_resumes_with_the_interrupted_part(self) -> None:
        self.during_part = mock.Mock(side_effect=[None, None, KeyboardInterrupt])
        with self.assertRaises(KeyboardInterrupt):
            self.run_long("long --resume")
        self.during_part = lambda _: None
        self.assertEqual(tuple(self.run_long("long --resume")), PARTS[2:])
        self.assertEqual(self.run_long("long --resume"), {})
        self.assertEqual(list(self.run_long("torture")), ["torture"])

    def test_a_failure_stands_until_its_seed_passes(self) -> None:
        self.run_long("torture --seed 7")
        with mock.patch.dict(self.outcomes, torture="failure"):
            self.run_long("torture --seed 7")
        self.assertEqual(self.run_long("torture --seed 8"), {"torture": 8})
        self.assertEqual(self.passed(), set())
        with mock.patch("random.getrandbits", return_value=9):
            self.assertEqual(self.run_long("torture latency"), {"torture": 7, "latency": 9})
        self.assertEqual(self.passed(), {"torture", "latency"})

    def test_results_survive_new_docs_rewritten_commits_and_a_clone(self) -> None:
        self.during_part = lambda _: self.commit("docs/page.png")
        self.run_long("torture")
        self.commit("README.md", "operator/src/test/resources/releases/1.0.0/api")
        self.git("commit", "--amend", "--message=landed")
        self.git("clone", ".", "target/clone")
        self.assertNotIn("torture", Record(self.project / "target/clone").remaining())

    def test_results_count_only_for_their_source_tree(self) -> None:
        self.run_long("torture")
        self.commit(SOURCE)
        self.assertEqual(self.passed(), set())
        self.write(SOURCE, "")
        self.commit()
        self.assertEqual(self.passed(), {"torture"})

    def test_a_filtered_run_does_not_count(self) -> None:
        for option in ("--test ATest", "--module operator", "-Dsim.seeds=1", "--no-build"):
            with self.subTest(option):
                self.assert_not_recorded(f"unit {option}", "it uses")
        with mock.patch.dict(os.environ, CELLS="async/*"):
            self.assert_not_recorded("recovery-matrix", "CELLS")

    def test_a_part_with_a_skip_counts_only_if_the_skip_is_allowed(self) -> None:
        self.outcomes = {"compat": "skipped", "matrices": "skipped"}
        self.run_long("compat matrices")
        self.assertEqual(self.passed(), {"compat"})

    def test_a_part_without_reports_does_not_count(self) -> None:
        self.during_part = lambda name: shutil.rmtree(tiers.RESULTS / name)
        self.assert_not_recorded("matrices", "did not run completely")

    def test_a_run_without_root_or_with_a_missing_tool_does_not_count(self) -> None:
        with mock.patch("os.geteuid", return_value=1000):
            self.assert_not_recorded("clients", "root")
        self.outcomes["build"] = "skipped"
        self.assert_not_recorded("clients", "build did not run completely")

    def test_a_run_on_uncommitted_source_does_not_count(self) -> None:
        for name in (SOURCE, "new/File.java"):
            self.write(name)
            self.assert_not_recorded("torture", f"{name} has uncommitted changes")
            self.commit()

    def test_a_part_during_which_the_source_changes_does_not_count(self) -> None:
        self.during_part = lambda _: self.commit(SOURCE)
        self.assert_not_recorded("torture", "the source changed")

    def test_a_failure_counts_although_it_leaves_a_file_behind(self) -> None:
        self.run_long("torture")
        self.outcomes["torture"] = "failure"
        self.during_part = lambda _: (self.project / "dump.rdb").touch()
        self.run_long("torture")
        (self.project / "dump.rdb").unlink()
        self.assertEqual(self.passed(), set())

    def test_a_run_that_cannot_count_says_so_at_its_end_too(self) -> None:
        self.write("nohup.out")
        self.run_long("long --resume")
        self.assertRegex(self.output.getvalue(), "(?s)NOT RECORDED.*nohup.out.*NOT RECORDED.*nohup.out")

    def test_a_record_that_an_editor_saved_is_read_and_extended(self) -> None:
        self.run_long("torture")
        (self.project / FILE).write_bytes(b"\xef\xbb\xbf\r\n" + (self.project / FILE).read_bytes().strip())
        self.run_long("latency")
        self.assertEqual(self.passed(), {"torture", "latency"})

    def test_an_invalid_line_is_named(self) -> None:
        self.run_long("torture")
        wrong_type = (self.project / FILE).read_text().replace("true", '"false"')
        for line in ('{"tree": "a', "{}", "[]", wrong_type):
            self.write(FILE, line)
            with self.subTest(line), self.assertRaisesRegex(RecordError, ":1 is invalid"):
                Record(self.project)

    def test_the_results_of_two_branches_merge(self) -> None:
        for attributes in (HERE.parent / "release").glob(".gitattributes"):
            shutil.copy(attributes, self.project / "config/release")
        self.commit("README.md")
        base = self.git("rev-parse", "HEAD").strip()
        for part in ("torture", "latency"):
            self.git("checkout", "-b", part, base)
            self.run_long(part)
            self.commit()
        self.git("merge", "--no-edit", "torture")
        self.assertEqual(self.passed(), {"torture", "latency"})

    def test_a_damaged_record_stops_the_run_before_any_part(self) -> None:
        self.write(FILE, "<<<<<<< HEAD\n")
        with self.assertRaisesRegex(SystemExit, ":1 is invalid"):
            self.run_long("long --resume")
        self.assertEqual(self.seeds, {})

    def test_make_release_requires_every_part(self) -> None:
        shutil.copytree(HERE, self.project / "config/test", dirs_exist_ok=True)
        self.write("config/release/build", "#!/bin/sh\necho released\n").chmod(0o755)
        self.commit()
        make = ["make", "-f", str(HERE.parents[1] / "Makefile"), "--assume-old=build", "release"]
        for parts, is_complete in ((PARTS[:-1], False), (PARTS[-1:], True)):
            self.run_long(" ".join(parts))
            run = subprocess.run(make, cwd=self.project, capture_output=True, text=True)
            self.assertEqual((run.returncode == 0, "released" in run.stdout), (is_complete, is_complete), run.stderr)
