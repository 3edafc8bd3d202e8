"""Runs each tier of tests, and leaves its JUnit XML reports in target/test-results/TIER."""

import os
import shutil
import subprocess
import sys
import time
from collections.abc import Iterator, Sequence
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path

import results
from selection import LONG_TIERS, MODULES, TestClass

PROJECT = Path(__file__).resolve().parents[2]
RESULTS = PROJECT / "target/test-results"

EVERYDAY = ("lint", "unit", "simulation", "smoke")
REMAINING = ("integration", "redis-suite", "fuzz", "sizes", "frameworks", "guest", "model", "cluster")
ALL = EVERYDAY + REMAINING
# Each of these tiers is the make target of the same name.
MAKE_TARGETS = (
    "nftables",
    "compat",
    "clients",
    "clients-shards",
    "torture",
    "torture-shards",
    "tree-kills",
    "latency",
    "power-cuts",
    "recovery-matrix",
    "sizes-service",
    "soak",
)
SIZES_PARTS = {f"sizes-{limit}": limit for limit in ("256Mi", "512Mi", "2Gi")}
LONG = (*LONG_TIERS.values(), *MAKE_TARGETS, *SIZES_PARTS, "backlogs", "guest-long")
JUNIT = ("unit", "simulation", "smoke", "integration", "cluster", *LONG_TIERS.values())
IN_PROCESS = ("unit", "simulation")

# How many tests at once fill two cores. Those that start servers spend part of their time waiting.
COMPUTING_JOBS = 2
WAITING_JOBS = 3
MAX_FORKS = 4  # the tests divide their ports into this many ranges
SUITE_PORT = 1_500  # Redis's suite takes 2,000 ports per job from here, below the ranges of the JUnit tests
# Cluster tests share one cluster, and so one JVM. Two tests with @Execution(CONCURRENT) run at once.
CONCURRENT_TESTS = {
    "junit.jupiter.execution.parallel.enabled": "true",
    # The default executor would start another class whenever a test waits for the API server.
    "junit.jupiter.execution.parallel.config.executor-service": "worker_thread_pool",
    "junit.jupiter.execution.parallel.config.strategy": "fixed",
    "junit.jupiter.execution.parallel.config.fixed.parallelism": "2",
}
# So do two classes, unless one of them is @Isolated.
CONCURRENT_CLASSES = {"junit.jupiter.execution.parallel.mode.classes.default": "concurrent"}
# C2 needs over a minute of CPU time per JVM, which pays off only for thousands of simulated seeds. Those run as fast
# with shallow inlining, which saves a third of its time.
C1_OPTIONS = "-XX:TieredStopAtLevel=1"
C2_OPTIONS = "-XX:MaxInlineLevel=5 -XX:InlineSmallCode=800 -XX:FreqInlineSize=100 -XX:LoopOptsCount=5"
# Saves a test JVM about 5% of its CPU time. Only the JVMs for Linux know this option.
HUGE_PAGES = "-XX:+UseTransparentHugePages" if sys.platform == "linux" else ""
MISSING_TOOL = 3  # the exit code of config/test/tools and scripts, and of the frameworks, guest, model and sizes tests
COMPAT_MISSING_TOOL = 2
FRAMEWORKS = "config/clients/frameworks"
SOAK_RULES = ("-qbs", "config/soak", "-t", "config")
IN_PODS = ("config/sizes/in-pods", "512Mi")
MAVEN = ("mvn", "-B", "-ntp", "-q", "-Dstyle.color=never")


def short_lived_options() -> str:
    lines = Path(__file__).with_name("short-lived.options").read_text(encoding="utf-8").splitlines()
    return " ".join(line for line in lines if not line.startswith("#"))


def prepare_environment(java_home: str) -> None:
    cache = Path(os.environ.get("RRS_CLUSTER_HOME") or Path.home() / ".cache/rrs-cluster")
    extra_path = [*(cache / tool / "bin" for tool in ("minio", "azurite", ".", "kubectl")), "/usr/sbin", "/sbin"]
    toolchain = os.environ.get("RRS_TOOLCHAIN_HOME") or Path.home() / ".cache/rrs-toolchain"
    os.environ["PATH"] = os.pathsep.join([f"{toolchain}/bin", os.environ["PATH"], *map(str, extra_path)])
    os.environ["JAVA_HOME"] = java_home
    # Valkey's directory stays off the PATH, because it also has programs named redis-*.
    os.environ.setdefault("RRS_VALKEY_SERVER", shutil.which("valkey-server") or f"{cache}/valkey/bin/valkey-server")
    options = "--sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED"
    os.environ["MAVEN_OPTS"] = f"{options} {os.environ.get('MAVEN_OPTS', '')}"
    # API servers and etcd then spend less CPU time on garbage collection.
    os.environ.setdefault("GOGC", "300")
    os.environ.setdefault("RRS_JAVA_OPTS", short_lived_options())
    # A test that calls make must not inherit the variables of the make that started this run.
    for name in ("MAKEFLAGS", "MAKELEVEL", "MFLAGS", "ARGS", "MODULE", "TEST", "TIER"):
        os.environ.pop(name, None)


