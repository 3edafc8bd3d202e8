package io.redisreplicaset.datanode.engine.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.EngineCore;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.engine.replica.LinkReport;
import io.redisreplicaset.datanode.engine.replication.MemberReplication.AttachedReplica;
import io.redisreplicaset.datanode.membership.HeardMaster;
import io.redisreplicaset.datanode.membership.HeartbeatAnswer;
import io.redisreplicaset.datanode.membership.MembershipStatus;
import io.redisreplicaset.datanode.membership.PeerAddress;
import io.redisreplicaset.datanode.membership.PeerStatus;
import io.redisreplicaset.datanode.membership.Role;
import io.redisreplicaset.datanode.membership.Upstream;
import io.redisreplicaset.datanode.replication.BacklogReport;
import io.redisreplicaset.datanode.replication.PsyncVerdict;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.resp.ServerVersion;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The operator must parse the status of every release that a set may still run. Each release's REPLICASET STATUS reply
/// is therefore recorded, and the operator's `RecordedStatusTest` parses all of them.
final class MemberStatusTest {
    /// The release in development. A published release's recording must not change: copy it for the next release.
    private static final String RELEASE = "0.5";

    @Test
    void the_replicaset_status_reply_matches_the_golden_file_of_this_release() throws IOException {
        EngineCore core = new EngineUnderTest("maxmemory 10mb").core;
        String actual = status(core)
                .replace(bulk(ServerVersion.ours()), bulk(RELEASE))
                .replace("usedMemory\n:" + core.memoryLimits().use().usedBytes() + "\n", "usedMemory\n:1000\n")
                .replace(
                        "memoryLimit\n:" + core.memoryLimits().use().containerLimitBytes() + "\n",
                        "memoryLimit\n:268435456\n");

        assertThat(actual)
                .as("the current status reply; record it in src/test/resources/resp/status-%s.txt", RELEASE)
                .isEqualTo(recorded());
    }

    /// Returns the status reply as RESP, without carriage returns.
    private static String status(EngineCore core) {
        RespWriter reply = new RespWriter();
        FakeReplication replication = new FakeReplication();
        replication.link = new LinkReport("up", -1, "");
        replication.attached.add(new AttachedReplica("disk-2", "10.0.0.3:6379", 1234567890000L));
        core.diagnostics().stats().fullSyncLog().began("disk-2", PsyncVerdict.Reason.FALLEN_BEHIND, 5000, 0);
        MemberStatus.write(
                reply,
                MEMBER,
                Optional.empty(),
                new MemberStatus.Timing(new HeardMaster(3, 12), -1),
                core.env().settings(),
                core.diagnostics(),
                core.dataset(),
                core.memoryLimits().use(),
                Optional.empty(),
                replication,
                new BacklogReport(90, 0, 0, "I/O error", "cache-2", 0),
                new DiskReport(true, "", false, false, false, false, 100, new MetaStore.Space(1000, 145)),
                Optional.empty());
        RespWriter whole = new RespWriter();
        HeartbeatAnswer heartbeat = new HeartbeatAnswer("disk-1", "cache-1", 4, "replica", 3, 0);
        new StatusSnapshot(reply, MEMBER.setId(), heartbeat, replication.link)
                .writeStatus(whole, core.diagnostics().busy(), 0);
        return new String(whole.toBytes(), StandardCharsets.UTF_8).replace("\r", "");
    }

    private static String bulk(String text) {
        return "$" + text.length() + "\n" + text + "\n";
    }

    private static String recorded() throws IOException {
        String name = "/resp/status-" + RELEASE + ".txt";
        try (InputStream in = Objects.requireNonNull(MemberStatusTest.class.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static final MembershipStatus MEMBER = new MembershipStatus(
            "2f6c0f3e",
            "disk-1",
            "cache-1",
            Role.REPLICA,
            4,
            "operator-1",
            3,
            2,
            1,
            List.of("disk-0", "disk-1", "disk-2"),
            2,
            0,
            0,
            1234567890123L,
            true,
            false,
            Optional.of(new Upstream(3, "10.0.0.1", 6379)),
            false,
            false,
            false,
            List.of(new PeerStatus(
                    new PeerAddress("cache-0", "10.0.0.1", 6379), "disk-0", true, 12, 4, "master", 3, 0, 0, false)));
}
