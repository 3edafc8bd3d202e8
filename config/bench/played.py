"""Data nodes played by one process: they say to the operator what docs/development/node-protocol.md has, and hold no data.

Within a set all is known at once: a replica has its upstream's marker as soon as it is told to follow, and a death is
noticed by the peers when it happens.
"""
import asyncio
import hmac
import random
import secrets
import time

PORT = 6379
OK = b"+OK\r\n"
NO_MARKER = {"historyEpoch": 0, "rootEpoch": 0, "voters": [], "writeQuorum": 0}
COUNTER = object()  # stands for an age or a size, which differs in every status of a real node


def wire(value):
    if value is COUNTER:
        return b":#\r\n"
    if isinstance(value, list):
        return b"*%d\r\n" % len(value) + b"".join(map(wire, value))
    if isinstance(value, int):
        return b":%d\r\n" % value
    return b"$%d\r\n%s\r\n" % (len(value), value.encode())


class PlayedSet:
    def __init__(self, set_id, password, serial):
        self.set_id, self.password, self.serial = set_id, password, serial
        self.nodes = {}  # by address
        self.fenced_at = None

    def master(self):
        return next((node for node in self.nodes.values() if node.is_alive and node.writes_open()), None)

    def settle(self):
        """Markers flow, and whoever has news tells those who watch."""
        for node in self.nodes.values():
            if node.is_linked():
                node.marker = self.nodes[node.upstream].marker
        for node in self.nodes.values():
            before, node.said = node.said, wire(node.status())
            if node.said != before:
                node.push("role")


class PlayedNode:
    def __init__(self, played_set, name, address):
        self.set, self.name, self.address = played_set, name, address
        self.node_id, self.run_id = secrets.token_hex(20), secrets.token_hex(20)
        self.role, self.epoch, self.promised, self.promised_to = "joining", 0, 0, ""
        self.marker, self.upstream, self.peers = NO_MARKER, None, []
        self.is_alive, self.callers, self.watchers, self.said = True, set(), set(), b""
        played_set.nodes[address] = self
        played_set.settle()

    def is_linked(self):
        upstream = self.set.nodes.get(self.upstream)
        return self.is_alive and upstream is not None and upstream.is_alive and upstream.role == "master"

    def writes_open(self):
        holders = [node for node in self.set.nodes.values()
                   if node.marker is self.marker and node.node_id in self.marker["voters"]]
        return self.role == "master" and len(holders) >= self.marker["writeQuorum"]

    def status(self):
        link = "none" if self.role != "replica" else "up" if self.is_linked() else "down"
        peers = [[peer.name, f"{peer.address}:{PORT}", peer.node_id, peer.is_alive, COUNTER, peer.promised, peer.role, peer.epoch]
                 for peer in map(self.set.nodes.get, self.peers)]
        fields = {"setId": self.set.set_id, "nodeId": self.node_id, "name": self.name, "runId": self.run_id,
                  "role": self.role, "promisedEpoch": self.promised, "promisedTo": self.promised_to, "epoch": self.epoch,
                  **self.marker, "committedEpoch": self.epoch if self.writes_open() else 0, "committedOffset": 0,
                  "replid": self.node_id, "replid2": "0" * 40, "secondOffset": -1, "offset": 200 * self.marker["historyEpoch"],
                  "intact": True, "empty": True, "loading": False, "loadedPercent": 100,
                  "upstream": f"{self.upstream}:{PORT}" if self.upstream else "", "linkStatus": link,
                  "linkDownMs": 1 if link == "down" else -1, "synced": link == "up", "upstreamError": "",
                  "writesOpen": self.writes_open(), "paused": False, "shuttingDown": False, "priority": 100,
                  "durability": "async", "canPromise": True, "diskError": "", "awaitsDisk": False, "savedPercent": 100,
                  "busyMs": 0, "usedMemory": COUNTER, "maxMemory": 0, "configuredMaxMemory": 0, "memoryLimit": 0,
                  "memoryFull": False, "diskBytes": 0, "diskUsedPercent": 0, "runtimeSettings": [], "runtimeUsers": [],
                  "tlsCertificate": "", "tlsAuthorities": [], "replicas": [], "peers": peers}
        return [word for field in fields.items() for word in field]

    def report(self):
        return self.said.replace(b":#", b":%d" % random.randrange(200))

    def push(self, event):
        for watcher in self.watchers:
            watcher.write(b"*3\r\n" + wire("replicaset") + wire(event) + self.report())

    def die(self):
        self.is_alive = False
        for caller in list(self.callers):
            caller.abort()
        self.set.settle()

    def obey(self, verb, words):
        """Answers `REPLICASET verb setId words…`."""
        if verb == "PEERS":
            self.peers = words[1::3]
        elif verb in ("FENCE", "PROMOTE", "FOLLOW"):
            if int(words[0]) < self.promised:
                return f"-STALEEPOCH promised {self.promised} to {self.promised_to}\r\n".encode()
            self.take(verb, int(words[0]), words[1:])
        else:
            return f"-ERR {verb} is not played\r\n".encode()
        self.set.settle()
        return OK if verb == "PEERS" else self.report()

    def take(self, verb, epoch, words):
        if verb == "FENCE":
            self.set.fenced_at = self.set.fenced_at or time.monotonic()
            self.role, self.upstream, self.promised_to = "fenced", None, words[0]
        elif verb == "PROMOTE":
            self.role, self.epoch = "master", epoch
            self.marker = {"historyEpoch": epoch, "rootEpoch": self.marker["rootEpoch"] or epoch,
                           "voters": words[2:], "writeQuorum": int(words[1])}
        else:
            self.role, self.epoch, self.upstream = "replica", epoch, words[0]
        self.promised = epoch


