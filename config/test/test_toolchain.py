"""Tests of config/toolchain on a simulated bare machine. Downloads come from a loopback server."""

import functools
import hashlib
import re
import shutil
import subprocess
import tarfile
import tempfile
import threading
import unittest
from http.server import HTTPServer, SimpleHTTPRequestHandler
from pathlib import Path

TOOLCHAIN = Path(__file__).resolve().parents[1] / "toolchain"
BASE_PROGRAMS = (
    "awk bash curl dirname find grep gzip ln make mkdir mktemp mv readlink rm sed sha256sum shasum tar".split()
)


def write_program(path: Path, body: str = "") -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(f"#!/bin/sh\n{body}\n")
    path.chmod(0o755)


def write_jdk(home: Path, java: str = "") -> None:
    write_program(home / "bin/java", java)
    write_program(home / "bin/javac")
    (home / "release").write_text('JAVA_VERSION="25.0.1"\n')


def without_system_jdks(script: Path) -> str:
    return re.sub(r" /(usr|opt|Library)/", " /nonexistent/", script.read_text())


def rows(name: str) -> list[list[str]]:
    return [line.split() for line in (TOOLCHAIN / name).read_text().splitlines() if not line.startswith("#")]


class PinsTest(unittest.TestCase):
    def test_the_lock_files_pin_the_declared_versions_by_checksum(self) -> None:
        for tool, package in rows("versions"):
            lock = (TOOLCHAIN / f"Linux-x86_64/{tool}.lock").read_text()
            self.assertIn(package.replace("=", "==") + "[", lock, "run config/toolchain/lock")
            self.assertRegex(lock, r"\A(\S+\[sha256=[0-9a-f]{64}]\n)+\Z")

    def test_each_download_has_a_checksum_and_an_https_url(self) -> None:
        for row in rows("downloads"):
            self.assertRegex(" ".join(row), r"\A(jdk \w+-\w+|maven any) [0-9a-f]{64} https://\S+\.tar\.gz\Z")


class OnBareMachine(unittest.TestCase):
    """Runs a copy of the scripts that has no real URL, and sees neither this machine's JDKs nor its package manager."""

    def setUp(self) -> None:
        temporary = tempfile.TemporaryDirectory(prefix="bare machine ")
        self.addCleanup(temporary.cleanup)
        self.home = Path(temporary.name)
        self.bin = self.home / "bin"
        self.cache = self.home / ".cache/rrs-toolchain"
        shutil.copytree(TOOLCHAIN, self.home / "toolchain")
        (self.home / "toolchain/downloads").write_text("")
        finder = Path(shutil.copy(TOOLCHAIN.parent / "jdk25", self.home))
        finder.write_text(without_system_jdks(finder))
        self.set_platform("Linux", "x86_64")
        write_program(self.bin / "id", "echo 1000")
        for program in BASE_PROGRAMS:
            if path := shutil.which(program, path="/bin:/usr/bin") or shutil.which(program):
                (self.bin / program).symlink_to(path)

    def set_platform(self, system: str, machine: str) -> None:
        write_program(self.bin / "uname", f'if [ "$1" = -s ]; then echo {system}; else echo {machine}; fi')

    def expect(self, exit_code: int, command: str, **variables: str) -> str:
        script, *arguments = command.split()
        environment = {"HOME": str(self.home), "PATH": str(self.bin), **variables}
        result = subprocess.run(
            [script, *arguments], cwd=self.home, env=environment, capture_output=True, text=True, check=False
        )
        self.assertEqual(result.returncode, exit_code, result.stderr)
        return result.stdout + result.stderr


