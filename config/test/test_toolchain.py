"""Tests of config/toolchain that download nothing."""

import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

TOOLCHAIN = Path(__file__).resolve().parents[1] / "toolchain"


def fetch_on_bare_machine(tool: str) -> subprocess.CompletedProcess[str]:
    with tempfile.TemporaryDirectory() as home:
        for program in ("bash", "dirname", "awk", "uname"):
            Path(home, program).symlink_to(str(shutil.which(program)))
        environment = {"HOME": home, "PATH": home}
        return subprocess.run([TOOLCHAIN / "fetch", tool], env=environment, capture_output=True, text=True, check=False)


class ToolchainTest(unittest.TestCase):
    def test_the_lock_files_pin_the_declared_versions_by_checksum(self) -> None:
        lines = (TOOLCHAIN / "versions").read_text().splitlines()
        for tool, package in (line.split() for line in lines if not line.startswith("#")):
            lock = (TOOLCHAIN / f"Linux-x86_64/{tool}.lock").read_text()
            self.assertIn(package.replace("=", "==") + "[", lock, "run config/toolchain/lock")
            self.assertRegex(lock, r"\A(\S+\[sha256=[0-9a-f]{64}]\n)+\Z")

    def test_a_tool_that_cannot_be_fetched_is_named(self) -> None:
        result = fetch_on_bare_machine("maven")
        self.assertEqual(result.returncode, 1)
        self.assertRegex(result.stderr, "maven is missing.* install micromamba")

    def test_an_unknown_tool_is_refused(self) -> None:
        result = fetch_on_bare_machine("gradle")
        self.assertEqual(result.returncode, 1)
        self.assertIn("got 'gradle'", result.stderr)
