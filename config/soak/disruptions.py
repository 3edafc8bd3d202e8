"""Each fault and planned change. It declares the incidents that it may cause, and returns once it has taken effect."""

import json
import os
import random
import secrets
import signal
import ssl
import time
from collections.abc import Callable
from functools import partial

from lib.quantity import size
from lib.resp import UNAVAILABLE

from .cluster import OPERATOR, OPERATOR_NAMESPACE, kubectl, plugin, send_signal
from .incidents import KILLED, POD_DELETED, Cause
from .schedule import Kind
from .sets import SoakedSet, await_that
from .testbed import ARCHIVER, PRIMARY, STANDBY, Testbed
from .watch import container_of, is_ready

FREEZE_SECONDS = 8
MEMORY_STEP_MIB = 64
# The kubelet's Warnings about a failed probe, and about the pause before a restart.
UNHEALTHY, BACK_OFF = "Unhealthy", "BackOff"
FAILOVER = ("MasterSuspected", "FailoverStarted")
INTERRUPTED_BACKUP = ("BackupInterrupted", "Exit1", "BackoffLimitExceeded")


def switch_over(target: SoakedSet, member: str, cause: Cause) -> None:
    """A readiness probe fails if it arrives during the election, or before a replica has linked to the new master."""
    cause.expect(target.pod_pattern, UNHEALTHY)
    target.switch_over(member)


