"""A data node in a container, with a pod's JVM options."""

from collections.abc import Mapping

from lib.paths import NODE
from lib.resp import Connection
from lib.waiting import retry_until

from .container import Container

# These only end a run that hangs: the guest's one CPU can be a small share of a busy host.
MAX_WAIT_SECONDS = 300
POLL_SECONDS = 0.2
# Saves CPU time in scenarios that do not measure memory.
C1_ONLY = "-XX:TieredStopAtLevel=1"


def pod_java_options(memory_mib: int) -> str:
    """The same as the operator's NodeMemory."""
    return f"-Xmx{max(48, memory_mib // 5)}m -XX:MaxDirectMemorySize={max(32, memory_mib // 5)}m"


class DataNode(Container):
    def __init__(
        self, name: str, port: int, directives: Mapping[str, object], memory_mib: int = 512, java_options: str = ""
    ) -> None:
        self.port = port
        arguments = [word for key, value in directives.items() for word in (f"--{key}", value)]
        environment = {"JDK_JAVA_OPTIONS": pod_java_options(memory_mib), "RRS_NODE_JAVA_OPTS": java_options}
        super().__init__(name, [NODE, "--port", port, *arguments], memory_mib, environment)

    def connect(self) -> Connection:
        """Waits until the data node has loaded its data."""
        retry_until(f"{self.name} to start", self._has_loaded, POLL_SECONDS, MAX_WAIT_SECONDS)
        return Connection(self.port, MAX_WAIT_SECONDS)

    def _has_loaded(self) -> bool:
        self.assert_running()
        with Connection(self.port, MAX_WAIT_SECONDS) as client:
            return client.info("persistence")["loading"] == "0"