@unittest.skipUnless(shutil.which("curl"), "no curl")
class DownloadTest(OnBareMachine):
    def setUp(self) -> None:
        super().setUp()
        self.server = HTTPServer(("127.0.0.1", 0), functools.partial(SimpleHTTPRequestHandler, directory=self.home))
        threading.Thread(target=self.server.serve_forever, args=(0.01,)).start()
        self.addCleanup(self.server.server_close)
        self.addCleanup(self.server.shutdown)

    def offer(self, tool: str, platform: str) -> Path:
        """Packs the directory named after the tool, and pins the archive."""
        archive = self.home / f"{tool}.tar.gz"
        with tarfile.open(archive, "w:gz") as tar:
            tar.add(self.home / tool, "top")
        checksum = hashlib.sha256(archive.read_bytes()).hexdigest()
        with (self.home / "toolchain/downloads").open("a") as pins:
            print(tool, platform, checksum, f"http://127.0.0.1:{self.server.server_port}/{archive.name}", file=pins)
        return archive

    def prepare_built_checkout(self) -> None:
        write_jdk(self.home / "jdk")
        self.offer("jdk", "Linux-x86_64")
        write_program(self.bin / "mvn", "exit 1")
        shutil.copy(TOOLCHAIN.parents[1] / "Makefile", self.home)
        (self.home / "config").symlink_to(".")
        write_program(self.home / "operator/target/dist/bin/rrs", 'echo "started with $JAVA25_HOME"')
        (self.home / "operator/target/dist/built").touch()

    def test_the_jdk_and_maven_are_downloaded_once(self) -> None:
        write_jdk(self.home / "jdk")
        write_program(self.home / "maven/bin/mvn")
        self.offer("jdk", "Linux-x86_64")
        self.offer("maven", "any")
        self.expect(1, "toolchain/fetch --check jdk maven")
        self.expect(0, "toolchain/fetch jdk maven")
        self.assertEqual(self.expect(0, "./jdk25"), f"{self.cache}/jdk\n")
        self.assertTrue((self.cache / "bin/mvn").exists())
        self.assertEqual(self.expect(0, "toolchain/fetch jdk maven"), "")

    def test_a_jdk_for_macos_is_found_in_its_bundle(self) -> None:
        self.set_platform("Darwin", "arm64")
        if (self.bin / "shasum").exists():
            (self.bin / "sha256sum").unlink(missing_ok=True)
        write_jdk(self.home / "jdk/Contents/Home")
        self.offer("jdk", "Darwin-arm64")
        self.expect(0, "toolchain/fetch jdk")
        self.assertTrue((self.cache / "jdk/bin/javac").exists())

    def test_a_wrong_checksum_or_a_failed_download_installs_nothing(self) -> None:
        write_jdk(self.home / "jdk")
        archive = self.offer("jdk", "Linux-x86_64")
        archive.write_bytes(archive.read_bytes() + b"\0")
        self.assertIn("expected the SHA-256", self.expect(1, "toolchain/fetch jdk"))
        archive.unlink()
        self.assertIn("could not download", self.expect(1, "toolchain/fetch jdk"))
        self.assertEqual(list(self.cache.iterdir()), [])

    def test_a_jdk_that_does_not_run_is_not_used(self) -> None:
        write_jdk(self.home / "jdk", java="exit 127")
        self.offer("jdk", "Linux-x86_64")
        self.assertIn("does not run on this machine", self.expect(1, "toolchain/fetch jdk"))
        self.expect(1, "./jdk25")

    def test_make_run_fetches_a_missing_jdk_without_rebuilding(self) -> None:
        self.prepare_built_checkout()
        self.assertIn(f"started with {self.cache}/jdk", self.expect(0, "make run"))

    def test_make_run_works_with_an_exported_cdpath(self) -> None:
        self.prepare_built_checkout()
        self.expect(0, "make run", CDPATH=".")

    def test_a_damaged_download_is_named_with_the_remedy(self) -> None:
        write_jdk(self.home / "jdk")
        self.offer("jdk", "Linux-x86_64")
        for name in ("release", "bin/java"):
            self.expect(0, "toolchain/fetch jdk")
            home = (self.cache / "jdk").readlink()
            (home / name).unlink()
            self.assertIn(f"delete {home} and", self.expect(1, "toolchain/fetch jdk"))
            shutil.rmtree(home)

    def test_an_old_maven_is_replaced_even_if_it_first_needs_the_fetched_jdk(self) -> None:
        write_program(self.bin / "mvn", '[ -x "$JAVA_HOME/bin/java" ] && echo "Apache Maven 3.9.16"')
        write_jdk(self.home / "jdk")
        write_program(self.home / "maven/bin/mvn", 'echo "Apache Maven 3.10.3"')
        self.offer("jdk", "Linux-x86_64")
        self.offer("maven", "any")
        self.expect(0, "toolchain/fetch jdk maven")
        self.assertTrue((self.cache / "bin/mvn").exists())

    def test_maven_is_downloaded_on_a_machine_with_micromamba(self) -> None:
        write_program(self.bin / "micromamba", "exit 1")
        write_program(self.home / "maven/bin/mvn")
        self.offer("maven", "any")
        self.expect(0, "toolchain/fetch maven")
        self.assertTrue((self.cache / "bin/mvn").exists())

    def test_a_platform_without_a_download_is_named(self) -> None:
        self.set_platform("FreeBSD", "amd64")
        self.assertRegex(self.expect(1, "toolchain/fetch jdk"), "FreeBSD-amd64.*JAVA25_HOME")


