package io.redisreplicaset.operator.sim.engine;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.SavePoint;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.limits.BufferLimits;
import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.api.TopologyType;
import io.redisreplicaset.operator.topology.model.MaintenanceIntent;
import io.redisreplicaset.operator.topology.model.SetIntent;
import io.redisreplicaset.operator.topology.model.StorageKind;
import io.redisreplicaset.operator.topology.model.WriteFence;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/// The configuration of one run's set, or of each of its sets.
record Scenario(
        int members,
        Durability durability,
        TopologyType topology,
        boolean selfElection,
        boolean appendOnly,
        Limits limits,
        long backlogBytes,
        long diskBacklogBytes,
        int tcpWindowBytes) {
    /// The resource that a run is short of.
    enum Limits {
        AMPLE,
        /// Keys are evicted, and a full sync does not fit beside the old data.
        TIGHT_MEMORY,
        /// A burst of large values fills the windows of flow control.
        SMALL_BUFFERS
    }

    static final String PASSWORD = "between-nodes";
    static final String REVISION = "r1";
    static final int MEMBERS = 3;
    private static final long DETECTION_MILLIS = 1_000;
    private static final int KIB = 1024;
    private static final long MIB = 1024L * KIB;

    /// The modes and the limits take turns, so that any few consecutive seeds cover them all.
    private static final List<Durability> MODES = List.of(
            Durability.QUORUM_FSYNC, Durability.QUORUM, Durability.QUORUM_FSYNC, Durability.QUORUM, Durability.ASYNC);

    private static final List<Limits> LIMITS = List.of(
            Limits.SMALL_BUFFERS, Limits.AMPLE, Limits.TIGHT_MEMORY, Limits.AMPLE, Limits.TIGHT_MEMORY, Limits.AMPLE);

    static Scenario of(long seed, Timeline time) {
        Durability durability = MODES.get(Math.floorMod(seed, MODES.size()));
        Limits limits = LIMITS.get(Math.floorMod(seed, LIMITS.size()));
        boolean isTight = limits == Limits.TIGHT_MEMORY;
        return new Scenario(
                MEMBERS,
                durability,
                time.oneIn(4) ? TopologyType.CHAIN : TopologyType.STAR,
                time.oneIn(3),
                durability == Durability.QUORUM_FSYNC || time.oneIn(3),
                limits,
                isTight || time.oneIn(2) ? 16L * KIB : MIB,
                limits == Limits.SMALL_BUFFERS && !time.oneIn(4) ? 4 * MIB : 0,
                isTight ? 4 * KIB : 128 * KIB);
    }

    /// The configuration of sets that follow each other. An `Async` set is a pair, as in the guide.
    static Scenario ofSeveralSets(long seed, Timeline time) {
        List<Durability> modes = List.of(Durability.values());
        Durability durability = modes.get(Math.floorMod(seed, modes.size()));
        return new Scenario(
                durability.waitsForQuorum() ? MEMBERS : 2,
                durability,
                TopologyType.STAR,
                durability.waitsForQuorum() && time.oneIn(3),
                durability == Durability.QUORUM_FSYNC || time.oneIn(3),
                Limits.AMPLE,
                time.oneIn(3) ? MIB : 16L * KIB,
                0,
                128 * KIB);
    }

    Scenario withOneMember() {
        return new Scenario(
                1,
                Durability.ASYNC,
                topology,
                false,
                appendOnly,
                limits,
                backlogBytes,
                diskBacklogBytes,
                tcpWindowBytes);
    }

    BufferLimits bufferLimits() {
        return limits == Limits.SMALL_BUFFERS
                ? new BufferLimits(8 * MIB, 4 * MIB)
                : new BufferLimits(256 * MIB, 256 * MIB);
    }

    Settings settings(Pod pod, Path scratch, Path passwordFile) {
        Settings settings = new Settings();
        settings.set(Directives.BIND, List.of(pod.host().getHostAddress()));
        settings.set(Directives.PORT, (long) Pod.PORT);
        settings.set(Directives.REPLICASET_MASTER_PORT, (long) Pod.MASTER_PORT);
        settings.set(Directives.PROTECTED_MODE, false);
        settings.set(Directives.ENABLE_DEBUG_COMMAND, "yes");
        settings.set(Directives.DIR, pod.volume().root().toString());
        settings.set(Directives.REPLICASET_ID, pod.setId());
        settings.set(Directives.REPLICASET_NAME, pod.name());
        settings.set(Directives.REPLICASET_PASSWORD_FILE, passwordFile.toString());
        settings.set(
                Directives.REPLICASET_PROFILE_COPY, scratch.resolve("profile").toString());
        settings.set(Directives.REPLICASET_DURABILITY, durability.directive());
        settings.set(Directives.REPLICASET_DETECTION_MILLIS, DETECTION_MILLIS);
        settings.set(Directives.LINEARIZABLE_READS, durability.waitsForQuorum());
        settings.set(Directives.REPL_DISKLESS_SYNC_DELAY_SECONDS, 0L);
        settings.set(Directives.REPL_BACKLOG_BYTES, backlogBytes);
        settings.set(Directives.REPL_BACKLOG_DISK_BYTES, OptionalLong.of(diskBacklogBytes));
        settings.set(Directives.SAVE, List.of(new SavePoint(3, 1)));
        settings.set(Directives.APPEND_ONLY, appendOnly);
        settings.set(Directives.AOF_REWRITE_MIN_BYTES, 16L * KIB);
        if (limits == Limits.TIGHT_MEMORY) {
            settings.set(Directives.MAX_MEMORY, 128L * KIB);
            settings.set(Directives.MAX_MEMORY_POLICY, "volatile-lru");
        }
        return settings;
    }

    SetIntent intent(String name) {
        return new SetIntent(
                name,
                members,
                durability,
                OptionalInt.empty(),
                topology,
                Duration.ofMillis(DETECTION_MILLIS),
                Duration.ofSeconds(30),
                StorageKind.VOLUMES,
                true,
                selfElection,
                REVISION,
                Optional.empty(),
                OptionalLong.empty(),
                Optional.empty(),
                false,
                MaintenanceIntent.DEFAULT,
                false,
                false,
                false,
                WriteFence.NONE,
                Optional.empty());
    }
}