class Caller(asyncio.Protocol):
    """One connection. The address that was called says which node is meant."""

    def __init__(self, nodes):
        self.nodes, self.node, self.transport, self.unread = nodes, None, None, b""

    def connection_made(self, transport):
        node = self.nodes.get(transport.get_extra_info("sockname")[0])
        if node and node.is_alive:
            self.node, self.transport = node, transport
            node.callers.add(transport)
        else:
            transport.abort()

    def connection_lost(self, _):
        if self.node:
            self.node.callers.discard(self.transport)
            self.node.watchers.discard(self.transport)

    def data_received(self, data):
        # The operator sends one command at a time, and no word of it holds the end of a line.
        self.unread += data
        lines = self.unread.split(b"\r\n")
        if len(lines) > 1 and len(lines) == 2 * int(lines[0][1:]) + 2:
            self.unread = b""
            self.transport.write(self.answer(*(word.decode() for word in lines[2::2])))

    def answer(self, command, verb, *words):
        if command == "AUTH":
            return self.prove(words[1]) if words[0] == "HELLO-1" else OK
        if verb == "STATUS":
            return self.node.report()
        if verb == "WATCH":
            self.node.watchers.add(self.transport)
            return OK
        if verb == "PROFILE" and not words:
            return wire(self.node.set.serial)
        return self.node.obey(verb, list(words[1:]))

    def prove(self, theirs):
        mine = secrets.token_hex(16)
        text = f"replicaset-login-1 node {self.node.address}:{PORT} {theirs} {mine}"
        return f"+PROOF-1 {mine} {hmac.new(self.node.set.password, text.encode(), 'sha256').hexdigest()}\r\n".encode()


async def say_alive(nodes):
    """Each node once a second, and not all in the same instant."""
    due = time.monotonic()
    while True:
        for part in range(20):
            for node in list(nodes.values())[part::20]:
                node.push("alive")
            due = max(due + 0.05, time.monotonic())
            await asyncio.sleep(due - time.monotonic())
