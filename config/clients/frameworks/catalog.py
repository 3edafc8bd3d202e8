"""The frameworks, and how each one is installed and started. The files beside the programs pin the versions."""

import os
import runpy
import subprocess
import sys
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from pathlib import Path

import audit

HERE = Path(__file__).resolve().parent
INSTALLER = runpy.run_path(str(HERE.parent / "run"))
HOME: Path = INSTALLER["HOME"] / "frameworks"

Program = tuple[list[str], dict[str, str]]


@dataclass(frozen=True)
class Framework:
    """`popped_list` is the key of a queue that the framework pops without keeping a copy."""

    name: str
    title: str
    tool: str
    install: Callable[[], list[Program]]
    fate: Callable[[audit.Job, audit.Ask, Sequence[bytes]], audit.Fate]
    jobs_per_second: int = 10
    popped_list: str = ""


def _node() -> list[Program]:
    directory = HOME / "node"
    files = [HERE / "node/package.json", HERE / "node/package-lock.json"]
    INSTALLER["install"](directory, files, ["npm", "ci", "--silent", "--ignore-scripts", "--prefix", str(directory)])
    return [(["node", str(HERE / "node/bullmq.js")], {"NODE_PATH": str(directory / "node_modules")})]


def _python(module: str) -> list[Program]:
    directory = HOME / "python"
    requirements = HERE / "python/requirements.txt"
    pip = [sys.executable, "-m", "pip", "install", "-q", "--disable-pip-version-check"]
    INSTALLER["install"](directory, [requirements], [*pip, "--target", str(directory), "-r", str(requirements)])
    path = f"{HERE / 'python'}:{directory}"
    variables = {"PYTHONPATH": path, "PYTHONDONTWRITEBYTECODE": "1", "PYTHONUNBUFFERED": "1"}
    return [([sys.executable, "-m", module, role], variables) for role in ("producer", "worker")]


def _java(profile: str, main_class: str) -> list[Program]:
    return [java_program(profile, main_class, [HERE / f"java/{main_class}.java", HERE / "java/Jobs.java"])]


def java_program(profile: str, main_class: str, sources: Sequence[Path]) -> Program:
    """Each framework has a class path of its own, so that it gets the Netty version that it depends on."""
    jars, classes, pom = HOME / profile / "jars", HOME / profile / main_class, HERE / "java/pom.xml"
    jdk = subprocess.run([HERE.parents[1] / "jdk25"], check=True, capture_output=True, text=True).stdout.strip()
    os.environ["JAVA_HOME"] = jdk
    resolve = ["mvn", "-B", "-q", "-f", str(jars / "pom.xml"), "-P", profile, "dependency:copy-dependencies"]
    INSTALLER["install"](jars, [pom], [*resolve, f"-DoutputDirectory={jars}"])
    javac = [f"{jdk}/bin/javac", "-proc:none", "-cp", f"{jars}/*", "-d", str(classes), *map(str, sources)]
    INSTALLER["install"](classes, [pom, *sources], javac)
    options = ["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn"]
    options += ["--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow"]
    return [f"{jdk}/bin/java", *options, "-cp", f"{classes}:{jars}/*", main_class], {}


FRAMEWORKS = {
    each.name: each
    for each in (
        Framework("bullmq", "BullMQ", "npm", _node, audit.bullmq),
        Framework("celery", "Celery", "pip", lambda: _python("celery_app"), audit.celery, popped_list="celery"),
        # RQ forks for each job.
        Framework("rq", "RQ", "pip", lambda: _python("rq_app"), audit.rq, jobs_per_second=4),
        Framework(
            "spring-session",
            "Spring Session",
            "mvn",
            lambda: _java("spring-session", "SpringSessionApp"),
            audit.spring_session,
        ),
        Framework(
            "redisson",
            "Redisson",
            "mvn",
            lambda: _java("redisson", "RedissonApp"),
            audit.redisson,
            popped_list="redisson:jobs",
        ),
    )
}


def install(frameworks: Sequence[Framework]) -> dict[str, list[Program]]:
    return {each.name: each.install() for each in frameworks}
