"""Compiles a Promela model with spin, and runs its verifier."""

import re
import shutil
import subprocess
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path

TOOLS = {"spin": "spin", "gcc": "build-essential"}
MAX_MEMORY_MB = 1024
MAX_DEPTH = 10_000
HASH_TABLE_BITS = 21


@dataclass(frozen=True)
class Exhausted:
    """The search visited every state, and found no violation."""

    states: int


@dataclass(frozen=True)
class Violated:
    """The search ended at a violation of this rule, or at this witness."""

    name: str


@dataclass(frozen=True)
class Inconclusive:
    """The search was cut short, or the model itself is faulty."""

    output: str


Result = Exhausted | Violated | Inconclusive


def parse(output: str, exit_code: int) -> Result:
    """The verifier exits with 0 after a violation and after a truncated search, so its output decides."""
    if violation := re.search(r"^pan:1: assertion violated +\( *!\((\w+)\)\|\|", output, re.MULTILINE):
        return Violated(violation[1])
    states = re.search(r"^ *(\d+) states, stored", output, re.MULTILINE)
    is_truncated = re.search("max search depth too small|Search not completed|MEMLIM|out of memory", output)
    is_clean = re.search(r"^Full statespace search.*errors: 0$", output, re.MULTILINE | re.DOTALL)
    if exit_code == 0 and states and is_clean and not is_truncated:
        return Exhausted(int(states[1]))
    return Inconclusive(output)


class Verifier:
    """Options reach the model through the environment."""

    def __init__(self, model: Path, directory: Path) -> None:
        self.directory = directory
        shutil.copy(model, directory)
        # Every step is atomic and uses shared variables, so partial order reduction would save nothing.
        flags = ["-O1", "-w", "-DSAFETY", "-DNOREDUCE", "-DNOFAIR", f"-DMEMLIM={MAX_MEMORY_MB}"]
        for command in (["spin", "-a", model.name], ["gcc", *flags, "-o", "pan", "pan.c"]):
            subprocess.run(command, cwd=directory, check=True, capture_output=True, text=True)

    def search(self, options: Mapping[str, int]) -> Result:
        finished = self._run(options, "-n", f"-m{MAX_DEPTH}", f"-w{HASH_TABLE_BITS}")
        return parse(finished.stdout, finished.returncode)

    def schedule(self, options: Mapping[str, int]) -> str:
        """Returns the steps that lead to the violation which `search` has found, shortened if possible."""
        self._run(options, "-n", "-i", f"-m{MAX_DEPTH}", f"-w{HASH_TABLE_BITS}")
        steps = re.findall(r"^\s*(set \d.*)", self._run(options, "-r", "-S").stdout, re.MULTILINE)
        return "\n".join(f"    {step}" for step in steps)

    def _run(self, options: Mapping[str, int], *flags: str) -> subprocess.CompletedProcess[str]:
        environment = {name: str(value) for name, value in options.items()}
        return subprocess.run(
            ["./pan", *flags],
            cwd=self.directory,
            env=environment,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )
