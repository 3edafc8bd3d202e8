"""Systems whose master can be asked of a Sentinel's port and killed: the recipe of config/samples/compose-style, and a set."""
import contextlib
import os
import pathlib
import random
import re
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time

from resp import Connection, Refused

ROOT = pathlib.Path(__file__).resolve().parents[2]
RRS = ROOT / "operator/target/dist/bin/rrs"
RECIPE = ROOT / "config/samples/compose-style"
SERVERS = {"ours": ROOT / "datanode/target/dist/bin/rrs-node", "redis": "redis-server"}
SENTINELS = {"ours": ROOT / "datanode/target/dist/bin/rrs-sentinel", "redis": "redis-sentinel"}
NAME = "mymaster"
PATIENCE_SECONDS = 90


def is_free(port):
    with socket.socket() as probe:
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind(("127.0.0.1", port))
        except OSError:
            return False
    return True


def free_ports(count):
    """Consecutive ones, all free at the moment."""
    for first in random.sample(range(30000, 32000 - count), 100):
        if all(map(is_free, range(first, first + count))):
            return list(range(first, first + count))
    sys.exit("no free ports on loopback")


def wait_until(what, condition, pause=0.05, seconds=PATIENCE_SECONDS):
    deadline = time.monotonic() + seconds
    while time.monotonic() < deadline:
        with contextlib.suppress(OSError, Refused):
            if condition():
                return
        time.sleep(pause)
    sys.exit(f"gave up after {seconds} s: {what}")


def local_set_command(folder, port, name, spec):
    """Writes a set's manifest into the folder, and returns the command that runs the set there."""
    manifest = pathlib.Path(folder, "set.yaml")
    manifest.write_text("apiVersion: redisreplicaset.io/v1alpha1\nkind: RedisReplicaSet\n"
                        f"metadata: {{name: {name}}}\nspec: {{{spec}}}\n")
    return [RRS, "local", manifest, "--dir", folder, "--port", str(port), "--plain"]


def fields(reply):
    return {name.decode(): value.decode() for name, value in zip(reply[::2], reply[1::2])}


class Processes:
    """Programs in a folder of their own, which end and go with the `with` block."""

    password = ""
    last_signal = signal.SIGKILL

    def __enter__(self):
        signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="rrs-sentinel-"))
        self.running = {}
        return self

    def __exit__(self, *_):
        for process in self.running.values():
            process.send_signal(self.last_signal)
            process.wait()
        shutil.rmtree(self.folder)

    def run(self, port, program, *arguments):
        if not shutil.which(program):
            sys.exit(f"{program} not found: run `make build`, or install Debian's redis-server and redis-sentinel")
        self.running[port] = subprocess.Popen([program, *map(str, arguments)], cwd=self.folder,
                                              stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL)

    def connect(self, port):
        link = Connection(port, PATIENCE_SECONDS)
        if self.password:
            link.ask("AUTH", self.password)
        return link

    def ask(self, port, *words):
        with contextlib.closing(self.connect(port)) as link:
            reply = link.ask(*words)
        if isinstance(reply, Refused):
            raise reply
        return reply


class Watched(Processes):
    """Three `server_ports`, and three `sentinel_ports` that tell of them."""

    def master(self, asked=0):
        address = self.ask(self.sentinel_ports[asked], "SENTINEL", "GET-MASTER-ADDR-BY-NAME", NAME)
        if address is None:
            raise Refused("no master is named")
        return int(address[1])

    def has_replicas(self, port):
        return self.ask(port, "INFO", "replication").count(b"state=online") == 2

    def is_whole(self):
        others = [fields(each) for port in self.sentinel_ports for kind in ("REPLICAS", "SENTINELS")
                  for each in self.ask(port, "SENTINEL", kind, NAME)]
        return (len(others) == 12 and self.has_replicas(self.master())
                and all(each["flags"] in ("slave", "sentinel") and each.get("master-link-status") != "err" for each in others))

    def heal(self):
        wait_until("a master, two replicas and three Sentinels that know of one another", self.is_whole, 0.2)

    def kill_master(self):
        """Returns when that was, by the monotonic clock."""
        pid = int(re.search(rb"process_id:(\d+)", self.ask(self.master(), "INFO", "server"))[1])
        os.kill(pid, signal.SIGKILL)
        return time.monotonic()


class Recipe(Watched):
    """Copies of the recipe's files, in which nothing differs but, where wanted, the ports."""

    password = "foobared"
    PORTS = [6380, 6381, 6382, 26380, 26381, 26382]

    def __init__(self, sentinels="ours", servers="ours", moves_ports=True):
        self.title = f"Sentinels: {sentinels}, servers: {servers}"
        self.sentinel, self.server = SENTINELS.get(sentinels, sentinels), SERVERS.get(servers, servers)
        self.ports = free_ports(6) if moves_ports else self.PORTS
        self.server_ports, self.sentinel_ports = self.ports[:3], self.ports[3:]

    def start(self):
        taken = [port for port in self.ports if not is_free(port)]
        if taken:
            sys.exit(f"ports are taken: {taken}")
        moved = dict(zip(self.PORTS, self.ports))
        for usual, port in moved.items():
            text = next(RECIPE.glob(f"*-{usual}.conf")).read_text()
            (self.folder / f"{port}.conf").write_text(re.sub(r"\b2?638\d\b", lambda found: str(moved[int(found[0])]), text))
        self.start_servers()
        wait_until("two replicas", lambda: self.has_replicas(self.server_ports[0]))
        for port in self.sentinel_ports:
            self.run(port, self.sentinel, f"{port}.conf")
        self.heal()

    def start_servers(self):
        for port in self.server_ports:
            if port not in self.running or self.running[port].poll() is not None:
                self.run(port, self.server, f"{port}.conf")

    def heal(self):
        self.start_servers()
        super().heal()


class LocalSet(Watched):
    """Three nodes under `rrs local`, each with its Sentinel port."""

    title = "the face of a set"
    last_signal = signal.SIGTERM

    def start(self):
        ports = free_ports(115)
        self.server_ports, self.sentinel_ports = ports[35:38], ports[60:63]
        self.run(ports[0], *local_set_command(self.folder, ports[0], NAME, "replicas: 3"))
        self.heal()

    def is_whole(self):
        return super().is_whole() and self.ask(self.sentinel_ports[0], "SENTINEL", "CKQUORUM", NAME).startswith(b"OK 3")