def cpu_seconds() -> float:
    """The whole machine's CPU time on Linux, because pods and daemons are no children of this process."""
    try:
        user, nice, system, _, _, irq, softirq = map(int, Path("/proc/stat").read_text().split()[1:8])
    except OSError:
        return os.times().children_user + os.times().children_system
    return (user + nice + system + irq + softirq) / os.sysconf("SC_CLK_TCK")


@contextmanager
def reporting(tier: str) -> Iterator[Path]:
    """Yields the tier's emptied report directory, and records how long the tier took."""
    directory = RESULTS / tier
    shutil.rmtree(directory, ignore_errors=True)
    directory.mkdir(parents=True)
    print(f"{time.strftime('%H:%M:%S')} {tier}", flush=True)
    start, cpu_start = time.monotonic(), cpu_seconds()
    yield directory
    (directory / results.SECONDS_FILE).write_text(f"{time.monotonic() - start:.1f}\n")
    (directory / results.CPU_SECONDS_FILE).write_text(f"{cpu_seconds() - cpu_start:.1f}\n")


def step(directory: Path, name: str, command: Sequence[str], missing_tool: int | None = None) -> bool:
    """Runs a command, and returns whether it succeeded. Its exit code is a result unless its own reports say more."""
    directory /= name
    code = subprocess.call(command, cwd=PROJECT, stdin=subprocess.DEVNULL)
    reported = results.read_tier(directory)
    if code == missing_tool:
        results.record(directory, name, "skipped", "a tool is missing; the output above names it")
    elif code != 0 and not reported.failures:
        results.record(directory, name, "failure", f"exit code {code}; see the output above")
    return code == 0


def check(directory: Path, name: str, command: Sequence[str], missing_tool: int | None = None) -> bool:
    """Runs a command that counts as one test."""
    succeeded = step(directory, name, command, missing_tool)
    if succeeded:
        results.record(directory / name, name)
    return succeeded


def build(with_launchers: bool, tools: str | None, with_lint: bool) -> bool:
    """Compiles once for all tiers, and installs the tools meanwhile. The linters start when either has finished."""
    command = ["make", "-s", "build", "SKIP_TESTS=-DskipTests"] if with_launchers else [*MAVEN, "test-compile"]
    with reporting("build") as directory, ThreadPoolExecutor(COMPUTING_JOBS) as pool:
        compilation = pool.submit(check, directory, "compile", command)
        installation = None
        if tools:
            installation = pool.submit(check, directory, "tools", ["config/test/tools", tools], MISSING_TOOL)
        if with_lint:
            pool.submit(lint, installation).result()
        if installation:
            installation.result()
        return compilation.result()


def lint(installation: Future[bool] | None = None) -> None:
    with reporting("lint") as directory:
        check(directory, "spotless", [*MAVEN, "spotless:check"])
        check(directory, "comments", ["config/test/comments"])
        if installation:
            installation.result()  # the script linters use the same caches of micromamba and Go
        check(directory, "scripts", ["config/test/scripts"], MISSING_TOOL)
        check(directory, "docs", ["config/docs/build"], MISSING_TOOL)
        check(directory, "test-runner", [sys.executable, "-B", "-m", "unittest", "discover", "-qbs", "config/test"])
        check(directory, "soak", [sys.executable, "-B", "-m", "unittest", "discover", *SOAK_RULES])


def default_forks(tier: str, module: str) -> int:
    """The operator's integration tests keep an API server and a set running, which take CPU time while a test waits."""
    return COMPUTING_JOBS if tier in IN_PROCESS or (tier, module) == ("integration", "operator") else WAITING_JOBS


def junit(tier: str, classes: Sequence[TestClass], forks: int | None, maven_options: Sequence[str]) -> None:
    """One Maven run per module, so that a crash in one module cannot hide the results of the other."""
    with reporting(tier) as directory:
        for module in MODULES:
            for is_exclusive in (False, True):
                batch = [each for each in classes if each.module == module and each.is_exclusive == is_exclusive]
                if batch:
                    name = f"{module}-exclusive" if is_exclusive else module
                    wanted = 1 if is_exclusive or tier == "cluster" else forks or default_forks(tier, module)
                    count = min(wanted, len(batch))
                    _forget_failures()
                    jit_options = C2_OPTIONS if tier == "simulation" else C1_OPTIONS
                    step(directory, name, [*_maven_test(batch, count, directory / name, jit_options), *maven_options])


