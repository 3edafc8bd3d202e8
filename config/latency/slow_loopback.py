"""Delays every TCP packet to 127.0.0.1, in a private network namespace.

It uses TUN, because not all kernels have netem.
"""

import ctypes
import fcntl
import os
import queue
import struct
import subprocess
import threading
import time
from pathlib import Path

DEVICE = "slow0"
MTU = 65_000
MAX_QUEUED_PACKETS = 10_000
CLONE_NEWNET = 0x40000000
TUNSETIFF = 0x400454CA
IFF_TUN = 0x0001
IFF_NO_PI = 0x1000

# Sent packets (`iif lo`) leave through the device. When they come back in, the local table delivers them.
ROUTING = f"""
link set lo up
link set {DEVICE} mtu {MTU} up
route add 127.0.0.1 dev {DEVICE} src 127.0.0.1 table 100
rule add pref 10 iif lo ipproto tcp lookup 100
rule add pref 20 lookup local
rule del pref 0
"""


class SlowLoopback:
    """Moves the calling thread into the namespace. Threads and processes that it starts later inherit it."""

    def __init__(self) -> None:
        self.round_trip_millis = 0
        if ctypes.CDLL(None, use_errno=True).unshare(CLONE_NEWNET) != 0:
            raise OSError(ctypes.get_errno(), "cannot create a network namespace: run this as root")
        self._device = os.open("/dev/net/tun", os.O_RDWR)
        fcntl.ioctl(self._device, TUNSETIFF, struct.pack("16sH22x", DEVICE.encode(), IFF_TUN | IFF_NO_PI))
        for scope in ("all", DEVICE):
            for name, value in (("route_localnet", "1"), ("accept_local", "1"), ("rp_filter", "0")):
                Path("/proc/sys/net/ipv4/conf", scope, name).write_text(value)
        subprocess.run(["ip", "-batch", "-"], input=ROUTING, text=True, check=True)
        self._packets: queue.Queue[tuple[float, bytes]] = queue.Queue(MAX_QUEUED_PACKETS)
        for loop in (self._receive, self._deliver):
            threading.Thread(target=loop, daemon=True).start()

    def _receive(self) -> None:
        while True:
            packet = os.read(self._device, MTU)
            self._packets.put((time.monotonic() + self.round_trip_millis / 2000, packet))

    def _deliver(self) -> None:
        while True:
            due, packet = self._packets.get()
            time.sleep(max(0, due - time.monotonic()))
            os.write(self._device, packet)
