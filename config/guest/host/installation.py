"""The guest's kernel, and the host's tools that the guest uses."""

import shutil
import subprocess
from pathlib import Path

from lib.paths import CLUSTER_HOME, PROJECT

KERNEL = CLUSTER_HOME / "guest/user-mode-linux/usr/bin/linux.uml"
MODULES = CLUSTER_HOME / "guest/user-mode-linux/usr/lib/uml/modules"
BUSYBOX = CLUSTER_HOME / "guest/busybox-static/bin/busybox"
GUEST_PATH = "/usr/local/bin:/usr/bin:/bin:/usr/sbin:/sbin"


class MissingTool(Exception):
    """Makes a scenario count as skipped."""


def install() -> None:
    if subprocess.call([PROJECT / "config/guest/install"]) != 0:
        raise MissingTool("User-Mode Linux not found: config/guest/install failed")


def require(program: str, package: str) -> str:
    """Returns the path of a program, which is the same in the guest."""
    if path := shutil.which(program, path=GUEST_PATH):
        return path
    raise MissingTool(f"{program} not found: install the Debian package {package}")


def build_xstate_library(library: Path) -> None:
    source = Path(__file__).with_name("xstate.c")
    flags = ["-std=c23", "-O2", "-Wall", "-Wextra", "-Werror", "-shared", "-fPIC", "-Wl,-z,now"]
    if not (gcc := shutil.which("gcc", path=CLUSTER_HOME / "gcc/bin") or shutil.which("gcc")):
        raise MissingTool("GCC 16 not found: install it, or micromamba to get conda-forge's")
    subprocess.check_call([gcc, *flags, "-o", library, source])


def java_home() -> Path:
    search = subprocess.run([PROJECT / "config/jdk25"], capture_output=True, text=True)
    if search.returncode != 0:
        raise MissingTool(search.stderr.strip())
    return Path(search.stdout.strip()).resolve()


def installation_prefix(directory: Path) -> Path:
    """A JDK from conda-forge loads libraries from the environment around it."""
    return next((each for each in directory.parents if (each / "conda-meta").is_dir()), directory)
