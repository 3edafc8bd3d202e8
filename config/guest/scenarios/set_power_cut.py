"""Power cuts of a whole QuorumFsync set of three, amid AOF rewrites: no write is lost, and no start fails."""

import os
import time

from guest.host.machine import Machine
from guest.inside.data_node import C1_ONLY, MAX_WAIT_SECONDS, pod_java_options
from guest.inside.disk_node import COMMON
from guest.inside.ledger import Ledger
from guest.inside.states import assert_converge, eventually
from guest.inside.system import BUSYBOX, command
from guest.inside.workload import write_amid_rewrites
from guest.protocol import DISKS, OUTPUT
from guest.scenarios import Options
from lib.resp import Connection
from lib.rrs_local import RrsLocal, manifest_of, node_port

IN_SHORT_FORM = True
NAME = "set"
*MEMBER_DISKS, OPERATOR_DISK = DISKS
# Most of a round is the startup of JVMs.
OPERATOR_JAVA_OPTIONS = "-Xmx128m -XX:-BytecodeVerificationRemote -XX:CompileThresholdScaling=10"
SPEC = {
    "replicas": len(MEMBER_DISKS),
    "durability": "QuorumFsync",
    "persistence": {"enabled": True, "size": "1Gi"},
    "failover": {"detectionTimeoutMillis": 20000},
    "config": COMMON,
}


def run(machine: Machine, options: Options) -> None:
    machine.disk_count = len(DISKS)
    for cut in range(1, options.cuts + 1):
        start = time.monotonic()
        machine.boot(write)
        print(f"  cut {cut} of {options.cuts} after {time.monotonic() - start:.0f} s", flush=True)
    machine.boot(verify)


def write() -> None:
    write_amid_rewrites(Ledger(NAME), *recover())


def verify() -> None:
    recover()


def start_set() -> RrsLocal:
    """Each member has its own file system, so that one's fsync cannot save another's data."""
    for ordinal, disk in enumerate(MEMBER_DISKS):
        directory = OPERATOR_DISK / NAME / f"{NAME}-{ordinal}"
        directory.mkdir(parents=True, exist_ok=True)
        command(BUSYBOX, "mount", "--bind", disk, directory)
        log = directory.with_suffix(".log")
        log.unlink(missing_ok=True)
        log.symlink_to(OUTPUT / log.name)
    os.environ["RRS_NODE_JAVA_OPTS"] = f"{pod_java_options(512)} {C1_ONLY}"
    os.environ["RRS_JAVA_OPTS"] = OPERATOR_JAVA_OPTIONS
    local = RrsLocal(OPERATOR_DISK)
    local.log = OUTPUT / "rrs.log"
    local.apply(manifest_of("RedisReplicaSet", NAME, SPEC))
    local.start()
    return local


def recover() -> tuple[int, list[Connection]]:
    """Returns the set's port, and a connection to each member."""
    unfinished = sum(len(list(disk.glob("appendonlydir/*.incr.aof"))) > 1 for disk in MEMBER_DISKS)
    print(f"{unfinished} members start with an unfinished AOF rewrite")
    local = start_set()
    ports = [node_port(local.port, ordinal) for ordinal in range(len(MEMBER_DISKS))]

    def is_serving() -> bool:
        log = local.log.read_text()
        assert local.process.poll() is None and "exited with" not in log, f"a start failed: {log[-1000:]}"
        with Connection(local.port, MAX_WAIT_SECONDS) as client:
            Ledger(NAME).write(client)
            return client.info("replication")["connected_slaves"] == str(len(ports) - 1)

    eventually("a master with all its replicas", is_serving)
    members = [Connection(port, MAX_WAIT_SECONDS) for port in ports]
    assert_converge(*members)
    Ledger(NAME).assert_complete(Connection(local.port, MAX_WAIT_SECONDS))
    return local.port, members
