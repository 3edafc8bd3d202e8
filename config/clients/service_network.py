"""A master and a replica on machines of their own behind a Service address, made of network namespaces.

As with kube-proxy, the address is translated when a connection opens, so an open connection stays with its machine.
The caller must already be in network, mount and PID namespaces of its own: their end is the only cleanup."""

import pathlib
import subprocess

from lib.paths import NODE
from lib.waiting import wait_for

CLIENT_ADDRESS = "10.0.0.1"
SERVICE_ADDRESS = "10.0.0.100"
PASSWORD = "dead-master"
START_SECONDS = 120


def run(*command: str) -> str:
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout.strip()


class Machine:
    """One data node in its own network namespace."""

    def __init__(self, name: str, address: str, *options: str) -> None:
        self.address = address
        self.inside = ("ip", "netns", "exec", name)
        self.socket = pathlib.Path(f"/run/{name}/socket")
        self.socket.parent.mkdir()
        run("ip", "netns", "add", name)
        run("ip", "link", "add", name, "up", "master", "switch", "type", "veth", "peer", "eth0", "netns", name)
        run(*self.inside, "ip", "address", "add", f"{address}/24", "dev", "eth0")
        run(*self.inside, "ip", "link", "set", "eth0", "up")
        self.process = subprocess.Popen(
            [
                *self.inside,
                NODE,
                "--bind",
                address,
                "--unixsocket",
                self.socket,
                "--dir",
                self.socket.parent,
                "--save",
                "",
                "--requirepass",
                PASSWORD,
                "--masterauth",
                PASSWORD,
                "--repl-diskless-sync-delay",
                "0",
                *options,
            ],
            stdout=subprocess.DEVNULL,
        )
        wait_for(f"the {name} to listen", self.socket.exists, seconds=START_SECONDS)

    def call(self, *command: str) -> str:
        return run("redis-cli", "-s", str(self.socket), "--no-auth-warning", "-a", PASSWORD, *command)

    def drop(self, hook: str, match: str = "") -> None:
        run(
            *self.inside,
            "nft",
            f"table ip fault {{ chain {hook} {{ type filter hook {hook} priority 0; {match} drop; }}; }}",
        )

    def drop_replies(self) -> None:
        """Commands still run and replicate, but clients receive nothing."""
        self.drop("output", f"ip daddr {CLIENT_ADDRESS}")

    def power_off(self) -> None:
        self.drop("output")
        self.drop("input")
        self.process.kill()


def start() -> tuple[Machine, Machine]:
    """Returns the master and its synced replica."""
    run("mount", "-t", "tmpfs", "tmpfs", "/run")
    run("ip", "link", "set", "lo", "up")
    run("ip", "link", "add", "switch", "up", "type", "bridge")
    run("ip", "address", "add", f"{CLIENT_ADDRESS}/24", "dev", "switch")
    run("nft", "table ip service { chain output { type nat hook output priority -100; }; }")
    master = Machine("primary", "10.0.0.2")
    replica = Machine("standby", "10.0.0.3", "--replicaof", master.address, "6379")
    wait_for(
        "the full sync", lambda: "master_link_status:up" in replica.call("INFO", "replication"), seconds=START_SECONDS
    )
    route_to(master)
    return master, replica


def route_to(machine: Machine) -> None:
    run(
        "nft",
        "flush chain ip service output;"
        f" add rule ip service output ip daddr {SERVICE_ADDRESS} dnat to {machine.address}",
    )
