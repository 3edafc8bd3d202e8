"""How each library's suite is installed and started, and how its report is read."""

import json
import runpy
import subprocess
from dataclasses import dataclass, field
from pathlib import Path
from typing import Protocol

from lib.paths import PROJECT

HERE = Path(__file__).resolve().parent
INSTALLER = runpy.run_path(str(HERE.parent / "run"))
HOME = INSTALLER["HOME"].resolve() / "suites"


@dataclass
class Results:
    passed: set[str] = field(default_factory=set)
    failed: dict[str, str] = field(default_factory=dict)  # the message, by test

    def __str__(self) -> str:
        return f"{len(self.passed)} passed, {len(self.failed)} failed"


class Suite(Protocol):
    tools: list[str]
    # A broken setup fails equally against both servers, which would otherwise count as a success.
    min_passed: int
    # The tests that fail on a documented difference from Redis 7.4, each with a text that its failure must contain.
    intended_failures: dict[str, str]

    def install(self) -> str:
        """Returns the library's version."""

    def command(self, server: Path, report: Path) -> list[str | Path]:
        """Returns a command that starts the server in the working directory, runs the tests and writes the report."""

    def results(self, report: Path) -> Results: ...


class GoRedis:
    """The suite is part of the Go module, at the version in ../go/go.mod."""

    tools = ["go", "redis-cli"]
    min_passed = 590
    intended_failures: dict[str, str] = {}
    program = HOME / "go-redis"

    def install(self) -> str:
        download = ["go", "mod", "download", "-json", "github.com/redis/go-redis/v9"]
        module = json.loads(subprocess.check_output(download, cwd=HERE.parent / "go"))
        subprocess.check_call(["go", "test", "-trimpath", "-vet=off", "-c", "-o", self.program], cwd=module["Dir"])
        return module["Version"].removeprefix("v")

    def command(self, server: Path, report: Path) -> list[str | Path]:
        return [HERE / "go-redis", self.program, server, report]

    def results(self, report: Path) -> Results:
        results = Results()
        for spec in json.loads(report.read_text())[0]["SpecReports"]:
            if spec["LeafNodeType"] != "It" or spec["State"] in ("skipped", "pending"):
                continue
            title = " ".join([*spec["ContainerHierarchyTexts"], spec["LeafNodeText"]])
            test = f"{title} (line {spec['LeafNodeLocation']['LineNumber']})"
            if spec["State"] == "passed":
                results.passed.add(test)
            else:
                results.failed[test] = spec["Failure"]["Message"]
        return results


class NodeRedis:
    """The npm packages have no tests, so the suite comes from Debian's source package."""

    tools = ["npm", "apt-get"]
    min_passed = 300
    # Expects an empty list of modules, but JSON and Bloom filters are built in.
    intended_failures = {"HELLO client.hello (#1)": "ReJSON"}
    sources = HOME / "node-redis"
    dependencies = HOME / "npm"

    def install(self) -> str:
        subprocess.check_call([PROJECT / "config/test/debian", "source", "trixie", "node-redis", self.sources])
        npm = ["npm", "ci", "--silent", "--ignore-scripts", "--prefix", self.dependencies]
        INSTALLER["install"](self.dependencies, [HERE / "package.json", HERE / "package-lock.json"], npm)
        return json.loads((self.sources / "package.json").read_text())["version"]

    def command(self, server: Path, report: Path) -> list[str | Path]:
        modules = f"NODE_PATH={self.dependencies}/node_modules"
        return ["env", modules, "node", HERE / "node-redis.js", self.sources, server, report, "--redis-version=7.4"]

    def results(self, report: Path) -> Results:
        content = json.loads(report.read_text())
        return Results(set(content["passed"]), content["failed"])
