"""What the benchmarks share: a server of ours or of Redis on loopback, and a replica of it."""
import atexit
import contextlib
import os
import pathlib
import re
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time

from resp import Connection

POLL_SECONDS = 0.02
PATIENCE = 600  # seconds
RANDOM = "__rand_int__"  # where redis-benchmark puts 12 digits in
PART_BYTES = 1 << 20  # of requests that are sent before the replies are read

NODE = pathlib.Path(__file__).resolve().parent.parent.parent / "datanode/target/dist/bin/rrs-node"

signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))  # so that the servers end, too


def require(node):
    for needed in ("redis-server", "redis-benchmark"):
        if not shutil.which(needed):
            sys.exit(f"{needed} not found: install the Debian packages redis-server and redis-tools")
    if not os.access(node, os.X_OK):
        sys.exit(f"{node} not found: run `make build` first")


def free_port():
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()[1]


def encoded(words):
    return "*%d\r\n" % len(words) + "".join("$%d\r\n%s\r\n" % (len(word), word) for word in words)


def resident_mib(pid):
    return int(re.search(r"VmRSS:\s*(\d+)", pathlib.Path(f"/proc/{pid}/status").read_text())[1]) / 1024


def processor_seconds(pid):
    """What all threads of a process have had of the processors."""
    fields = pathlib.Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


class Server:
    """One server process on loopback, with a folder of its own."""

    def __init__(self, command, *options):
        self.port = free_port()
        self.folder = tempfile.mkdtemp(prefix="rrs-bench-")
        started = time.monotonic()
        self.process = subprocess.Popen(
            [command, "--port", str(self.port), "--bind", "127.0.0.1", "--save", "", "--dir", self.folder, *options],
            stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        atexit.register(self.stop)
        while self.ask("PING") != "PONG":
            if self.process.poll() is not None:
                sys.exit(f"{command} ended with exit code {self.process.returncode} before it answered")
            time.sleep(0.002)
        self.seconds_to_pong = time.monotonic() - started

    def ask(self, *words):
        """The reply as text; empty where there is none."""
        try:
            with contextlib.closing(Connection(self.port, PATIENCE)) as link:
                reply = link.ask(*words)
        except OSError:
            return ""
        return reply.decode(errors="replace") if isinstance(reply, bytes) else str(reply)

    def info(self, section, field):
        for line in self.ask("INFO", section).splitlines():
            if line.startswith(field + ":"):
                return line.partition(":")[2]
        sys.exit(f"INFO {section} has no {field}")

    def wait_for(self, section, field, value):
        deadline = time.monotonic() + PATIENCE
        while self.info(section, field) != value:
            if time.monotonic() > deadline:
                sys.exit(f"{field} is not {value} after {PATIENCE} s")
            time.sleep(POLL_SECONDS)

    def fill(self, words, count):
        """Sends a request once for each number below `count`, the number in the place of each RANDOM."""
        request = encoded(words)
        numbers = request.count(RANDOM)
        template = request.replace("%", "%%").replace(RANDOM, "%012d").encode()
        part = max(1, PART_BYTES // len(request))
        self.pour(b"".join(template % ((number,) * numbers) for number in range(first, min(count, first + part)))
                  for first in range(0, count, part))

    def pour(self, parts):
        """Sends each part, which is many requests, and reads its replies. None may be an error."""
        with socket.create_connection(("127.0.0.1", self.port), timeout=60) as link:
            for requests in parts:
                link.sendall(requests + b"PING\r\n")
                replies = bytearray()
                while not replies.endswith(b"+PONG\r\n"):
                    piece = link.recv(65536)
                    if not piece:
                        sys.exit("the server closed the connection on which it was filled")
                    replies += piece
                if replies.startswith(b"-") or b"\n-" in replies:
                    sys.exit(f"the server refused {requests[:80]!r}: {bytes(replies[:200])!r}")

    def empty(self):
        """Deletes all, and waits until the memory is free: that goes on behind the reply."""
        self.ask("FLUSHALL")
        self.wait_for("memory", "lazyfree_pending_objects", "0")

    def resident_mib(self):
        return resident_mib(self.process.pid)

    def processor_seconds(self):
        return processor_seconds(self.process.pid)

    def stop(self):
        self.process.terminate()
        try:
            self.process.wait(15)
        except subprocess.TimeoutExpired:
            self.process.kill()
            self.process.wait()
        shutil.rmtree(self.folder, ignore_errors=True)


def attach_replica(command, master, *extra):
    replica = Server(command, *extra, "--replicaof", "127.0.0.1", str(master.port), "--repl-diskless-sync-delay", "0")
    replica.wait_for("replication", "master_link_status", "up")
    return replica
