"""Starts a BGSAVE or a full sync, and waits for its outcome."""
import threading
import time
from typing import Literal

from .client import Client
from .deployment import Node

Outcome = Literal["finished", "abandoned", "cancelled", "unfinished"]
POLL_SECONDS = 0.05
MAX_LAG_SECONDS = 1


def bgsave(node: Node, seconds: float, stopped: threading.Event) -> Outcome:
    """Call it at least a second after the last save: only rdb_last_save_time tells a finished from a cancelled one."""
    deadline = time.monotonic() + seconds
    with Client(node.address) as client:
        before = client.info()
        client.call("BGSAVE")
        while time.monotonic() < deadline and not stopped.wait(POLL_SECONDS):
            info = client.info()
            if info["rdb_last_save_time"] != before["rdb_last_save_time"]:
                return "finished"
            # During a full sync, the save is only scheduled. On a replica, a full sync cancels it.
            if info["rdb_current_bgsave_time_sec"] == "-1" and info["rdb_saves"] != before["rdb_saves"]:
                cancelled = info.get("snapshot_aborts_cancelled") != before.get("snapshot_aborts_cancelled")
                return "cancelled" if cancelled and info["role"] != "master" else "abandoned"
    return "unfinished"


def full_sync(master: Node, replica: Node, seconds: float, stopped: threading.Event) -> Outcome:
    """The replica retries by itself, so the outcome is `abandoned` only after a failover."""
    deadline = time.monotonic() + seconds
    master.call("DEBUG", "CHANGE-REPL-ID")
    replication_id = master.info()["master_replid"]
    with Client(master.address) as master_client, Client(replica.address) as client:
        while time.monotonic() < deadline and not stopped.is_set():
            info = client.info()
            if info["master_replid"] == replication_id and info["loading"] == "0" \
                    and info.get("master_sync_in_progress") == "0":
                return "finished"
            if master_client.info()["master_replid"] != replication_id:
                return "abandoned"
            if info.get("master_link_status") == "up" and info["master_replid"] != replication_id:
                client.call("CLIENT", "KILL", "TYPE", "master")
            stopped.wait(POLL_SECONDS)
    return "unfinished"


def catch_up(master: Node, replica: Node, stopped: threading.Event) -> Outcome:
    """Waits until the replica is at most MAX_LAG_SECONDS behind, while the writes go on."""
    while True:
        earlier = master.info()
        if earlier["role"] != "master":
            return "abandoned"
        if stopped.wait(MAX_LAG_SECONDS):
            return "unfinished"
        if has_reached(replica, earlier):
            return "finished"


def has_reached(replica: Node, master_info: dict[str, str]) -> bool:
    info = replica.info()
    return info.get("master_link_status") == "up" and info["master_replid"] == master_info["master_replid"] \
        and int(info["slave_repl_offset"]) >= int(master_info["master_repl_offset"])
