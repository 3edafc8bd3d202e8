"""The results of the long tests by source tree: `make test-long` resumes from them, and `make release` requires them.

The record is a committed file, so it reaches other clones and the workflow that publishes a tag.
"""

import hashlib
import json
import subprocess
import time
from collections.abc import Sequence
from dataclasses import asdict, dataclass
from fnmatch import fnmatchcase
from pathlib import Path
from typing import get_type_hints

import results
import tiers

PARTS = tiers.IN_PROCESS + tiers.LONG
FILE = "config/release/long-tests.jsonl"
# A change to any other file starts a new source tree. A * also matches slashes.
NOT_SOURCE = (
    FILE,
    "*.md",
    "docs/*",
    "config/docs/*",
    ".ci/*",
    ".github/*",
    "*/__pycache__/*",
    "operator/src/test/resources/releases/*",  # `make release` writes these between the tests and the tag
)


class RecordError(Exception):
    """The record cannot be read, or cannot describe this checkout or run."""


class DamagedRecordError(RecordError):
    """A line of the record is invalid."""


@dataclass(frozen=True)
class Entry:
    tree: str
    part: str
    passed: bool
    seed: int
    seconds: int
    finished: str
    commit: str

    def __post_init__(self) -> None:
        for name, expected in get_type_hints(Entry).items():
            if type(value := getattr(self, name)) is not expected:
                raise TypeError(f"{name}: expected {expected.__name__}, got {value!r}")


def _git(project: Path, *arguments: str) -> str:
    try:
        return subprocess.check_output(["git", *arguments], cwd=project, text=True, stderr=subprocess.PIPE)
    except FileNotFoundError as error:
        raise RecordError("git is not installed") from error
    except subprocess.CalledProcessError as error:
        raise RecordError(f"git {arguments[0]} failed: {error.stderr.strip()}") from error


def _is_source(path: str) -> bool:
    return bool(path) and not any(fnmatchcase(path, pattern) for pattern in NOT_SOURCE)


def source_tree(project: Path, ignore_untracked: bool = False) -> str:
    """Hashes the names, modes and contents of the source files, which must all be committed."""
    untracked = "no" if ignore_untracked else "all"
    status = _git(project, "status", "--porcelain", "-z", "--no-renames", f"--untracked-files={untracked}")
    if changed := [line[3:] for line in status.split("\0") if _is_source(line[3:])]:
        raise RecordError(f"{changed[0]} has uncommitted changes: commit or remove them")
    files = _git(project, "ls-tree", "-rz", "HEAD").split("\0")
    sources = [line for line in files if _is_source(line.partition("\t")[2])]
    return hashlib.sha256("\0".join(sources).encode()).hexdigest()[:16]


def _text(path: Path) -> str:
    return path.read_text(encoding="utf-8-sig", errors="replace") if path.exists() else ""


def _read(path: Path) -> list[Entry]:
    entries = []
    for number, line in enumerate(_text(path).splitlines(), start=1):
        if not line.strip():
            continue
        try:
            entries.append(Entry(**json.loads(line)))
        except (TypeError, ValueError) as error:
            raise DamagedRecordError(f"{FILE}:{number} is invalid: fix or delete that line ({error})") from error
    return entries


class Record:
    """The results for the source tree that `project` has at construction, which must precede the build."""

    def __init__(self, project: Path) -> None:
        self.project = project
        self.tree = source_tree(project)
        self.commit = _git(project, "rev-parse", "--short=12", "HEAD").strip()
        self.entries = [entry for entry in _read(project / FILE) if entry.tree == self.tree]

    def result(self, part: str) -> Entry | None:
        """A failure stands until the same seed passes, so that a new seed cannot hide a bug."""
        latest = list({entry.seed: entry for entry in self.entries if entry.part == part}.values())
        return next((entry for entry in latest if not entry.passed), latest[-1] if latest else None)

    def remaining(self, parts: Sequence[str] = PARTS) -> list[str]:
        return [part for part in parts if not ((entry := self.result(part)) and entry.passed)]

    def seed_for(self, part: str, new_seed: int) -> int:
        entry = self.result(part)
        return entry.seed if entry and not entry.passed else new_seed

    def require_complete(self, tier: results.TierResult) -> None:
        allowed = results.parse_allowed_skips((self.project / "config/test/allowed-skips").read_text(encoding="utf-8"))
        if not results.summarize([tier], allowed, strict=True)[1]:
            raise RecordError(f"{tier.name} did not run completely: see the summary")

    def add(self, part: results.TierResult, seed: int) -> None:
        # The build is over, so a file that a test has left behind is not source.
        if source_tree(self.project, ignore_untracked=True) != self.tree:
            raise RecordError("the source changed during the run")
        if not part.failures:
            self.require_complete(part)
        now = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
        entry = Entry(self.tree, part.name, not part.failures, seed, round(part.seconds), now, self.commit)
        separator = "" if _text(self.project / FILE)[-1:] in ("", "\n") else "\n"
        with (self.project / FILE).open("a", encoding="utf-8") as file:
            file.write(separator + json.dumps(asdict(entry)) + "\n")
        self.entries.append(entry)

    def table(self) -> str:
        row = "{:16} {:7} {:>11} {:>8}  {:21} {}".format
        lines = [row("part", "result", "seed", "seconds", "finished", "commit")]
        for part in PARTS:
            if entry := self.result(part):
                outcome = "passed" if entry.passed else "FAILED"
                lines.append(row(part, outcome, entry.seed, entry.seconds, entry.finished, entry.commit))
            else:
                lines.append(f"{part:16} missing")
        passed = len(PARTS) - len(self.remaining())
        return "\n".join([*lines, f"{passed} of {len(PARTS)} parts have passed on source tree {self.tree}"])