def simulations(classes: Sequence[TestClass], maven_options: Sequence[str]) -> None:
    """Runs the model's simulations in one JVM, so that C2 compiles them once, and the others beside it without C2."""
    with reporting("simulation") as directory, ThreadPoolExecutor(COMPUTING_JOBS) as pool:

        def run(name: str, batch: Sequence[TestClass], jit_options: str) -> None:
            if batch:
                # Surefire deletes its temporary directory at the end, so concurrent runs must not share one.
                own = [f"-DtempDir=surefire-{name}", *maven_options]
                step(directory, name, [*_maven_test(batch, 1, directory / name, jit_options), *own])

        model = pool.submit(run, "model", [each for each in classes if each.runs_model], C2_OPTIONS)
        for module in MODULES:
            run(module, [each for each in classes if each.module == module and not each.runs_model], C1_OPTIONS)
        model.result()


def _forget_failures() -> None:
    """Failsafe adds to its summary, so one failure would stop every later run before its tests."""
    for summary in PROJECT.glob("*/target/failsafe-reports/failsafe-summary.xml"):
        summary.unlink()


def _maven_test(batch: Sequence[TestClass], forks: int, reports: Path, jit_options: str) -> list[str]:
    patterns = ",".join(each.surefire_pattern for each in batch)
    if batch[0].tier in IN_PROCESS:
        goals = ["surefire:test", f"-Dtest={patterns}", "-Dsurefire.failIfNoSpecifiedTests=false"]
    else:
        goals = ["failsafe:integration-test", "failsafe:verify", f"-Dit.test={patterns}"]
        goals += ["-Dfailsafe.failIfNoSpecifiedTests=false"]
    return [
        *MAVEN,
        *("--projects", batch[0].module, "--also-make"),
        # The phase compile lets Maven resolve one module from the other. Nothing is compiled.
        *("compile", "-Dmaven.main.skip", "-Dmaven.resources.skip", "-Denforcer.skip"),
        *goals,
        f"-DforkCount={forks}",
        f"-Dtest.jit.options={jit_options}",
        f"-Dtest.page.options={HUGE_PAGES}",
        f"-Dtest.reports={reports}",
        "-Djunit.jupiter.execution.timeout.testable.method.default=10m",
    ]


def redis_suite(jobs: int | None) -> None:
    with reporting("redis-suite") as directory:
        command = ["env", f"JOBS={jobs or WAITING_JOBS}", f"FIRST_PORT={SUITE_PORT}", f"REPORTS={directory / 'compat'}"]
        command += [f"RRS_NODE_JAVA_OPTS={short_lived_options()}", "config/compat/run", "quick"]
        step(directory, "compat", [*IN_PODS, *command], COMPAT_MISSING_TOOL)


def fuzz(seed: str) -> None:
    with reporting("fuzz") as directory:
        command = ["config/compat/fuzz", "--commands", "20000", "--seed", seed, "--reports", str(directory / "fuzz")]
        step(directory, "fuzz", command, COMPAT_MISSING_TOOL)


def sizes(tier: str, seed: int) -> None:
    with reporting(tier) as directory:
        options = ["--limits", SIZES_PARTS[tier], "--variants", "2"] if tier in SIZES_PARTS else ["--sample"]
        check(directory, tier, ["config/sizes/run", "--seed", str(seed), *options], MISSING_TOOL)


def frameworks() -> None:
    """Three switchovers return the master to its first node. The long timeouts are for a busy machine."""
    with reporting("frameworks") as directory:
        check(directory, "checker", [sys.executable, "-B", "-m", "unittest", "discover", "-qbs", FRAMEWORKS])
        options = ["--switchovers", "3", "--kills", "1", "--timeout", "15"]
        command = ["env", f"RRS_NODE_JAVA_OPTS={short_lived_options()}", f"{FRAMEWORKS}/run", *options]
        check(directory, "frameworks", [*IN_PODS, *command], MISSING_TOOL)
        check(directory, "modules", ["config/clients/modules/run"], MISSING_TOOL)
        command = ["env", f"RRS_NODE_JAVA_OPTS={short_lived_options()}", "config/clients/modules/failover"]
        check(directory, "modules-failover", command, MISSING_TOOL)


def backlogs() -> None:
    with reporting("backlogs") as directory:
        check(directory, "backlogs", [f"{FRAMEWORKS}/backlog"], MISSING_TOOL)


def guest(tier: str, seed: int) -> None:
    with reporting(tier) as directory:
        command = ["config/guest/run", "--seed", str(seed), "--reports", str(directory / "guest")]
        step(directory, "guest", [*command, "--short"] if tier == "guest" else command, MISSING_TOOL)


def model() -> None:
    with reporting("model") as directory:
        step(directory, "model", ["config/model/run", "--reports", str(directory / "model")], MISSING_TOOL)


def make_target(name: str) -> None:
    with reporting(name) as directory:
        _forget_failures()
        check(directory, name, ["make", "--assume-old=build", "--assume-old=operator/target/dist/built", name])


def print_summary(names: Sequence[str], strict: bool) -> bool:
    allowed = results.parse_allowed_skips((PROJECT / "config/test/allowed-skips").read_text(encoding="utf-8"))
    text, passed = results.summarize([results.read_tier(RESULTS / name) for name in names], allowed, strict)
    print(text, flush=True)
    return passed
