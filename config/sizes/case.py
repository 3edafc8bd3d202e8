"""What a case consists of, and what it runs against."""

from collections.abc import Callable, Iterator, Mapping
from contextlib import AbstractContextManager, ExitStack, contextmanager
from dataclasses import dataclass, field

from bench.memory_bench.client import ERRORS, Client, Failure
from bench.memory_bench.deployment import Deployment
from lib.resp import Request, frame

from . import replies
from .data import Data

FILLS = ("empty", "full", "cache")
MODES = ("replica", "quorum", "aof")


@contextmanager
def step(name: str) -> Iterator[None]:
    """Names the step in its failure."""
    try:
        yield
    except ERRORS as error:
        raise Failure(f"{name}: {error}") from error


class Target(ExitStack):
    """A master and its replica, of either server. `results` must be equal for both servers."""

    def __init__(
        self, deployment: Deployment, timeout: float, another: Callable[[], AbstractContextManager[Deployment]]
    ) -> None:
        super().__init__()
        self.master, self.replica = deployment.nodes
        self.timeout = timeout
        self.another = another
        self.results: list[tuple[str, object]] = []
        self.allowed_full_syncs = int(self.master.info()["sync_full"])

    def connect(self, on_replica: bool = False) -> Client:
        return self.enter_context(Client((self.replica if on_replica else self.master).address, self.timeout))

    def record(self, what: str, result: object) -> None:
        self.results.append((what, result))

    def send(self, what: str, requests: bytes, clients: int = 1, unordered: int = 0, on_replica: bool = False) -> None:
        with step(what):
            for digest in replies.exchange([self.connect(on_replica) for _ in range(clients)], requests, unordered):
                self.record(what, digest)

    def call(self, what: str, *requests: Request) -> None:
        self.send(what, b"".join(map(frame, requests)))


@dataclass(frozen=True)
class Work:
    """`data` is stored first. `growth` is what must be free below maxmemory, so that no -OOM is justified."""

    title: str
    run: Callable[[Target], None]
    data: Data | None = None
    growth: int = 0


@dataclass(frozen=True)
class Case:
    """Only the data nodes get `directives`."""

    name: str
    work: Work
    modes: tuple[str, ...] = ("replica",)
    fills: tuple[str, ...] = FILLS
    directives: Mapping[str, str] = field(default_factory=dict)
    is_seeded: bool = False