class Disruptions:
    def __init__(self, testbed: Testbed, chance: random.Random, skips_warm_up: bool) -> None:
        self._testbed, self._chance, self._skips_warm_up = testbed, chance, skips_warm_up
        self._primary, self._standby = testbed.primary, testbed.standby
        # Once a set has an entry, no other member of it is stopped.
        self.victims: dict[str, str] = {}
        self.actions: dict[Kind, Callable[[Cause], None]] = {
            Kind("kill -9 of the master", PRIMARY): partial(self._kill_master, self._primary),
            Kind("kill -9 of a replica", PRIMARY): self._kill_replica,
            Kind("deletion of the master's pod", PRIMARY): self._delete_master,
            Kind("freeze of the master", PRIMARY): self._freeze_master,
            Kind("switchover", PRIMARY): self._switch_over,
            Kind("scale up and down", PRIMARY): self._scale,
            Kind("rolling update", PRIMARY, restarts_witness=True): self._restart,
            Kind("higher memory limit", PRIMARY, restarts_witness=True): self._raise_memory,
            Kind("lower memory limit", PRIMARY, restarts_witness=True): self._lower_memory,
            Kind("password rotation", "password"): self._rotate_password,
            Kind("certificate renewal", "certificate"): self._renew_certificate,
            Kind("backup", "backup"): self._back_up,
            Kind("kill -9 of the standby's master", STANDBY): partial(self._kill_master, self._standby),
            Kind("kill -9 of the archiver", ARCHIVER, restarts_witness=True): self._kill_archiver,
            Kind("kill -9 of the leading operator", OPERATOR, restarts_witness=True): self._kill_operator,
        }

    def _kill_master(self, target: SoakedSet, cause: Cause) -> None:
        master = self._master_to_stop(target, cause)
        self._expect_failover(target, cause)
        self._kill_member(target, master, cause)

    def _kill_replica(self, cause: Cause) -> None:
        replica = self.victims.get(PRIMARY) or self._chance.choice(self._primary.replicas)
        cause.expect("backup-*", *INTERRUPTED_BACKUP)
        self._kill_member(self._primary, replica, cause)

    def _delete_master(self, cause: Cause) -> None:
        master = self._master_to_stop(self._primary, cause)
        run_id = self._primary.run_id(master)
        self._expect_replacement(master, cause)
        if OPERATOR in cause.beside:  # The master can stop before the next leader has switched over.
            self._expect_failover(self._primary, cause)
        kubectl("delete", "pod", master, "--wait=false")
        self._await_new_process(self._primary, master, run_id)

    def _freeze_master(self, cause: Cause) -> None:
        master = self._primary.master
        self._expect_failover(self._primary, cause)
        cause.expect(PRIMARY, "StaleMasterDemoted")
        pid = send_signal(master, "STOP")
        try:
            time.sleep(FREEZE_SECONDS)
            await_that(f"a failover from the frozen {master}", lambda: self._primary.master not in ("", master))
        finally:
            os.kill(pid, signal.SIGCONT)

    def _switch_over(self, cause: Cause) -> None:
        switch_over(self._primary, self._chance.choice(self._primary.replicas), cause)

    def _scale(self, cause: Cause) -> None:
        count = len(self._primary.members)
        added = f"{PRIMARY}-{count}"
        self._expect_replacement(added, cause)
        self._primary.patch({"replicas": count + 1})
        await_that(f"{added} to join", lambda: not self._primary.problems())
        self._primary.patch({"replicas": count})
        await_that(f"{added} to leave", lambda: added not in self._testbed.pods)

    def _restart(self, cause: Cause) -> None:
        self._roll(cause, lambda: self._primary.annotate("redisreplicaset.io/restart", time.time()))

    def _raise_memory(self, _: Cause) -> None:
        """The pods are resized in place, so a restart stays unexplained."""
        limit = self._change_memory(MEMORY_STEP_MIB)

        def limit_of(member: str) -> str:
            return self._testbed.pods[member]["status"]["containerStatuses"][0]["resources"]["limits"]["memory"]

        members = self._primary.members
        await_that(f"a limit of {limit}", lambda: set(map(limit_of, members)) == {limit}, ignoring=(KeyError,))

    def _lower_memory(self, cause: Cause) -> None:
        self._roll(cause, lambda: self._change_memory(-MEMORY_STEP_MIB))

    def _rotate_password(self, _: Cause) -> None:
        password = secrets.token_hex(24)
        kubectl("patch", "secret", f"{PRIMARY}-auth", "--patch", json.dumps({"stringData": {"password": password}}))
        self._request_secret_reload()
        await_that("the new password", lambda: self._primary.read_binding()["password"] == password, interval=2)

    def _renew_certificate(self, _: Cause) -> None:
        self._testbed.issue_certificate()
        self._request_secret_reload()

        def is_presented() -> bool:
            with self._primary.connect() as connection:
                assert isinstance(connection.socket, ssl.SSLSocket)
                return connection.socket.getpeercert(binary_form=True) == self._testbed.authority.last_issued()

        await_that("the new certificate", is_presented, interval=2, ignoring=UNAVAILABLE)

    def _back_up(self, _: Cause) -> None:
        plugin("backup", PRIMARY, "--name", f"backup-{int(time.time())}")

    def _kill_archiver(self, cause: Cause) -> None:
        cause.expect(PRIMARY, "ArchiveFailing")
        self._kill(ARCHIVER, cause)
        restarted = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
        await_that("the archive to go on", lambda: self._primary.status["archive"]["windows"][-1]["to"] > restarted)

    def _kill_operator(self, cause: Cause) -> None:
        holder = kubectl("get", "lease", OPERATOR, "-o=jsonpath={.spec.holderIdentity}", namespace=OPERATOR_NAMESPACE)
        for name in {PRIMARY, STANDBY}.intersection(cause.beside):
            cause.expect(name, "SwitchoverFailed", "FailoverAborted")
        self._kill(next(name for name in self._testbed.pods if holder.startswith(name)), cause)

    def _master_to_stop(self, target: SoakedSet, cause: Cause) -> str:
        if victim := self.victims.get(target.name):
            switch_over(target, victim, cause)
            await_that(f"{target.name} to settle", lambda: not target.problems())
        return target.master

    def _expect_failover(self, target: SoakedSet, cause: Cause) -> None:
        cause.expect(target.name, *FAILOVER)
        cause.expect(target.pod_pattern, UNHEALTHY)
        if target is self._primary:
            cause.expect(STANDBY, "SourceFailing")
            cause.expect("backup-*", *INTERRUPTED_BACKUP)

    def _expect_replacement(self, pods: str, cause: Cause) -> None:
        cause.expect(pods, POD_DELETED)
        cause.expect(self._primary.pod_pattern, UNHEALTHY)
        cause.expect("backup-*", *INTERRUPTED_BACKUP)

    def _kill_member(self, target: SoakedSet, member: str, cause: Cause) -> None:
        run_id = target.run_id(member)
        cause.expect(target.name, "NodeFailed", "NodeRestarted")
        self._kill(member, cause)
        self._await_new_process(target, member, run_id)

    def _kill(self, name: str, cause: Cause) -> None:
        pod = self._testbed.pods[name]
        cause.expect(name, KILLED, UNHEALTHY, BACK_OFF)
        send_signal(name, "KILL", pod["metadata"]["namespace"])
        old = ("", container_of(pod))
        await_that(f"a restart of {name}", lambda: container_of(self._testbed.pods.get(name, {})) not in old)

    def _await_new_process(self, target: SoakedSet, member: str, old_run_id: str) -> None:
        """Until then, the set's status can still describe the old process as healthy."""
        await_that(f"the operator to see the new {member}", lambda: target.run_id(member) not in ("", old_run_id))

    def _roll(self, cause: Cause, change: Callable[[], object]) -> None:
        primary = self._primary
        run_ids = {member: primary.run_id(member) for member in primary.members}
        self._expect_replacement(primary.pod_pattern, cause)
        change()

        def is_rolled() -> bool:
            old = [member for member, run_id in run_ids.items() if primary.run_id(member) in ("", run_id)]
            if self._skips_warm_up and old == [primary.master] and "warm" in primary.status.get("phaseReason", ""):
                if all(is_ready(self._testbed.pods.get(member, {})) for member in run_ids):
                    primary.switch_over(primary.replicas[0])
            return not old

        await_that("the rolling update", is_rolled)

    def _change_memory(self, step_mib: int) -> str:
        limit = f"{(size(self._primary.resource['spec']['resources']['limits']['memory']) >> 20) + step_mib}Mi"
        self._primary.patch({"resources": {"requests": {"memory": limit}, "limits": {"memory": limit}}})
        return limit

    def _request_secret_reload(self) -> None:
        """Otherwise the operator reads Secrets once a minute."""
        self._primary.annotate("soak/secrets-changed", time.time())