class ToolsTest(OnBareMachine):
    def test_a_jdk_behind_a_shim_on_the_path_is_found(self) -> None:
        write_jdk(self.home / "elsewhere")
        write_program(self.bin / "java", 'echo "    java.home = $HOME/elsewhere" >&2')
        self.assertEqual(self.expect(0, "./jdk25"), f"{self.home}/elsewhere\n")

    def path_with_jdk_behind_another_java(self) -> str:
        write_program(self.bin / "java", 'echo "    java.home = $HOME/older" >&2')
        write_jdk(self.home / "elsewhere", java='echo "    java.home = $HOME/elsewhere" >&2')
        return f"{self.bin}::{self.home}/missing:{self.home}/elsewhere/bin"

    def test_a_jdk_behind_another_java_on_the_path_is_found(self) -> None:
        path = self.path_with_jdk_behind_another_java()
        self.assertEqual(self.expect(0, "./jdk25", PATH=path), f"{self.home}/elsewhere\n")

    def test_the_launchers_find_a_jdk_behind_another_java_on_the_path(self) -> None:
        library = without_system_jdks(TOOLCHAIN.parent / "launcher/lib/launch.sh")
        write_program(self.home / "launcher", f'{library}\nfind_java_25 && echo "$java_home"')
        path = self.path_with_jdk_behind_another_java()
        self.expect(1, "./launcher")
        self.assertEqual(self.expect(0, "./launcher", PATH=path), f"{self.home.resolve()}/elsewhere\n")

    def test_maven_counts_as_present_from_3_10_on(self) -> None:
        too_old = ("2.2.1", "3.0.5", "3.1.1", "3.6.3", "3.9.16")
        for version in (*too_old, "3.10.0", "3.11.1", "4.0.0-rc-4"):
            with self.subTest(version):
                write_program(self.bin / "mvn", f"printf '\\033[1mApache Maven {version}\\033[m\\nJava version: 25'")
                self.expect(int(version in too_old), "toolchain/fetch --check maven")

    def test_an_old_maven_is_recognized_although_it_rejects_the_options_of_the_project(self) -> None:
        (self.home / ".mvn").mkdir()
        write_program(self.bin / "mvn", '[ ! -e .mvn ] && echo "Apache Maven 3.8.7"')
        self.expect(1, "toolchain/fetch --check maven")

    def test_a_user_without_root_gets_one_command_for_all_packages(self) -> None:
        write_program(self.bin / "apt-get", ': >"$HOME/ran"')
        output = self.expect(1, "toolchain/packages --for-tests")
        self.assertRegex(output, "sudo apt-get install .* python3 python3-venv redis-server shellcheck procps")
        self.assertFalse((self.home / "ran").exists())

    def test_the_tests_start_if_only_python_is_present(self) -> None:
        write_program(self.bin / "python3")
        self.assertIn("redis shellcheck", self.expect(0, "toolchain/packages --for-tests"))

    def test_an_old_python_is_named_instead_of_installed_again(self) -> None:
        write_program(self.bin / "apt-get")
        write_program(self.bin / "python3", '[ "$1" = --version ] && echo "Python 3.12.3"')
        self.assertRegex(self.expect(1, "toolchain/packages --for-tests"), "got Python 3.12.3.*micromamba")

    def test_root_gets_the_packages_installed(self) -> None:
        write_program(self.bin / "id", "echo 0")
        write_program(self.bin / "apt-get", 'case $* in install*python3) ln -s id "$HOME/bin/python3" ;; esac')
        self.expect(0, "toolchain/fetch python")
        self.assertIn("still missing or too old after apt-get: redis", self.expect(1, "toolchain/fetch redis"))

    def test_a_relative_cache_directory_is_refused(self) -> None:
        self.assertIn("absolute path, got 'tools'", self.expect(1, "toolchain/fetch jdk", RRS_TOOLCHAIN_HOME="tools"))

    @unittest.skipUnless(shutil.which("flock"), "no flock")
    def test_an_installation_by_micromamba_excludes_a_concurrent_one(self) -> None:
        (self.bin / "flock").symlink_to(shutil.which("flock"))
        require_lock = f'mkdir -p "$7/bin"; flock -n "{self.cache}/lock" id && exit 1'
        write_program(self.bin / "micromamba", f'{require_lock}; ln -s "$HOME/bin/id" "$7/bin/python3"')
        self.expect(0, "toolchain/fetch python")

    def test_an_unknown_tool_is_refused(self) -> None:
        for script in ("fetch", "download", "packages"):
            self.assertIn("got 'gradle'", self.expect(1, f"toolchain/{script} gradle"))
